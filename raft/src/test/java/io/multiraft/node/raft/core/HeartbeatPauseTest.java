package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.ServerConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When appends replace heartbeats, and when they do not. */
class HeartbeatPauseTest {
  private static final Duration IDLE = Scenario.HEARTBEAT.multipliedBy(3);
  private static final String HEARTBEAT = "1 -> 2 heartbeat behind 1/1, term 1, commit 1";

  private static Scenario elected(Duration quiesceAfter, ServerConfig follower) {
    RaftConfig config =
        RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT).withQuiescenceAfter(quiesceAfter);
    Scenario s = new Scenario(config, List.of(Scenario.voter(1), follower));
    s.elect(1);
    return s.fresh();
  }

  private static Scenario elected() {
    return elected(IDLE, Scenario.voter(2));
  }

  /** Proposes in each heartbeat interval, gets no answer, and counts until a heartbeat is sent. */
  private static int intervalsUntilHeartbeat(Scenario s) {
    for (int intervals = 1; intervals < 10; intervals++) {
      s.propose(1, 1);
      s.pass(Scenario.HEARTBEAT);
      s.tick(1);
      if (s.takes(HEARTBEAT)) {
        return intervals;
      }
    }
    throw new AssertionError("no heartbeat");
  }

  @Test
  void silentFollowerGetsHeartbeatAfterThePause() {
    assertThat(intervalsUntilHeartbeat(elected())).isEqualTo(3);
  }

  @Test
  void pauseEndsBeforeHalfAnElectionTimeout() {
    assertThat(intervalsUntilHeartbeat(elected(Duration.ofHours(1), Scenario.voter(2))))
        .isEqualTo(4);
  }

  @Test
  void noPauseWithoutHeartbeatsOfNodes() {
    assertThat(intervalsUntilHeartbeat(elected(Duration.ZERO, Scenario.voter(2)))).isOne();
  }

  @Test
  void noPauseWithNuRaftServer() {
    Scenario s = elected(IDLE, ServerConfig.voter(2, "host:2", ""));

    assertThat(intervalsUntilHeartbeat(s)).isOne();
    assertThat(intervalsUntilHeartbeat(s)).isOne();
  }

  @Test
  void noPauseAfterLostConnection() {
    Scenario s = elected();
    s.propose(1, 1);
    s.propose(1, 1);
    s.loseAll();
    s.connectionLost(1, 2);
    s.fresh();

    assertThat(intervalsUntilHeartbeat(s)).isOne();
  }

  @Test
  void unansweredHeartbeatIsRepeatedAfterThePause() {
    Scenario s = elected();
    intervalsUntilHeartbeat(s);

    assertThat(intervalsUntilHeartbeat(s)).isEqualTo(3);
    assertThat(intervalsUntilHeartbeat(s)).isEqualTo(3);
  }

  @Test
  void unansweredHeartbeatDoesNotDelayTheCommitIndex() {
    Scenario s = elected(Duration.ofHours(1), Scenario.voter(2));
    s.propose(1, 1);
    s.deliver(1, 2);
    intervalsUntilHeartbeat(s);
    s.deliver(2, 1);
    s.fresh();

    s.timeout(1);

    s.expect("1 -> 2 heartbeat behind 2/1, term 1, commit 2\n");
  }

  @Test
  void pendingReadGetsHeartbeatsWhileWritesContinue() {
    Scenario s = elected();
    s.read(1, 7);
    s.loseAll();
    s.fresh();
    for (int i = 0; i < 2; i++) {
      s.propose(1, 1);
      s.pass(Scenario.HEARTBEAT.dividedBy(2));
    }
    s.tick(1);
    assertThat(s.takes(HEARTBEAT)).isTrue();
  }

  @Test
  void commitIndexOfSlowWritesWaitsForNextAppendOrHeartbeat() {
    Scenario s = elected();
    for (int i = 0; i < 2; i++) {
      s.fresh();
      s.propose(1, 1);
      s.timeout(1);
      s.timeout(1);
      s.deliverAll();
    }
    s.note("no more writes");
    s.pass(Scenario.HEARTBEAT);
    s.tick(1);
    s.expect(
        """
        1 proposed 1: Appended[firstIndex=3, term=1]
        1 -> 2 append 3/1 behind 2/1, term 1, commit 2
        2 -> 1 have 3, term 1
        1 commits 3
        # no more writes
        1 -> 2 heartbeat behind 3/1, term 1, commit 3
        """);
  }

  @Test
  void lastCommitIndexDoesNotWaitForThePause() {
    Scenario s = elected();
    s.propose(1, 1);
    s.propose(1, 1);
    s.deliverAll();
    assertThat(s.core(2).commitIndex()).isOne();
    s.pass(Scenario.HEARTBEAT);
    s.tick(1);
    s.deliverAll();
    assertThat(s.core(2).commitIndex()).isEqualTo(3);
  }

  @Test
  void entriesBeyondTheWindowReplaceNoHeartbeat() {
    Scenario s = elected();
    s.slowDisk(2);
    for (int i = 0; i <= RaftLimits.DEFAULT.maxInFlightMessages(); i++) {
      s.propose(1, 1);
    }
    s.pass(IDLE);
    s.heartbeat(1);
    s.fresh();
    s.timeout(1);
    s.expect(HEARTBEAT + "\n");
  }

  @Test
  void entriesThatWaitForRoomToCatchUpReplaceNoHeartbeat() {
    Scenario s = elected(IDLE, Scenario.server(2, 1, true));
    s.core(1).limitCatchUp(serverId -> 0);
    for (int i = 0; i < 2 * RaftLimits.DEFAULT.maxInFlightMessages(); i++) {
      s.propose(1, 1);
    }
    s.pass(IDLE);
    s.deliverAll();
    s.fresh();
    s.pass(Scenario.HEARTBEAT);
    s.tick(1);
    s.expect("1 -> 2 heartbeat behind 65/1, term 1, commit 129\n");
  }

  @Test
  void noPauseForRemovedMember() {
    Scenario s = elected(IDLE, Scenario.server(2, 1, true));
    s.change(1, new MembershipChange.Remove(2));
    s.fresh();
    s.timeout(1);
    s.expect("1 -> 2 heartbeat behind 1/1, term 1, commit 2\n");
  }

  @Test
  void soleMemberDoesNotPostponeTheTick() {
    Scenario s = Scenario.of(1);
    s.elect(1);
    long deadline = s.core(1).nextDeadlineNanos();
    s.pass(Duration.ofNanos(7));
    s.propose(1, 1);
    assertThat(s.core(1).nextDeadlineNanos()).isEqualTo(deadline);
  }

  @Test
  void appendPostponesTheTick() {
    Scenario s = elected();
    long deadline = s.core(1).nextDeadlineNanos();
    s.pass(Duration.ofNanos(7));
    s.propose(1, 1);
    assertThat(s.core(1).nextDeadlineNanos()).isEqualTo(deadline + 7);
  }
}
