package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.multiraft.node.etcd.forward.NodeAddresses;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
        EtcdPort port =
            new EtcdPort(
                GROUP, 60_000, NodeAddresses.of(List.of("127.0.0.1:" + other.port())), fresh)) {
      put(port);
    }
    assertThat(awaitsData ? fresh.appends : old.appends).isZero();
  }

  private static void put(EtcdPort port) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", port.port()).usePlaintext().build();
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
