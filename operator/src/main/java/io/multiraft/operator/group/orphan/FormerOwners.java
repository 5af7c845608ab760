package io.multiraft.operator.group.orphan;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.group.calls.OwnerCalls;
import io.multiraft.operator.group.deletion.DeletedGroups;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.GroupOwnership;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.kubernetes.ApiRefusals;
import io.multiraft.operator.kubernetes.ObjectLookup;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Finds out why a group on nodes has no RaftGroup. Leftovers of deleted groups are removed; any
 * other is closed to clients and kept until a person decides. Thread-safe.
 */
public final class FormerOwners {
  /** For how long a new group waits at most until the former one of its name is closed. */
  private static final Duration MAX_HOLD_UP = Duration.ofSeconds(30);

  /** How a group lost its RaftGroup. */
  enum Cause {
    /** This operator has deleted it; what is left was on a node that was away. */
    DELETED,
    /** It was removed from other nodes, and what is left cannot elect a leader. */
    REMOVED_ELSEWHERE,
    /** Nobody has said that its data may go. */
    ACCIDENT,
    /** Other nodes are being asked whether it was removed there. */
    UNKNOWN
  }

  private final KubernetesClient client;
  private final NodeObserver observer;
  private final OwnerCalls owners;
  private final DeletedGroups deleted;
  private final LongSupplier nanoClock;

  /**
   * A new group that waits.
   *
   * @param ownerless uids of former groups whose RaftGroup is gone, which it stays
   */
  private record HeldUp(long sinceNanos, Set<String> ownerless) {}

  /** By the uid of the new RaftGroup. */
  private final Map<String, HeldUp> heldUp = new ConcurrentHashMap<>();

  public FormerOwners(
      KubernetesClient client,
      NodeObserver observer,
      OwnerCalls owners,
      DeletedGroups deleted,
      LongSupplier nanoClock) {
    this.client = client;
    this.observer = observer;
    this.owners = owners;
    this.deleted = deleted;
    this.nanoClock = nanoClock;
  }

  /** Of a group without a RaftGroup that is not closed yet. */
  Cause cause(ClusterKey cluster, GroupDocument group) {
    if (deleted.isFinished(group.groupId(), group.uid())) {
      return Cause.DELETED;
    }
    List<NodeView> views = observer.views(cluster);
    boolean isKeptElsewhere = markElsewhere(views, group).isPresent();
    // Whoever deletes a group that can be reached leaves no majority of it behind.
    boolean hasLeader =
        views.stream()
            .flatMap(view -> view.group(group.groupId()).stream())
            .anyMatch(one -> one.uid().equals(group.uid()) && one.isServing());
    return isKeptElsewhere || hasLeader
        ? Cause.ACCIDENT
        : deleted
            .isRemembered(cluster, group, views)
            .map(removed -> removed ? Cause.REMOVED_ELSEWHERE : Cause.ACCIDENT)
            .orElse(Cause.UNKNOWN);
  }

  /** How the group is marked on a node that was there when it was closed. */
  private static Optional<String> markElsewhere(List<NodeView> views, GroupDocument group) {
    return views.stream()
        .flatMap(view -> view.group(group.groupId()).stream())
        .filter(other -> other.isRetained() && other.resourceUid().equals(group.uid()))
        .map(GroupDocument::uid)
        .findFirst();
  }

  /** Closes what a node holds of an orphan to clients, for somebody to adopt it. */
  void close(ClusterKey cluster, NodeView view, GroupDocument group) {
    String mark =
        GroupPlan.RETAIN.equals(group.deletionPolicy())
            ? GroupDocument.retained(group.uid())
            : GroupDocument.orphaned(group.uid());
    owners.change(cluster, view, group, markElsewhere(observer.views(cluster), group).orElse(mark));
  }

  /** Gives a replica the uid that its group has on the other nodes. */
  void changeOwner(ClusterKey cluster, NodeView view, GroupDocument group, String uid) {
    owners.change(cluster, view, group, uid);
  }

  /**
   * Closes an earlier group of the same name on all nodes, so that clients cannot mistake one for
   * the other.
   *
   * @return whether the new group has to wait for that
   */
  public boolean mustWait(RaftGroup group) {
    ClusterKey cluster = GroupPlan.cluster(group);
    GroupName name = GroupPlan.name(group);
    String uid = group.getMetadata().getUid();
    long now = nanoClock.getAsLong();
    HeldUp known = heldUp.getOrDefault(uid, new HeldUp(now, ConcurrentHashMap.newKeySet()));
    boolean isOpen = false;
    for (NodeView view : observer.views(cluster)) {
      for (GroupDocument found : view.groups(name.namespace(), name.name())) {
        isOpen |=
            view.isSynced()
                && isFormer(group, found)
                && isToBeClosed(cluster, view, found, known.ownerless());
      }
    }
    boolean waits = isOpen && now - known.sinceNanos() < MAX_HOLD_UP.toNanos();
    if (waits) {
      heldUp.put(uid, known);
    } else {
      heldUp.remove(uid);
    }
    return waits;
  }

  private static boolean isFormer(RaftGroup group, GroupDocument found) {
    return !found.isRetained() && !found.isFailed() && !GroupOwnership.owns(group, found);
  }

  private boolean isToBeClosed(
      ClusterKey cluster, NodeView view, GroupDocument found, Set<String> ownerless) {
    Cause cause = cause(cluster, found);
    if (cause == Cause.ACCIDENT && (ownerless.contains(found.uid()) || !isThereAfterAll(found))) {
      ownerless.add(found.uid()); // nobody asks again for each node and each second
      close(cluster, view, found);
    }
    return cause == Cause.ACCIDENT || cause == Cause.UNKNOWN;
  }

  private boolean isThereAfterAll(GroupDocument group) {
    return isThere(group).orElse(true); // who knows?
  }

  /**
   * Reads past every cache whether the group has its RaftGroup, or is about to be adopted.
   *
   * @return empty in a namespace that this operator does not look after
   */
  Optional<Boolean> isThere(GroupDocument group) {
    return ApiRefusals.unlessForbidden(
        () ->
            ObjectLookup.find(client, RaftGroup.class, group.namespace(), group.name())
                .filter(found -> GroupOwnership.owns(found, group))
                .isPresent());
  }

  /** Forgets a deleted group. */
  public void forget(RaftGroup group) {
    heldUp.remove(group.getMetadata().getUid());
  }
}
