package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.MemberProgress;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.raft.ServerConfig;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Changes of members that fail, or name a member that does not run. */
@ExtendWith(SilentLog.class)
class MembershipChangeTest {
  private static final String NOWHERE = "nowhere:1";

  private final ThreeNodes nodes =
      new ThreeNodes(
          false, SimulatedNode.MAX_LOG_BYTES, 20 * SimulatedNode.ELECTION_TIMEOUT_MILLIS);

  MembershipChangeTest() throws IOException {}

  /** The next leader begins its term with a configuration, at the index of the lost change. */
  @Test
  void changeThatAnotherLeaderOverwritesFails() {
    nodes.idle(20);
    RaftServer leader = nodes.leader();
    int id = leader.status().serverId();
    for (int other : List.of(id % 3 + 1, (id + 1) % 3 + 1)) {
      nodes.network.cutOneWay(id, other);
      nodes.network.cutOneWay(other, id);
      nodes.network.breakAll(id, other);
      nodes.network.breakAll(other, id);
    }
    var removal = leader.removeMember(leader.status().configurationIndex(), id % 3 + 1);
    nodes.idle(40);
    nodes.network.mendAll();
    nodes.idle(60);
    assertThat(leader.status().members()).hasSize(3);
    assertThatThrownBy(() -> removal.getNow(null)).hasMessageContaining("leadership was lost");
  }

  @Test
  void memberThatHasNeverAnsweredHasNotCaughtUp() {
    assertThat(addSecondNodeWithWrongEndpoint().status().progress())
        .extracting(MemberProgress::caughtUp)
        .containsExactly(false);
  }

  @Test
  void wrongEndpointInOneGroupDoesNotHideTheNodeFromOthers() {
    RaftServer other = nodes.member(1);
    other.transferLeadership(OptionalInt.of(1));
    nodes.idle(50);
    addSecondNodeWithWrongEndpoint();
    assertThat(other.status().progress()).hasSize(2).allMatch(MemberProgress::live);
    assertThat(ReplicaInspector.core(nodes.member(2)).isQuiescent()).isTrue();
  }

  /** Returns the only voter of a new group on the first node. */
  private RaftServer addSecondNodeWithWrongEndpoint() {
    SimulatedNode first = nodes.nodes.get(1);
    List<ServerConfig> alone =
        List.of(ServerConfig.voter(1, first.endpoint(), first.ref().toAux()));
    first
        .groups()
        .add(
            List.of(
                new GroupSpec(
                    2, "uid-2", "g2", "default", "Delete", GroupSpec.Mode.BOOTSTRAP, 0, alone)));
    nodes.idle(30);
    RaftServer leader = first.groups().byId(2).orElseThrow();
    leader.addMember(
        leader.status().configurationIndex(),
        ServerConfig.voter(2, NOWHERE, nodes.nodes.get(2).ref().toAux()));
    nodes.idle(50);
    return leader;
  }
}
