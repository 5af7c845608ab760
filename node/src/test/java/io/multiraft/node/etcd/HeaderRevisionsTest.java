package io.multiraft.node.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CampaignResponse;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.HashRequest;
import io.etcd.jetcd.api.HashResponse;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.etcd.transport.ReadBudget;
import io.multiraft.node.etcd.transport.UnreadResponses;
import io.multiraft.node.kv.KvCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** A header has the revision that was read, also if a write follows at once. */
class HeaderRevisionsTest {
  private static final ByteString NAME = copyFromUtf8("throne");

  private final InMemoryGroup group = new InMemoryGroup(7, "team-a");
  private final UnaryCalls calls = new UnaryCalls(60_000, fatal -> {});
  private final GroupExecutors workers = new GroupExecutors(Runnable::run, 1, () -> 0);
  private final ElectionService elections =
      new ElectionService(calls, workers, new LeaderWatchdog());
  private long readRevision;

  /** Clients continue with a watch from the next revision. */
  @Test
  void leader() {
    put();
    LeaderResponse response =
        call(elections::leader, LeaderRequest.newBuilder().setName(NAME).build());
    assertThat(response.getHeader().getRevision()).isEqualTo(readRevision);
  }

  @Test
  void campaign() {
    CampaignResponse response =
        call(elections::campaign, CampaignRequest.newBuilder().setName(NAME).build());
    assertThat(response.getHeader().getRevision()).isEqualTo(readRevision);
  }

  /** It serves as a fencing token: at a later revision, another client may have the lock. */
  @Test
  void lock() {
    LockResponse response =
        call(new LockService(calls, workers)::lock, LockRequest.newBuilder().setName(NAME).build());
    assertThat(response.getHeader().getRevision()).isEqualTo(readRevision);
  }

  /** Members with the same revision and different hashes look corrupt. */
  @Test
  void hash() {
    HashResponse response =
        call(new MaintenanceService(calls)::hash, HashRequest.getDefaultInstance());
    assertThat(response.getHeader().getRevision()).isEqualTo(readRevision);
  }

  @Test
  void hashKv() {
    HashKVResponse response =
        call(new MaintenanceService(calls)::hashKV, HashKVRequest.getDefaultInstance());
    assertThat(response.getHeader().getRevision()).isEqualTo(readRevision);
  }

  private <Q, R> R call(BiConsumer<Q, StreamObserver<R>> method, Q request) {
    group.onRead =
        () -> {
          readRevision = group.store.revision();
          group.onMetadata = this::put;
        };
    List<R> responses = new ArrayList<>();
    Context.current()
        .withValue(CallContext.GROUP, group.endpoint())
        .withValue(CallContext.EXECUTOR, Runnable::run)
        .withValue(CallContext.SHORT_TASKS, Runnable::run)
        .withValue(
            CallContext.UNREAD_RESPONSES, new UnreadResponses(Runnable::run, ReadBudget.forHeap()))
        .run(() -> method.accept(request, new TestObserver<>(responses::add)));
    assertThat(group.store.revision()).isGreaterThan(readRevision);
    return responses.get(0);
  }

  private void put() {
    PutRequest put = PutRequest.newBuilder().setKey(copyFromUtf8("throne/1")).build();
    group.append(new KvCommand.Put(put).encode()).join();
  }
}
