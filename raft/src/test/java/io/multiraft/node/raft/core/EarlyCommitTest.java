package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Server 2 has watches, and acknowledges entries after the leader has committed them. */
class EarlyCommitTest {
  /** With quiescence, as on nodes: only then do heartbeats pause. */
  private static final RaftConfig CONFIG =
      RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT)
          .withQuiescenceAfter(Scenario.ELECTION.multipliedBy(2));

  private final Scenario s =
      new Scenario(CONFIG, List.of(Scenario.voter(1), Scenario.voter(2), Scenario.voter(3)));

  @BeforeEach
  void watch() {
    s.watch(2);
    s.elect(1);
  }

  private void commitWithoutServerTwo() {
    s.propose(1, 1);
    s.exchange(1, 3);
  }

  @Test
  void commitsBeforeItsSyncAndIsNotToldAgain() {
    s.slowDisk(2);
    commitWithoutServerTwo();
    s.deliverAll();
    assertThat(s.core(2).commitIndex()).isEqualTo(2);
    assertThat(s.core(1).peers().get(0).matchIndex()).as("nothing is acknowledged").isEqualTo(1);
    s.fresh();
    s.sync(2);
    s.sync(2);
    s.deliverAll();
    s.expect(
        """
        2 synced
        2 -> 1 have 2, term 1
        2 synced
        2 -> 1 have 2, term 1
        """);
  }

  @Test
  void commitIndexThatOvertookItsEntryIsRepeatedAfterTheAcknowledgement() {
    commitWithoutServerTwo();
    s.fresh();
    s.overtake(1, 2);
    s.deliver(2, 1);
    s.tick(1);
    s.note("the entry arrives");
    s.exchange(1, 2);
    s.deliver(1, 2);
    s.expect(
        """
        2 -> 1 no, try 2, term 1
        1 -> 2 heartbeat behind 1/1, term 1, commit 2
        # the entry arrives
        2 -> 1 have 2, term 1
        2 -> 1 have 1, term 1
        1 -> 2 heartbeat behind 2/1, term 1, commit 2
        2 -> 1 have 2, term 1
        2 commits 2
        """);

    s.deliverAll();
    s.slowDisk(2);
    commitWithoutServerTwo();
    s.deliverAll();
    assertThat(s.core(2).commitIndex()).as("the next one is early again").isEqualTo(3);
  }

  @Test
  void commitIndexThatOvertookItsEntryIsRepeatedAfterAHeartbeatIntervalIfTheSyncHangs() {
    s.slowDisk(2);
    commitWithoutServerTwo();
    s.overtakeEntries(1, 2);
    s.deliverAll();
    assertThat(s.core(2).commitIndex()).isEqualTo(1);

    s.pass(Scenario.HEARTBEAT);
    s.tickIfDue(1);
    s.deliverAll();

    assertThat(s.core(2).commitIndex()).isEqualTo(2);
  }

  /** While writes are frequent, only a follower with watches is told at once. */
  @Test
  void rejectionIsFollowedByTheCommitIndexOfWhatIsAcknowledged() {
    s.propose(1, 1);
    s.propose(1, 1);
    s.deliverOne(1, 2);
    s.deliver(1, 3);
    s.overtake(3, 1); // commits both
    s.deliver(2, 1);
    s.overtakeEntries(1, 2);
    assertThat(s.core(2).commitIndex()).isEqualTo(1);

    s.deliver(2, 1);
    s.overtakeEntries(1, 2);

    assertThat(s.core(2).commitIndex()).isEqualTo(2);
  }

  @Test
  void followerBehindABacklogCommitsEachEntryThatItHasAcknowledged() {
    for (int i = 0; i < 10; i++) {
      s.propose(1, 1);
    }
    s.exchange(1, 3);

    for (long index = 2; index <= 11; index++) {
      exchangeHeartbeats();
      s.deliverOne(1, 2);
      s.deliver(2, 1);
      exchangeHeartbeats();
      assertThat(s.core(2).commitIndex()).isEqualTo(index);
    }
  }

  /** One may be rejected, and the next accepted. A third would be the start of a loop. */
  private void exchangeHeartbeats() {
    for (int i = 0; i < 3; i++) {
      s.fresh();
      s.overtakeEntries(1, 2);
      s.deliver(2, 1);
      s.tick(1);
    }
    s.expect("");
  }

  @Test
  void followerWhoseSyncHangsStillGetsHeartbeatsThatItCanAnswer() {
    s.slowDisk(2);
    for (int heartbeats = 0; heartbeats < 30; heartbeats++) {
      if (heartbeats % 3 == 0) {
        s.propose(1, 1);
      }
      s.tickIfDue(1);
      s.deliverAll();
      assertThat(s.core(1).peers().get(0).silentNanos()).isLessThan(Scenario.ELECTION.toNanos());
      assertThat(s.core(2).commitIndex()).isEqualTo(s.core(1).commitIndex());
      s.pass(Scenario.HEARTBEAT);
    }
  }

  @Test
  void onlyAMemberThatEntriesAreStreamedToIsToldEarly() {
    Progress follower = new Progress(2, 5, 1, 0);
    follower.awaitsCommits(true);
    assertThat(follower.awaitsEarlyCommit(5, CONFIG, 0)).as("while probing").isFalse();

    follower.accepted(1, 4, 0);
    follower.sentEntries(2, 4, 5, 0, 4, 0);
    assertThat(follower.awaitsEarlyCommit(5, CONFIG, 0)).isTrue();

    follower.removed(5, 3, 0);
    assertThat(follower.awaitsEarlyCommit(5, CONFIG, 0)).as("once removed").isFalse();
  }

  @Test
  void heartbeatsCountAgainstTheWindow() {
    int window = CONFIG.limits().maxInFlightMessages();
    s.slowDisk(2);
    int early = 0;
    for (int index = 2; index < 2 + window; index++) {
      commitWithoutServerTwo();
      s.deliverAll();
      early += s.core(2).commitIndex() == index ? 1 : 0;
    }
    assertThat(early).isEqualTo(window / 2);
  }
}
