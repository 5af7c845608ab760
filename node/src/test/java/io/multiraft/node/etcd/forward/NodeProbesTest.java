package io.multiraft.node.etcd.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeProbesTest {
  private static final InetSocketAddress NODE = InetSocketAddress.createUnresolved("node", 1);

  private record Call(boolean awaitsAnswer) implements NodeProbes.Waiter {
    @Override
    public void onNodeSilent() {}
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 1"})
  void nodeIsProbedOnlyIfACallStillAwaitsItsAnswer(boolean awaits, int expected) {
    ManagedChannel closed =
        InProcessChannelBuilder.forName("node").directExecutor().build().shutdownNow();
    List<Runnable> timers = new ArrayList<>();
    List<InetSocketAddress> probed = new ArrayList<>();
    NodeProbes probes =
        new NodeProbes(
            timers::add,
            node -> {
              probed.add(node);
              return closed;
            },
            silent -> {});
    probes.scheduleIfUnanswered(NODE, new Call(false));
    probes.scheduleIfUnanswered(NODE, new Call(awaits));

    timers.forEach(Runnable::run);

    assertThat(probed).hasSize(expected);
  }
}
