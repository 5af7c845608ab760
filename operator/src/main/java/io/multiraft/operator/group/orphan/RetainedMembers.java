package io.multiraft.operator.group.orphan;

import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.cluster.model.LeavingNodes;
import io.multiraft.operator.group.membership.DesiredMembership;
import io.multiraft.operator.group.membership.MembershipStep;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.group.model.GroupMembers;
import io.multiraft.operator.group.model.ObservedReplica;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Moves and replaces members of groups that are kept without a RaftGroup, as the group reconciler
 * does for all others.
 */
public final class RetainedMembers {
  private final NodeObserver observer;
  private final GroupIndex index;
  private final MembershipStep membershipStep;

  public RetainedMembers(NodeObserver observer, GroupIndex index, MembershipStep membershipStep) {
    this.observer = observer;
    this.index = index;
    this.membershipStep = membershipStep;
  }

  /**
   * @param beingRemoved ids of groups that are being removed from their nodes
   */
  void moveMembers(ClusterKey key, Set<Integer> beingRemoved) {
    RaftCluster cluster = index.cluster(key).orElse(null);
    if (cluster == null) {
      return;
    }
    List<NodeView> views = observer.views(key);
    membershipStep.observeNodes(key, views);
    Set<Integer> kept = new TreeSet<>();
    for (NodeView view : views) {
      view.groups().stream()
          .filter(GroupDocument::isRetained)
          .forEach(group -> kept.add(group.groupId()));
    }
    kept.removeAll(beingRemoved);
    Set<String> refused = NodeView.refused(views);
    for (int groupId : kept) {
      List<ObservedReplica> observedReplicas = ObservedReplica.of(views, groupId);
      if (isAtRest(cluster, observedReplicas, refused)) {
        observedReplicas.stream()
            .flatMap(seen -> seen.group().stream())
            .filter(GroupDocument::isLeader)
            .forEach(membershipStep::endMove);
        continue;
      }
      List<String> owners =
          observedReplicas.stream()
              .filter(ObservedReplica::isPresent) // a lost node may not have been told
              .flatMap(seen -> seen.group().stream())
              .filter(group -> !group.isFailed()) // cannot change its owner
              .map(GroupDocument::uid)
              .distinct()
              .toList();
      // Whoever has another owner still is being closed, or adopted.
      if (owners.size() != 1) {
        continue;
      }
      GroupMembers members = GroupMembers.of(observedReplicas, owners.get(0));
      // A group that was adopted is left to its RaftGroup.
      if (members.leader().filter(GroupDocument::isRetained).isPresent()) {
        membershipStep.advance(
            DesiredMembership.kept(key, members.leader().get()), cluster, members);
      }
    }
  }

  /**
   * Whether each member is where the leader says and may stay there: of thousands of groups that
   * are kept, nearly all.
   *
   * @param refused pods whose nodes others do not talk to
   */
  static boolean isAtRest(
      RaftCluster cluster, List<ObservedReplica> observedReplicas, Set<String> refused) {
    List<ObservedReplica> holders =
        observedReplicas.stream().filter(seen -> seen.group().isPresent()).toList();
    return holders.stream()
            .allMatch(
                seen ->
                    seen.isSynced()
                        && !seen.group().get().isFailed()
                        && !refused.contains(seen.podName())
                        && !LeavingNodes.mustBeLeft(cluster, seen.podName()))
        && holders.stream()
            .flatMap(seen -> seen.group().stream())
            .filter(GroupDocument::isLeader)
            .anyMatch(leader -> hasAll(leader, holders));
  }

  private static boolean hasAll(GroupDocument leader, List<ObservedReplica> holders) {
    long voters =
        leader.members().stream().filter(member -> !Boolean.TRUE.equals(member.learner())).count();
    return leader.members().size() == holders.size()
        && voters % 2 == 1 // else one is to go
        && leader.members().stream()
            .allMatch(
                member ->
                    holders.stream()
                        .flatMap(seen -> seen.group().stream())
                        .anyMatch(group -> group.serverId() == member.serverId()));
  }
}
