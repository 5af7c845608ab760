package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.raft.NodeRef;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A leader learns of entries that did not arrive, and repeats them without a later write. */
@ExtendWith(SilentLog.class)
class UndeliveredEntriesTest {
  private final ThreeNodes nodes = new ThreeNodes();

  UndeliveredEntriesTest() throws IOException {
    nodes.leadGroupsOnFirstNode(1);
  }

  @Test
  void whileTheLeadersDiskHangs() {
    long term = term(1);
    nodes.nodes.get(1).hangSyncs(7 * ThreeNodes.ELECTION_NANOS / 10);
    nodes.write(member(1, 1));
    nodes.idle(6);
    nodes.write(member(1, 1));

    assertThirdNodeCatchesUp(1, term);
  }

  @Test
  void whileTheFollowersNodeLacksTheGroup() {
    Map<Integer, NodeRef> refs = new TreeMap<>();
    nodes.nodes.forEach((id, node) -> refs.put(id, node.ref()));
    SimulatedGroup group = new SimulatedGroup(2, refs, nodes.nodes);
    List<GroupSpec> spec =
        List.of(Operator.spec(group, GroupSpec.Mode.BOOTSTRAP, 0, group.config().servers()));
    nodes.nodes.get(1).groups().add(spec);
    nodes.nodes.get(2).groups().add(spec);
    nodes.idle(30);
    for (int node : List.of(2, 1)) { // a later leader does not know where the follower's log ends
      member(node, 2).transferLeadership(OptionalInt.of(node));
      nodes.idle(10);
    }
    long term = term(2);
    nodes.nodes.get(3).groups().add(spec);

    assertThirdNodeCatchesUp(2, term);
  }

  private void assertThirdNodeCatchesUp(int groupId, long term) {
    nodes.idle(1);
    assertThat(lastIndex(3, groupId)).isLessThan(lastIndex(1, groupId));

    nodes.idle(30);

    assertThat(lastIndex(3, groupId)).isEqualTo(lastIndex(1, groupId));
    assertThat(term(groupId)).isEqualTo(term);
  }

  private long term(int groupId) {
    return ReplicaInspector.core(member(1, groupId)).term();
  }

  private long lastIndex(int node, int groupId) {
    return member(node, groupId).status().lastIndex();
  }

  private RaftServer member(int node, int groupId) {
    return nodes.nodes.get(node).groups().byId(groupId).orElseThrow();
  }
}
