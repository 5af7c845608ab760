package io.multiraft.operator.group;

import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.UnrecognizedValues;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Ends the reconcile of a group that the operator cannot look after now. */
final class PreconditionPhase {
  private final GroupIndex index;
  private final GroupStatusStep status;
  private final Predicate<ClusterKey> isFollowed;

  /**
   * @param isFollowed whether this operator has looked at the pods of a cluster
   */
  PreconditionPhase(GroupIndex index, GroupStatusStep status, Predicate<ClusterKey> isFollowed) {
    this.index = index;
    this.status = status;
    this.isFollowed = isFollowed;
  }

  /** A later version may have written values that this one does not know. */
  void checkSpec(GroupContext context) {
    List<String> unrecognized = UnrecognizedValues.in(context.group.getSpec());
    if (!unrecognized.isEmpty()) {
      context.end(status.writeUnrecognized(context.group, unrecognized).again());
    }
  }

  void findCluster(GroupContext context) {
    RaftCluster cluster = index.cluster(context.clusterKey()).orElse(null);
    List<String> unrecognized =
        cluster == null ? List.of() : UnrecognizedValues.in(cluster.getSpec());
    if (cluster == null) {
      status.block(context, Reason.CLUSTER_NOT_FOUND, true, context.clusterKey());
    } else if (!unrecognized.isEmpty()) {
      List<String> fields =
          unrecognized.stream()
              .map(field -> field + " of RaftCluster " + context.clusterKey())
              .toList();
      context.end(status.writeUnrecognized(context.group, fields).again());
    } else if (cluster.isMarkedForDeletion()) {
      status.block(context, Reason.CLUSTER_DELETING, true, context.clusterKey().name());
    }
    context.cluster = cluster;
  }

  void checkNamespace(GroupContext context) {
    if (!GroupIndex.mayLiveOn(context.cluster, context.group)) {
      status.block(
          context,
          Reason.NAMESPACE_NOT_ALLOWED,
          true,
          context.clusterKey(),
          context.group.getMetadata().getNamespace());
    }
  }

  /**
   * A new operator may come to a group before its cluster. All pods would seem gone then, in the
   * group's status and behind its Service. Another reconcile follows when they are known.
   */
  void awaitPods(GroupContext context) {
    if (!isFollowed.test(context.clusterKey())) {
      context.end(Optional.empty());
    }
  }
}
