package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Context;
import io.multiraft.node.etcd.transport.ReadBudget;
import io.multiraft.node.etcd.transport.RequestMemoryLimit;
import io.multiraft.node.etcd.transport.StreamLimit;
import io.multiraft.node.kv.KvCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class WatchServiceTest {
  private static final ByteString KEY = ByteString.copyFromUtf8("k");

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final WatchService service =
      new WatchService(
          new GroupExecutors(tasks::add, 1, this::nanoTime),
          new LeaderWatchdog(),
          ReadBudget.forWatches());

  /** The group of each event that was sent. */
  private final List<Integer> sent = new ArrayList<>();

  /** Two events take a slice. */
  private long nanoTime() {
    return sent.size() * GroupExecutors.SLICE_NANOS / 2;
  }

  private void watch(InMemoryGroup group) {
    TestObserver<WatchResponse> client =
        new TestObserver<>(
            response -> response.getEventsList().forEach(event -> sent.add(group.groupId())));
    WatchRequest create =
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
            .build();
    Context.current()
        .withValue(CallContext.GROUP, group.endpoint())
        .withValue(
            RequestMemoryLimit.CURRENT,
            new RequestMemoryLimit(new StreamLimit(Runnable::run, limit -> {})))
        .run(() -> service.watch(client).onNext(create));
    runWorkers();
  }

  private void runWorkers() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  @Test
  void groupsTakeTurns() {
    InMemoryGroup busy = new InMemoryGroup(1, "busy");
    InMemoryGroup other = new InMemoryGroup(2, "other");
    for (int i = 0; i < 100; i++) {
      watch(busy);
    }
    watch(other);

    byte[] put = new KvCommand.Put(PutRequest.newBuilder().setKey(KEY).build()).encode();
    busy.append(put).join();
    other.append(put).join();
    runWorkers();

    assertThat(sent).hasSize(101).startsWith(1, 1, 2, 1);
  }
}
