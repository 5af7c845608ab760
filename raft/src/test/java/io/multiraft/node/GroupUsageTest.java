package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.multiraft.node.group.manager.GroupUsage;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What a node tells about the load of its groups. */
@Execution(ExecutionMode.CONCURRENT)
class GroupUsageTest {
  @TempDir Path directory;

  /** Applies nothing until the latch is open. */
  record Held(CounterMachine machine, CountDownLatch open) implements StateMachine {
    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      try {
        open.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return machine.apply(batch);
    }

    @Override
    public Snapshot snapshot() {
      return machine.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      machine.restore(in);
    }

    @Override
    public void close() {
      machine.close();
    }
  }

  private static GroupUsage usage(TestCluster cluster, int nodeId) {
    return cluster.node(nodeId).groups().usage().get(0);
  }

  /** As from a member that returns after a recovery, and happens to have the same term. */
  @Test
  void ignoredLeaderCausesNoLag() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      cluster.addGroup(1);
      RaftServer leader = cluster.member(cluster.awaitLeader(1), 1);
      long term = leader.status().term();
      RequestFrame heartbeat =
          RequestFrame.legacy(
              MessageType.APPEND_ENTRIES_REQUEST, 2, 1, term, term, 1_000, 1_000, List.of());
      ReplicaInspector.request(leader, heartbeat, new RaftCaller(Optional.empty(), "given up"))
          .get(60, TimeUnit.SECONDS);
      assertThat(usage(cluster, 1).lag()).isLessThan(100);
    }
  }

  @Test
  void lagIsWhatIsCommittedButNotApplied() throws Exception {
    CountDownLatch open = new CountDownLatch(1);
    try (TestCluster cluster =
        new TestCluster(
            directory, 1, SnapshotConfig.DEFAULT, id -> new Held(new CounterMachine(), open))) {
      cluster.addGroup(1);
      cluster.awaitLeader(1);
      List<CompletableFuture<byte[]>> writes = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        writes.add(cluster.member(1, 1).append("four".getBytes(UTF_8)));
      }
      await().atMost(60, TimeUnit.SECONDS).until(() -> usage(cluster, 1).lag() == 5);
      assertThat(usage(cluster, 1).writes()).isZero();
      open.countDown();
      for (CompletableFuture<byte[]> write : writes) {
        write.get(60, TimeUnit.SECONDS);
      }
      await().atMost(60, TimeUnit.SECONDS).until(() -> usage(cluster, 1).lag() == 0);
      assertThat(usage(cluster, 1).writes()).isEqualTo(5);
      assertThat(usage(cluster, 1).writtenBytes()).isEqualTo(20);
    } finally {
      open.countDown();
    }
  }

  @Test
  void entriesAppliedAgainDoNotCount() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, 1)) {
      cluster.addGroup(1);
      cluster.awaitLeader(1);
      for (String command : List.of("a", "b", "c")) {
        cluster.member(1, 1).append(command.getBytes(UTF_8)).get(60, TimeUnit.SECONDS);
      }
      cluster.member(1, 1).read(machine -> machine.query(new byte[0])).get(60, TimeUnit.SECONDS);
      assertThat(usage(cluster, 1).writes()).isEqualTo(3);
      assertThat(usage(cluster, 1).reads()).isEqualTo(1);
      cluster.stop(1);
      cluster.start(1);
      cluster.awaitLeader(1);
      assertThat(cluster.member(1, 1).append("d".getBytes(UTF_8)).get(60, TimeUnit.SECONDS))
          .as("all were applied again")
          .asString(UTF_8)
          .isEqualTo("4");
      assertThat(usage(cluster, 1).writes()).isEqualTo(1);
      assertThat(usage(cluster, 1).reads()).isZero();
    }
  }
}
