package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Writes that a follower passes on to its leader. */
@ExtendWith(SilentLog.class)
class ForwardedWriteTest {
  @Test
  void waitsForLeaderAsLongAsRequestTimeout() throws IOException {
    ThreeNodes nodes = new ThreeNodes(false, SimulatedNode.MAX_LOG_BYTES, 60_000);
    RaftServer follower = nodes.member(nodes.leader().status().serverId() % 3 + 1);
    nodes.dropped = frame -> frame.type() == MessageType.CLIENT_REQUEST;

    CompletableFuture<byte[]> write = follower.append(new Command(0, 1_000_000).encode());

    nodes.run(55_000 * World.MILLI, Set.of());
    assertThat(write).isNotDone();
    nodes.run(10_000 * World.MILLI, Set.of());
    assertThat(write).isCompletedExceptionally();
  }

  /** No request of the leader brings the new commit index. */
  @Test
  void followerAppliesWriteThatItHasAnswered() throws IOException {
    ThreeNodes nodes = new ThreeNodes();
    RaftServer follower = nodes.member(nodes.leader().status().serverId() % 3 + 1);
    nodes.run(ThreeNodes.ELECTION_NANOS, Set.of());
    long applied = follower.status().appliedIndex();
    nodes.dropped =
        frame ->
            frame instanceof RequestFrame request
                && request.type() != MessageType.CLIENT_REQUEST
                && request.commitIndex() > applied;
    CompletableFuture<byte[]> write = follower.append(new Command(0, 1_000_000).encode());
    nodes.run(ThreeNodes.ELECTION_NANOS / 2, Set.of());
    assertThat(write).isCompleted();
    assertThat(follower.status().appliedIndex()).isEqualTo(applied + 1);
  }
}
