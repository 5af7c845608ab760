package io.multiraft.operator.group.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.operator.group.membership.MemberMovePlanner.Move;
import io.multiraft.operator.group.membership.MemberMovePlanner.Placed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Members move to nodes with fewer of them, a few at a time, and come to rest. */
class MemberMovePlannerTest {
  private static final int AT_ONCE = 4;

  private static Placed group(String uid, int... nodes) {
    Map<Integer, String> on = new HashMap<>();
    for (int node : nodes) {
      on.put(node, "");
    }
    return new Placed(uid, on, nodes[0], Set.of());
  }

  private static Map<Integer, Integer> count(int nodes, List<Placed> groups) {
    Map<Integer, Integer> counts = new HashMap<>();
    for (int node = 1; node <= nodes; node++) {
      counts.put(node, 0);
    }
    groups.forEach(one -> one.zones().keySet().forEach(on -> counts.merge(on, 1, Integer::sum)));
    return counts;
  }

  private static Placed after(Placed group, Move move, Map<Integer, String> zones) {
    Map<Integer, String> on = new HashMap<>(group.zones());
    assertThat(on.remove(move.from())).isNotNull();
    assertThat(on.put(move.to(), zones.getOrDefault(move.to(), ""))).isNull();
    return new Placed(group.uid(), on, on.keySet().iterator().next(), Set.of());
  }

  @Test
  void nodesThatWereAddedGetTheirShareAndThenNothingMoves() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      int nodes = 4 + random.nextInt(5);
      List<Placed> groups = new ArrayList<>();
      for (int i = random.nextInt(80); i >= 0; i--) {
        groups.add(group("g" + i, 1, 2, 3));
      }
      int moved = 0;
      boolean begun = false;
      List<Move> moves;
      do {
        moves = MemberMovePlanner.plan(count(nodes, groups), Map.of(), groups, begun, AT_ONCE);
        begun = !moves.isEmpty();
        assertThat(moves).as("seed %d", seed).hasSizeLessThanOrEqualTo(AT_ONCE);
        for (Move move : moves) {
          groups.replaceAll(one -> one.uid().equals(move.uid()) ? after(one, move, Map.of()) : one);
          moved++;
        }
      } while (begun);
      Map<Integer, Integer> counts = count(nodes, groups);
      int gap = Collections.max(counts.values()) - Collections.min(counts.values());
      assertThat(gap).as("seed %d: %s", seed, counts).isLessThan(4);
      assertThat(moved)
          .as("seed %d: no member moves twice", seed)
          .isLessThanOrEqualTo(3 * groups.size());
    }
  }

  @Test
  void ignoresSmallImbalances() {
    List<Placed> groups = List.of(group("a", 1, 2, 3), group("b", 1, 2, 3), group("c", 1, 2, 3));
    assertThat(MemberMovePlanner.plan(count(4, groups), Map.of(), groups, false, AT_ONCE))
        .isEmpty();
    assertThat(MemberMovePlanner.plan(count(4, groups), Map.of(), groups, true, AT_ONCE))
        .hasSize(2);
  }

  @Test
  void noGroupIsSpreadWorseOverZonesAndLeadersStayWhereTheyCan() {
    Map<Integer, String> zones = Map.of(1, "a", 2, "b", 3, "c", 4, "a");
    List<Placed> groups = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      groups.add(new Placed("g" + i, Map.of(1, "a", 2, "b", 3, "c"), i % 3 + 1, Set.of()));
    }
    Set<Integer> from = new HashSet<>();
    Set<String> who = new HashSet<>();
    for (Move move : MemberMovePlanner.plan(count(4, groups), zones, groups, false, AT_ONCE)) {
      from.add(move.from());
      who.add(move.uid());
    }
    assertThat(from).as("only the other node of its zone gives to node 4").containsExactly(1);
    assertThat(who).as("led elsewhere").containsExactlyInAnyOrder("g1", "g2", "g4", "g5");
  }
}
