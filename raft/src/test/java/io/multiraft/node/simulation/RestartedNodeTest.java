package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node was away for so long that the others try to connect only once a second. */
@ExtendWith(SilentLog.class)
class RestartedNodeTest {
  @ParameterizedTest
  @ValueSource(ints = {10, 11, 12, 13})
  void catchesUpWithoutWaitingForTheirBackoff(int electionTimeoutsAway) throws IOException {
    ThreeNodes nodes = new ThreeNodes();
    int leader = nodes.leader().status().serverId();
    SimulatedNode follower = nodes.nodes.get(leader % 3 + 1);
    follower.kill();
    nodes.write(nodes.member(leader));
    nodes.run(electionTimeoutsAway * ThreeNodes.ELECTION_NANOS, Set.of());

    follower.start();
    nodes.idle(10);

    assertThat(nodes.member(follower.id()).status().appliedIndex())
        .isEqualTo(nodes.member(leader).status().appliedIndex());
  }
}
