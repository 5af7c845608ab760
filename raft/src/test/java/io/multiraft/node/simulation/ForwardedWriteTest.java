package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes that a follower passes on to its leader. */
@ExtendWith(SilentLog.class)
class ForwardedWriteTest {
  /** A connection gives up on other requests after 30 s. */
  @ParameterizedTest
  @ValueSource(ints = {7_000, 60_000})
  void waitsForLeaderAsLongAsRequestTimeout(int timeoutMillis) throws IOException {
    ThreeNodes nodes = new ThreeNodes(false, SimulatedNode.MAX_LOG_BYTES, timeoutMillis);
    RaftServer follower = nodes.member(nodes.leader().status().serverId() % 3 + 1);
    nodes.dropped = frame -> frame.type() == MessageType.CLIENT_REQUEST;

    CompletableFuture<byte[]> write = follower.append(new Command(0, 1_000_000).encode());

    nodes.run((timeoutMillis - 1_000) * World.MILLI, Set.of());
    assertThat(write).isNotDone();
    nodes.run(2_000 * World.MILLI, Set.of());
    assertThat(write).isCompletedExceptionally();
    assertThatThrownBy(write::join)
        .cause()
        .isInstanceOfSatisfying(
            RaftException.class,
            e -> assertThat(e.reason()).isEqualTo(RaftException.Reason.UNKNOWN_OUTCOME));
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
