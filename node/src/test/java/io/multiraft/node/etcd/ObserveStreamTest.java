package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.Context;
import io.multiraft.node.kv.KvCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** What an observer receives when several changes are applied before a worker looks. */
class ObserveStreamTest {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final InMemoryGroup group = new InMemoryGroup(tasks::add);
  private final List<String> seen = new ArrayList<>();
  private final List<Long> revisions = new ArrayList<>();
  private final TestObserver<LeaderResponse> client = new TestObserver<>(this::receive);
  private boolean slow;

  private void receive(LeaderResponse response) {
    seen.add(response.getKv().getValue().toStringUtf8());
    revisions.add(response.getHeader().getRevision());
    if (slow) {
      client.setReady(false);
    }
  }

  private void observe() {
    ElectionService service =
        new ElectionService(
            new UnaryCalls(10_000, fatal -> {}),
            new GroupExecutors(tasks::add, 1, () -> 0),
            new LeaderWatchdog());
    LeaderRequest request = LeaderRequest.newBuilder().setName(bytes("throne")).build();
    Context.current()
        .withValue(CallContext.GROUP, group.endpoint())
        .run(() -> service.observe(request, client));
    runWorkers();
  }

  private void runWorkers() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private void apply(KvCommand command) {
    group.append(command.encode()).join();
  }

  private void put(String key, String value) {
    apply(
        new KvCommand.Put(
            PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build()));
  }

  private void delete(String key) {
    apply(new KvCommand.DeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(key)).build()));
  }

  @Test
  void sendsEveryValueOfOwnerThenItsSuccessor() {
    put("throne/1", "before the call");
    put("throne/1", "a");
    observe();
    put("throne/2", "waiting");
    put("throne/1", "b");
    put("other", "x".repeat(1 << 20));
    put("throne/1", "c");
    delete("throne/1");
    put("throne/1", "waiting again");
    runWorkers();
    assertThat(seen).containsExactly("a", "b", "c", "waiting");
  }

  @Test
  void sendsEveryValueOfFirstOwner() {
    observe();
    put("throne0", "another key");
    put("throne/2", "a");
    put("throne/1", "waiting");
    put("throne/2", "b");
    runWorkers();
    assertThat(seen).containsExactly("a", "b");
  }

  @Test
  void resumesWhenSlowClientIsReady() {
    put("throne/1", "a");
    slow = true;
    observe();
    put("throne/1", "b");
    put("throne/1", "c");
    runWorkers();
    assertThat(seen).containsExactly("a");
    client.setReady(true);
    runWorkers();
    assertThat(seen).containsExactly("a", "b");
    client.setReady(true);
    runWorkers();
    assertThat(seen).containsExactly("a", "b", "c");
  }

  @Test
  void skipsCompactedValuesAndRepeatsNone() {
    put("throne/1", "a");
    observe();
    put("throne/1", "b");
    put("throne/1", "c");
    compact();
    runWorkers();
    put("other", "x");
    compact();
    runWorkers();
    assertThat(seen).containsExactly("a", "c");
  }

  @Test
  void sleepsThroughOtherKeysAndTheirCompaction() {
    put("throne/1", "a");
    observe();
    put("throne/1", "a2");
    runWorkers();
    compact();
    compact();
    assertThat(tasks).isEmpty();

    put("throne/1", "b");
    put("throne/1", "c");
    runWorkers();
    assertThat(seen).containsExactly("a", "a2", "b", "c");
  }

  @Test
  void sleepsThroughOtherCandidatesOfEachOwner() {
    observe();
    put("throne/1", "first");
    runWorkers();
    put("throne/2", "second");
    assertThat(tasks).isEmpty();

    delete("throne/1");
    runWorkers();
    put("throne/3", "waiting");
    delete("throne/3");
    assertThat(tasks).isEmpty();

    delete("throne/2");
    runWorkers();
    put("throne/4", "after a pause");
    runWorkers();
    assertThat(seen).containsExactly("first", "second", "after a pause");
  }

  @Test
  void followsOwnerThatArrivedBeforeLookUp() {
    put("throne/1", "a");
    observe();
    delete("throne/1");
    put("throne/2", "b");
    put("throne/2", "c");
    runWorkers();
    put("throne/2", "d");
    runWorkers();
    assertThat(seen).containsExactly("a", "c", "d");
  }

  /** Clients continue with a watch from the next revision. */
  @Test
  void headerIsNotAheadOfItsValue() {
    put("throne/1", "a");
    observe();
    put("throne/1", "b");
    put("throne/1", "c");
    runWorkers();
    assertThat(revisions).containsExactly(2L, 3L, 4L);
  }

  private void compact() {
    put("other", "y");
    apply(
        new KvCommand.Compact(
            CompactionRequest.newBuilder().setRevision(group.store.revision()).build()));
  }
}
