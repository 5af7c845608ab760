package io.multiraft.operator.cluster.model;

import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.MemberDocument;
import io.multiraft.operator.observe.NodeSnapshot;
import io.multiraft.operator.observe.NodeView;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the nodes of a cluster, seen together, say of the quorums of its groups: who could be taken
 * down, and who has caught up. Pure.
 *
 * <p>A group with one voter cannot survive the loss of its node and would forbid every disruption
 * for ever, so it does not count; nor does a group that has no quorum already.
 */
public final class Quorums {
  private final Map<String, NodeSnapshot> byPod = new HashMap<>();
  private final Map<Integer, NodeSnapshot> byNodeId = new HashMap<>();
  private final Set<String> oldDisks;

  /**
   * @param oldDisks pods whose nodes others refuse, since their disk is an old copy
   */
  public Quorums(List<NodeSnapshot> nodes, Set<String> oldDisks) {
    this.oldDisks = Set.copyOf(oldDisks);
    for (NodeSnapshot node : nodes) {
      byPod.put(node.podName(), node);
      if (node.nodeId() > 0) {
        byNodeId.put(node.nodeId(), node);
      }
    }
  }

  /** Whether every node has answered or is known to be away: before that, nothing is certain. */
  public boolean isComplete() {
    return byPod.values().stream().noneMatch(node -> node.contact() == NodeView.Contact.CONNECTING);
  }

  /** Whether the list of the node's groups is complete and current. */
  public boolean isSynced(String pod) {
    return Optional.ofNullable(byPod.get(pod)).filter(NodeSnapshot::isSynced).isPresent();
  }

  /** Whether the node can be talked to. */
  public boolean isPresent(String pod) {
    return Optional.ofNullable(byPod.get(pod)).filter(NodeSnapshot::isPresent).isPresent();
  }

  /** Whether the node's stream broke a moment ago: it may be gone, and its groups still count. */
  public boolean isReconnecting(String pod) {
    return Optional.ofNullable(byPod.get(pod))
        .filter(node -> node.contact() == NodeView.Contact.RECONNECTING)
        .isPresent();
  }

  /** Whether the node is known to be out of reach. */
  public boolean isAway(String pod) {
    return Optional.ofNullable(byPod.get(pod))
        .filter(node -> node.contact() != NodeView.Contact.LOST)
        .isEmpty();
  }

  /** Groups whose members elsewhere say that there is one on this node, too, with their ids. */
  public Set<String> namingMemberOn(int nodeId) {
    return shown(group -> group.members().stream().anyMatch(one -> one.nodeId() == nodeId));
  }

  /** Whether others refuse the node, since its disk is an old copy. */
  public boolean hasOldDisk(String pod) {
    return oldDisks.contains(pod);
  }

  /**
   * Groups that are led, and of which a majority serves without this node and without old disks,
   * with their ids.
   */
  public Set<String> servedWithout(int nodeId) {
    Quorums current = new Quorums(withCurrentDisks().toList(), Set.of());
    return current.shown(
        group ->
            group.isLeader()
                && group.isServing()
                && group.leaderNodeId() != nodeId
                && current.count(group, nodeId).isServedElsewhere());
  }

  private Stream<NodeSnapshot> withCurrentDisks() {
    return byPod.values().stream().filter(node -> !hasOldDisk(node.podName()));
  }

  private Set<String> shown(Predicate<GroupDocument> which) {
    return byPod.values().stream()
        .filter(NodeSnapshot::isPresent)
        .flatMap(node -> node.groups().values().stream())
        .filter(which)
        .map(group -> GroupLists.withId(name(group), group.groupId()))
        .collect(Collectors.toSet());
  }

  private static String name(GroupDocument group) {
    String name = group.namespace() + "/" + group.name();
    return group.isRetained() ? retained(name) : name;
  }

  /** Another group may have the name by now. */
  static String retained(String name) {
    return name + " (retained)";
  }

  /** Groups that have a quorum and would have none without this node, for people. */
  public List<String> lostWithout(String pod) {
    return groupsOn(pod, group -> needs(group, byPod.get(pod).nodeId()));
  }

