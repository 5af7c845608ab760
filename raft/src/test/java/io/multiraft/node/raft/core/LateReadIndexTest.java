package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower waits for a read index for as long as it follows the leader that it has asked. */
class LateReadIndexTest {
  private static final String REQUEST = "2 -> 1 read index?";

  private final Scenario s = Scenario.of(3);

  @BeforeEach
  void ask() {
    s.elect(1);
    s.read(2, 7);
    s.fresh();
  }

  private static String confirmed(long readId) {
    return "2: " + new ReadResult.Confirmed(readId, 1);
  }

  /** Heartbeats arrive, and the follower's timer goes off when it is due. */
  private void follow(Duration time) {
    for (long i = time.dividedBy(Scenario.HEARTBEAT); i > 0; i--) {
      s.inject(1, 2, new AppendRequest(0, 1, 1, 1, 1, List.of()));
      s.deliver(1, 2);
      s.pass(Scenario.HEARTBEAT);
      s.tickIfDue(2);
    }
  }

  @Test
  void responseAfterSeveralElectionTimeoutsConfirmsRead() {
    follow(Scenario.ELECTION.multipliedBy(3));

    s.exchange(2, 1);

    assertThat(s.takes(confirmed(7))).isTrue();
  }

  @Test
  void lostRequestIsRepeatedAfterAnElectionTimeout() {
    s.loseTo(1);
    follow(Scenario.ELECTION.minus(Scenario.HEARTBEAT));
    assertThat(s.takes(REQUEST)).isFalse();

    follow(Scenario.HEARTBEAT);
    assertThat(s.takes(REQUEST)).isTrue();

    s.exchange(2, 1);
    assertThat(s.takes(confirmed(7))).isTrue();
  }

  @Test
  void responseDoesNotConfirmReadOfLaterRequest() {
    s.deliver(2, 1);
    s.pass(Scenario.HEARTBEAT);
    s.read(2, 8);
    assertThat(s.takes(REQUEST)).isTrue();

    s.deliver(1, 2);

    s.expect(confirmed(7) + "\n");
  }

  @Test
  void newReadDoesNotWaitForRepetitionOfAnsweredRequest() {
    s.deliver(2, 1);
    s.pass(Scenario.ELECTION);
    s.timeoutUnderALivingNode(2);
    assertThat(s.takes(REQUEST)).isTrue();
    s.deliver(1, 2);
    assertThat(s.takes(confirmed(7))).isTrue();

    s.read(2, 8);

    assertThat(s.takes(REQUEST)).isTrue();
  }

  @Test
  void newReadDoesNotWaitForRequestOfEarlierTermToTheSameLeader() {
    s.loseTo(1);
    s.inject(1, 2, new AppendRequest(0, 2, 1, 1, 1, List.of()));
    s.deliver(1, 2);

    s.read(2, 8);

    assertThat(s.takes(REQUEST)).isTrue();
  }

  @Test
  void readFailsAfterOneElectionTimeoutOnceTheLeaderTurnsOutToBeNuRaft() {
    Scenario joined = Scenario.of(3);
    joined.join(4);
    joined.inject(1, 4, new AppendRequest(0, 1, 0, 0, 0, List.of()));
    joined.deliver(1, 4);
    joined.read(4, 7);
    assertThat(joined.takes("4 -> 1 read index?")).isTrue();
    List<ServerConfig> servers = List.of(ServerConfig.voter(1, "host:1", ""), Scenario.voter(4));
    SnapshotMeta meta = new SnapshotMeta(5, 1, ClusterConfig.initial(servers));
    joined.pass(Scenario.ELECTION);

    joined.install(1, 4, 1, meta);
    joined.tick(4);

    assertThat(joined.takes("4: " + new ReadResult.Failed(7))).isTrue();
  }

  @Test
  void readFailsAfterSixteenElectionTimeoutsAndIsNotRequestedAgain() {
    String failed = "2: " + new ReadResult.Failed(7);
    follow(Scenario.ELECTION.multipliedBy(16).minus(Scenario.HEARTBEAT));
    assertThat(s.takes(failed)).isFalse();

    follow(Scenario.HEARTBEAT);
    assertThat(s.takes(failed)).isTrue();

    follow(Scenario.ELECTION.multipliedBy(2));
    assertThat(s.takes(REQUEST)).isFalse();
  }
}
