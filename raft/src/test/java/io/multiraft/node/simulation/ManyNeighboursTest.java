package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.port.PortLimits;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Many groups with small writes saturate the links of a quiet one. Times are simulated. */
@ExtendWith(SilentLog.class)
class ManyNeighboursTest {
  private static final int BUSY_GROUPS = 150;
  private static final int COMMAND_BYTES = 12_000;

  /** A write of each busy group takes 450 ms on such a link. */
  private static final long BYTES_PER_SECOND = 4_000_000;

  private long lastValue;
  private int busyWrites;

  private void keepBusy(RaftServer group) {
    group
        .append(new Command(0, --lastValue).encode(COMMAND_BYTES))
        .thenRun(
            () -> {
              busyWrites++;
              keepBusy(group);
            });
  }

  static IntStream queueSizes() {
    return IntStream.of(PortLimits.DEFAULT.maxPendingBytesPerPeer(), 512 << 10);
  }

  @ParameterizedTest
  @MethodSource("queueSizes")
  void quietGroupDoesNotWaitForAWriteOfEach(int queueBytes) throws IOException {
    ThreeNodes nodes = ThreeNodes.forLargeWrites(queueBytes);
    nodes.leadGroupsOnFirstNode(1 + BUSY_GROUPS);
    nodes.network.limitBandwidth(BYTES_PER_SECOND);
    for (int id = 2; id <= 1 + BUSY_GROUPS; id++) {
      keepBusy(nodes.nodes.get(1).groups().byId(id).orElseThrow());
    }
    long start = nodes.world.nowNanos();

    for (int i = 0; i < 5; i++) {
      nodes.idle(2);
      CompletableFuture<byte[]> write =
          nodes.member(1).append(new Command(0, --lastValue).encode());
      nodes.idle(5);
      assertThat(write).as("within 150 ms").isCompleted();
    }

    long linkBytes = BYTES_PER_SECOND * (nodes.world.nowNanos() - start) / (1_000 * World.MILLI);
    assertThat((long) busyWrites * COMMAND_BYTES).isGreaterThan(linkBytes * 8 / 10);
  }
}
