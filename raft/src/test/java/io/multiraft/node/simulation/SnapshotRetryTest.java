package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.wire.Frame;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Which snapshot a leader sends after a transfer has failed. */
@ExtendWith(SilentLog.class)
class SnapshotRetryTest {
  private static final long WHILE_NANOS = 10 * ThreeNodes.ELECTION_NANOS;

  private ThreeNodes nodes;
  private int leader;
  private int behind;

  /** The snapshot index of each install_snapshot request. */
  private final List<Long> sent = new ArrayList<>();

  @BeforeEach
  void followerNeedsSnapshot() throws IOException {
    nodes = new ThreeNodes();
    leader = nodes.leader().status().serverId();
    behind = leader % 3 + 1;
    for (int other : nodes.nodes.keySet()) {
      nodes.network.cutOneWay(behind, other);
      nodes.network.cutOneWay(other, behind);
    }
    nodes.run(2 * WHILE_NANOS, Set.of(leader));
    nodes.run(WHILE_NANOS, Set.of());
  }

  private boolean isLastResponse(Frame frame) {
    if (frame.type() == MessageType.INSTALL_SNAPSHOT_REQUEST) {
      sent.add(((RequestFrame) frame).lastLogIndex());
    }
    return frame.type() == MessageType.INSTALL_SNAPSHOT_RESPONSE
        && ((ResponseFrame) frame).context().length > 0;
  }

  private long commitIndex(int node) {
    return ReplicaInspector.core(nodes.member(node)).commitIndex();
  }

  @Test
  void offersSameSnapshotAfterLastResponseIsLost() {
    nodes.dropped = this::isLastResponse;
    nodes.network.mendAll();
    nodes.run(5 * WHILE_NANOS, Set.of());
    long first = sent.get(0);
    while (nodes.member(leader).status().snapshotIndex() == first) {
      nodes.run(ThreeNodes.ELECTION_NANOS, Set.of(leader));
    }

    for (int i = 0; i < 8; i++) { // more than one transfer survives
      nodes.network.breakAll(leader, behind);
      nodes.run(2 * WHILE_NANOS, Set.of());
    }
    assertThat(sent).hasSizeGreaterThan(8).containsOnly(first);

    nodes.dropped = frame -> false;
    nodes.network.breakAll(leader, behind);
    nodes.run(5 * WHILE_NANOS, Set.of());
    assertThat(commitIndex(behind)).isEqualTo(commitIndex(leader));
  }

  @Test
  void replacesSnapshotWhoseFileIsMissing() throws IOException {
    SimulatedFiles disk = nodes.nodes.get(leader).disk();
    Path directory = Path.of("/data/snapshots");
    for (String file : disk.list(directory)) {
      disk.delete(directory.resolve(file));
    }

    nodes.network.mendAll();
    nodes.run(5 * WHILE_NANOS, Set.of());

    assertThat(commitIndex(behind)).isEqualTo(commitIndex(leader));
  }

  @Test
  void replacesSnapshotOfFormerOwner() {
    String uid = nodes.member(leader).status().uid();
    nodes.nodes.values().forEach(node -> node.groups().changeOwner(1, uid, "adopter"));
    nodes.idle(10);

    nodes.network.mendAll();
    nodes.run(5 * WHILE_NANOS, Set.of());

    assertThat(commitIndex(behind)).isEqualTo(commitIndex(leader));
  }

  @Test
  void followerWithHungDiskHoldsNoSendPermit() {
    int permits = ReplicaInspector.freeSendPermits(nodes.member(leader));
    nodes.network.mendAll();
    nodes.run(5 * WHILE_NANOS, Set.of());
    nodes.nodes.get(behind).hangSyncs(15 * WHILE_NANOS);
    nodes.run(ThreeNodes.ELECTION_NANOS, Set.of(leader));
    nodes.network.cutOneWay(leader, behind);
    nodes.run(2 * WHILE_NANOS, Set.of(leader));

    nodes.dropped = this::isLastResponse;
    nodes.network.mendAll();
    nodes.run(5 * WHILE_NANOS, Set.of());
    assertThat(sent).as("offers").isNotEmpty();
    assertThat(ReplicaInspector.freeSendPermits(nodes.member(leader))).isEqualTo(permits);

    nodes.dropped = frame -> false;
    nodes.run(15 * WHILE_NANOS, Set.of());
    assertThat(commitIndex(behind)).as("once the disk works").isEqualTo(commitIndex(leader));
  }
}
