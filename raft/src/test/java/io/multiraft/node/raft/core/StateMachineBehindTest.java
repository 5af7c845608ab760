package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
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

  private void elect(ServerConfig... servers) {
    s = new Scenario(RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT), List.of(servers));
    elect();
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

  /** NuRaft does not know the flag that allows it to decline. */
  @Test
  void takesOverIfItIsANuRaftServer() {
    elect(Scenario.voter(1), Scenario.nuRaftServer(2), Scenario.voter(3));
    s.transfer(1, 0);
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
    elect(Scenario.server(1, 5, false), Scenario.voter(2), Scenario.voter(3));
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
  void campaignsAtOnceIfItIsTheOnlyVoter() {
    elect(Scenario.voter(1), Scenario.voter(2));
    s.change(1, new MembershipChange.Demote(1));
    s.exchange(1, 2);
    s.loseTakeovers();
    s.deliver(1, 2);
    s.isolate(1);
    assertThat(s.core(2).role()).isEqualTo(Role.FOLLOWER);
    s.timeout(2);
    assertLeaderBecomes(2);
  }

  /** It has no campaign to postpone, and each of its timeouts wakes quiescent voters. */
  @Test
  void keepsItsElectionTimeoutIfItIsALearner() {
    elect(Scenario.voter(1), Scenario.server(2, 1, true));
    s.isolate(1);
    long first = s.core(2).nextDeadlineNanos();
    s.timeout(2);
    assertThat(s.core(2).nextDeadlineNanos() - first)
        .isGreaterThanOrEqualTo(Scenario.ELECTION.toNanos());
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
