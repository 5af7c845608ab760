package io.multiraft.operator.group.membership;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which groups should have a member on another node, so that all nodes have about as many: nodes
 * that were added get their share. Pure.
 *
 * <p>A move goes to a node with at least two members less, so each makes it more even and they come
 * to an end. They begin only when nodes differ by much, and then go on until they hardly do.
 */
final class MemberMovePlanner {
  private static final int BEGIN_DIFFERENCE = 4;
  private static final double BEGIN_PART = 0.2;
  private static final int WORTH_A_MOVE = 2;

  private MemberMovePlanner() {}

  /**
   * A group that may change.
   *
   * @param zones of the nodes that have a member, by node; empty where a zone is not known
   * @param leader the node that leads, which moves last
   * @param preferred the nodes that the spec prefers as leaders, whose members stay
   */
  record Placed(String uid, Map<Integer, String> zones, int leader, Set<Integer> preferred) {
    Placed {
      zones = Collections.unmodifiableSortedMap(new TreeMap<>(zones)); // in one order
    }

    /** Whether it would keep its preferred nodes, and be spread over zones as well as before. */
    boolean mayGo(int from, int to, String zoneOfTarget) {
      return zones.containsKey(from)
          && !preferred.contains(from)
          && !zones.containsKey(to)
          && (zoneOfTarget.isEmpty()
              || zones.get(from).equals(zoneOfTarget)
              || !zones.containsValue(zoneOfTarget));
    }
  }

  /** A member that should be elsewhere. */
  record Move(String uid, int from, int to) {}

  /**
   * At most so many moves, no group twice.
   *
   * @param members how many members each node has that may take more
   * @param zones of these nodes; empty where a zone is not known
   * @param begun moves have begun and not come to their end
   */
  static List<Move> plan(
      Map<Integer, Integer> members,
      Map<Integer, String> zones,
      Collection<Placed> groups,
      boolean begun,
      int most) {
    List<Move> moves = new ArrayList<>();
    if (members.isEmpty() || !(begun || isUneven(members.values()))) {
      return moves;
    }
    Map<Integer, Integer> counts = new HashMap<>(members);
    List<Placed> left = new ArrayList<>(groups);
    while (moves.size() < most) {
      Optional<Move> next = next(counts, zones, left);
      if (next.isEmpty()) {
        return moves;
      }
      Move move = next.get();
      moves.add(move);
      left.removeIf(group -> group.uid().equals(move.uid()));
      counts.merge(move.from(), -1, Integer::sum);
      counts.merge(move.to(), 1, Integer::sum);
    }
    return moves;
  }

  private static boolean isUneven(Collection<Integer> counts) {
    double average = counts.stream().mapToInt(Integer::intValue).average().orElse(0);
    return Collections.max(counts) - Collections.min(counts)
        >= Math.max(BEGIN_DIFFERENCE, BEGIN_PART * average);
  }

  /** From the fullest node that has something to give, to the emptiest that can take it. */
  private static Optional<Move> next(
      Map<Integer, Integer> counts, Map<Integer, String> zones, List<Placed> groups) {
    Comparator<Integer> byCount =
        Comparator.comparing((Integer node) -> counts.get(node)).thenComparing(node -> node);
    List<Integer> emptiest = counts.keySet().stream().sorted(byCount).toList();
    List<Integer> fullest = counts.keySet().stream().sorted(byCount.reversed()).toList();
    for (int from : fullest) {
      for (int to : emptiest) {
        if (counts.get(from) - counts.get(to) < WORTH_A_MOVE) {
          break;
        }
        Optional<Move> move =
            groups.stream()
                .filter(group -> group.mayGo(from, to, zones.getOrDefault(to, "")))
                .min(
                    Comparator.comparing((Placed group) -> group.leader() == from)
                        .thenComparing(Placed::uid))
                .map(group -> new Move(group.uid(), from, to));
        if (move.isPresent()) {
          return move;
        }
      }
    }
    return Optional.empty();
  }
}
