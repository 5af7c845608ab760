package io.multiraft.operator.cluster.rollout;

import static io.multiraft.operator.status.ConditionType.UP_TO_DATE;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.crds.Disruption;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.cluster.assessment.ObservedCluster;
import io.multiraft.operator.cluster.model.Quorums;
import io.multiraft.operator.cluster.node.Drains;
import io.multiraft.operator.cluster.node.PodReadiness;
import io.multiraft.operator.cluster.rollout.RolloutPlanner.PodFact;
import io.multiraft.operator.cluster.rollout.RolloutPlanner.Step;
import io.multiraft.operator.kubernetes.ObjectDeleter;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the next step of a rolling change. Each step is first written to the status and carried out
 * by the next reconcile, so that it survives a restart; each may be repeated.
 */
public final class RolloutStep {
  private static final Logger log = LoggerFactory.getLogger(RolloutStep.class);

  /** A node that has just come back catches up in less, and is no reason to look. */
  private static final Duration TIME_TO_CATCH_UP = Duration.ofSeconds(60);

  /** Generous, since a replaced pod may need large snapshots. */
  private static final Duration SUCCESSOR_CATCHES_UP_WITHIN = Duration.ofMinutes(10);

  private final ObjectDeleter deleter;
  private final Drains drains;
  private final EventRecorder events;

  /** Since when the quorum of groups forbids to go on. */
  private final Map<ClusterKey, Instant> atRiskSince = new ConcurrentHashMap<>();

  /** Since when a replaced pod is behind. Only reported: it lets no other pod go first. */
  private final Map<ClusterKey, Instant> behindSince = new ConcurrentHashMap<>();

  /**
   * The outcome of the step.
   *
   * @param disruption what the status has to say
   * @param upToDate absent when every pod is of the current template
   */
  public record Outcome(Optional<Disruption> disruption, Optional<Finding> upToDate) {
    static Outcome unchanged(ObservedCluster observed) {
      return new Outcome(observed.disruption(), Optional.empty());
    }
  }

  public RolloutStep(KubernetesClient client, Drains drains, EventRecorder events) {
    this.deleter = new ObjectDeleter(client);
    this.drains = drains;
    this.events = events;
  }

  /**
   * Takes the next step, if there is one.
   *
   * @param podsCanStart all that a pod needs is there
   */
  public Outcome advance(
      ClusterKey key,
      RaftCluster cluster,
      ObservedCluster observed,
      Quorums quorums,
      boolean podsCanStart) {
    if (observed.paused() || !observed.knowsTemplateOfPods()) {
      return Outcome.unchanged(observed);
    }
    Optional<Disruption> disruption = observed.disruption();
    List<PodFact> pods = pods(observed);
    RolloutPlanner.Situation situation =
        new RolloutPlanner.Situation(
            pods,
            observed.expectedPodNames(),
            disruption,
            disruption.filter(one -> drains.hasConfirmed(key, one.podUid(), true)).isPresent(),
            hasWaited(key, observed.now()),
            quorums,
            Instant.now());
    Step planned = RolloutPlanner.plan(situation);
    Step possible =
        podsCanStart || !takesDown(planned)
            ? planned
            : new Step.Await("waiting until the problem in the condition Healthy is solved");
    Step step = RolloutPlanner.releaseIfHeldUp(situation, possible);
    Optional<Disruption> after = carryOut(step, key, cluster, observed, disruption);
    boolean blocked = isBlocked(key, step, observed.now());
    boolean staysBehind = staysBehind(key, step, observed.now());
    return new Outcome(after, finding(step, blocked || staysBehind, observed, pods));
  }

  private boolean staysBehind(ClusterKey key, Step step, Instant now) {
    if (!(step instanceof Step.CatchUp)) {
      behindSince.remove(key);
      return false;
    }
    Instant since = behindSince.computeIfAbsent(key, first -> now);
    return !now.isBefore(since.plus(SUCCESSOR_CATCHES_UP_WITHIN));
  }

  private boolean isBlocked(ClusterKey key, Step step, Instant now) {
    if (step instanceof Step.Await await && await.atRisk()) {
      atRiskSince.putIfAbsent(key, now);
      return hasWaited(key, now);
    }
    if (!(step instanceof Step.Release)) { // the choice of another pod follows
      atRiskSince.remove(key);
    }
    return false;
  }

