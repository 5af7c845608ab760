package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.Role;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 2, whose state machine is behind, leads only if it is named or nobody else can. */
class StateMachineBehindTest {
  private Scenario s = Scenario.of(3);
  private boolean isBehind = true;

  @BeforeEach
  void elect() {
    s.elect(1);
    s.core(2).setStateMachineBehind(() -> isBehind);
    s.fresh();
  }

  private void assertLeaderBecomes(int id) {
    s.deliverAll();
    assertThat(s.core(id).role()).isEqualTo(Role.LEADER);
  }

  @Test
  void declinesIfAnotherFollowerCanTakeOver() {
    s.transfer(1, 0);
    assertThat(s.core(1).transferTarget()).isEqualTo(2);
    assertLeaderBecomes(3);
  }

  @Test
  void takesOverIfNamed() {
    s.transfer(1, 2);
    assertLeaderBecomes(2);
  }

  @Test
  void lastFollowerTakesOverIfAllAreBehind() {
    s.core(3).setStateMachineBehind(() -> true);
    s.transfer(1, 0);
    assertLeaderBecomes(3);
  }

  @Test
  void takesOverIfTheOtherRefuses() {
    s.core(3).refuseTransfers();
    s.transfer(1, 0);
    assertLeaderBecomes(2);
  }

  @Test
  void takesOverIfTheOtherIsUnreachable() {
    s.transfer(1, 0);
    s.exchange(1, 2);
    s.failTakeovers();
    assertLeaderBecomes(2);
  }

  @Test
  void takesOverIfTheOtherLacksManyEntries() {
    s.isolate(3);
    s.propose(1, RaftLimits.DEFAULT.maxPromotionLagEntries() + 1);
    s.deliverAll();
    s.transfer(1, 0);
    assertLeaderBecomes(2);
  }

  @Test
  void takesOverIfTheOtherDoesNotGetTheLogInTime() {
    s.isolate(3);
    s.propose(1, 1);
    s.deliverAll();
    s.transfer(1, 0);
    s.deliverAll();
    assertThat(s.core(1).transferTarget()).isEqualTo(3);
    for (int i = 0; i < Scenario.ELECTION.dividedBy(Scenario.HEARTBEAT); i++) {
      s.heartbeat(1);
    }
    assertLeaderBecomes(2);
  }

  @Test
  void votesForALowerPriorityThanThatOfTheLostLeader() {
    s =
        new Scenario(
            RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT),
            List.of(Scenario.server(1, 5, false), Scenario.voter(2), Scenario.voter(3)));
    elect();
    s.isolate(1);
    s.timeout(2);
    s.timeout(3); // lowers its target priority
    s.timeout(3);
    assertLeaderBecomes(3);
  }

  /** Such a leader does not wait for the answer. */
  @Test
  void takesOverFromDemotedLeader() {
    s.change(1, new MembershipChange.Demote(1));
    assertLeaderBecomes(2);
  }

  @Test
  void votesWhileItPostponesItsCampaign() {
    s.isolate(1);
    s.timeout(2);
    assertThat(s.core(2).role()).isEqualTo(Role.FOLLOWER);
    s.timeout(3);
    assertLeaderBecomes(3);
  }

  @Test
  void campaignsOnceItHasCaughtUp() {
    s.isolate(1);
    s.timeout(2);
    isBehind = false;
    s.timeout(2);
    assertLeaderBecomes(2);
  }

  @Test
  void campaignsIfNobodyElseHasWonInTwoElectionTimeouts() {
    s.isolate(1);
    long end = s.core(2).nextDeadlineNanos() + 2 * Scenario.ELECTION.toNanos();
    while (s.core(2).nextDeadlineNanos() < end) {
      s.timeout(2);
      assertThat(s.core(2).role()).isEqualTo(Role.FOLLOWER);
    }
    s.timeout(2);
    assertLeaderBecomes(2);
  }
}
