package io.multiraft.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.RaftServer;
import io.multiraft.node.SnapshotConfig;
import io.multiraft.node.StateMachine;
import io.multiraft.testing.TestCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  /** The database would by itself store changes once they take about 20 MB. */
  @Test
  void storesNoPartOfALargeBatch(@TempDir Path running, @TempDir Path crashed) throws IOException {
    String name = "x".repeat(10_000);
    List<CommittedEntry> batch =
        LongStream.rangeClosed(1, 2_000)
            .mapToObj(index -> new CommittedEntry(index, 1, (name + index + " 1").getBytes(UTF_8)))
            .toList();
    try (StoredBalances before = new StoredBalances();
        StoredBalances after = new StoredBalances()) {
      before.open(running);
      before.apply(batch);
      Files.copy(running.resolve("balances"), crashed.resolve("balances"));

      long index = after.open(crashed);

      assertEquals(index == 0 ? 0 : 1, after.balance(name + 1));
    }
  }

  @Test
  void storesNoPartOfABatchThatThrew(@TempDir Path directory) {
    List<CommittedEntry> broken =
        Arrays.asList(new CommittedEntry(1, 1, "alice 1".getBytes(UTF_8)), null);
    try (StoredBalances before = new StoredBalances()) {
      before.open(directory);
      assertThrows(NullPointerException.class, () -> before.apply(broken));
    }
    try (StoredBalances after = new StoredBalances()) {
      assertEquals(0, after.open(directory));
      assertEquals(0, after.balance("alice"));
    }
  }

  /** Both examples have the same format. */
  @Test
  void snapshotsHoldNamesOfAnyLength(@TempDir Path directory) throws IOException {
    String name = "x".repeat(70_000);
    try (Balances first = new Balances();
        StoredBalances second = new StoredBalances();
        Balances third = new Balances()) {
      first.apply(List.of(new CommittedEntry(1, 1, (name + " 5").getBytes(UTF_8))));
      second.open(directory);
      copy(first, second);
      second.sync();
      copy(second, third);
      assertEquals(5, third.balance(name));
    }
  }

  private static void copy(StateMachine from, StateMachine to) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (StateMachine.Snapshot snapshot = from.snapshot()) {
      snapshot.writeTo(bytes);
    }
    to.restore(new ByteArrayInputStream(bytes.toByteArray()));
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
