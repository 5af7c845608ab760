package io.multiraft.node.kv;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.PutRequest;
import io.multiraft.node.kv.StoreListeners.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which listeners a large batch wakes. */
class StoreListenersTest {
  private static final int CHANGES = 50_000;

  private final RevisionStore store = new RevisionStore();
  private final StoreListeners listeners = new StoreListeners(store.revision(), () -> {});
  private final List<String> woken = new ArrayList<>();

  @BeforeEach
  void writeOneLargeRevision() {
    for (int i = 0; i < CHANGES; i++) {
      store.put(PutRequest.newBuilder().setKey(copyFromUtf8("data/" + i)).build());
    }
    store.publish();
  }

  @Test
  void wakesOnlyTheConcernedOfMany() {
    subscribe("idle/", 100);
    subscribe("data/", 2);

    listeners.changed(store);

    assertThat(woken).containsExactly("data/", "data/");
  }

  @Test
  void fewListenersSearchForThemselves() {
    subscribe("idle/", 2);

    listeners.changed(store);

    assertThat(woken).hasSize(2);
  }

  @Test
  void wakesAllIfEachChangeConcernsMany() {
    subscribe("idle/", 200);
    subscribe("data/", 30);

    listeners.changed(store);

    assertThat(woken).hasSize(230);
  }

  @Test
  void idleListenersAreNotExpectedToWakeUpToALimit() {
    subscribe("idle/", StoreListeners.MAX_IDLE_LISTENERS);
    listeners.changed(store);
    assertThat(listeners.expectsFewToWake()).isTrue();
    subscribe("idle/");
    assertThat(listeners.expectsFewToWake()).isFalse();
  }

  @Test
  void manyAreExpectedToWakeAgainUntilAWritePassesThem() {
    subscribe("data/", StoreListeners.FEW_TO_WAKE + 1);
    listeners.changed(store);
    assertThat(listeners.expectsFewToWake()).isFalse();
    store.put(PutRequest.newBuilder().setKey(copyFromUtf8("other")).build());
    store.publish();
    listeners.changed(store);
    assertThat(listeners.expectsFewToWake()).isTrue();
  }

  @Test
  void listenersThatHaveLeftAreNotExpectedToWake() {
    List<Subscription> many = subscribe("data/", StoreListeners.FEW_TO_WAKE + 1);
    listeners.changed(store);
    many.get(0).close();
    assertThat(listeners.expectsFewToWake()).isTrue();
  }

  /** The search has passed their key before most of them add another one. */
  @Test
  void keysAddedDuringTheSearchHideNoChange() {
    List<Subscription> concerned = subscribe("data/0", 100);

    CompletableFuture<Void> search = CompletableFuture.runAsync(() -> listeners.changed(store));
    while (!search.isDone()) {
      concerned.forEach(one -> one.remove(one.add(KeyRange.ofPrefix(copyFromUtf8("idle/")))));
    }
    search.join();

    assertThat(concerned).map(one -> one.nextRevision(0)).containsOnly(store.revision());
  }

  private List<Subscription> subscribe(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> subscribe(prefix)).toList();
  }

  private Subscription subscribe(String prefix) {
    Subscription subscription =
        listeners.subscription(
            new KeyValueStateMachine.Listener() {
              @Override
              public void advanced() {
                woken.add(prefix);
              }

              @Override
              public void closed() {}
            });
    subscription.open();
    subscription.add(KeyRange.ofPrefix(copyFromUtf8(prefix)));
    return subscription;
  }
}