  /** Groups that serve, but have a majority only with a node that is unreachable, for people. */
  public List<String> needingUnreachableNodes() {
    return byPod.keySet().stream()
        .flatMap(pod -> groupsOn(pod, this::needsUnreachableNode).stream())
        .distinct()
        .sorted()
        .toList();
  }

  private boolean needsUnreachableNode(GroupDocument group) {
    Count count = count(group, 0);
    return group.isServing()
        && count.voters() > 1
        && !count.isServedElsewhere()
        && group.members().stream()
            .map(member -> byNodeId.get(member.nodeId()))
            .anyMatch(node -> node == null || !node.isPresent());
  }

  /** Groups whose member on this node has not caught up although the group has a quorum. */
  public List<String> laggingOn(String pod) {
    return groupsOn(
        pod,
        group ->
            !group.isFailed()
                && !group.isServing()
                && count(group, 0).isLiving()
                && !isLeftover(group, byPod.get(pod).nodeId()));
  }

  /**
   * Whether the group has gone on without this replica, which never catches up then. It may stay
   * for long: nobody cleans up after a group that is paused or retained.
   */
  private boolean isLeftover(GroupDocument replica, int nodeId) {
    return leader(replica)
        .filter(
            leader ->
                leader.members().stream()
                    .noneMatch(
                        one -> one.nodeId() == nodeId && one.serverId() == replica.serverId()))
        .isPresent();
  }

  /** The group as its leader shows it; one that was cut off may still show itself, too. */
  private Optional<GroupDocument> leader(GroupDocument replica) {
    return withCurrentDisks()
        .filter(NodeSnapshot::isSynced)
        .flatMap(node -> Stream.ofNullable(node.groups().get(replica.groupId())))
        .filter(shown -> shown.isLeader() && shown.resourceUid().equals(replica.resourceUid()))
        .max(Comparator.comparingLong(GroupDocument::term));
  }

  /** Groups that this node leads and that another node could lead. */
  public List<String> ledBy(String pod) {
    return groupsOn(pod, group -> group.isLeader() && count(group, 0).voters() > 1);
  }

  private List<String> groupsOn(String pod, Predicate<GroupDocument> which) {
    NodeSnapshot node = byPod.get(pod);
    if (node == null || !node.isPresent()) {
      return List.of();
    }
    return node.groups().values().stream().filter(which).map(Quorums::name).sorted().toList();
  }

  private boolean needs(GroupDocument group, int nodeId) {
    Count count = count(group, nodeId);
    return count.voters() > 1
        && !group.isFailed()
        && count.votesHere()
        && count.isLiving()
        && !count.isServedElsewhere();
  }

  /**
   * A group's voters.
   *
   * @param living how many are there and have not failed
   * @param servingElsewhere how many serve, without the one on the node in question
   * @param votesHere whether there is one on that node
   */
  private record Count(int voters, int living, int servingElsewhere, boolean votesHere) {
    boolean isLiving() {
      return living > voters / 2;
    }

    boolean isServedElsewhere() {
      return servingElsewhere > voters / 2;
    }
  }

  /** In one pass and without streams: each node's thousands of groups are counted at each look. */
  private Count count(GroupDocument group, int nodeId) {
    int voters = 0;
    int living = 0;
    int servingElsewhere = 0;
    boolean votesHere = false;
    for (MemberDocument member : group.members()) {
      if (Boolean.TRUE.equals(member.learner())) {
        continue;
      }
      voters++;
      boolean isHere = member.nodeId() == nodeId;
      votesHere |= isHere;
      GroupDocument shown = shownBy(group, member);
      if (shown != null) {
        living += shown.isFailed() ? 0 : 1;
        servingElsewhere += shown.isServing() && !isHere ? 1 : 0;
      }
    }
    return new Count(voters, living, servingElsewhere, votesHere);
  }

  /** What the member's own node shows of it, null if nothing. */
  private GroupDocument shownBy(GroupDocument group, MemberDocument member) {
    NodeSnapshot node = byNodeId.get(member.nodeId());
    GroupDocument shown =
        node != null && node.isPresent() ? node.groups().get(group.groupId()) : null;
    boolean isIt =
        shown != null && shown.uid().equals(group.uid()) && shown.serverId() == member.serverId();
    return isIt ? shown : null;
  }
}
