package io.multiraft.operator.group.orphan;

import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.cluster.model.RetainedGroups;
import io.multiraft.operator.observe.NodeView;
import java.util.List;
import java.util.Optional;

/**
 * A node that is away while its retained group is adopted keeps the former uid. Once the adopting
 * RaftGroup is gone, no resource names that uid; only the other replicas tell the owner. Pure.
 */
final class MissedAdoption {
  private MissedAdoption() {}

  /**
   * The uid that a retained replica should have instead of its own.
   *
   * @param resource the RaftGroup with the replica's name
   */
  static Optional<String> currentUid(
      GroupDocument replica, List<NodeView> views, Optional<RaftGroup> resource) {
    List<GroupDocument> shown =
        views.stream()
            .filter(NodeView::isSynced)
            .flatMap(view -> view.group(replica.groupId()).stream())
            .filter(one -> !one.isFailed())
            .toList();
    if (replica.isFailed() || shown.stream().allMatch(one -> one.uid().equals(replica.uid()))) {
      return Optional.empty();
    }
    List<GroupDocument> replicas = shown.stream().filter(replica::isSameGroup).toList();
    if (!replicas.stream().allMatch(GroupDocument::isRetained)) {
      return resource
          .filter(group -> !group.getSpec().paused() && !group.isMarkedForDeletion())
          .map(group -> group.getMetadata().getUid())
          .filter(uid -> replicas.stream().anyMatch(one -> one.uid().equals(uid)));
    }
    // Without a leader, most replicas may be out of sight.
    return replicas.stream().anyMatch(GroupDocument::isLeader)
        ? Optional.of(RetainedGroups.prevailing(replicas).uid())
            .filter(uid -> !uid.equals(replica.uid()))
        : Optional.empty();
  }
}
