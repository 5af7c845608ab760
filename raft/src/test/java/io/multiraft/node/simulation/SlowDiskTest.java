package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftServer;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SilentLog.class)
class SlowDiskTest {
  private final ThreeNodes nodes = new ThreeNodes();

  SlowDiskTest() throws IOException {}

  /** Returns a follower whose disk has not synced the write that the others have committed. */
  private RaftServer writeWithSlowFollower(boolean isWatched) {
    int slow = nodes.leader().status().serverId() % 3 + 1;
    RaftServer follower = nodes.member(slow);
    ((Registers) follower.stateMachine()).setWatched(isWatched);
    nodes.run(ThreeNodes.ELECTION_NANOS / 10);
    nodes.nodes.get(slow).hangSyncs(4 * ThreeNodes.ELECTION_NANOS);
    nodes.write(nodes.leader());
    nodes.idle(1);
    return follower;
  }

  @Test
  void followerReadsAWriteBeforeItHasSyncedIt() {
    RaftServer follower = writeWithSlowFollower(false);
    long written = nodes.leader().status().appliedIndex();
    assertThat(follower.status().appliedIndex()).isLessThan(written);

    CompletableFuture<Void> read = follower.readBarrier();
    nodes.idle(1);

    assertThat(read).isCompleted();
    assertThat(follower.status().appliedIndex()).isEqualTo(written);
  }

  @Test
  void watchedFollowerAppliesAWriteBeforeItHasSyncedIt() {
    RaftServer follower = writeWithSlowFollower(true);
    assertThat(follower.status().appliedIndex()).isEqualTo(nodes.leader().status().appliedIndex());
  }

  @Test
  void watchedFollowerKeepsUpWhileItsSyncTakesSeveralElectionTimeouts() {
    RaftServer follower = writeWithSlowFollower(true);

    for (int write = 0; write < 25; write++) {
      nodes.write(nodes.leader());
      nodes.idle(1);
      assertThat(follower.status().appliedIndex())
          .isEqualTo(nodes.leader().status().appliedIndex());
    }
  }

  /** Such a record waits for the next write, so that it takes no sync of its own. */
  @Test
  void logOffsetOfAPeerIsPersistedAlthoughNoWriteFollows() throws IOException {
    SimulatedNode first = nodes.nodes.get(1);
    SimulatedNode second = nodes.nodes.get(2);
    nodes.idle(20);
    long before = first.durablySeen(second.ref()).orElseThrow().logOffset();

    for (int i = 0; i < 200; i++) {
      nodes.write(nodes.leader());
    }
    nodes.idle(20);

    assertThat(first.durablySeen(second.ref()).orElseThrow().logOffset()).isGreaterThan(before);
  }
}
