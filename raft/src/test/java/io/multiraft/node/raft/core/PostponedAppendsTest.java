package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Entry 2 is on its way to the only follower; 3 and 4 found no room in the connection's queue. */
class PostponedAppendsTest {
  private static final String REST = "1 -> 2 append 3/1 4/1 behind 2/1, term 1, commit ";

  private final Scenario s = Scenario.of(2);

  PostponedAppendsTest() {
    s.elect(1);
    s.propose(1, 1);
    s.propose(1, 1);
    s.propose(1, 1);
    s.postpone(1, 2, 2);
    s.fresh();
  }

  @Test
  void onlyPostponedEntriesAreSentWhenThereIsRoom() {
    assertThat(s.resume(1, 2)).isTrue();

    s.expect(REST + "1\n");
    s.deliverAll();
    assertThat(s.core(1).commitIndex()).isEqualTo(4);
  }

  @Test
  void postponedRequestsLeaveTheWindow() {
    for (int i = 0; i < RaftLimits.DEFAULT.maxInFlightMessages(); i++) {
      s.resume(1, 2);
      s.postpone(1, 2, 1);
    }
    s.fresh();

    s.resume(1, 2);

    s.expect(REST + "1\n");
  }

  @Test
  void noEntriesAreSentWhileThereIsNoRoom() {
    s.propose(1, 1);
    s.deliverAll();
    s.heartbeat(1);

    assertThat(s.core(1).commitIndex()).isEqualTo(2);
    assertThat(s.log(2).lastIndex()).isEqualTo(2);
  }

  @Test
  void leaderTriesAgainAfterAnElectionTimeout() {
    for (long i = Scenario.ELECTION.dividedBy(Scenario.HEARTBEAT); i > 1; i--) {
      s.heartbeat(1);
    }
    assertThat(s.takes(REST + 2)).isFalse();

    s.heartbeat(1);

    assertThat(s.takes(REST + 2)).isTrue();
  }

  @Test
  void roomIsNotNeededOnceAllIsSent() {
    s.resume(1, 2);

    assertThat(s.resume(1, 2)).isFalse();
  }

  @Test
  void roomIsNotNeededForSilentFollower() {
    s.pass(Scenario.ELECTION);

    assertThat(s.resume(1, 2)).isFalse();
  }

  @Test
  void roomIsNotNeededForEntriesThatWaitToCatchUp() {
    Scenario three = Scenario.of(3);
    three.elect(1);
    three.core(1).limitCatchUp(serverId -> 0);
    three.propose(1, 1);
    three.propose(1, 1);
    three.postpone(1, 2, 1);
    three.exchange(1, 3);

    assertThat(three.resume(1, 2)).isFalse();
  }

  /** One Ready may have an append, and the probe that has replaced it. */
  @Test
  void probeIsPostponedWithTheAppendBeforeIt() {
    s.resume(1, 2);
    s.connectionLost(1, 2);
    s.postpone(1, 2, 2);
    s.fresh();

    s.resume(1, 2);

    s.expect("1 -> 2 append 2/1 3/1 4/1 behind 1/1, term 1, commit 1\n");
  }

  @Test
  void postponedAppendHasNotAnnouncedItsCommitIndex() {
    Progress follower = new Progress(2, 2, 1, 0);
    follower.accepted(0, 1, 0);
    follower.sentEntries(1, 1, 2, 10, 1, 0);

    follower.postponed(1, 100);

    assertThat(follower.lacksCommit(1)).isTrue();
  }

  @Test
  void formerLeaderNeedsNoRoom() {
    s.restart(1);

    assertThat(s.resume(1, 2)).isFalse();
  }
}
