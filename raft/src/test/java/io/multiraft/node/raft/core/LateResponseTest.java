package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader tells responses that are late from requests that are lost. */
class LateResponseTest {
  private static final Duration ROUND_TRIP = Scenario.HEARTBEAT.multipliedBy(7);
  private static final String APPEND = "1 -> 2 append 2/1 behind 1/1, term 1, commit 1";

  private static Scenario elected(int voters) {
    Scenario s = Scenario.of(voters);
    s.elect(1);
    return s.fresh();
  }

  /** The leader's timer runs, and nothing is delivered. */
  private static void delay(Scenario s, int leader, Duration time) {
    for (long i = time.dividedBy(Scenario.HEARTBEAT); i > 0; i--) {
      s.pass(Scenario.HEARTBEAT);
      s.tick(leader);
    }
  }

  /** Each response arrives a whole round trip after its request, or later. */
  private static void slowRoundTrips(Scenario s, int leader, int follower, int count) {
    for (int i = 0; i < count; i++) {
      s.deliver(leader, follower);
      delay(s, leader, ROUND_TRIP);
      s.deliver(follower, leader);
    }
  }

  @Test
  void lateResponseConfirmsRead() {
    Scenario s = elected(2);
    s.read(1, 7);

    slowRoundTrips(s, 1, 2, 5);

    assertThat(s.takes("1: " + new ReadResult.Confirmed(7, 1))).isTrue();
  }

  /** While a read waits, each interval sends a heartbeat. */
  @Test
  void responseConfirmsReadAfterMoreHeartbeatsThanAreRemembered() {
    Scenario s = elected(2);
    s.read(1, 7);
    s.deliver(1, 2);
    delay(s, 1, Scenario.HEARTBEAT.multipliedBy(RaftLimits.DEFAULT.maxInFlightMessages() + 10L));
    s.deliver(2, 1);

    assertThat(s.takes("1: " + new ReadResult.Confirmed(7, 1))).isTrue();
  }

  @Test
  void lateResponseDoesNotConfirmReadThatBeganAfterItsRequest() {
    Scenario s = elected(2);
    s.timeout(1);
    s.deliver(1, 2);
    delay(s, 1, ROUND_TRIP);
    s.read(1, 7);

    s.deliver(2, 1);

    assertThat(s.takes("1: " + new ReadResult.Confirmed(7, 1))).isFalse();
  }

  @Test
  void lateResponsesKeepTheLeader() {
    Scenario s = elected(2);

    slowRoundTrips(s, 1, 2, 2 * Election.PATIENCE_TIMEOUTS);

    assertThat(s.core(1).role()).isEqualTo(Role.LEADER);
    assertThat(s.core(1).term()).isOne();
  }

  @Test
  void lateRejectionLetsFollowerCatchUp() {
    Scenario s = elected(3);
    s.isolate(3);
    s.propose(1, 3);
    s.deliverAll();
    s.transfer(1, 2);
    s.deliverAll();
    s.rejoin(3);

    slowRoundTrips(s, 2, 3, 8);

    assertThat(s.log(3).lastIndex()).isEqualTo(5);
  }

  @Test
  void entriesAreNotRepeatedWhileNoResponseArrives() {
    Scenario s = elected(2);
    s.propose(1, 1);
    assertThat(s.takes(APPEND)).isTrue();

    delay(s, 1, ROUND_TRIP);

    assertThat(s.takes(APPEND)).isFalse();
  }

  @Test
  void entriesAreRepeatedForSilentNuRaftServer() {
    Scenario s =
        new Scenario(
            RaftConfig.of(Scenario.ELECTION, Scenario.HEARTBEAT),
            List.of(Scenario.voter(1), ServerConfig.voter(2, "host:2", "")));
    s.elect(1);
    s.propose(1, 1);
    s.fresh();

    delay(s, 1, ROUND_TRIP);

    assertThat(s.takes(APPEND)).isTrue();
  }

  @Test
  void streamPausesForFollowerThatIsSilentForAnElectionTimeout() {
    Scenario s = elected(2);
    s.propose(1, 1);
    delay(s, 1, Scenario.ELECTION);

    s.propose(1, 1);

    assertThat(s.core(1).peers().get(0).nextIndex()).isEqualTo(3);
    s.deliverAll();
    assertThat(s.core(1).commitIndex()).isEqualTo(3);
  }

  @Test
  void streamContinuesAfterPauseOfIdleLeader() {
    Scenario s = elected(2);
    s.pass(Scenario.ELECTION);

    s.propose(1, 1);

    assertThat(s.takes(APPEND)).isTrue();
  }

  @Test
  void unansweredEntriesExpireAfterSixteenElectionTimeouts() {
    Scenario s = elected(3);
    s.isolate(2);
    s.propose(1, 1);
    for (long i = Scenario.ELECTION.multipliedBy(16).dividedBy(Scenario.HEARTBEAT); i > 1; i--) {
      s.heartbeat(1);
    }
    assertThat(s.core(1).peers().get(0).nextIndex()).isEqualTo(3);

    s.heartbeat(1);

    assertThat(s.core(1).peers().get(0).nextIndex()).isEqualTo(2);
  }

