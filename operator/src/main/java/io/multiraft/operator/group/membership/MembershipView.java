package io.multiraft.operator.group.membership;

import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.MemberDocument;
import io.multiraft.operator.admin.ProgressDocument;
import io.multiraft.operator.group.membership.MembershipPlanner.Health;
import io.multiraft.operator.group.membership.MembershipPlanner.Replica;
import io.multiraft.operator.group.membership.MembershipPlanner.Seat;
import io.multiraft.operator.group.membership.MembershipPlanner.Spare;
import io.multiraft.operator.group.model.GroupMembers;
import io.multiraft.operator.group.model.GroupOwnership;
import io.multiraft.operator.group.model.MemberState;
import io.multiraft.operator.group.model.ObservedReplica;
import io.multiraft.operator.group.placement.Location;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a group's leader and the nodes show, as the planner of its members wants it. Pure.
 *
 * @param leader the group as its leader shows it
 * @param observedReplicas one for each node
 * @param leaving whether the node of a pod is to be left
 * @param location of the node of a pod
 * @param away for how long the node of a pod has been out of reach
 * @param refused whether the leader does not talk to the node of a pod
 * @param replaceAfter after how long out of reach a member counts as gone
 */
record MembershipView(
    ClusterKey cluster,
    GroupDocument leader,
    List<ObservedReplica> observedReplicas,
    Predicate<String> leaving,
    Function<String, Location> location,
    Function<String, Duration> away,
    Predicate<String> refused,
    Duration replaceAfter) {

  int highestServerId() {
    return leader.members().stream()
        .mapToInt(MemberDocument::serverId)
        .reduce(leader.highestServerId(), Math::max);
  }

  List<Seat> seats() {
    return leader.members().stream().map(this::seat).toList();
  }

  private Seat seat(MemberDocument member) {
    boolean caughtUp =
        leader.progress().stream()
                .filter(one -> one.serverId() == member.serverId())
                .anyMatch(ProgressDocument::caughtUp)
            && !saysItIsBehind(member);
    return new Seat(
        member.serverId(),
        member.nodeId(),
        !Boolean.TRUE.equals(member.learner()),
        health(member),
        caughtUp,
        member.serverId() == leader.serverId(),
        leaving.test(Names.podName(cluster, member.nodeId())),
        location.apply(Names.podName(cluster, member.nodeId())));
  }

  /** The leader does not know that a member refuses commands until it lacks many. */
  private boolean saysItIsBehind(MemberDocument member) {
    String pod = Names.podName(cluster, member.nodeId());
    return observedReplicas.stream()
        .filter(seen -> seen.podName().equals(pod))
        .flatMap(seen -> seen.group(leader.uid()).stream())
        .anyMatch(own -> own.serverId() == member.serverId() && !own.caughtUp());
  }

  private Health health(MemberDocument member) {
    String pod = Names.podName(cluster, member.nodeId());
    Optional<ObservedReplica> seen =
        observedReplicas.stream().filter(one -> one.podName().equals(pod)).findFirst();
    String uid = GroupOwnership.uidOnNode(seen.flatMap(ObservedReplica::group), leader);
    MemberState state = MemberState.of(seen, GroupMembers.seat(member), uid, Optional.empty());
    if (state instanceof MemberState.Unreachable || refused.test(pod)) {
      return away.apply(pod).compareTo(replaceAfter) >= 0 ? Health.GONE : Health.AWAY;
    }
    if (seen.filter(ObservedReplica::isSynced).isEmpty()) {
      return Health.UNKNOWN;
    }
    if (state instanceof MemberState.Present present) {
      return present.document().isFailed() ? Health.FAILED : Health.HERE;
    }
    return Health.GONE; // another disk, or the member was removed there
  }

  /** What nodes hold of members that the configuration does not name. */
  List<Replica> replicas() {
    return observedReplicas.stream()
        .filter(ObservedReplica::isSynced)
        .flatMap(
            seen ->
                seen
                    .group(GroupOwnership.uidOnNode(seen.group(), leader))
                    .filter(group -> !isMember(group.serverId(), seen.identity().orElseThrow()))
                    .map(
                        group ->
                            new Replica(
                                // Unknown, so that none up to the highest may be used there again.
                                group.isNameless() ? highestServerId() : group.serverId(),
                                nodeId(seen),
                                leaving.test(seen.podName()),
                                location.apply(seen.podName())))
                    .stream())
        .toList();
  }

  /**
   * The same server id on another node was begun there and given up. On another disk of the same
   * node it was begun by a call that came late, and the member that it should have been is lost.
   */
  private boolean isMember(int serverId, NodeView.Identity node) {
    return leader.members().stream()
        .anyMatch(
            member ->
                member.serverId() == serverId
                    && member.nodeId() == node.nodeId()
                    && node.incarnation().equals(member.incarnation()));
  }

  /**
   * Nodes without anything under the group's id. One that is drained refuses new members, and on a
   * full disk they do not catch up, so these are among them only while there is no other, nor a
   * failed member whose node can take the new one.
   *
   * @param mayTake by the name of the pod
   * @param replicas how many members a node has of all groups
   */
  List<Spare> spares(Predicate<String> mayTake, Function<Integer, Integer> replicas) {
    List<ObservedReplica> free =
        observedReplicas.stream()
            .filter(seen -> seen.isSynced() && seen.group().isEmpty())
            .filter(seen -> mayTake.test(seen.podName()))
            .toList();
    boolean hasNoOther =
        free.stream().allMatch(ObservedReplica::lastResort)
            && leader.members().stream().noneMatch(member -> health(member) == Health.FAILED);
    return free.stream()
        .filter(seen -> hasNoOther || !seen.lastResort())
        .map(
            seen ->
                new Spare(
                    nodeId(seen), replicas.apply(nodeId(seen)), location.apply(seen.podName())))
        .toList();
  }

  /** Ids of the nodes that are drained, or whose disks are nearly full. */
  Set<Integer> lastResorts() {
    return observedReplicas.stream()
        .filter(seen -> seen.isSynced() && seen.lastResort())
        .map(MembershipView::nodeId)
        .collect(Collectors.toSet());
  }

  private static int nodeId(ObservedReplica synced) {
    return synced.identity().orElseThrow().nodeId();
  }
}
