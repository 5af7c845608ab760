package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.etcd.jetcd.api.AuthEnableResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.multiraft.node.etcd.forward.NodeAddresses;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewMemberTest {
  private static final Optional<String> GROUP = Optional.of("team-a.default");

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void forwardsOnlyWhileItAwaitsTheData(boolean awaitsData) throws Exception {
    InMemoryGroup old = new InMemoryGroup(7, "team-a");
    InMemoryGroup fresh = new InMemoryGroup(7, "team-a");
    fresh.caughtUp = false;
    fresh.restoring = awaitsData;
    try (EtcdPort other = new EtcdPort(Optional.empty(), 60_000, old);
        EtcdPort port = forwardingTo(other, fresh)) {
      put(port);
    }
    assertThat(awaitsData ? fresh.appends : old.appends).isZero();
  }

  @Test
  void answersCallsAboutItselfWhileItAwaitsTheData() throws Exception {
    InMemoryGroup fresh = new InMemoryGroup(7, "team-a");
    fresh.caughtUp = false;
    fresh.restoring = true;
    fresh.term = 5;
    fresh.onReadBarrier = () -> fresh.restoring = false; // the data arrives
    try (EtcdPort other = new EtcdPort(Optional.empty(), 60_000, new InMemoryGroup(7, "team-a"));
        EtcdPort port = forwardingTo(other, fresh)) {
      ManagedChannel channel = connect(port);
      try {
        StatusResponse status =
            MaintenanceGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
        assertThat(status.getRaftTerm()).isEqualTo(fresh.term);
        AuthEnableResponse auth =
            ClientCalls.blockingUnaryCall(
                channel, AuthStatus.METHOD, CallOptions.DEFAULT, Empty.getDefaultInstance());
        assertThat(auth.getHeader().getRaftTerm()).isEqualTo(fresh.term);
      } finally {
        channel.shutdownNow();
      }
    }
  }

  private static EtcdPort forwardingTo(EtcdPort other, InMemoryGroup own) throws Exception {
    return new EtcdPort(GROUP, 60_000, NodeAddresses.of(List.of("127.0.0.1:" + other.port())), own);
  }

  private static ManagedChannel connect(EtcdPort port) {
    return NettyChannelBuilder.forAddress("127.0.0.1", port.port()).usePlaintext().build();
  }

  private static void put(EtcdPort port) {
    ManagedChannel channel = connect(port);
    PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
    try {
      // The search may time out on a busy machine.
      await("the group is found")
          .atMost(60, TimeUnit.SECONDS)
          .ignoreExceptionsMatching(
              e -> Status.fromThrowable(e).getCode() == Status.Code.UNAVAILABLE)
          .until(() -> KVGrpc.newBlockingStub(channel).put(put).hasHeader());
    } finally {
      channel.shutdownNow();
    }
  }
}
