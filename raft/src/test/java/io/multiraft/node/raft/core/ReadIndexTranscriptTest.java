package io.multiraft.node.raft.core;

import io.multiraft.node.raft.core.RaftMessage.VoteRequest;
import org.junit.jupiter.api.Test;

/** When a read may be served; the transcripts are the specification. */
class ReadIndexTranscriptTest {
  @Test
  void batchesReadsByHeartbeatRound() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.fresh();
    s.read(1, 1, 2, 3);
    s.read(1, 4);
    s.deliver(1, 2);
    s.deliver(2, 1);
    s.note("the round that confirms 4 began after it arrived");
    s.deliver(1, 2);
    s.deliver(2, 1);
    s.expect(
        """
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        2 -> 1 have 1, term 1
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        1: Confirmed[readId=1, readIndex=1]
        1: Confirmed[readId=2, readIndex=1]
        1: Confirmed[readId=3, readIndex=1]
        # the round that confirms 4 began after it arrived
        2 -> 1 have 1, term 1
        1: Confirmed[readId=4, readIndex=1]
        """);
  }

  @Test
  void ignoresResponsesToEarlierRequests() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.fresh();
    s.note("a heartbeat leaves, then a read arrives, then the heartbeat is answered");
    s.timeout(1);
    s.deliver(1, 2);
    s.read(1, 1);
    s.deliver(2, 1);
    s.note("only the answer to a later one confirms");
    s.deliver(1, 3);
    s.deliver(1, 2);
    s.deliver(2, 1);
    s.expect(
        """
        # a heartbeat leaves, then a read arrives, then the heartbeat is answered
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        2 -> 1 have 1, term 1
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        # only the answer to a later one confirms
        3 -> 1 have 1, term 1
        3 -> 1 have 1, term 1
        2 -> 1 have 1, term 1
        1: Confirmed[readId=1, readIndex=1]
        """);
  }

  @Test
  void deposedLeaderSendsNothingInNewTerm() {
    Scenario s = Scenario.of(5);
    s.elect(1);
    s.propose(1, 1);
    s.exchange(1, 2);
    s.slowDisk(2);
    s.propose(1, 1);
    s.deliver(1, 2);
    s.fresh();
    s.note("2 asks where it may read; then its disk has the entry");
    s.read(2, 1);
    s.deliver(2, 1);
    s.sync(2);
    s.deliver(2, 1);
    s.inject(3, 1, new VoteRequest(1, 2, 1, 3, 1, true));
    s.deliver(1, 2);
    s.expect(
        """
        # 2 asks where it may read; then its disk has the entry
        2 -> 1 read index?
        1 -> 2 heartbeat behind 2/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        1 -> 4 heartbeat behind 1/1, term 1, commit 1
        1 -> 5 heartbeat behind 1/1, term 1, commit 1
        2 synced
        2 -> 1 have 3, term 1
        3 -> 1 forced vote! term 2, log 3/1
        1 is FOLLOWER of term 2
        1 -> 2 no read index
        1 -> 3 vote yes, term 2
        2 -> 1 have 2, term 1
        2: Failed[readId=1]
        """);
  }

  @Test
  void newLeaderDelaysReadsUntilOwnEntryIsCommitted() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.slowDisk(3);
    s.isolate(1);
    s.fresh();
    s.timeout(2);
    s.exchange(2, 3);
    s.deliver(2, 3);
    s.sync(3);
    s.deliver(3, 2);
    s.fresh();
    s.read(2, 1);
    s.note("heartbeats are answered, but server 3 has the entry on disk only later");
    s.deliver(2, 3);
    s.deliver(3, 2);
    s.sync(3);
    s.deliver(3, 2);
    s.expect(
        """
        2 -> 1 heartbeat behind 0/0, term 2, commit 1
        2 -> 3 heartbeat behind 0/0, term 2, commit 1
        # heartbeats are answered, but server 3 has the entry on disk only later
        3 -> 2 have 0, term 2
        3 synced
        3 -> 2 have 2, term 2
        2 -> 3 heartbeat behind 2/2, term 2, commit 2
        2: Confirmed[readId=1, readIndex=2]
        2 commits 2
        """);
  }

  @Test
  void partitionedLeaderConfirmsNoReads() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.isolate(1);
    s.fresh();
    s.read(1, 1);
    s.deliverAll();
    s.note("no answer for an election timeout");
    s.pass(Scenario.ELECTION);
    s.nodeAnswers(1, 2, false);
    s.nodeAnswers(1, 3, false);
    s.tick(1);
    s.expect(
        """
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        1 -> 2 lost
        1 -> 3 lost
        # no answer for an election timeout
        1: the node of 2 is gone
        1: the node of 3 is gone
        1 is FOLLOWER of term 1
        1 -> 2 wake, term 1
        1 -> 3 wake, term 1
        1: Failed[readId=1]
        """);
  }

  @Test
  void leaderNeedsNoRoundIfItIsAMajorityWithTheFollower() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.fresh();
    s.read(2, 7, 8);
    s.deliverAll();
    s.expect(
        """
        2 -> 1 read index?
        1 -> 2 read index 1
        2: Confirmed[readId=7, readIndex=1]
        2: Confirmed[readId=8, readIndex=1]
        """);
  }

  @Test
  void readsOfAFollowerShareTheNextRequest() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.fresh();
    s.read(2, 1);
    s.read(2, 2);
    s.read(2, 3);
    s.note("the first request is answered, and the next one leaves");
    s.deliver(2, 1);
    s.deliver(1, 2);
    s.deliverAll();
    s.expect(
        """
        2 -> 1 read index?
        # the first request is answered, and the next one leaves
        1 -> 2 read index 1
        2 -> 1 read index?
        2: Confirmed[readId=1, readIndex=1]
        1 -> 2 read index 1
        2: Confirmed[readId=2, readIndex=1]
        2: Confirmed[readId=3, readIndex=1]
        """);
  }

  @Test
  void followerDoesNotWaitForLostRequest() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.fresh();
    s.read(2, 1);
    s.loseTo(1);
    s.read(2, 2);
    s.note("a heartbeat interval later");
    s.pass(Scenario.HEARTBEAT);
    s.tick(2);
    s.deliverAll();
    s.expect(
        """
        2 -> 1 read index?
        2 -> 1 lost
        # a heartbeat interval later
        2 -> 1 read index?
        1 -> 2 read index 1
        2: Confirmed[readId=1, readIndex=1]
        2: Confirmed[readId=2, readIndex=1]
        """);
  }

  @Test
  void questionOfAnotherTermConfirmsNothing() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.fresh();
    s.inject(2, 1, new RaftMessage.ReadIndexRequest(7, 0));
    s.expect(
        """
        2 -> 1 read index?
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        """);
  }

  @Test
  void leaderOfFiveAsksOthersForAFollowersRead() {
    Scenario s = Scenario.of(5);
    s.elect(1);
    s.fresh();
    s.read(2, 7, 8);
    s.deliverAll();
    s.expect(
        """
        2 -> 1 read index?
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        1 -> 4 heartbeat behind 1/1, term 1, commit 1
        1 -> 5 heartbeat behind 1/1, term 1, commit 1
        2 -> 1 have 1, term 1
        3 -> 1 have 1, term 1
        4 -> 1 have 1, term 1
        5 -> 1 have 1, term 1
        1 -> 2 read index 1
        2: Confirmed[readId=7, readIndex=1]
        2: Confirmed[readId=8, readIndex=1]
        """);
  }

  @Test
  void followersReadWaitsForTheFirstEntryOfTheTerm() {
    Scenario s = Scenario.of(3);
    s.elect(1);
    s.slowDisk(3);
    s.isolate(1);
    s.timeout(2);
    s.exchange(2, 3);
    s.deliver(2, 3);
    s.sync(3);
    s.deliver(3, 2);
    s.deliver(2, 3);
    s.fresh();
    s.read(3, 1);
    s.deliver(3, 2);
    s.note("not yet, since the leader does not know what is committed");
    s.sync(3);
    s.deliverAll();
    s.expect(
        """
        3 -> 2 read index?
        2 -> 1 heartbeat behind 0/0, term 2, commit 1
        2 -> 3 heartbeat behind 0/0, term 2, commit 1
        # not yet, since the leader does not know what is committed
        3 synced
        3 -> 2 have 2, term 2
        2 -> 1 lost
        2 -> 1 lost
        2 -> 1 lost
        2 -> 1 lost
        3 -> 2 have 0, term 2
        2 -> 3 heartbeat behind 2/2, term 2, commit 2
        2 commits 2
        2 -> 3 read index 2
        3 -> 2 have 2, term 2
        3 commits 2
        3: Confirmed[readId=1, readIndex=2]
        """);
  }

  @Test
  void followerReadsFailWithoutLeaderOrResponse() {
    Scenario s = Scenario.of(3);
    s.read(2, 1);
    s.elect(1);
    s.fresh();
    s.read(2, 2);
    s.loseTo(1);
    s.pass(Scenario.ELECTION);
    s.tick(2);
    s.expect(
        """
        2 -> 1 read index?
        2 -> 1 lost
        2 is PRE_CANDIDATE of term 1
        2 -> 1 pre-vote? term 1, log 1/1
        2 -> 3 pre-vote? term 1, log 1/1
        2: Failed[readId=2]
        """);
  }

  @Test
  void steppingDownFailsPendingReads() {
    Scenario s = Scenario.of(5);
    s.elect(1);
    s.fresh();
    s.read(2, 1);
    s.deliver(2, 1);
    s.inject(3, 1, new RaftMessage.AppendResponse(0, 5, false, 0));
    s.deliver(1, 2);
    s.expect(
        """
        2 -> 1 read index?
        1 -> 2 heartbeat behind 1/1, term 1, commit 1
        1 -> 3 heartbeat behind 1/1, term 1, commit 1
        1 -> 4 heartbeat behind 1/1, term 1, commit 1
        1 -> 5 heartbeat behind 1/1, term 1, commit 1
        3 -> 1 no, try 0, term 5
        1 is FOLLOWER of term 5
        1 -> 2 no read index
        2 -> 1 have 1, term 1
        2: Failed[readId=1]
        """);
  }

  @Test
  void singleMemberAnswersReadsAfterOwnEntryIsDurable() {
    Scenario s = Scenario.of(1);
    s.slowDisk(1);
    s.timeout(1);
    s.sync(1);
    s.read(1, 1);
    s.sync(1);
    s.read(1, 2);
    s.expect(
        """
        1 is CANDIDATE of term 1
        1 synced
        1 is LEADER of term 1
        1 synced
        1: Confirmed[readId=1, readIndex=1]
        1 commits 1
        1: Confirmed[readId=2, readIndex=1]
        """);
  }
}
