package io.multiraft.operator.group.model;

import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.MemberDocument;
import io.multiraft.operator.group.placement.Placement;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Who belongs to a group now, as its nodes show it.
 *
 * @param leader the group as its leader shows it, from a node whose list is complete
 * @param newest the group as somebody shows it who knows the newest configuration; the leader if
 *     there is one
 */
public record GroupMembers(Optional<GroupDocument> leader, Optional<GroupDocument> newest) {
  public static GroupMembers of(List<ObservedReplica> all, String uid) {
    return of(all, uid, Set.of());
  }

  /**
   * The same, past those whom the group has gone on without.
   *
   * @param lost members that were declared permanently lost: what they say counts only while the
   *     others still name them
   */
  public static GroupMembers of(List<ObservedReplica> all, String uid, Set<Integer> lost) {
    Predicate<ObservedReplica> isLost =
        seen -> seen.group(uid).filter(one -> lost.contains(one.serverId())).isPresent();
    Set<Integer> named =
        newest(shown(all.stream().filter(isLost.negate()).toList(), uid)).stream()
            .flatMap(group -> group.members().stream())
            .map(MemberDocument::serverId)
            .collect(Collectors.toSet());
    List<ObservedReplica> observedReplicas =
        named.isEmpty()
            ? all
            : all.stream()
                .filter(
                    seen -> !isLost.test(seen) || named.contains(seen.group(uid).get().serverId()))
                .toList();
    Optional<GroupDocument> leader =
        observedReplicas.stream()
            .filter(ObservedReplica::isSynced)
            .flatMap(seen -> seen.group(uid).stream())
            .filter(group -> group.isLeader() && isMember(group))
            .filter(group -> !wasRemoved(group, observedReplicas, lost))
            .max(Comparator.comparingLong(GroupDocument::term));
    return new GroupMembers(leader, leader.or(() -> newest(shown(observedReplicas, uid))));
  }

  /**
   * Whether the group has gone on without this member. On an old copy of its disk, a former only
   * voter elects itself, in any term. What an unsafe recovery has left behind may have a later
   * configuration too, but it cannot commit, or names members that were declared lost.
   */
  private static boolean wasRemoved(
      GroupDocument member, List<ObservedReplica> observedReplicas, Set<Integer> lost) {
    return observedReplicas.stream()
        .flatMap(
            seen ->
                seen
                    .group(member.uid())
                    .filter(other -> other.configurationIndex() > member.configurationIndex())
                    .filter(other -> (seen.isSynced() && other.isLeader()) || isOnlyVoter(other))
                    .stream())
        .anyMatch(
            other ->
                other.members().stream()
                    .map(MemberDocument::serverId)
                    .noneMatch(id -> id == member.serverId() || lost.contains(id)));
  }

  private static boolean isOnlyVoter(GroupDocument group) {
    return group.members().stream()
        .filter(one -> !Boolean.TRUE.equals(one.learner()))
        .map(MemberDocument::serverId)
        .toList()
        .equals(List.of(group.serverId()));
  }

  private static List<GroupDocument> shown(List<ObservedReplica> observedReplicas, String uid) {
    return observedReplicas.stream()
        .filter(ObservedReplica::isPresent)
        .flatMap(seen -> seen.group(uid).stream())
        .filter(group -> !group.isFailed())
        .toList();
  }

  private static Optional<GroupDocument> newest(List<GroupDocument> shown) {
    return shown.stream()
        .filter(group -> !group.members().isEmpty())
        .max(Comparator.comparingLong(GroupDocument::configurationIndex));
  }

  /**
   * Whether a replica is in the configuration that it shows. A leader that took itself out says so
   * before the others know. What is left of it may only be deleted on the word of a leader that
   * belongs to the group, or they could wait for its vote.
   */
  public static boolean isMember(GroupDocument group) {
    return group.members().stream().anyMatch(one -> one.serverId() == group.serverId());
  }

  /** The voters now; those of the plan while nobody shows any. */
  public List<Placement.Member> voters(GroupPlan plan) {
    return seats(plan, member -> !Boolean.TRUE.equals(member.learner()));
  }

  /** Those that do not vote. */
  public List<Placement.Member> learners() {
    return newest.stream()
        .flatMap(group -> group.members().stream())
        .filter(member -> Boolean.TRUE.equals(member.learner()))
        .map(GroupMembers::seat)
        .toList();
  }

  /** Voters and learners now; those of the plan while nobody shows any. */
  public List<Placement.Member> all(GroupPlan plan) {
    return seats(plan, member -> true);
  }

  private List<Placement.Member> seats(GroupPlan plan, Predicate<MemberDocument> which) {
    List<Placement.Member> seats =
        newest.stream()
            .flatMap(group -> group.members().stream())
            .filter(which)
            .map(GroupMembers::seat)
            .toList();
    return seats.isEmpty() ? plan.members() : seats;
  }

  public static Placement.Member seat(MemberDocument member) {
    return new Placement.Member(
        member.serverId(), member.nodeId(), member.incarnation(), member.address());
  }
}
