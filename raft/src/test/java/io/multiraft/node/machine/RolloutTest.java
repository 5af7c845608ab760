package io.multiraft.node.machine;

import static io.multiraft.Codec.INT;
import static io.multiraft.Codec.LONG;
import static io.multiraft.Codec.map;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.Command;
import io.multiraft.RaftGroup;
import io.multiraft.node.StateMachineBuilder;
import io.multiraft.node.client.typed.TypedGroup;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.machine.SimulatedGroup.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Members run two releases of a program, go from one to the other and back, and join, while one of
 * them tries to raise the level. {@link SimulatedGroup} compares all their results.
 */
class RolloutTest {
  private static final int RUNS = 200;
  private static final int STEPS = 2_000;
  private static final int MAX_MEMBERS = 5;

  private static final Command<Integer, Long> ADD = Command.of(1, INT, LONG);
  private static final Command<Integer, Long> REMOVE = Command.of(2, INT, LONG).since(2);

  private static final StateMachineFactory OLD =
      StateMachineBuilder.of(HashMap<Integer, Long>::new)
          .on(ADD, (counts, key) -> counts.merge(key, 1L, Long::sum))
          .snapshot(map(INT, LONG), Map::copyOf, Map::putAll)
          .build();

  private static final StateMachineFactory NEW =
      StateMachineBuilder.of(HashMap<Integer, Long>::new)
          .on(ADD, (counts, key) -> counts.merge(key, 1L, Long::sum))
          .on(ADD.since(2), (counts, key) -> counts.merge(key, 1_000L, Long::sum))
          .on(REMOVE, (counts, key) -> counts.remove(key) == null ? 0L : 1L)
          .snapshot(map(INT, LONG), Map::copyOf, Map::putAll)
          .snapshot(2, map(INT, INT), RolloutTest::shorter, RolloutTest::longer)
          .build();

  private static Map<Integer, Integer> shorter(Map<Integer, Long> counts) {
    return counts.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> Math.toIntExact(entry.getValue())));
  }

  private static void longer(Map<Integer, Long> counts, Map<Integer, Integer> saved) {
    saved.forEach((key, count) -> counts.put(key, (long) count));
  }

  @Test
  void membersOfTwoReleasesAgree() {
    for (long seed = 1; seed <= RUNS; seed++) {
      try {
        run(seed);
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  private static void run(long seed) {
    SimulatedGroup group = new SimulatedGroup(seed, 0.3);
    for (int serverId = 1; serverId <= 3; serverId++) {
      group.add(serverId, OLD);
    }
    CompletableFuture<Void> raise = CompletableFuture.completedFuture(null);
    long raiseBegan = 0;
    boolean raised = false;
    for (int step = 0; step < STEPS; step++) {
      group.time.step();
      Member member = group.members.get(group.random.nextInt(1, group.members.size() + 1));
      if (group.chance(0.1)) {
        RaftGroup client = client(group, member);
        client.write(group.chance(0.7) ? ADD : REMOVE, group.random.nextInt(20));
      }
      if (raise.isDone()) {
        if (!raised && raiseBegan > 0 && !raise.isCompletedExceptionally()) {
          raised = true;
          assertThat(membersOnOldSince(group, raiseBegan)).isZero();
        }
        raiseBegan = group.time.nanoTime();
        raise = LevelRaise.start(new MemberChannel(1, () -> member, () -> false), group.time, 2);
      }
      if (group.chance(0.02)) {
        member.takeSnapshot();
      }
      // the new release spreads, but now and then somebody goes back
      if (group.chance(0.02)) {
        member.restart(group.chance(0.7) ? NEW : OLD);
      }
      if (group.chance(0.001) && group.members.size() < MAX_MEMBERS) {
        group.add(group.members.size() + 1, group.chance(0.7) ? NEW : OLD);
      }
      if (member.failure != null) {
        assertThat(member.release()).isSameAs(OLD);
        assertThat(member.failure).hasMessageContaining("raised to level 2, but this release");
      }
    }
    for (Member member : group.members.values()) {
      member.restart(NEW);
    }
    Member last = group.members.get(1);
    raise = LevelRaise.start(new MemberChannel(1, () -> last, () -> false), group.time, 2);
    while (group.time.step()) {}
    assertThat(raise).isCompletedWithValue(null);
    CompletableFuture<Long> removed = client(group, last).write(REMOVE, 1);
    while (group.time.step()) {}
    assertThat(removed).isDone();
    group.checkThatMembersAgree();
  }

  private static RaftGroup client(SimulatedGroup group, Member member) {
    return new TypedGroup(new MemberChannel(1, () -> member, () -> false), group.time);
  }

  private static long membersOnOldSince(SimulatedGroup group, long beganNanos) {
    return group.members.values().stream()
        .filter(member -> member.release() == OLD && member.startedNanos() < beganNanos)
        .count();
  }
}
