package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LearnerWakeTest {
  private static final Duration IDLE = Duration.ofMillis(30);

  /** Followers that wake without their leader get no heartbeats, and would depose it. */
  @Test
  void learnerThatCannotReachLeaderDoesNotWakeFollowers() {
    Scenario s =
        new Scenario(
            RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT).withQuiescenceAfter(IDLE),
            List.of(
                Scenario.voter(1),
                Scenario.voter(2),
                Scenario.voter(3),
                Scenario.server(4, 1, true)));
    s.elect(1);
    s.pass(IDLE);
    s.heartbeat(1);
    assertThat(List.of(1, 2, 3, 4)).allMatch(id -> s.core(id).isQuiescent());

    s.leaderGone(4);
    s.timeout(4);
    s.loseTo(1);
    s.deliverAll();

    assertThat(List.of(1, 2, 3)).allMatch(id -> s.core(id).isQuiescent());
  }
}
