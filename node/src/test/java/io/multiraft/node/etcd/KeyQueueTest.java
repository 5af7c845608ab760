package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.multiraft.node.etcd.KeyQueue.Place;
import io.multiraft.node.kv.KvCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Uses an executor that runs checks of the store synchronously. */
class KeyQueueTest {
  private final InMemoryGroup group = new InMemoryGroup(7, "team-a");
  private final KeyQueue queue =
      new KeyQueue(group.endpoint(), ByteString.copyFromUtf8("lock"), Runnable::run);

  private final KeyQueue slow =
      new KeyQueue(group.endpoint(), ByteString.copyFromUtf8("lock"), look -> {});

  private Place enter() {
    return queue.enter(0, Optional.empty()).join();
  }

  @Test
  void laggingMemberDoesNotGrantOwnedLock() throws Exception {
    group.lag();
    Place holder = enter();
    CompletableFuture<Void> turn = queue.awaitPredecessors(enter());
    assertThat(turn).as("neither key is applied here").isNotDone();

    group.catchUp();
    assertThat(turn).as("the holder's key is in front").isNotDone();

    queue.leave(holder).join();
    assertThat(turn).as("it is still there on this member").isNotDone();

    group.catchUp();
    assertThat(turn).isCompleted();
  }

  @Test
  void cancelledRetryKeepsOwnedLock() throws Exception {
    TestObserver<Void> first = new TestObserver<>(answer -> {});
    Place holder = queue.awaitTurn(first, queue.enter(0, Optional.empty())).join();

    TestObserver<Void> again = new TestObserver<>(answer -> {});
    queue.awaitTurn(again, queue.enter(holder.lease(), Optional.empty())).join();
    again.cancel();
    assertThat(queue.revisionIfExists(holder)).isPresent();

    TestObserver<Void> atOnce = new TestObserver<>(answer -> {});
    slow.awaitTurn(atOnce, slow.enter(holder.lease(), Optional.empty()));
    atOnce.cancel();
    assertThat(queue.revisionIfExists(holder)).as("nobody had looked whose turn it is").isPresent();

    first.cancel();
    assertThat(queue.revisionIfExists(holder)).as("later calls have put it").isPresent();
  }

  @Test
  void cancelledCallGivesUpItsTurn() throws Exception {
    TestObserver<Void> client = new TestObserver<>(answer -> {});
    Place holder = queue.awaitTurn(client, queue.enter(0, Optional.empty())).join();
    client.cancel();
    assertThat(queue.revisionIfExists(holder)).isEmpty();
  }

  @Test
  void callThatTimedOutLeavesTheLockToItsRetry() {
    Place place = enter();
    CompletableFuture<Place> lateAnswer = new CompletableFuture<>();
    TestObserver<Void> timedOut = new TestObserver<>(answer -> {});
    queue.awaitTurn(timedOut, lateAnswer);
    timedOut.cancel();
    assertThat(
            queue.awaitTurn(
                new TestObserver<>(answer -> {}), queue.enter(place.lease(), Optional.empty())))
        .isCompleted();

    lateAnswer.complete(place);

    assertThat(queue.awaitPredecessors(enter())).as("a second holder").isNotDone();
  }

  @Test
  void cancelledRetryOnALaggingMemberKeepsOwnedLock() throws Exception {
    group.lag();
    Place holder = enter();
    TestObserver<Void> again = new TestObserver<>(answer -> {});
    queue.awaitTurn(again, queue.enter(holder.lease(), Optional.empty()));

    again.cancel();

    group.catchUp();
    assertThat(queue.revisionIfExists(holder)).isPresent();
  }

  /**
   * Otherwise it would eventually own the lock, and block all others while its lease is renewed.
   */
  @Test
  void cancelledRetryLeavesQueue() throws Exception {
    enter();
    Place abandoned = enter();
    TestObserver<Void> again = new TestObserver<>(answer -> {});
    queue.awaitTurn(again, queue.enter(abandoned.lease(), Optional.empty()));
    assertThat(queue.revisionIfExists(abandoned)).isPresent();
    again.cancel();
    assertThat(queue.revisionIfExists(abandoned)).isEmpty();
  }

  @Test
  void retryKeepsItsPlaceAndTheValueUnlessItHasOne() throws Exception {
    ByteString value = ByteString.copyFromUtf8("value");
    Place first = enter();

    queue.enter(first.lease(), Optional.of(value)).join();
    Place last = queue.enter(first.lease(), Optional.empty()).join();

    assertThat(last.revision()).isEqualTo(first.revision());
    assertThat(queue.readOldest().getKvs(0).getValue()).isEqualTo(value);
  }

  @Test
  void isShortWithFewKeysAfterManyHaveLeft() {
    List<Place> places = Stream.generate(this::enter).limit(100).toList();
    assertThat(queue.isShort()).isFalse();
    places.subList(2, 100).forEach(place -> queue.leave(place).join());
    assertThat(queue.isShort()).isTrue();
  }

  @Test
  void refusesImplicitLeaseWhenGroupHasTooMany() {
    group.append(new KvCommand.SetQuota(1).encode()).join();
    assertThat(queue.enter(0, Optional.empty()))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContaining("database space exceeded");
  }

  @Test
  void eachWaiterListensOnlyToTheKeyAhead() {
    AtomicInteger checks = new AtomicInteger();
    KeyQueue counted =
        new KeyQueue(
            group.endpoint(),
            ByteString.copyFromUtf8("lock"),
            check -> {
              checks.incrementAndGet();
              check.run();
            });
    List<Place> places = Stream.generate(this::enter).limit(5).toList();
    CompletableFuture<Void> turn = counted.awaitPredecessors(places.get(4));
    checks.set(0);

    enter();
    queue.leave(places.get(0)).join();
    queue.leave(places.get(2)).join();
    assertThat(checks).hasValue(0);

    queue.leave(places.get(3)).join();
    assertThat(turn).isNotDone();
    queue.leave(places.get(1)).join();
    assertThat(turn).isCompleted();
    assertThat(group.store.isWatched()).isFalse();
  }
}
