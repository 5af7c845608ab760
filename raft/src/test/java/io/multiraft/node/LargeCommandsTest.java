package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.port.PortLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A command in the log must fit into a frame, or nothing after it can be committed. */
@Execution(ExecutionMode.CONCURRENT)
class LargeCommandsTest {
  private static final int GROUP = 1;
  private static final int MAX_FRAME_BYTES = 4 << 20;
  private static final int MAX_PENDING_BYTES = 1 << 20;

  @TempDir Path directory;

  private static PortLimits limits() {
    return TestLimits.withMaxPendingBytesPerPeer(MAX_PENDING_BYTES)
        .withMaxFrameBytes(MAX_FRAME_BYTES);
  }

  private TestCluster start() throws Exception {
    return new TestCluster(
        directory, 3, SnapshotConfig.DEFAULT, limits(), groupId -> new CounterMachine());
  }

  @Test
  void refusesCommandsLargerThanFrame() throws Exception {
    try (TestCluster cluster = start()) {
      cluster.addGroup(GROUP);
      int leader = cluster.awaitLeader(GROUP);
      for (int node : new int[] {leader, leader % 3 + 1}) {
        RaftServer member = cluster.member(node, GROUP);
        assertThatThrownBy(() -> member.append(new byte[MAX_FRAME_BYTES]).get(30, TimeUnit.SECONDS))
            .hasMessageContaining("exceeds the limit");
        member.append(new byte[3 * MAX_PENDING_BYTES]).get(30, TimeUnit.SECONDS);
        member.append("small".getBytes(UTF_8)).get(30, TimeUnit.SECONDS);
      }
      assertThat(cluster.commands(leader, GROUP)).hasSize(4);
    }
  }

  @Test
  void followerKeepsTheOrderOfMoreCommandsThanItsConnectionTakes() throws Exception {
    try (TestCluster cluster = start()) {
      cluster.addGroup(GROUP);
      int leader = cluster.awaitLeader(GROUP);
      RaftServer follower = cluster.member(leader % 3 + 1, GROUP);
      follower.readBarrier().get(30, TimeUnit.SECONDS); // it is connected
      String padding = " ".repeat(MAX_PENDING_BYTES / 8);
      List<CompletableFuture<byte[]>> writes = new ArrayList<>();

      for (int i = 0; i < 64; i++) {
        if (i >= 32) {
          writes.get(i - 32).get(30, TimeUnit.SECONDS);
        }
        writes.add(follower.append((i + padding).getBytes(UTF_8)));
      }

      CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)).get(30, TimeUnit.SECONDS);
      assertThat(cluster.commands(leader, GROUP))
          .map(command -> Integer.valueOf(command.strip()))
          .hasSize(64)
          .isSorted();
    }
  }
}
