package io.multiraft.node.raft.core;

import static io.multiraft.node.raft.core.Scenario.server;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse;
import io.multiraft.node.raft.core.RaftMessage.PreVoteRequest;
import io.multiraft.node.raft.core.RaftMessage.VoteRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who votes for whom, and when; the transcripts are the specification. */
class ElectionTranscriptTest {
  /** How long a leader and its followers wait for each other while their nodes live. */
  private static final Duration PATIENCE =
      Scenario.ELECTION.multipliedBy(Election.PATIENCE_TIMEOUTS);

  @Test
  void electsFirstLeaderAndCommitsConfig() {
    Scenario s = Scenario.of(3);
    s.timeout(1);
    s.deliverAll();
    s.expect(
        """
        1 is PRE_CANDIDATE of term 0
        1 -> 2 pre-vote? term 0, log 0/0
        1 -> 3 pre-vote? term 0, log 0/0
        2 -> 1 pre-vote yes
        3 -> 1 pre-vote yes
        1 is CANDIDATE of term 1
        1 -> 2 vote? term 1, log 0/0
        1 -> 3 vote? term 1, log 0/0
        2 is FOLLOWER of term 1
        2 -> 1 vote yes, term 1
        3 is FOLLOWER of term 1
        3 -> 1 vote yes, term 1
        1 is LEADER of term 1
        1 -> 2 append 1/1c behind 0/0, term 1, commit 0
        1 -> 3 append 1/1c behind 0/0, term 1, commit 0
        2 -> 1 have 1, term 1
        3 -> 1 have 1, term 1
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 commits 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        2 -> 1 have 1, term 1
        2 commits 1
        3 -> 1 have 1, term 1
        3 commits 1
        """);
  }

  /** With the third one gone both would lose, and the group had no leader for a timeout more. */
  @Test
  void oneOfTwoConcurrentCandidatesWins() {
    Scenario s = Scenario.of(3);
    s.isolate(3);
    s.timeout(2);
    s.timeout(1);
    s.deliverAll();
    assertThat(s.core(1).role()).isEqualTo(Role.LEADER);
    assertThat(s.core(2).leaderServerId()).isEqualTo(1);
  }

  /** Its own campaign was due, but had not begun: thousands of groups may campaign at a time. */
  @Test
  void memberDefersToPreCandidateItAccepted() {
    Scenario s = Scenario.of(3);
    s.isolate(3);
    s.pass(Duration.ofSeconds(3));
    s.tick(2);
    s.deliver(2, 1);
    s.tick(1);
    assertThat(s.core(1).role()).isEqualTo(Role.FOLLOWER);
    s.deliverAll();
    assertThat(s.core(2).role()).isEqualTo(Role.LEADER);
  }

  /**
   * Responses and requests use two connections, so a granted pre-vote could overtake its vote
   * request.
   */
  @Test
  void candidateDeniesPreVoteForItsOwnTerm() {
    Scenario s = Scenario.of(3);
    s.isolate(3);
    s.timeout(2);
    s.exchange(2, 1);
    assertThat(s.core(2).role()).isEqualTo(Role.CANDIDATE);
    s.fresh();
    s.inject(1, 2, new PreVoteRequest(50, 0, 0, 0, 0));
    s.note("a member of its term asks for the next one, because this election has failed");
    s.inject(1, 2, new PreVoteRequest(51, 1, 0, 0, 0));
    s.expect(
        """
        1 -> 2 pre-vote? term 0, log 0/0
        2 -> 1 pre-vote no
        # a member of its term asks for the next one, because this election has failed
        1 -> 2 pre-vote? term 1, log 0/0
        2 -> 1 pre-vote yes
        """);
  }