  private boolean hasWaited(ClusterKey key, Instant now) {
    Instant since = atRiskSince.get(key);
    return since != null && !now.isBefore(since.plus(TIME_TO_CATCH_UP));
  }

  /** Forgets a deleted cluster. */
  public void forget(ClusterKey key) {
    behindSince.remove(key);
    atRiskSince.remove(key);
  }

  private static boolean takesDown(Step step) {
    return step instanceof Step.Begin
        || step instanceof Step.MoveLeaders
        || step instanceof Step.Delete;
  }

  private static List<PodFact> pods(ObservedCluster observed) {
    List<String> outdated = new ArrayList<>(observed.outdatedPodNames());
    outdated.addAll(
        observed.progress().volumes().restart()); // their file systems grow with a start
    // Leaving pods go anyway, but a broken one may need the new template to hand its members over.
    observed.pods().stream()
        .filter(PodReadiness::isReady)
        .map(pod -> pod.getMetadata().getName())
        .filter(observed.leaving()::contains)
        .forEach(name -> outdated.removeIf(name::equals));
    List<String> expected = observed.expectedPodNames();
    return observed.pods().stream()
        .filter(pod -> expected.contains(pod.getMetadata().getName()))
        .map(
            pod ->
                new PodFact(
                    pod.getMetadata().getName(),
                    pod.getMetadata().getUid(),
                    PodReadiness.isReady(pod),
                    outdated.contains(pod.getMetadata().getName()),
                    pod.getMetadata().getDeletionTimestamp() != null))
        .toList();
  }

  /** Does what can be done now and returns what the status has to say. */
  private Optional<Disruption> carryOut(
      Step step,
      ClusterKey key,
      RaftCluster cluster,
      ObservedCluster observed,
      Optional<Disruption> disruption) {
    if (step instanceof Step.Begin begin) {
      events.normal(
          cluster,
          "ReplacingPod",
          "Replacing %s, %s."
              .formatted(
                  begin.pod(),
                  observed.progress().volumes().restart().contains(begin.pod())
                      ? "which must restart to use its larger volume"
                      : "which runs an outdated pod template"));
      return Optional.of(
          new Disruption(
              begin.pod(),
              begin.uid(),
              Reason.ROLLING_OUT.text(),
              Instant.now().truncatedTo(ChronoUnit.SECONDS).toString()));
    }
    if (step instanceof Step.MoveLeaders move) {
      drains.setDrained(key, move.pod(), disruption.orElseThrow().podUid(), true);
    } else if (step instanceof Step.Delete delete) {
      log.info("{}: deleting pod {} to replace it", key, delete.pod());
      deleter.pod(key.namespace(), delete.pod(), delete.uid());
    } else if (step instanceof Step.Release release) {
      return release(key, observed, release.pod(), disruption.orElseThrow());
    } else if (step instanceof Step.Finish finish) {
      events.normal(cluster, "ReplacedPod", "Replaced " + finish.pod() + ".");
      return Optional.empty();
    } else if (!(step instanceof Step.Done
        || step instanceof Step.Await
        || step instanceof Step.CatchUp)) {
      throw new IllegalArgumentException("no action for step " + step);
    }
    return disruption;
  }

  /** Over once the node has confirmed that it may lead again. */
  private Optional<Disruption> release(
      ClusterKey key, ObservedCluster observed, String pod, Disruption disruption) {
    if (observed.leaving().contains(pod) || drains.hasConfirmed(key, disruption.podUid(), false)) {
      return Optional.empty();
    }
    drains.setDrained(key, pod, disruption.podUid(), false);
    return Optional.of(disruption);
  }

  private static Optional<Finding> finding(
      Step step, boolean blocked, ObservedCluster observed, List<PodFact> pods) {
    if (step instanceof Step.Done) {
      return Optional.empty();
    }
    long current = pods.stream().filter(pod -> !pod.outdated()).count();
    int wanted = observed.settings().replicas();
    Reason reason = blocked ? Reason.ROLLOUT_BLOCKED : Reason.ROLLING_OUT;
    return Optional.of(Finding.no(UP_TO_DATE, reason, current, wanted, step.describe()));
  }
}