  @Test
  void onlyTheOldestAndLatestHeartbeatsAreRemembered() {
    Progress follower = new Progress(2, 1, 1, 0);
    int maxHeartbeats = 2;
    for (int correlation = 1; correlation <= 3; correlation++) {
      follower.sentHeartbeat(correlation, 0, 0, 0, maxHeartbeats);
    }

    follower.accepted(1, 0, 10);
    follower.accepted(2, 0, 20);
    assertThat(follower.heardNanos()).isEqualTo(10);
    follower.accepted(3, 0, 30);
    assertThat(follower.heardNanos()).isEqualTo(30);
  }

  @Test
  void lostHeartbeatShowsNoLossOfEntries() {
    Progress follower = new Progress(2, 1, 1, 0);
    long gapNanos = 50;
    follower.sentHeartbeat(1, 0, 0, 0, 2);
    follower.sentHeartbeat(2, 0, 0, gapNanos, 2);

    follower.rejected(2, 0, gapNanos);

    assertThat(follower.hasSkippedEntries(gapNanos)).isFalse();
  }

  /** Heartbeats overtake entries, and need no sync. */
  @Test
  void lateResponseToTheNextHeartbeatShowsNoLoss() {
    Scenario s = elected(2);
    s.slowDisk(2);
    s.propose(1, 1);
    delay(s, 1, Scenario.HEARTBEAT);
    s.fresh();

    slowRoundTrips(s, 1, 2, 1);
    delay(s, 1, Scenario.HEARTBEAT);

    assertThat(s.takes(APPEND)).isFalse();
  }

  @Test
  void undeliveredEntriesAreRepeatedAfterHalfAnElectionTimeout() {
    Scenario s = elected(2);
    s.propose(1, 1);
    s.loseAll();

    assertThat(heartbeatsUntilLogsAreEqual(s)).isEqualTo(5);
  }

  @Test
  void laterUndeliveredEntriesDoNotPostponeTheFirst() {
    Scenario s = elected(2);
    s.propose(1, 1);
    s.loseAll();
    s.heartbeat(1);
    s.propose(1, 1);
    s.loseAll();

    assertThat(heartbeatsUntilLogsAreEqual(s)).isEqualTo(4);
  }

  @Test
  void entriesThatAreUndeliveredAgainAreRepeatedAgain() {
    Scenario s = elected(2);
    s.propose(1, 1);
    s.loseAll();
    heartbeatsUntilLogsAreEqual(s);
    s.propose(1, 1);
    s.loseAll();

    assertThat(heartbeatsUntilLogsAreEqual(s)).isEqualTo(5);
  }

  @Test
  void undeliveredEntriesAreRepeatedAlthoughEarlierOnesArrivedAsProbe() {
    Scenario s = elected(2);
    s.slowDisk(2);
    s.propose(1, 1);
    s.loseUnnoticed();
    s.connectionLost(1, 2);
    s.deliver(1, 2); // the probe, which waits for the disk
    s.timeout(1);
    s.exchange(1, 2); // a heartbeat, after which the probe's entry is sent again
    s.propose(1, 1);
    s.loseAll();
    s.sync(2);
    s.deliverAll();

    assertThat(heartbeatsUntilLogsAreEqual(s)).isEqualTo(5);
  }

  @Test
  void entriesThatVanishAreRepeatedAfterSixteenElectionTimeouts() {
    Scenario s = elected(2);
    s.propose(1, 1);
    s.loseUnnoticed();

    assertThat(heartbeatsUntilLogsAreEqual(s)).isEqualTo(160);
  }

  /** As with a slow link, where entries wait behind those of other groups. */
  @Test
  void entriesAreNotRepeatedForSlowDisk() {
    Scenario s = elected(2);
    s.slowDisk(2);
    s.propose(1, 1);
    s.fresh();

    for (int i = 0; i < 100; i++) {
      s.heartbeat(1);
    }
    s.sync(2);
    s.deliverAll();

    assertThat(s.takes(APPEND)).isFalse();
    assertThat(s.core(1).commitIndex()).isEqualTo(2);
  }

  @Test
  void probeWithoutEntriesIsRepeatedWithoutReport() {
    Progress follower = new Progress(2, 5, 1, 0);
    long gapNanos = 50;
    follower.sentEntries(1, 4, 4, 0, 0, 0);
    follower.sentHeartbeat(2, 0, 0, gapNanos, 2);

    follower.accepted(2, 0, gapNanos);

    assertThat(follower.hasSkippedEntries(gapNanos)).isTrue();
  }

  private static int heartbeatsUntilLogsAreEqual(Scenario s) {
    int count = 0;
    for (; s.log(2).lastIndex() < s.log(1).lastIndex() && count < 1_000; count++) {
      s.heartbeat(1);
    }
    return count;
  }
}
