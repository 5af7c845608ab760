package io.multiraft.operator.group.membership;

import io.multiraft.operator.group.membership.MembershipPlanner.Health;
import io.multiraft.operator.group.membership.MembershipPlanner.Seat;
import io.multiraft.operator.group.membership.MembershipPlanner.Situation;
import io.multiraft.operator.group.membership.MembershipPlanner.Step;
import io.multiraft.operator.group.model.ObservedReplica;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;

/**
 * Removes a learner that is behind on a nearly full disk while its group lacks a voter, so that a
 * node with room gets the new member. The removal frees the space again, so the node is remembered
 * until the group is complete: a group that fits nowhere tries each node once. Thread-safe.
 */
final class StuckLearners {
  private final Map<String, Set<Integer>> triedNodeIdsByUid = new ConcurrentHashMap<>();

  /** Returns the replicas with the nodes that were too full for this group as last resorts. */
  List<ObservedReplica> avoidTriedNodes(String uid, List<ObservedReplica> replicas) {
    Set<Integer> tried = triedNodeIdsByUid.getOrDefault(uid, Set.of());
    return replicas.stream()
        .map(
            seen ->
                seen.identity().filter(node -> tried.contains(node.nodeId())).isPresent()
                    ? seen.asLastResort()
                    : seen)
        .toList();
  }

  /**
   * Returns the step, or the removal of the learner that it would wait for in vain.
   *
   * @param now made from {@link #avoidTriedNodes}
   * @param isLowOnSpace by node id
   */
  Step removeIfStuck(String uid, Situation now, Step step, IntPredicate isLowOnSpace) {
    if (step instanceof Step.Done) {
      forget(uid);
    }
    if (!(step instanceof Step.CatchUp wait)
        || now.wantedLearners() > 0 // they have the data, but seem behind after each election
        || !lacksVoter(now)
        || !hasSpareWithRoom(now)) {
      return step;
    }
    List<Seat> learners =
        now.seats().stream().filter(seat -> !seat.voter() && seat.health() == Health.HERE).toList();
    Optional<Seat> awaited =
        learners.stream().filter(seat -> seat.nodeId() == wait.nodeId()).findFirst();
    if (awaited.isEmpty() || !learners.stream().mapToInt(Seat::nodeId).allMatch(isLowOnSpace)) {
      return step;
    }
    triedNodeIdsByUid
        .computeIfAbsent(uid, first -> ConcurrentHashMap.newKeySet())
        .add(wait.nodeId());
    return new Step.Remove(awaited.get().serverId(), wait.nodeId());
  }

  /** A voter that only moves still counts: its move would begin again, to the same node. */
  private static boolean lacksVoter(Situation now) {
    return now.seats().stream().filter(seat -> seat.voter() && seat.isUsable()).count()
        < now.wantedVoters();
  }

  private static boolean hasSpareWithRoom(Situation now) {
    return MembershipPlanner.spares(now).anyMatch(one -> !now.lastResorts().contains(one.nodeId()));
  }

  /** Forgets a group that is complete or deleted. */
  void forget(String uid) {
    triedNodeIdsByUid.remove(uid);
  }
}
