package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.MemberProgress;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.replica.ReplicaInspector;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The operator relies on the progress of followers that a leader reports, whether the group is
 * quiescent or busy.
 */
@ExtendWith(SilentLog.class)
class StaleProgressTest {
  private static final int BATCHES = 20;
  private static final int BATCH = 150;

  private final ThreeNodes nodes = new ThreeNodes();
  private final RaftServer leader = nodes.leader();
  private final int behind = leader.status().serverId() % 3 + 1;

  StaleProgressTest() throws IOException {}

  @Test
  void quiescentLeaderReportsCaughtUpFollowers() {
    reconnectFollowerThatIsBehind();
    nodes.run(100 * ThreeNodes.ELECTION_NANOS, Set.of());
    assertThat(ReplicaInspector.core(leader).isQuiescent()).isTrue();
    assertReportedAsCaughtUp();
  }

  @Test
  void busyLeaderReportsCaughtUpFollowers() {
    reconnectFollowerThatIsBehind();
    for (int i = 0; i < 1_000; i++) {
      leader.readBarrier();
      nodes.run(ThreeNodes.ELECTION_NANOS / 10, Set.of());
      assertThat(ReplicaInspector.core(leader).isQuiescent()).isFalse();
    }
    assertReportedAsCaughtUp();
  }

  /** After a pause, the leader's timer fires in the turn in which the group becomes quiescent. */
  @Test
  void leaderThatPausesAtAnyStepBeforeQuiescenceReportsTheFinalProgress() {
    SimulatedNode node = nodes.nodes.get(leader.status().serverId());
    for (int steps = 0; steps < 500; steps++) {
      nodes.write(leader);
      long end = nodes.world.nowNanos() + 2 * ThreeNodes.ELECTION_NANOS;
      for (int i = 0; i < steps; i++) {
        nodes.world.step(end);
      }
      node.pause(ThreeNodes.ELECTION_NANOS / 3);
      nodes.idle(50);
      assertThat(ReplicaInspector.core(leader).isQuiescent()).isTrue();
      assertThat(leader.status().progress())
          .as("paused after %d steps", steps)
          .extracting(MemberProgress::matchIndex)
          .containsOnly(leader.status().lastIndex());
    }
  }

  private void reconnectFollowerThatIsBehind() {
    for (int other : nodes.nodes.keySet()) {
      nodes.network.cutOneWay(behind, other);
      nodes.network.cutOneWay(other, behind);
    }
    for (int i = 0; i < BATCHES * BATCH; i++) {
      leader.append(new Command(0, 1_000_000 + i).encode());
      if (i % BATCH == 0) {
        nodes.run(ThreeNodes.ELECTION_NANOS / 10, Set.of());
      }
    }
    nodes.run(2 * ThreeNodes.ELECTION_NANOS, Set.of());
    nodes.network.mendAll();
  }

  private void assertReportedAsCaughtUp() {
    assertThat(leader.status().progress())
        .filteredOn(shown -> shown.serverId() == behind)
        .singleElement()
        .matches(MemberProgress::caughtUp);
  }
}
