package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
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

  private final Set<String> loads = new LinkedHashSet<>();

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

  /** Server 3 returns, and the entries up to 10 are only on the leader's disk. */
  private void returnAfterEviction(long roomBytes) {
    leaveThreeBehind();
    s.log(1).evict(10);
    s.core(1).limitCatchUp(serverId -> roomBytes);
    s.core(1)
        .setEntryLoader(
            (serverId, from, bytes, entries) ->
                loads.add("%d from %d: %d bytes".formatted(serverId, from, bytes)));
    s.rejoin(3);
    s.heartbeat(1);
  }

  @Test
  void leaderGoesOnWhileEntriesAreRead() {
    returnAfterEviction(1);
    s.propose(1, 1);
    s.deliverAll();
    assertThat(s.core(1).commitIndex()).isEqualTo(22);
    assertThat(s.log(3).lastIndex()).isEqualTo(1);

    s.entriesLoaded(1, 3, 2, 10);
    s.deliverAll();
    assertThat(s.log(3).lastIndex()).isEqualTo(22);
  }

  @ParameterizedTest
  @CsvSource({"1, 1000", "2999, 1000", "3000, 2000", "99000, 2000"})
  void readsAsMuchAsRoomAndWindowAllow(long roomBytes, int readBytes) {
    returnAfterEviction(roomBytes);
    assertThat(loads).containsExactly("3 from 2: " + readBytes + " bytes");
  }

  @Test
  void readsNothingWithoutRoom() {
    returnAfterEviction(0);
    assertThat(loads).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 4", "2, 4", "3, 1"})
  void sendsLoadedEntriesThatFollowerLacksNextEvenWithoutRoom(long fromIndex, long lastIndex) {
    returnAfterEviction(1);
    s.core(1).limitCatchUp(serverId -> 0);
    s.entriesLoaded(1, 3, fromIndex, 4);
    s.deliverAll();
    assertThat(s.log(3).lastIndex()).isEqualTo(lastIndex);
  }

  /** A full connection takes one request of a group at a time. */
  @Test
  void readsBeginSmallAfterAConnectionWasFull() {
    s.elect(1);
    s.propose(1, 20);
    s.postpone(1, 3, 20);
    s.log(1).evict(21);
    s.core(1).setEntryLoader((serverId, from, bytes, entries) -> loads.add(bytes + " bytes"));

    s.resume(1, 3);
    s.entriesLoaded(1, 3, 2, 2);
    s.exchange(1, 3);

    assertThat(loads).containsExactly("1000 bytes", "2000 bytes");
  }

  /** Entries have eight bytes. */
  @Test
  void shortBacklogTakesLittleRoom() {
    Scenario wide = Scenario.of(2);
    wide.elect(1);
    wide.log(1).evict(4);
    wide.core(1)
        .setEntryLoader((serverId, from, bytes, entries) -> loads.add(entries + " in " + bytes));
    wide.propose(1, 3);
    wide.entriesLoaded(1, 2, 2, 2);
    assertThat(loads).containsExactly("3 in 3072", "2 in 2080");
  }
}
