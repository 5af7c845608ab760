package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a leader sends to a follower that lacks committed entries. */
class CatchUpTest {
  private static final int WINDOW_BYTES = 2_000;

  private final Scenario s =
      new Scenario(
          new RaftConfig(
              Scenario.ELECTION.toNanos(),
              Scenario.HEARTBEAT.toNanos(),
              new RaftLimits(64, WINDOW_BYTES, 1_000, 1, 1_000_000, 100, 1_000, 1_000_000)),
          List.of(Scenario.voter(1), Scenario.voter(2), Scenario.voter(3)));

  /** Server 3 has entry 1 of 21, and has been silent for an election timeout. */
  private void leaveThreeBehind() {
    s.elect(1);
    s.isolate(3);
    s.nodeAnswers(1, 3, false);
    s.propose(1, 20);
    for (int i = 0; i < 11; i++) {
      s.heartbeat(1);
    }
    s.fresh();
  }

  /** Entries would be read from disk for each probe, by thousands of groups. */
  @Test
  void silentFollowerGetsEntriesOnlyOnceItAnswers() {
    leaveThreeBehind();
    s.rejoin(3);

    for (int i = 0; i < 10; i++) {
      s.timeout(1);
      s.exchange(1, 2);
    }
    s.deliver(1, 3);
    assertThat(s.log(3).lastIndex()).isEqualTo(1);

    s.deliverAll();
    assertThat(s.log(3).lastIndex()).isEqualTo(21);
  }

  @Test
  void committedEntriesWaitForRoomButNewOnesDoNot() {
    leaveThreeBehind();
    s.core(1).limitCatchUp(serverId -> 0);
    s.rejoin(3);

    s.propose(1, 1);
    s.heartbeat(1);
    assertThat(s.core(1).commitIndex()).isEqualTo(22);
    assertThat(s.log(3).lastIndex()).isEqualTo(1);

    s.core(1).limitCatchUp(serverId -> 1);
    s.heartbeat(1);
    assertThat(s.log(3).lastIndex()).isEqualTo(22);
  }

  @Test
  void followerThatLacksFewEntriesDoesNotWaitForRoom() {
    s.elect(1);
    s.core(1).limitCatchUp(serverId -> 0);
    s.isolate(3);
    s.propose(1, 3);
    s.deliverAll();
    s.isolate(2);
    s.rejoin(3);

    s.propose(1, 1);
    s.heartbeat(1);

    assertThat(s.core(1).commitIndex()).isEqualTo(5);
  }

  /** A request counts as 128 bytes and its payload. */
  @ParameterizedTest
  @CsvSource({"1, 1", "1000, 1", "1200, 2", "2000, 8"})
  void leavesHalfOfTheRoomToOtherGroups(long roomBytes, int requests) {
    leaveThreeBehind();
    s.core(1).limitCatchUp(serverId -> roomBytes);
    s.slowDisk(1); // no sync ends, so that the leader sends only one round
    s.propose(1, 1);
    s.rejoin(3);
    s.timeout(1);
    s.exchange(1, 3);

    s.deliver(1, 3);

    assertThat(s.log(3).lastIndex()).isEqualTo(1 + requests);
  }
}
