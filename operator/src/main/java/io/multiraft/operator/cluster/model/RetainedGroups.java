package io.multiraft.operator.cluster.model;

import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RetainedGroup;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.observe.NodeView;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Groups that are kept without a RaftGroup, as a cluster's status lists them. Of one with a single
 * member that list is all that is known while the member's node is away, and all that speaks
 * against an empty volume there. So nothing is taken off it that may be where nobody can look.
 * Pure.
 */
public final class RetainedGroups {
  static final int MAX_SHOWN = 100;

  private RetainedGroups() {}

  /**
   * The list as it should be now.
   *
   * @param before as it is in the status
   * @param expected the names of the pods that there should be
   */
  public static List<RetainedGroup> list(
      List<RetainedGroup> before, List<String> expected, List<NodeView> views) {
    boolean allInSight =
        expected.stream()
            .allMatch(
                pod -> views.stream().anyMatch(one -> one.podName().equals(pod) && one.isSynced()));
    if (!allInSight && isFull(before)) {
      return before; // with more room it would look as if no other group were kept
    }
    List<GroupDocument> shown =
        views.stream()
            .flatMap(view -> view.groups().stream().filter(one -> isCurrent(view, one, views)))
            .filter(group -> !group.isNameless())
            .toList();
    Map<Integer, RetainedGroup> byId = new TreeMap<>();
    if (!allInSight) {
      before.forEach(group -> byId.put(group.groupId(), group));
      shown.forEach(group -> byId.remove(group.groupId()));
    }
    shown.stream()
        .filter(GroupDocument::isRetained)
        .collect(Collectors.groupingBy(GroupDocument::groupId))
        .forEach((id, replicas) -> byId.put(id, entry(prevailing(replicas))));
    return byId.values().stream().limit(MAX_SHOWN).toList();
  }

  /**
   * The replica whose uid counts for a retained group: a node that missed an adoption has an
   * earlier one. Most replicas decide, since that node may be elected, too.
   */
  public static GroupDocument prevailing(List<GroupDocument> replicas) {
    Map<String, Long> counts =
        replicas.stream()
            .collect(Collectors.groupingBy(GroupDocument::resourceUid, Collectors.counting()));
    return Collections.max(
        replicas,
        Comparator.comparing((GroupDocument one) -> !one.isFailed())
            .thenComparing(one -> counts.get(one.resourceUid()))
            .thenComparing(one -> !one.isOrphaned())
            .thenComparing(GroupDocument::isLeader));
  }

  /** What a lost node showed last may have been adopted since. */
  private static boolean isCurrent(NodeView view, GroupDocument group, List<NodeView> views) {
    return view.isPresent()
        || views.stream()
            .filter(NodeView::isPresent)
            .flatMap(other -> other.group(group.groupId()).stream())
            .allMatch(GroupDocument::isNameless);
  }

  /** Whether an administrator has said that the data of this group may go. */
  public static boolean isDiscarded(RaftCluster cluster, int groupId, String uid) {
    return cluster.getSpec().discardedGroups().stream()
        .anyMatch(named -> named.groupId() == groupId && named.uid().equals(uid));
  }

  private static RetainedGroup entry(GroupDocument group) {
    return new RetainedGroup(group.groupId(), group.resourceUid(), group.name(), group.namespace());
  }

  /** Whether there may be more than are listed. */
  private static boolean isFull(List<RetainedGroup> listed) {
    return listed.size() >= MAX_SHOWN;
  }

  /** What may be on a node that is away, as {@link Quorums#servedWithout} names it. */
  public static Set<String> names(RaftCluster cluster) {
    List<RetainedGroup> listed =
        cluster.getStatus() == null ? List.of() : cluster.getStatus().retainedGroups();
    Set<String> names = new TreeSet<>();
    for (RetainedGroup group : listed) {
      if (!isDiscarded(cluster, group.groupId(), group.uid())) {
        String name = Quorums.retained(group.namespace() + "/" + group.name());
        names.add(GroupLists.withId(name, group.groupId()));
      }
    }
    if (isFull(listed)) {
      names.add("retained groups that status.retainedGroups does not list");
    }
    return names;
  }
}
