package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.group.replica.ReplicaInspector;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SilentLog.class)
class RewriteAfterFailureTest {
  /** Its segments may be purged, and a failed read would hide why the member has stopped. */
  @Test
  void divergedMemberRewritesNothing() throws IOException {
    ThreeNodes nodes = new ThreeNodes();
    int leader = nodes.leader().status().serverId();
    int diverged = leader % 3 + 1;
    RaftServer member = nodes.member(diverged);
    nodes.nodes.get(diverged).spoil(1);
    nodes.run(10 * ThreeNodes.ELECTION_NANOS, Set.of(leader));

    ReplicaInspector.unpinSegment(member);
    ReplicaInspector.unpinSegment(nodes.member(leader));
    nodes.idle(10);

    assertThat(ReplicaInspector.failure(member).orElseThrow())
        .asString()
        .contains("differs from the majority");
    assertThat(ReplicaInspector.oldestReadOffset(member)).isZero();
    assertThat(ReplicaInspector.oldestReadOffset(nodes.member(leader))).isPositive();
  }
}
