package io.multiraft.operator.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftClusterStatus;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.cluster.assessment.ClusterAssessment;
import io.multiraft.operator.cluster.assessment.MissingPods;
import io.multiraft.operator.cluster.assessment.ObservedCluster;
import io.multiraft.operator.cluster.event.ClusterEvents;
import io.multiraft.operator.cluster.model.RetainedGroups;
import io.multiraft.operator.cluster.rollout.RolloutStep;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Conditions;
import io.multiraft.operator.status.Reason;
import io.multiraft.operator.status.StatusWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes a RaftCluster's status when its meaning changed. Counts of groups and leaders change often
 * and are written at most once in an interval; everything else at once.
 */
public final class ClusterStatusStep {
  private static final Duration AFTER_CONFLICT = Duration.ofMillis(200);
  private static final Duration SETTLED = Duration.ofDays(1);

  private static final RaftClusterStatus NOTHING =
      new RaftClusterStatus(
          null, null, null, null, null, null, null, null, null, null, null, null, null, null);

  private final StatusWriter<RaftClusterStatus, RaftCluster> writer;
  private final Duration countsInterval;
  private final ClusterEvents events;
  private final Map<String, Long> lastWriteNanos = new ConcurrentHashMap<>();
  private final MissingPods missingPods = new MissingPods();

  public ClusterStatusStep(KubernetesClient client, Duration countsInterval, ClusterEvents events) {
    this.writer = new StatusWriter<>(client, RaftCluster::new);
    this.countsInterval = countsInterval;
    this.events = events;
  }

  RaftCluster freshest(RaftCluster cached) {
    return writer.freshest(cached);
  }

  void forget(RaftCluster cluster) {
    writer.forget(cluster);
    missingPods.forget(cluster.getMetadata().getUid());
    lastWriteNanos.remove(cluster.getMetadata().getUid());
  }

  /** Writes the status if it changed; returns when to reconcile again. */
  Duration write(RaftCluster cluster, ObservedCluster observed, RolloutStep.Outcome rollout) {
    RaftClusterStatus before = cluster.getStatus() == null ? NOTHING : cluster.getStatus();
    RaftClusterStatus after = status(cluster, observed, rollout, before);
    if (same(before, after)) {
      return SETTLED;
    }
    String uid = cluster.getMetadata().getUid();
    if (sameButForCounts(before, after)) {
      long sinceNanos = System.nanoTime() - lastWriteNanos.getOrDefault(uid, 0L);
      long waitNanos = countsInterval.toNanos() - sinceNanos;
      if (lastWriteNanos.containsKey(uid) && waitNanos > 0) {
        return Duration.ofNanos(waitNanos);
      }
    }
    lastWriteNanos.put(uid, System.nanoTime());
    if (writer.write(cluster, after).isEmpty()) {
      return AFTER_CONFLICT;
    }
    events.statusWritten(cluster, before, after);
    return SETTLED;
  }

  /**
   * Reports that the cluster is not reconciled, because these fields have values of a later
   * version.
   */
  Duration writeUnrecognized(RaftCluster cluster, List<String> fields) {
    RaftClusterStatus before = cluster.getStatus() == null ? NOTHING : cluster.getStatus();
    long generation = cluster.getMetadata().getGeneration();
    RaftClusterStatus after =
        before.withConditions(
            generation,
            Conditions.unrecognized(before.conditions(), fields, generation, Instant.now()));
    return after.equals(before) || writer.write(cluster, after).isPresent()
        ? SETTLED
        : AFTER_CONFLICT;
  }

  private RaftClusterStatus status(
      RaftCluster cluster,
      ObservedCluster observed,
      RolloutStep.Outcome rollout,
      RaftClusterStatus before) {
    long generation = cluster.getMetadata().getGeneration();
    boolean complete =
        !observed.views().isEmpty()
            && observed.views().stream()
                .noneMatch(view -> view.contact() == NodeView.Contact.CONNECTING);
    boolean wereRefused =
        Conditions.find(before.conditions(), ConditionType.HEALTHY)
            .filter(one -> one.reason().equals(Reason.PODS_REFUSED.text()))
            .isPresent();
    List<String> refused = missingPods.refused(observed, wereRefused);
    int ready = observed.readyPodNames().size();
    return new RaftClusterStatus(
        generation,
        observed.pods().size(),
        ready,
        ready + "/" + observed.settings().replicas(),
        complete ? Integer.valueOf(groups(observed.views())) : before.groups(),
        complete ? leaders(observed.views()) : before.leaders(),
        // Whoever takes an image back that does not run returns to the one before.
        observed.imageOfAllNodes().orElse(before.image()),
        null, // the mark of group ids has another writer
        rollout.disruption().orElse(null),
        observed.leaving(),
        observed.progress().memberMoves(),
        RetainedGroups.list(before.retainedGroups(), observed.expectedPodNames(), observed.views()),
        Names.selectorText(observed.settings().name()),
        Conditions.merge(
            before.conditions(),
            ClusterAssessment.of(observed, rollout.upToDate(), refused),
            generation,
            Instant.now()));
  }

  private static int groups(List<NodeView> views) {
    return (int)
        views.stream()
            .flatMap(view -> view.groups().stream())
            .map(GroupDocument::groupId)
            .distinct()
            .count();
  }

  private static Map<String, Integer> leaders(List<NodeView> views) {
    Map<String, Integer> leaders = new TreeMap<>();
    for (NodeView view : views) {
      long leading =
          view.isPresent() ? view.groups().stream().filter(GroupDocument::isLeader).count() : 0;
      leaders.put(view.podName(), (int) leading);
    }
    return leaders;
  }

  private static boolean same(RaftClusterStatus a, RaftClusterStatus b) {
    return Objects.equals(a.groups(), b.groups())
        && Objects.equals(a.leaders(), b.leaders())
        && sameButForCounts(a, b);
  }

  private static boolean sameButForCounts(RaftClusterStatus a, RaftClusterStatus b) {
    return Objects.equals(a.observedGeneration(), b.observedGeneration())
        && Objects.equals(a.replicas(), b.replicas())
        && Objects.equals(a.readyReplicas(), b.readyReplicas())
        && Objects.equals(a.ready(), b.ready())
        && Objects.equals(a.image(), b.image())
        && Objects.equals(a.selector(), b.selector())
        && Objects.equals(a.disruption(), b.disruption())
        && Objects.equals(a.leavingNodes(), b.leavingNodes())
        && Objects.equals(a.memberMoves(), b.memberMoves())
        && Objects.equals(a.retainedGroups(), b.retainedGroups())
        && Objects.equals(a.conditions(), b.conditions());
  }
}
