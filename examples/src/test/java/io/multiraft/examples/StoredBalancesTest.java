package io.multiraft.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.multiraft.node.RaftServer;
import io.multiraft.node.SnapshotConfig;
import io.multiraft.testing.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StoredBalancesTest {
  private static final int GROUP = 7;

  /** The database is synced after 100 entries, and the log keeps 10 before that. */
  private static final SnapshotConfig OFTEN =
      new SnapshotConfig(100, 1 << 20, 10, 1 << 20, 2, 2, 2);

  private static void deposit(TestCluster cluster, int times) {
    RaftServer server = cluster.server(cluster.leader(GROUP), GROUP);
    List<CompletableFuture<byte[]>> deposits = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      deposits.add(server.append("alice 1".getBytes(UTF_8)));
    }
    deposits.forEach(cluster::get);
  }

  private static long balance(TestCluster cluster, int node) {
    return cluster.get(
        cluster.server(node, GROUP).read(machine -> ((StoredBalances) machine).balance("alice")));
  }

  @Test
  void continuesWithItsDatabaseAfterLossOfPower() {
    try (TestCluster cluster = TestCluster.start(3, options -> options.snapshots(OFTEN))) {
      cluster.addGroup(GROUP, id -> new StoredBalances());
      deposit(cluster, 250);
      int leader = cluster.leader(GROUP);
      await("the status shows the second sync")
          .atMost(Duration.ofMinutes(1))
          .until(() -> cluster.server(leader, GROUP).status().snapshotIndex() > 100);
      for (int node = 1; node <= 3; node++) {
        cluster.kill(node);
      }
      for (int node = 1; node <= 3; node++) {
        cluster.restart(node);
      }
      deposit(cluster, 1);
      assertEquals(251, balance(cluster, 1));
    }
  }

  @Test
  void receivesTheWholeStateAfterItWasAwayForLong() {
    try (TestCluster cluster = TestCluster.start(3, options -> options.snapshots(OFTEN))) {
      cluster.addGroup(GROUP, id -> new StoredBalances());
      deposit(cluster, 150);
      cluster.kill(3);
      deposit(cluster, 500);
      cluster.restart(3);
      assertEquals(650, balance(cluster, 3));
    }
  }
}
