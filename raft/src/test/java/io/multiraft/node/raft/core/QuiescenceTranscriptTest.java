package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a group rests and what wakes it; the transcripts are the specification. */
class QuiescenceTranscriptTest {
  private static final Duration IDLE = Duration.ofMillis(30);

  private static Scenario of(ServerConfig... servers) {
    return new Scenario(
        RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT).withQuiescenceAfter(IDLE),
        List.of(servers));
  }

  private static Scenario ofThree() {
    return of(IntStream.rangeClosed(1, 3).mapToObj(Scenario::voter).toArray(ServerConfig[]::new));
  }

  /** Three members led by 1 that have one command each and rest. */
  private static Scenario resting() {
    Scenario s = ofThree();
    s.elect(1);
    s.propose(1, 1);
    s.deliverAll();
    s.pass(IDLE);
    s.heartbeat(1);
    assertThat(IntStream.rangeClosed(1, 3).allMatch(id -> s.core(id).isQuiescent())).isTrue();
    return s.fresh();
  }

  /** Three members led by 1, whose first quiesce requests are on their way. */
  private static Scenario asked() {
    Scenario s = ofThree();
    s.elect(1);
    s.pass(IDLE);
    s.timeout(1);
    return s.fresh();
  }

  @Test
  void idleGroupQuiesces() {
    Scenario s = ofThree();
    s.elect(1);
    s.propose(1, 1);
    s.deliverAll();
    s.fresh();
    s.note("not yet");
    s.heartbeat(1);
    s.pass(IDLE);
    s.note("now");
    s.heartbeat(1);
    s.expect(
        """
        # not yet
        # now
        1 -> 2 rest? behind 2/1, term 1, commit 2
        1 -> 3 rest? behind 2/1, term 1, commit 2
        2 rests
        2 -> 1 rest
        3 rests
        3 -> 1 rest
        1 rests
        """);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5})
  void quiescesWhenRoundTripTakesSeveralHeartbeats(int heartbeats) {
    Scenario s = asked();
    s.deliver(1, 2);
    s.deliver(1, 3);
    IntStream.range(0, heartbeats).forEach(i -> s.timeout(1));
    s.deliver(2, 1);
    s.deliver(3, 1);
    assertThat(s.core(1).isQuiescent()).isTrue();
    s.exchange(1, 2);
    assertThat(s.core(1).isQuiescent()).as("after the answer to a repeated request").isTrue();
  }

  @Test
  void lostQuiesceRequestIsRepeatedAfterAPause() {
    Scenario s = asked();
    s.loseAll();
    s.fresh();
    s.heartbeat(1);
    s.heartbeat(1);
    s.expect("");
    s.heartbeat(1);
    assertThat(s.core(1).isQuiescent()).isTrue();
  }

  @Test
  void lateRefusalWakesLeaderAndFollowers() {
    Scenario s = resting();
    s.pass(IDLE);
    s.wake(2);
    s.inject(2, 1, new RaftMessage.QuiesceResponse(Long.MAX_VALUE, 1, false, 3));
    s.deliverAll();
    assertThat(IntStream.rangeClosed(1, 3)).noneMatch(id -> s.core(id).isQuiescent());
  }

  @Test
  void heartbeatInvalidatesEarlierQuiesceResponses() {
    Scenario s = asked();
    s.exchange(1, 2);
    s.loseTo(3);
    s.connectionLost(1, 3);
    s.heartbeat(1);
    assertThat(s.core(2).isQuiescent()).isFalse();
    s.pass(IDLE);
    s.timeout(1);
    s.exchange(1, 3);
    assertThat(s.core(1).isQuiescent()).isFalse();
    s.exchange(1, 2);
    assertThat(s.core(1).isQuiescent()).isTrue();
  }

  @Test
  void quiescentMembersSendNothing() {
    Scenario s = resting();
    s.pass(Duration.ofHours(1));
    IntStream.rangeClosed(1, 3).forEach(s::tick);
    s.expect("");
  }

  /** A node may be given its member when the group rests already (found by simulation). */
  @Test
  void preVoteWakesLeader() {
    Scenario s = resting();
    s.inject(2, 1, new RaftMessage.PreVoteRequest(1, 0, 0, 0, 0));
    assertThat(s.core(1).isQuiescent()).isFalse();
  }

  @Test
  void proposalWakesLeaderAndFollowers() {
    Scenario s = resting();
    s.pass(Duration.ofHours(1));
    s.propose(1, 1);
    s.deliverAll();
    s.expect(
        """
        1 proposed 1: Appended[firstIndex=3, term=1]
        1 -> 2 append 3/1 behind 2/1, term 1, commit 2
        1 -> 3 append 3/1 behind 2/1, term 1, commit 2
        2 wakes
        2 -> 1 have 3, term 1
        3 wakes
        3 -> 1 have 3, term 1
        1 -> 2 heartbeat behind 3/1, term 1, commit 3
        1 commits 3
        1 -> 3 heartbeat behind 3/1, term 1, commit 3
        2 -> 1 have 3, term 1
        2 commits 3
        3 -> 1 have 3, term 1
        3 commits 3
        """);
  }

  /** What it heard before it rested is old, and says nothing. */
  @Test
  void wokenLeaderGivesSlowFollowersAnElectionTimeout() {
    Scenario s = resting();
    s.isolate(2, 3);
    s.pass(Duration.ofHours(1));
    s.propose(1, 1);
    s.pass(Scenario.ELECTION.multipliedBy(Election.PATIENCE_TIMEOUTS - 1));
    s.tick(1);
    assertThat(s.core(1).role()).isEqualTo(Role.LEADER);
    s.pass(Scenario.ELECTION);
    s.tick(1);
    assertThat(s.core(1).role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void followerReadWakesFollowerAndLeader() {
    Scenario s = resting();
    s.pass(Duration.ofHours(1));
    s.read(2, 7);
    s.deliverAll();
    s.expect(
        """
        2 wakes
        2 -> 1 read index?
        1 wakes
        1 -> 2 read index 2
        1 -> 2 heartbeat behind 2/1, term 1, commit 2
        1 -> 3 heartbeat behind 2/1, term 1, commit 2
        2: Confirmed[readId=7, readIndex=2]
        2 -> 1 have 2, term 1
        3 wakes
        3 -> 1 have 2, term 1
        """);
  }

  /** The answers are to a question from before the read, and the leader has not run since. */
  @Test
  void readInvalidatesEarlierQuiesceResponses() {
    Scenario s = ofThree();
    s.elect(1);
    s.pass(IDLE);
    s.fresh();
    s.timeout(1);
    s.read(1, 7);
    s.pass(IDLE);
    s.deliverAll();
    s.expect(
        """
        1 -> 2 rest? behind 1/1, term 1, commit 1
        1 -> 3 rest? behind 1/1, term 1, commit 1
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        2 rests
        2 -> 1 rest
        3 rests
        3 -> 1 rest
        2 wakes
        2 -> 1 have 1, term 1
        3 wakes
        3 -> 1 have 1, term 1
        1: Confirmed[readId=7, readIndex=1]
        """);
  }

  @Test
  void quiescentLeaderTransfersLeadership() {
    Scenario s = resting();
    s.pass(Duration.ofHours(1));
    s.transfer(1, 0);
    s.deliverAll();
    assertThat(s.core(2).role()).isEqualTo(Role.LEADER);
  }

  @Test
  void followerWithDifferentLogDoesNotQuiesce() {
    Scenario s = ofThree();
    s.elect(1);
    s.slowDisk(3);
    s.propose(1, 1);
    s.deliverAll();
    s.pass(IDLE);
    s.fresh();
    s.note("3 has not answered what it has: nobody is asked");
    s.heartbeat(1);
    s.sync(3);
    s.deliverAll();
    s.fresh();
    s.note("it has everything, but knows only by the heartbeat that it is committed");
    s.heartbeat(1);
    s.expect(
        """
        # it has everything, but knows only by the heartbeat that it is committed
        1 -> 2 rest? behind 2/1, term 1, commit 2
        1 -> 3 rest? behind 2/1, term 1, commit 2
        2 rests
        2 -> 1 rest
        3 rests
        3 -> 1 rest
        1 rests
        """);
    s.inject(1, 2, new RaftMessage.QuiesceRequest(900, 1, 1, 3, 3));
    s.expect(
        """
        1 -> 2 rest? behind 3/1, term 1, commit 3
        2 wakes
        2 -> 1 no rest
        """);
  }

  @Test
  void followerLearnsCommitIndexBeforeNextQuiesceRequest() {
    Scenario s = ofThree();
    s.elect(1);
    s.propose(1, 1);
    s.deliver(1, 2);
    s.deliver(1, 3);
    s.deliver(2, 1);
    s.deliver(3, 1);
    s.loseTo(3);
    s.deliverAll();
    s.pass(IDLE);
    s.fresh();
    s.heartbeat(1);
    s.heartbeat(1);
    s.pass(IDLE);
    s.heartbeat(1);
    s.expect(
        """
        1 -> 2 rest? behind 2/1, term 1, commit 2
        1 -> 3 rest? behind 2/1, term 1, commit 2
        2 rests
        2 -> 1 rest
        3 -> 1 no rest
        1 -> 2 heartbeat behind 2/1, term 1, commit 2
        1 -> 3 heartbeat behind 2/1, term 1, commit 2
        2 wakes
        2 -> 1 have 2, term 1
        3 -> 1 have 2, term 1
        3 commits 2
        1 -> 2 rest? behind 2/1, term 1, commit 2
        1 -> 3 rest? behind 2/1, term 1, commit 2
        2 rests
        2 -> 1 rest
        3 rests
        3 -> 1 rest
        1 rests
        """);
  }

  @Test
  void followersElectNewLeaderWhenLeaderNodeFails() {
    Scenario s = resting();
    s.pass(Duration.ofHours(1));
    s.isolate(1);
    s.leaderGone(2);
    s.leaderGone(3);
    s.timeout(2);
    s.deliverAll();
    s.expect(
        """
        2: the leader is gone
        2 wakes
        3: the leader is gone
        3 wakes
        2 is PRE_CANDIDATE of term 1
        2 -> 1 pre-vote? term 1, log 2/1
        2 -> 3 pre-vote? term 1, log 2/1
        2 -> 1 lost
        3 -> 2 pre-vote yes
        2 is CANDIDATE of term 2
        2 -> 1 vote? term 2, log 2/1
        2 -> 3 vote? term 2, log 2/1
        2 -> 1 lost
        3 is FOLLOWER of term 2
        3 -> 2 vote yes, term 2
        2 is LEADER of term 2
        2 -> 1 append 3/2c behind 2/1, term 2, commit 2
        2 -> 3 append 3/2c behind 2/1, term 2, commit 2
        2 -> 1 lost
        3 -> 2 have 3, term 2
        2 -> 3 heartbeat behind 3/2, term 2, commit 3
        2 commits 3
        3 -> 2 have 3, term 2
        3 commits 3
        """);
  }

  /** A command that comes before anybody knows that the leader is gone must not delay the next. */
  @Test
  void wokenFollowerWithoutHeartbeatAcceptsLeaderLoss() {
    Scenario s = resting();
    s.isolate(1);
    s.wake(2);
    s.leaderGone(2);
    assertThat(s.core(2).leaderServerId()).isEqualTo(Role.NO_LEADER);
  }

  @Test
  void wokenFollowerWithHeartbeatIgnoresLeaderLoss() {
    Scenario s = resting();
    s.wake(2);
    s.propose(1, 1);
    s.deliverAll();
    s.leaderGone(2);
    assertThat(s.core(2).leaderServerId()).isEqualTo(1);
  }

  /** Two that campaign at once both lose, and the group has no leader for another timeout. */
  @Test
  void preferredFollowerCampaignsFirst() {
    Scenario s = resting();
    s.leaderGone(2);
    s.leaderGone(3);
    long lead = s.core(3).nextDeadlineNanos() - s.core(2).nextDeadlineNanos();
    assertThat(lead).isGreaterThanOrEqualTo(Scenario.ELECTION.toNanos() / 2);
  }

  @Test
  void quiescentFollowerDeniesPreVoteAndWakes() {
    Scenario s = resting();
    s.pass(Duration.ofHours(1));
    s.note("only 3 does not hear the leader's node");
    s.leaderGone(3);
    s.timeout(3);
    s.deliver(3, 2);
    s.deliver(2, 3);
    s.note("the leader lives: it wakes and shows it");
    s.deliverAll();
    s.expect(
        """
        # only 3 does not hear the leader's node
        3: the leader is gone
        3 wakes
        3 is PRE_CANDIDATE of term 1
        3 -> 1 pre-vote? term 1, log 2/1
        3 -> 2 pre-vote? term 1, log 2/1
        2 wakes
        2 -> 3 pre-vote no
        # the leader lives: it wakes and shows it
        1 wakes
        1 -> 3 pre-vote no
        1 -> 2 heartbeat behind 2/1, term 1, commit 2
        1 -> 3 heartbeat behind 2/1, term 1, commit 2
        2 -> 1 have 2, term 1
        3 is FOLLOWER of term 1
        3 -> 1 have 2, term 1
        """);
  }

  @Test
  void leaderQuiescesWithoutUnreachableMemberUntilItReturns() {
    Scenario s = ofThree();
    s.elect(1);
    s.isolate(3);
    s.propose(1, 1);
    s.deliverAll();
    s.pass(IDLE);
    s.fresh();
    s.heartbeat(1);
    s.note("3 lacks an entry and may live: no rest");
    for (int i = 0; i < 10; i++) {
      s.heartbeat(1);
    }
    s.fresh();
    s.nodeAnswers(1, 3, false);
    s.heartbeat(1);
    s.pass(Duration.ofHours(1));
    s.rejoin(3);
    s.nodeAnswers(1, 3, true);
    s.deliver(1, 3);
    s.expect(
        """
        1: the node of 3 is gone
        1 -> 2 rest? behind 2/1, term 1, commit 2
        1 -> 3 heartbeat behind 1/1, term 1, commit 2
        2 rests
        2 -> 1 rest
        1 -> 3 lost
        1 rests
        1: the node of 3 answers
        1 wakes
        1 -> 2 heartbeat behind 2/1, term 1, commit 2
        1 -> 3 heartbeat behind 1/1, term 1, commit 2
        1 -> 3 append 2/1 behind 1/1, term 1, commit 2
        3 -> 1 have 1, term 1
        3 commits 2
        3 -> 1 have 2, term 1
        """);
  }

  @Test
  void leaderThatANodeWokeQuiescesAtItsNextHeartbeat() {
    Scenario s = resting();
    s.nodeAnswers(1, 3, false);
    s.nodeAnswers(1, 3, true);
    s.deliverAll();
    assertThat(s.core(1).isQuiescent()).isFalse();

    s.heartbeat(1);

    assertThat(s.core(1).isQuiescent()).isTrue();
  }

  @Test
  void quiescentLeaderStepsDownWithoutReachableMajority() {
    Scenario s = resting();
    s.pass(Duration.ofHours(1));
    s.isolate(1);
    s.nodeAnswers(1, 2, false);
    s.note("one may be gone");
    s.nodeAnswers(1, 3, false);
    s.deliverAll();
    s.pass(Scenario.ELECTION);
    s.tick(1);
    s.deliverAll();
    s.expect(
        """
        1: the node of 2 is gone
        # one may be gone
        1: the node of 3 is gone
        1 wakes
        1 -> 2 heartbeat behind 2/1, term 1, commit 2
        1 -> 3 heartbeat behind 2/1, term 1, commit 2
        1 -> 2 lost
        1 -> 3 lost
        1 is FOLLOWER of term 1
        1 -> 2 wake, term 1
        1 -> 3 wake, term 1
        1 -> 2 lost
        1 -> 3 lost
        """);
  }

  @Test
  void deposedLeaderWakesQuiescentFollowers() {
    Scenario s = ofThree();
    s.elect(1);
    s.pass(IDLE);
    s.timeout(1);
    s.deliver(1, 2);
    s.note("2 rests, but its answer is lost, and the other is cut off");
    s.isolate(3);
    s.loseTo(1);
    s.nodeAnswers(1, 2, false);
    s.nodeAnswers(1, 3, false);
    s.fresh();
    s.pass(Scenario.ELECTION);
    s.tick(1);
    s.deliverAll();
    s.expect(
        """
        1 is FOLLOWER of term 1
        1 -> 2 wake, term 1
        1 -> 3 wake, term 1
        1 -> 3 lost
        2 wakes
        2 -> 1 woken
        1 -> 3 lost
        """);
  }

  /** Its node lives, so they would wait for it longer than for others. */
  @Test
  void leaderWithoutQuorumWakesFollowers() {
    Scenario s = ofThree();
    s.elect(1);
    s.inject(1, 2, new RaftMessage.WakeRequest(900, 1));
    assertThat(s.core(2).leaderServerId()).isEqualTo(Role.NO_LEADER);
    s.pass(Scenario.ELECTION);
    s.timeoutUnderALivingNode(2);
    assertThat(s.core(2).role()).isEqualTo(Role.PRE_CANDIDATE);
  }

  @Test
  void leaderDoesNotQuiesceWithFollowerThatStoppedAfterAgreeing() {
    Scenario s = ofThree();
    s.elect(1);
    s.pass(IDLE);
    s.timeout(1);
    s.exchange(1, 2);
    s.inject(2, 1, new RaftMessage.WakeRequest(900, 1));
    s.exchange(1, 3);
    assertThat(s.core(1).isQuiescent()).isFalse();
  }

  @Test
  void removedMemberDoesNotWakeGroup() {
    Scenario s = resting();
    s.inject(4, 1, new RaftMessage.PreVoteRequest(1, 1, 1, 1, 1));
    s.expect(
        """
        4 -> 1 pre-vote? term 1, log 1/1
        1 -> 4 pre-vote removed
        """);
    assertThat(s.core(1).isQuiescent()).isTrue();
  }

  /** The leader's process was paused, and has not noticed that its node was missed. */
  @Test
  void learnerWithoutLeaderWakesVoters() {
    Scenario s = of(Scenario.voter(1), Scenario.server(2, 1, true));
    s.elect(1);
    s.pass(IDLE);
    s.heartbeat(1);
    assertThat(s.core(1).isQuiescent()).isTrue();
    s.leaderGone(2);
    s.timeout(2);
    s.deliverAll();
    assertThat(s.core(2).leaderServerId()).isEqualTo(1);
  }

  @Test
  void groupWithNuRaftServerDoesNotQuiesce() {
    ServerConfig old = Scenario.nuRaftServer(3);
    Scenario s = of(Scenario.voter(1), Scenario.voter(2), old);
    s.elect(1);
    s.pass(IDLE);
    s.fresh();
    s.timeout(1);
    s.deliver(1, 2);
    s.expect(
        """
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        2 -> 1 have 1, term 1
        """);
    s.inject(1, 2, new RaftMessage.QuiesceRequest(900, 1, 1, 1, 1));
    s.expect(
        """
        1 -> 2 rest? behind 1/1, term 1, commit 1
        2 -> 1 no rest
        """);
  }

  @Test
  void newTermEndsQuiescence() {
    Scenario s = resting();
    s.inject(3, 2, new RaftMessage.QuiesceRequest(900, 1, 1, 2, 2));
    s.note("not its leader");
    s.inject(1, 2, new RaftMessage.WakeRequest(901, 0));
    s.note("another term: it wakes as from any message, and its leader lives");
    s.expect(
        """
        3 -> 2 rest? behind 2/1, term 1, commit 2
        2 -> 3 no rest
        # not its leader
        1 -> 2 wake, term 0
        2 wakes
        2 -> 1 woken
        # another term: it wakes as from any message, and its leader lives
        """);
    assertThat(s.core(2).leaderServerId()).isEqualTo(1);
  }
}
