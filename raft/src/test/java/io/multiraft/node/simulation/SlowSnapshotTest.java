package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.log.GroupLog;
import io.multiraft.node.wire.Frame;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A restarted follower receives a snapshot slowly while the others continue and take newer ones.
 */
@ExtendWith(SilentLog.class)
class SlowSnapshotTest {
  private static final long WHILE_NANOS = 10 * ThreeNodes.ELECTION_NANOS;

  private ThreeNodes nodes;
  private int leader;
  private int behind;

  /** The last index of the snapshot that each message with a piece is of. */
  private final List<Long> sent = new ArrayList<>();

  /** The first piece is on its way, and nobody will ever answer it. */
  @BeforeEach
  void aFollowerNeedsASnapshot() throws IOException {
    nodes = new ThreeNodes();
    leader = nodes.leader().status().serverId();
    behind = leader % 3 + 1;
    for (int other : nodes.nodes.keySet()) {
      nodes.network.cutOneWay(behind, other);
      nodes.network.cutOneWay(other, behind);
    }
    nodes.run(2 * WHILE_NANOS, Set.of(leader));
    nodes.nodes.get(behind).kill();
    nodes.nodes.get(behind).start();
    nodes.network.mendAll();
    nodes.dropped = this::isFirstPiece;
    while (sent.isEmpty()) { // until they have connected again
      nodes.run(ThreeNodes.ELECTION_NANOS, Set.of(leader));
    }
    nodes.run(WHILE_NANOS, Set.of(leader));
    assertThat(sent).hasSize(1);
    assertThat(nodes.member(leader).status().snapshotIndex()).isGreaterThan(sent.get(0) + 50);
  }

  private boolean isFirstPiece(Frame frame) {
    if (frame.type() != MessageType.INSTALL_SNAPSHOT_REQUEST) {
      return false;
    }
    sent.add(((RequestFrame) frame).lastLogIndex());
    return sent.size() == 1;
  }

  /** Else it would get one after another for ever. */
  @Test
  void continuesFromLogAfterSlowSnapshot() {
    nodes.network.breakAll(leader, behind); // the transfer goes on with another connection
    nodes.run(WHILE_NANOS, Set.of(leader));
    long committed = ReplicaInspector.core(nodes.member(leader)).commitIndex();
    nodes.run(ThreeNodes.ELECTION_NANOS, Set.of(leader));
    assertThat(ReplicaInspector.core(nodes.member(behind)).commitIndex()).isGreaterThan(committed);
    assertThat(sent).hasSizeGreaterThan(1).containsOnly(sent.get(0));
  }

  @Test
  void compactsLogDespiteVerySlowFollower() {
    nodes.run(4 * WHILE_NANOS, Set.of(leader));
    GroupLog log = ReplicaInspector.log(nodes.member(leader));
    assertThat(log.lastIndex()).isGreaterThan(sent.get(0) + 400);
    assertThat(log.lastIndex() - log.firstIndex()).isLessThan(50);
  }

  @Test
  void isCaughtUpOnlyWithTheWritesDuringTheTransfer() {
    long committed = nodes.member(leader).status().commitIndex();
    nodes.network.breakAll(leader, behind);

    long end = nodes.world.nowNanos() + WHILE_NANOS;
    while (!nodes.member(behind).status().caughtUp()) {
      assertThat(nodes.world.step(end)).as("in time").isTrue();
    }

    assertThat(nodes.member(behind).status().appliedIndex()).isGreaterThanOrEqualTo(committed);
  }

  @Test
  void givesUpSnapshotAfterWhichTheLogWasCompacted() {
    nodes.run(4 * WHILE_NANOS, Set.of(leader));
    long overtaken = sent.get(0);

    nodes.network.breakAll(leader, behind);
    nodes.run(5 * WHILE_NANOS, Set.of());

    assertThat(sent)
        .filteredOn(index -> index == overtaken)
        .as("only asked for the offset")
        .hasSize(2);
    assertThat(nodes.member(behind).status().appliedIndex())
        .isEqualTo(nodes.member(leader).status().commitIndex());
  }
}
