package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.manager.Backup;
import io.multiraft.node.group.manager.GroupRestore;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.raft.ServerConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Groups whose state machines keep their state on disk, on whole nodes. */
@ExtendWith(SilentLog.class)
class StateOnDiskTest {
  private static final long WHILE_NANOS = 10 * ThreeNodes.ELECTION_NANOS;

  private static List<Path> snapshots(SimulatedNode node) {
    return node.disk().filesIn(Path.of("/data/snapshots"));
  }

  @Test
  void shortensLogWithoutSnapshots() throws IOException {
    ThreeNodes nodes = new ThreeNodes(true);
    nodes.run(WHILE_NANOS);
    for (SimulatedNode node : nodes.nodes.values()) {
      assertThat(ReplicaInspector.log(nodes.member(node.id())).firstIndex()).isGreaterThan(30);
      assertThat(snapshots(node)).isEmpty();
    }
  }

  @Test
  void writesSnapshotOnlyForMemberThatLagsTooFar() throws IOException {
    ThreeNodes nodes = new ThreeNodes(true);
    int leader = nodes.leader().status().serverId();
    int lost = leader % 3 + 1;
    int other = lost % 3 + 1;
    nodes.network.cutOneWay(leader, lost);
    nodes.network.cutOneWay(other, lost);
    nodes.run(3 * WHILE_NANOS, Set.of(leader, other));
    RaftServer behind = nodes.member(lost);
    long lastIndex = ReplicaInspector.log(behind).lastIndex();
    assertThat(ReplicaInspector.log(nodes.leader()).firstIndex()).isGreaterThan(lastIndex + 1);
    assertThat(snapshots(nodes.nodes.get(leader))).isEmpty();

    nodes.network.mendAll();
    nodes.run(WHILE_NANOS, Set.of(leader, other));
    nodes.run(WHILE_NANOS, Set.of());
    Registers leading = (Registers) nodes.leader().stateMachine();
    assertThat(((Registers) behind.stateMachine()).applied()).isEqualTo(leading.applied());
    assertThat(ReplicaInspector.log(behind).firstIndex()).isGreaterThan(lastIndex);

    nodes.run(3 * WHILE_NANOS);
    assertThat(nodes.nodes.values()).allSatisfy(node -> assertThat(snapshots(node)).isEmpty());
  }

  /**
   * Kills all nodes but the one that lacks compacted entries, and restarts that of the leader. Its
   * state then has the last write, but its log does not say that it is committed.
   */
  private static RaftServer restartAheadOfCommitIndex(ThreeNodes nodes, int leader, int behind)
      throws IOException {
    int other = 6 - leader - behind;
    nodes.network.cutOneWay(leader, behind);
    nodes.network.cutOneWay(other, behind);
    nodes.run(3 * WHILE_NANOS, Set.of(leader));
    long applied = nodes.member(leader).status().appliedIndex();
    nodes.nodes.get(other).kill();
    nodes.nodes.get(leader).kill();
    nodes.nodes.get(leader).start();
    nodes.idle(10);
    assertThat(nodes.member(leader).status().commitIndex()).isLessThan(applied);
    return nodes.member(leader);
  }

  @Test
  void restartedLeaderSendsSnapshotToTheMemberThatItNeedsToCommit() throws IOException {
    ThreeNodes nodes = new ThreeNodes(true);
    int leader = nodes.leader().status().serverId();
    int behind = leader % 3 + 1;
    RaftServer restarted = restartAheadOfCommitIndex(nodes, leader, behind);

    nodes.network.mendAll();
    nodes.run(WHILE_NANOS, Set.of());

    assertThat(nodes.member(behind).status().appliedIndex())
        .isEqualTo(restarted.status().lastIndex());
  }

  @Test
  void restartedMemberWithoutQuorumTakesSnapshotOfItsWholeState() throws IOException {
    ThreeNodes nodes = new ThreeNodes(true);
    int leader = nodes.leader().status().serverId();
    RaftServer restarted = restartAheadOfCommitIndex(nodes, leader, leader % 3 + 1);

    assertThat(result(nodes, restarted.snapshot())).isEqualTo(restarted.status().lastIndex());
  }

  /** A backup needs the whole state, even if it is durable already. */
  @Test
  void takesSnapshotWhenAsked() throws IOException {
    ThreeNodes nodes = new ThreeNodes(true);
    nodes.run(WHILE_NANOS);
    nodes.run(WHILE_NANOS, Set.of());
    var taken = nodes.leader().snapshot();
    nodes.run(WHILE_NANOS, Set.of());
    assertThat(taken).isCompletedWithValue(nodes.leader().status().appliedIndex());
    assertThat(snapshots(nodes.nodes.get(nodes.leader().status().serverId()))).hasSize(1);
  }

  /** A trial state machine reads the backup first. */
  @Test
  void restoresBackupIntoNewGroup() throws IOException {
    ThreeNodes nodes = new ThreeNodes(true);
    SimulatedNode node = nodes.nodes.get(1);
    nodes.run(WHILE_NANOS);
    Registers saved = (Registers) nodes.member(1).stateMachine();
    nodes.run(WHILE_NANOS, Set.of()); // until all that was written is applied
    nodes.member(1).snapshot();
    nodes.run(WHILE_NANOS, Set.of());
    Backup backup = result(nodes, node.groups().openBackup(1));
    ByteBuffer bytes = result(nodes, backup.read(0, (int) backup.fileBytes()));
    GroupSpec spec =
        GroupSpec.bootstrap(
            2,
            "uid-2",
            "restored",
            "default",
            List.of(ServerConfig.voter(1, node.endpoint(), node.ref().toAux())));
    try (GroupRestore restore = node.groups().restore(spec)) {
      result(nodes, restore.append(bytes));
      assertThat(result(nodes, restore.finish())).isInstanceOf(AddResult.Created.class);
    }
    nodes.run(WHILE_NANOS, Set.of());
    Registers restored = (Registers) node.groups().byId(2).orElseThrow().stateMachine();
    assertThat(restored.applied()).isEqualTo(saved.applied()).isNotEmpty();
  }

  private static <T> T result(ThreeNodes nodes, CompletableFuture<T> future) throws IOException {
    nodes.run(WHILE_NANOS, Set.of());
    assertThat(future).isDone();
    return future.join();
  }

  @Test
  void deletesStateOfRemovedMember() throws IOException {
    ThreeNodes nodes = new ThreeNodes(true);
    nodes.run(WHILE_NANOS);
    SimulatedNode node = nodes.nodes.get(1);
    assertThat(node.disk().filesIn(Path.of("/data/state"))).hasSize(1);
    node.groups().remove(1, "uid-1", OptionalInt.empty());
    nodes.run(WHILE_NANOS, Set.of());
    assertThat(node.disk().filesIn(Path.of("/data/state"))).isEmpty();
  }
}
