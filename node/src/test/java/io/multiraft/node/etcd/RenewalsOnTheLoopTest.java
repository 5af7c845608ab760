package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.MemberListRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.multiraft.node.etcd.forward.NodeAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Renewals are received on the event loop, where asking for one may deliver it at once. */
@Timeout(60)
class RenewalsOnTheLoopTest {
  private static final Optional<String> GROUP = Optional.of("team-a.default");

  /** Several times what a stream takes at a time. */
  private static final List<Long> LEASES = LongStream.range(1, 2_000).boxed().toList();

  private final InMemoryGroup group = new InMemoryGroup(7, "team-a");
  private final List<ManagedChannel> clients = new ArrayList<>();
  private EtcdPort port;

  @BeforeEach
  void start() throws Exception {
    port = new EtcdPort(GROUP, 600_000, group);
  }

  @AfterEach
  void stop() {
    clients.forEach(ManagedChannel::shutdownNow);
    port.close();
  }

  private ManagedChannel connect(EtcdPort to) {
    ManagedChannel client = RealEtcd.connect(to.port());
    clients.add(client);
    return client;
  }

  /** Sends all renewals without waiting; returns the leases of the responses. */
  private CompletableFuture<List<Long>> renewAll(EtcdPort at) {
    CompletableFuture<List<Long>> all = new CompletableFuture<>();
    List<Long> answered = new ArrayList<>();
    var call = connect(at).newCall(LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(LeaseKeepAliveResponse response) {
            answered.add(response.getID());
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            if (status.isOk()) {
              all.complete(answered);
            } else {
              all.completeExceptionally(status.asException());
            }
          }
        },
        new Metadata());
    call.request(Integer.MAX_VALUE);
    LEASES.forEach(id -> call.sendMessage(LeaseKeepAliveRequest.newBuilder().setID(id).build()));
    call.halfClose();
    return all;
  }

  @Test
  void renewalsDoNotWaitForWorkers() throws Exception {
    CountDownLatch busy = new CountDownLatch(EtcdPort.WORKERS);
    CompletableFuture<Void> finish = new CompletableFuture<>();
    group.onReadBarrier =
        () -> {
          busy.countDown();
          finish.join();
        };
    MemberListRequest linearizable =
        MemberListRequest.newBuilder().setUnknownFields(WatchClient.field(1, 1)).build();
    try {
      for (int i = 0; i < EtcdPort.WORKERS; i++) {
        var unused = ClusterGrpc.newFutureStub(connect(port)).memberList(linearizable);
      }
      busy.await();
      assertThat(renewAll(port).get()).isEqualTo(LEASES);
    } finally {
      finish.complete(null);
    }
  }

  @Test
  void renewalsThatAreAppliedOnTheSameLoopKeepTheirOrder() throws Exception {
    group.stalled = true;
    CompletableFuture<List<Long>> answered = renewAll(port);
    await("a periodic flush, by when the others wait")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> group.appends > 1);
    port.accepted.get(0).eventLoop().execute(group::resume);
    assertThat(answered.get()).isEqualTo(LEASES);
  }

  @Test
  void forwardedRenewalsKeepTheirOrder() throws Exception {
    try (EtcdPort member = new EtcdPort(Optional.empty(), 600_000, group);
        EtcdPort other =
            new EtcdPort(
                GROUP,
                600_000,
                NodeAddresses.of(List.of("127.0.0.1:" + member.port())),
                new InMemoryGroup(8, "team-b"))) {
      // The first renewal waits for the search, which may time out on a busy machine.
      List<Long> answered =
          await("the member is found")
              .atMost(60, TimeUnit.SECONDS)
              .ignoreExceptionsMatching(
                  e -> Status.fromThrowable(e).getCode() == Status.Code.UNAVAILABLE)
              .until(() -> renewAll(other).get(), any -> true);
      assertThat(answered).isEqualTo(LEASES);
    }
  }
}
