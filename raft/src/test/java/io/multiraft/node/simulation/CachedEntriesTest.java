package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.wire.RequestFrame;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Applied entries stay in memory only while a follower needs them. */
@ExtendWith(SilentLog.class)
class CachedEntriesTest {
  private static boolean isCached(RaftServer member, long index) {
    return !ReplicaInspector.log(member).cachedEntries(index, index, Long.MAX_VALUE, 1).isEmpty();
  }

  @Test
  void onlyLeaderKeepsEntriesUntilAllFollowersHaveThem() throws IOException {
    ThreeNodes nodes = new ThreeNodes();
    RaftServer leader = nodes.leader();
    Set<Integer> writer = Set.of(leader.status().serverId());
    int follower = leader.status().serverId() % 3 + 1;
    int lagging = follower % 3 + 1;
    long index = leader.status().lastIndex() + 1;
    nodes.dropped =
        frame ->
            frame instanceof RequestFrame request
                && request.destinationId() == lagging
                && request.hasBody();
    nodes.run(ThreeNodes.ELECTION_NANOS / 2, writer);
    assertThat(isCached(leader, index)).as("at the leader").isTrue();
    assertThat(isCached(nodes.member(follower), index)).as("at a follower").isFalse();

    nodes.dropped = frame -> false;
    nodes.run(ThreeNodes.ELECTION_NANOS, writer);
    assertThat(isCached(leader, index)).as("once all have it").isFalse();
  }
}
