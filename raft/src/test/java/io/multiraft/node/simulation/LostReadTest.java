package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import io.multiraft.node.wire.Frame;
import io.multiraft.node.wire.MessageType;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The read index request of a follower is lost while the group is otherwise idle. */
@ExtendWith(SilentLog.class)
class LostReadTest {
  private int asked;

  private boolean isFirstQuestion(Frame frame) {
    return frame.type() == MessageType.READ_INDEX_REQUEST && ++asked == 1;
  }

  @Test
  void followerStaysActiveUntilReadIsAnswered() throws IOException {
    ThreeNodes nodes = new ThreeNodes();
    RaftServer follower = nodes.member(nodes.leader().status().serverId() % 3 + 1);
    nodes.run(ThreeNodes.ELECTION_NANOS);
    nodes.dropped = this::isFirstQuestion;
    CompletableFuture<Void> read = follower.readBarrier();
    nodes.run(3 * ThreeNodes.ELECTION_NANOS, Set.of());
    assertThat(asked).isGreaterThan(1);
    assertThat(read).isCompleted();
  }

  @Test
  void newLeaderIsAskedAtOnce() throws IOException {
    ThreeNodes nodes = new ThreeNodes();
    int follower = nodes.leader().status().serverId() % 3 + 1;
    nodes.dropped = this::isFirstQuestion;
    CompletableFuture<Void> read = nodes.member(follower).readBarrier();
    nodes.idle(1);
    assertThat(read).isNotDone();
    nodes.leader().transferLeadership(OptionalInt.of(follower % 3 + 1));
    nodes.idle(4);
    assertThat(read).isCompleted();
  }
}
