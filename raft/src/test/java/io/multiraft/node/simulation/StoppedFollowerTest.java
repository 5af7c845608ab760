package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.MemberProgress;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.raft.MembershipChange;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The leader of a quiescent group notices a follower that stops on a node that stays up. */
@ExtendWith(SilentLog.class)
class StoppedFollowerTest {
  private final ThreeNodes nodes = new ThreeNodes();
  private final RaftServer leader = nodes.leader();
  private final int stopped = leader.status().serverId() % 3 + 1;
  private final GroupManager groups = nodes.nodes.get(stopped).groups();

  StoppedFollowerTest() throws IOException {}

  @BeforeEach
  void quiesce() {
    idle();
    assertThat(ReplicaInspector.core(leader).isQuiescent()).isTrue();
  }

  private void idle() {
    nodes.run(5 * ThreeNodes.ELECTION_NANOS, Set.of());
  }

  @Test
  void removedFollowerIsNotLiveAndCountsForNoQuorum() {
    groups.remove(1, leader.status().uid(), OptionalInt.of(stopped));
    idle();
    assertThat(leader.status().progress())
        .filteredOn(member -> !member.live())
        .extracting(MemberProgress::serverId)
        .containsExactly(stopped);

    var removal =
        leader.changeMembership(
            leader.status().configurationIndex(), new MembershipChange.Remove(stopped % 3 + 1));
    idle();
    assertThat(removal).isCompletedExceptionally();
    assertThat(leader.status().members()).hasSize(3);
  }

  /** The leader learns of it once for all groups, from the node's missing heartbeats. */
  @Test
  void stoppingNodeWakesNoLeader() {
    groups.stop();
    idle();
    assertThat(ReplicaInspector.core(leader).isQuiescent()).isTrue();
  }
}
