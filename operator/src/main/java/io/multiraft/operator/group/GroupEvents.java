package io.multiraft.operator.group;

import io.multiraft.crds.Condition;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupStatus;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Conditions;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.status.Reason;
import io.multiraft.operator.status.TokenBucket;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records Kubernetes events of a group. When a node is lost, thousands of groups have the same
 * news: then only some are recorded, and the conditions of each group have the rest.
 */
final class GroupEvents {
  /** A group that changes its leader all the time says so once in a while. */
  private static final Duration LEADER_CHANGES_EVERY = Duration.ofSeconds(60);

  /** Finalizer, plan and Ready are written for every group. */
  private static final int WRITES_OF_EVERY_CREATION = 3;

  static final int MAX_WRITES_PER_CREATION = 5;

  /** How much news the groups of a cluster may tell together. */
  static final int NEWS_OF_A_CLUSTER_PER_MINUTE = 20;

  /** Of a thousand groups that are made at once the first tell of it; conditions say the same. */
  private static final int TOLD_OF_CREATIONS_PER_MINUTE = 40;

  private final EventRecorder recorder;
  private final TokenBucket creations =
      new TokenBucket(TOLD_OF_CREATIONS_PER_MINUTE, Duration.ofMinutes(1), System::nanoTime);
  private final Map<String, Long> lastLeaderChangeNanos = new ConcurrentHashMap<>();
  private final Map<ClusterKey, TokenBucket> news = new ConcurrentHashMap<>();

  GroupEvents(EventRecorder recorder) {
    this.recorder = recorder;
  }

  private boolean mayTellNews(RaftGroup group) {
    return news.computeIfAbsent(
            GroupPlan.cluster(group),
            cluster ->
                new TokenBucket(
                    NEWS_OF_A_CLUSTER_PER_MINUTE, Duration.ofMinutes(1), System::nanoTime))
        .tryTake();
  }

  /** How many events the making of a group may record, with what else is written for it. */
  static int allowance(boolean waitedBefore, boolean hasClientSecret, boolean hasService) {
    return MAX_WRITES_PER_CREATION
        - WRITES_OF_EVERY_CREATION
        - (waitedBefore ? 1 : 0)
        - (hasClientSecret ? 1 : 0)
        - (hasService ? 1 : 0);
  }

  /**
   * The plan was written.
   *
   * @param hasClientSecret whether the group gets one
   */
  void planned(RaftGroup before, RaftGroup after, boolean hasClientSecret) {
    boolean waited = !GroupPlan.status(before).conditions().isEmpty();
    if (allowance(waited, hasClientSecret, after.getSpec().service().enabled()) < 2
        || !creations.tryTake()) {
      return; // Ready follows and says the same
    }
    RaftGroupStatus status = after.getStatus();
    recorder.normal(
        after,
        "Bootstrapping",
        "Creating group %d on %s."
            .formatted(
                status.groupId(),
                String.join(
                    ", ", status.bootstrapMembers().stream().map(one -> one.node()).toList())));
  }

  /** A status was written: tells what in it is news. */
  void written(RaftGroup before, RaftGroup after) {
    RaftGroupStatus old = GroupPlan.status(before);
    RaftGroupStatus now = after.getStatus();
    if (!GroupPlan.isBootstrapped(before)
        && GroupPlan.isBootstrapped(after)
        && Conditions.isTrue(now.conditions(), ConditionType.READY)) {
      if (creations.tryTake()) {
        recorder.normal(
            after,
            "Ready",
            "All %d members serve; %s leads.".formatted(now.members().size(), now.leader()));
      }
      return;
    }
    boolean isNew = old.conditions().isEmpty();
    if (isNew || Conditions.isTrue(old.conditions(), ConditionType.HEALTHY)) {
      Conditions.find(now.conditions(), ConditionType.STALLED)
          .filter(stalled -> !isStalledBy(old, stalled.reason()) && mayTellNews(after))
          .ifPresent(stalled -> recorder.warning(after, stalled.reason(), stalled.message()));
    }
    noSpace(now)
        .filter(full -> noSpace(old).isEmpty() && mayTellNews(after))
        .ifPresent(full -> recorder.warning(after, full.reason(), full.message()));
    boolean moved =
        old.leader() != null && now.leader() != null && !Objects.equals(old.leader(), now.leader());
    if (moved && mayTellLeaderChange(after.getMetadata().getUid()) && mayTellNews(after)) {
      recorder.normal(
          after,
          "LeaderChanged",
          "The leader changed from %s to %s.".formatted(old.leader(), now.leader()));
    }
  }

  private static boolean isStalledBy(RaftGroupStatus status, String reason) {
    return Conditions.find(status.conditions(), ConditionType.STALLED)
        .filter(one -> one.reason().equals(reason))
        .isPresent();
  }

  /** The condition that says that writes are refused. */
  private static Optional<Condition> noSpace(RaftGroupStatus status) {
    return Conditions.find(status.conditions(), ConditionType.HEALTHY)
        .filter(one -> one.reason().equals(Reason.NO_SPACE.text()));
  }

  private boolean mayTellLeaderChange(String uid) {
    long now = System.nanoTime();
    Long last = lastLeaderChangeNanos.get(uid);
    if (last != null && now - last < LEADER_CHANGES_EVERY.toNanos()) {
      return false;
    }
    lastLeaderChangeNanos.put(uid, now);
    return true;
  }

  void gaveUp(RaftGroup group, String nodes) {
    recorder.warning(
        group,
        "RemovalTimedOut",
        "Timed out waiting for %s; the group's data there is %s when they return."
            .formatted(nodes, GroupPlan.isRetained(group) ? "retained" : "deleted"));
  }

  /** Forgets a deleted cluster. */
  void forget(ClusterKey cluster) {
    news.remove(cluster);
  }

  void forget(RaftGroup group) {
    lastLeaderChangeNanos.remove(group.getMetadata().getUid());
  }
}
