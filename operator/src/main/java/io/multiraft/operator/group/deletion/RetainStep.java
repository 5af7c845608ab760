package io.multiraft.operator.group.deletion;

import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.group.calls.OwnerCalls;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.model.Origin;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Closes a group whose RaftGroup is deleted and whose data is kept: on each node it gets an owner
 * that says so. Nodes that are away are waited for as {@link RemovalDeadline} says, and closed when
 * they return; but, if there is any data, not before one node at least remembers that it is to be
 * kept.
 */
public final class RetainStep {
  private final NodeObserver observer;
  private final OwnerCalls owners;
  private final RemovalDeadline deadline;

  public RetainStep(NodeObserver observer, OwnerCalls owners, RemovalDeadline deadline) {
    this.observer = observer;
    this.owners = owners;
    this.deadline = deadline;
  }

  /**
   * Whether the group's backup or upload has certainly not arrived, so that there is nothing to
   * keep. Such a group is removed instead: data that arrives later would make a first member that
   * nobody joins, which never has a leader and never leaves its node.
   */
  public boolean awaitsItsData(RaftGroup group, GroupPlan plan) {
    List<NodeView> views = observer.views(GroupPlan.cluster(group));
    return !GroupPlan.isBootstrapped(group)
        && Origin.of(group) != Origin.EMPTY
        && plan.bootstrapMembers(GroupPlan.cluster(group)).stream()
            .allMatch(one -> views.stream().anyMatch(view -> view.podName().equals(one.node())))
        && views.stream().allMatch(view -> view.isSynced() && view.group(plan.groupId()).isEmpty());
  }

  /** Whether the deletion may still wait for nodes. */
  public boolean hasTimeLeft(RaftGroup group, Instant now) {
    return !deadline.remaining(group, now).isZero();
  }

  public CleanupStep.Outcome close(
      RaftGroup group, RaftCluster cluster, GroupPlan plan, Instant now) {
    ClusterKey key = GroupPlan.cluster(group);
    String uid = group.getMetadata().getUid();
    String kept = GroupDocument.retained(uid);
    List<NodeView> views = observer.views(key);
    Set<String> waitingFor = plan.holders(group, cluster);
    boolean remembered = false;
    boolean isBeingClosed = false;
    boolean wasMade = GroupPlan.isBootstrapped(group);
    for (NodeView view : views) {
      if (!view.isSynced()) {
        continue;
      }
      waitingFor.remove(view.podName());
      GroupDocument found = view.group(plan.groupId()).orElse(null);
      if (found != null && found.isRetained() && found.resourceUid().equals(uid)) {
        remembered = true;
      } else if (found != null && found.uid().equals(uid) && !found.isFailed()) {
        owners.change(key, view, found, kept);
        isBeingClosed = true;
        waitingFor.add(view.podName());
        wasMade = true;
      }
    }
    Duration left = deadline.remaining(group, now);
    boolean gaveUp = !waitingFor.isEmpty() && (remembered || !wasMade) && left.isZero();
    // A node may have had too many calls for another one, and nobody tells when it has room.
    Duration again =
        isBeingClosed || left.compareTo(OwnerCalls.RETRY_INTERVAL) < 0
            ? OwnerCalls.RETRY_INTERVAL
            : left;
    return new CleanupStep.Outcome(waitingFor, again, gaveUp);
  }
}
