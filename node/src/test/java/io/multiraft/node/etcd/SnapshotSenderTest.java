package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.SnapshotResponse;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SnapshotSenderTest {
  private final InMemoryGroup group = new InMemoryGroup(7, "team-a");
  private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
  private final SnapshotSender sender = new SnapshotSender(new UnaryCalls(10_000, fatal -> {}));

  /** The snapshot contains the hashes of their passwords. */
  @Test
  void usersThatWereEnabledMeanwhileCount() throws Exception {
    TestObserver<SnapshotResponse> client =
        new TestObserver<>(seen::add) {
          @Override
          public void setOnReadyHandler(Runnable handler) {
            new GroupUsers(group).enable(); // after the sender has checked who calls
          }

          @Override
          public void onError(Throwable failure) {
            seen.add(failure);
          }
        };
    sender.send(group.endpoint(), Caller.UNKNOWN, client);
    assertThat(seen.poll(60, TimeUnit.SECONDS))
        .hasToString(
            "io.grpc.StatusRuntimeException: INVALID_ARGUMENT: etcdserver: user name is empty");
  }

  /** With gRPC's default, each piece would wait for a worker. */
  @Test
  void sendsFarAheadOfAtMostFourClients() throws Exception {
    List<TestObserver<SnapshotResponse>> unread = List.of(send(), send(), send(), send());
    assertThat(unread).allMatch(client -> client.readyThresholdBytes > 1 << 20);
    assertThat(send().readyThresholdBytes).isZero();

    unread.get(0).cancel();
    unread.get(1).close();

    assertThat(List.of(send(), send(), send()))
        .map(client -> client.readyThresholdBytes > 0)
        .containsExactly(true, true, false);
  }

  /** Returns when the thread that sends has ended. */
  private TestObserver<SnapshotResponse> send() throws Exception {
    CompletableFuture<Thread> sending = new CompletableFuture<>();
    TestObserver<SnapshotResponse> client =
        new TestObserver<>(piece -> sending.complete(Thread.currentThread()));
    sender.send(group.endpoint(), Caller.UNKNOWN, client);
    sending.get(60, TimeUnit.SECONDS).join();
    return client;
  }
}