  @Test
  void returningMemberDoesNotDisruptLeader() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.isolate(3);
    s.fresh();
    for (int i = 0; i < 12; i++) {
      s.heartbeat(1);
    }
    s.fresh();
    s.timeout(3);
    s.deliverAll();
    s.rejoin(3);
    s.note("3 is back and asks again before the leader reaches it");
    s.inject(3, 1, new PreVoteRequest(50, 1, 1, 1, 1));
    s.inject(3, 2, new PreVoteRequest(51, 1, 1, 1, 1));
    s.heartbeat(1);
    s.expect(
        """
        3 is PRE_CANDIDATE of term 1
        3 -> 1 pre-vote? term 1, log 1/1
        3 -> 2 pre-vote? term 1, log 1/1
        3 -> 1 lost
        3 -> 2 lost
        # 3 is back and asks again before the leader reaches it
        3 -> 1 pre-vote? term 1, log 1/1
        1 -> 3 pre-vote no
        3 -> 2 pre-vote? term 1, log 1/1
        2 -> 3 pre-vote no
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        2 -> 1 have 1, term 1
        3 is FOLLOWER of term 1
        3 -> 1 have 1, term 1
        """);
    assertThat(s.core(1).role()).isEqualTo(Role.LEADER);
    assertThat(s.core(3).term()).isEqualTo(1);
  }

  @Test
  void preVoteRequiresUpToDateLogExceptFromNuRaftServer() {
    List<ServerConfig> servers =
        List.of(Scenario.voter(1), Scenario.voter(2), ServerConfig.voter(3, "old:3", ""));
    Scenario s = new Scenario(RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT), servers);
    s.elect(1);
    s.propose(1, 1);
    s.deliverAll();
    s.heartbeat(1);
    s.pass(Scenario.ELECTION);
    s.fresh();
    s.note("a Multiraft member with a shorter log, then a NuRaft server with the same");
    s.inject(1, 2, new PreVoteRequest(50, 1, 1, 1, 1));
    s.inject(3, 2, new PreVoteRequest(51, 1, 1, 1, 1));
    s.expect(
        """
        # a Multiraft member with a shorter log, then a NuRaft server with the same
        1 -> 2 pre-vote? term 1, log 1/1
        2 -> 1 pre-vote no
        3 -> 2 pre-vote? term 1, log 1/1
        2 -> 3 pre-vote yes
        """);
  }

  @Test
  void voteRequiresUpToDateLog() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.propose(1, 1);
    s.deliverAll();
    s.pass(Scenario.ELECTION);
    s.fresh();
    s.note("shorter; longer, but of an earlier term; the same");
    s.inject(3, 2, new VoteRequest(50, 2, 1, 1, 1, false));
    s.inject(3, 2, new VoteRequest(51, 3, 0, 9, 1, true));
    s.inject(3, 2, new VoteRequest(52, 4, 1, 2, 1, false));
    s.expect(
        """
        # shorter; longer, but of an earlier term; the same
        3 -> 2 vote? term 2, log 1/1
        2 is FOLLOWER of term 2
        2 -> 3 vote no, term 2
        3 -> 2 forced vote! term 3, log 9/0
        2 is FOLLOWER of term 3
        2 -> 3 vote no, term 3
        3 -> 2 vote? term 4, log 2/1
        2 is FOLLOWER of term 4
        2 -> 3 vote yes, term 4
        """);
  }

  @Test
  void tellsRemovedServerOfItsRemoval() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.fresh();
    s.inject(9, 2, new PreVoteRequest(50, 1, 1, 1, 0));
    s.expect(
        """
        9 -> 2 pre-vote? term 1, log 1/1
        2 -> 9 pre-vote removed
        """);
  }

  @Test
  void ignoresVoteRequestWhileLeaderIsAlive() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.fresh();
    s.inject(3, 2, new VoteRequest(50, 7, 1, 1, 1, false));
    s.inject(3, 1, new VoteRequest(51, 7, 1, 1, 1, false));
    s.note("the leader is silent for an election timeout");
    s.pass(Scenario.ELECTION);
    s.inject(3, 2, new VoteRequest(52, 8, 1, 1, 1, false));
    s.expect(
        """
        3 -> 2 vote? term 7, log 1/1
        2 -> 3 vote no, term 1
        3 -> 1 vote? term 7, log 1/1
        1 -> 3 vote no, term 1
        # the leader is silent for an election timeout
        3 -> 2 vote? term 8, log 1/1
        2 is FOLLOWER of term 8
        2 -> 3 vote yes, term 8
        """);
  }

  @Test
  void grantsForcedVoteWhileLeaderIsAlive() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.fresh();
    s.inject(3, 2, new VoteRequest(50, 2, 1, 1, 1, true));
    s.expect(
        """
        3 -> 2 forced vote! term 2, log 1/1
        2 is FOLLOWER of term 2
        2 -> 3 vote yes, term 2
        """);
  }

  @Test
  void restartedMemberDoesNotVoteForOneElectionTimeout() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.restart(2);
    s.fresh();
    s.inject(3, 2, new VoteRequest(50, 2, 1, 1, 1, false));
    s.pass(Scenario.ELECTION);
    s.inject(3, 2, new VoteRequest(51, 2, 1, 1, 1, false));
    s.expect(
        """
        3 -> 2 vote? term 2, log 1/1
        2 -> 3 vote no, term 1
        3 -> 2 vote? term 2, log 1/1
        2 is FOLLOWER of term 2
        2 -> 3 vote yes, term 2
        """);
  }

  /** Once a member has heard that no other leads, there is no leader that it could disturb. */
  @Test
  void membersThatRestartedTogetherElectLeaderSoon() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    IntStream.rangeClosed(1, 3).forEach(s::restart);
    s.fresh();
    s.nodeAnswers(1, 2, true);
    s.timeout(1);
    s.deliverAll();
    s.nodeAnswers(2, 3, true);
    s.timeout(2);
    s.deliver(2, 1);
    s.deliver(2, 3);
    s.expect(
        """
        1: the node of 2 answers
        1 is PRE_CANDIDATE of term 1
        1 -> 2 pre-vote? term 1, log 1/1
        1 -> 3 pre-vote? term 1, log 1/1
        2 -> 1 pre-vote no
        3 -> 1 pre-vote no
        2: the node of 3 answers
        2 is PRE_CANDIDATE of term 1
        2 -> 1 pre-vote? term 1, log 1/1
        2 -> 3 pre-vote? term 1, log 1/1
        1 -> 2 pre-vote no
        3 -> 2 pre-vote yes
        """);
    s.deliverAll();
    assertThat(s.core(2).role()).isEqualTo(Role.LEADER);
  }

  /** A lease may last that one of them has granted to a leader that it does not know yet. */
  @Test
  void membersThatRestartedTogetherWaitForLeases() {
    RaftConfig config = RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT).withLeaseReads(5);
    Scenario s =
        new Scenario(config, List.of(Scenario.voter(1), Scenario.voter(2), Scenario.voter(3)));
    s.elect(1);
    IntStream.rangeClosed(1, 3).forEach(s::restart);
    for (int member = 1; member <= 3; member++) {
      long deadlineNanos = s.core(member).nextDeadlineNanos();
      s.nodeAnswers(member, member % 3 + 1, true);
      assertThat(s.core(member).nextDeadlineNanos()).isEqualTo(deadlineNanos);
    }
  }

  @Test
  void activeFollowersDoNotWaitForLeaderThatEnded() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.isolate(1);
    s.fresh();
    s.leaderEnded(3);
    s.leaderEnded(2);
    s.timeout(2);
    s.deliver(2, 3);
    s.expect(
        """
        3: the leader has ended
        2: the leader has ended
        2 is PRE_CANDIDATE of term 1
        2 -> 1 pre-vote? term 1, log 1/1
        2 -> 3 pre-vote? term 1, log 1/1
        3 -> 2 pre-vote yes
        """);
  }

  /** Server 1 has led and is gone; its last entry has reached only this follower. */
  private static Scenario withLastEntryOn(int follower) {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.propose(1, 1);
    s.deliver(1, follower);
    s.isolate(1);
    s.deliverAll();
    return s;
  }

  @Test
  void memberDoesNotWaitForCandidateWithShorterLog() {
    Scenario s = withLastEntryOn(3);
    s.leaderEnded(3);
    s.leaderEnded(2);
    s.timeout(2);
    s.deliverAll();

    s.pass(Scenario.HEARTBEAT);
    s.tickIfDue(3);
    s.deliverAll();

    assertThat(s.core(3).role()).isEqualTo(Role.LEADER);
  }

  @Test
  void candidateWithShorterLogDoesNotHurryMemberThatHasLeader() {
    Scenario s = withLastEntryOn(3);
    long deadlineNanos = s.core(3).nextDeadlineNanos();
    s.leaderEnded(2);
    s.timeout(2);
    s.deliverAll();

    assertThat(s.core(3).nextDeadlineNanos()).isEqualTo(deadlineNanos);
  }

  @Test
  void candidateWithShorterLogDoesNotHurryMemberThatHasJustVoted() {
    Scenario s = withLastEntryOn(3);
    s.leaderEnded(3);
    s.inject(1, 3, new VoteRequest(1, 2, 1, 2, 1, false));
    long deadlineNanos = s.core(3).nextDeadlineNanos();
    s.leaderEnded(2);
    s.timeout(2);
    s.deliver(2, 3);

    assertThat(s.core(3).nextDeadlineNanos()).isEqualTo(deadlineNanos);
  }

  @Test
  void candidateWithShorterLogDoesNotRestartPreVoteOfAnother() {
    Scenario s = withLastEntryOn(3);
    s.leaderEnded(3);
    s.leaderEnded(2);
    s.timeout(2);
    s.timeout(3);
    long deadlineNanos = s.core(3).nextDeadlineNanos();
    s.deliver(2, 3);

    assertThat(s.core(3).role()).isEqualTo(Role.PRE_CANDIDATE);
    assertThat(s.core(3).nextDeadlineNanos()).isEqualTo(deadlineNanos);
  }

  @Test
  void memberWaitsForCandidateThatCanWin() {
    Scenario s = withLastEntryOn(2);
    s.leaderEnded(3);
    s.leaderEnded(2);
    long deadlineNanos = s.core(3).nextDeadlineNanos();
    s.timeout(2);
    s.deliver(2, 3);

    assertThat(s.core(3).nextDeadlineNanos()).isEqualTo(deadlineNanos);
  }

  @Test
  void newGroupAsksForVotesAfterOneHeartbeat() {
    assertThat(Scenario.of(3).core(2).nextDeadlineNanos()).isEqualTo(Scenario.HEARTBEAT.toNanos());
  }

  @Test
  void onlyVoterWaitsForNobody() {
    Scenario s = Scenario.of(1);
    assertThat(s.core(1).nextDeadlineNanos()).isZero();
    s.tick(1);
    s.restart(1);
    s.fresh();
    s.tick(1);
    s.expect(
        """
        1 is CANDIDATE of term 2
        1 is LEADER of term 2
        1 commits 2
        """);
  }

  @Test
  void votesOncePerTermAcrossRestart() {
    Scenario s = Scenario.of(3);
    s.note("the term comes first, the vote later");
    s.inject(3, 2, new AppendResponse(0, 1, false, 0));
    s.inject(1, 2, new VoteRequest(50, 1, 0, 0, 0, false));
    s.inject(3, 2, new VoteRequest(51, 1, 0, 0, 0, false));
    s.restart(2);
    s.pass(Scenario.ELECTION);
    s.inject(3, 2, new VoteRequest(52, 1, 0, 0, 0, false));
    s.inject(1, 2, new VoteRequest(53, 1, 0, 0, 0, false));
    s.expect(
        """
        # the term comes first, the vote later
        3 -> 2 no, try 0, term 1
        2 is FOLLOWER of term 1
        1 -> 2 vote? term 1, log 0/0
        2 -> 1 vote yes, term 1
        3 -> 2 vote? term 1, log 0/0
        2 -> 3 vote no, term 1
        2 restarts
        3 -> 2 vote? term 1, log 0/0
        2 -> 3 vote no, term 1
        1 -> 2 vote? term 1, log 0/0
        2 -> 1 vote yes, term 1
        """);
  }

  @Test
  void sendsVoteOnlyWhenDurable() {
    Scenario s = Scenario.of(3);
    s.slowDisk(2);
    s.inject(1, 2, new VoteRequest(50, 1, 0, 0, 0, false));
    s.note("nothing is said before");
    s.sync(2);
    s.expect(
        """
        1 -> 2 vote? term 1, log 0/0
        2 is FOLLOWER of term 1
        # nothing is said before
        2 synced
        2 -> 1 vote yes, term 1
        """);
  }

  @Test
  void requestsVotesOnlyWhenOwnVoteIsDurable() {
    Scenario s = Scenario.of(3);
    s.slowDisk(1);
    s.timeout(1);
    s.deliverAll();
    s.note("nothing is asked before");
    s.sync(1);
    s.expect(
        """
        1 is PRE_CANDIDATE of term 0
        1 -> 2 pre-vote? term 0, log 0/0
        1 -> 3 pre-vote? term 0, log 0/0
        2 -> 1 pre-vote yes
        3 -> 1 pre-vote yes
        1 is CANDIDATE of term 1
        # nothing is asked before
        1 synced
        1 -> 2 vote? term 1, log 0/0
        1 -> 3 vote? term 1, log 0/0
        """);
  }

  @Test
  void singleMemberWaitsForItsDisk() {
    Scenario s = Scenario.of(1);
    s.slowDisk(1);
    s.timeout(1);
    s.sync(1);
    s.propose(1, 2);
    s.sync(1);
    s.sync(1);
    s.expect(
        """
        1 is CANDIDATE of term 1
        1 synced
        1 is LEADER of term 1
        1 proposed 2: Appended[firstIndex=2, term=1]
        1 synced
        1 commits 1
        1 synced
        1 commits 3
        """);
  }

  @Test
  void leaderWithoutQuorumStepsDown() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.isolate(2, 3);
    s.read(1, 5);
    s.deliverAll();
    s.nodeAnswers(1, 2, false);
    s.nodeAnswers(1, 3, false);
    for (int i = 0; i < 9; i++) {
      s.heartbeat(1);
    }
    s.fresh();
    s.heartbeat(1);
    s.expect(
        """
        1 is FOLLOWER of term 1
        1 -> 2 wake, term 1
        1 -> 3 wake, term 1
        1: Failed[readId=5]
        1 -> 2 lost
        1 -> 3 lost
        """);
  }

  /** They may only have too much to do, and an election would be more still. */
  @Test
  void leaderWaitsLongerWhileFollowerNodesAnswer() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.isolate(2, 3);
    s.pass(PATIENCE.minusMillis(1));
    s.tick(1);
    assertThat(s.core(1).role()).isEqualTo(Role.LEADER);
    s.pass(Duration.ofMillis(1));
    s.timeout(1);
    assertThat(s.core(1).role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void leaderStopsWaitingWhenFollowerNodesFail() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.isolate(2, 3);
    s.pass(Scenario.ELECTION.multipliedBy(2));
    s.tick(1);
    s.nodeAnswers(1, 2, false);
    s.nodeAnswers(1, 3, false);
    s.pass(Scenario.HEARTBEAT);
    s.tick(1);
    assertThat(s.core(1).role()).isEqualTo(Role.FOLLOWER);
  }

  /** Its promise not to vote for others is over after one election timeout all the same. */
  @Test
  void followerWaitsLongerWhileLeaderNodeAnswers() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.pass(PATIENCE.minus(Scenario.ELECTION));
    s.fresh();
    s.timeoutUnderALivingNode(2);
    s.inject(3, 2, new PreVoteRequest(50, 1, 1, 1, 1));
    s.expect(
        """
        3 -> 2 pre-vote? term 1, log 1/1
        2 -> 3 pre-vote yes
        """);
    s.pass(Scenario.ELECTION);
    s.timeoutUnderALivingNode(2);
    assertThat(s.core(2).role()).isEqualTo(Role.PRE_CANDIDATE);
  }

  @Test
  void doesNotWaitLongerForNuRaftServer() {
    ServerConfig old = Scenario.nuRaftServer(3);
    Scenario s =
        new Scenario(
            RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT),
            List.of(Scenario.voter(1), Scenario.voter(2), old));
    s.elect(1);
    s.isolate(2, 3);
    s.pass(Scenario.ELECTION);
    s.timeoutUnderALivingNode(2);
    s.timeout(1);
    assertThat(s.core(1).role()).isEqualTo(Role.FOLLOWER);
    assertThat(s.core(2).role()).isEqualTo(Role.PRE_CANDIDATE);
  }

  @Test
  void learnersAndPriorityZeroDoNotCampaign() {
    List<ServerConfig> servers =
        List.of(server(1, 0, false), server(2, 1, false), server(3, 1, true));
    Scenario s = new Scenario(RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT), servers);
    for (int i = 0; i < 5; i++) {
      s.timeout(1);
      s.timeout(3);
    }
    s.note("silence; only 2 may lead");
    s.timeout(2);
    s.deliverAll();
    s.expect(
        """
        # silence; only 2 may lead
        2 is PRE_CANDIDATE of term 0
        2 -> 1 pre-vote? term 0, log 0/0
        1 -> 2 pre-vote yes
        2 is CANDIDATE of term 1
        2 -> 1 vote? term 1, log 0/0
        1 is FOLLOWER of term 1
        1 -> 2 vote yes, term 1
        2 is LEADER of term 1
        2 -> 1 append 1/1c behind 0/0, term 1, commit 0
        2 -> 3 append 1/1c behind 0/0, term 1, commit 0
        1 -> 2 have 1, term 1
        3 is FOLLOWER of term 1
        3 -> 2 have 1, term 1
        2 -> 1 heartbeat behind 1/1, term 1, commit 1
        2 commits 1
        2 -> 3 heartbeat behind 1/1, term 1, commit 1
        1 -> 2 have 1, term 1
        1 commits 1
        3 -> 2 have 1, term 1
        3 commits 1
        """);
  }

  @Test
  void highestPriorityCampaignsFirst() {
    List<ServerConfig> servers =
        List.of(server(1, 30, false), server(2, 20, false), server(3, 5, false));
    Scenario s = new Scenario(RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT), servers);
    s.elect(1);
    s.isolate(1);
    s.fresh();
    s.note("2 waits until one election timeout has passed without anybody more wanted");
    s.timeout(2);
    s.note("now it asks");
    s.timeout(2);
    s.expect(
        """
        # 2 waits until one election timeout has passed without anybody more wanted
        # now it asks
        2 is PRE_CANDIDATE of term 1
        2 -> 1 pre-vote? term 1, log 1/1
        2 -> 3 pre-vote? term 1, log 1/1
        """);
  }
}
