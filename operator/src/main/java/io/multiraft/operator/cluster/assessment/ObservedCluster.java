package io.multiraft.operator.cluster.assessment;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.multiraft.crds.Disruption;
import io.multiraft.crds.MemberMove;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.cluster.model.Obstacle;
import io.multiraft.operator.cluster.node.PodReadiness;
import io.multiraft.operator.cluster.node.PodTrouble;
import io.multiraft.operator.cluster.objects.NodeStatefulSet;
import io.multiraft.operator.cluster.objects.TemplateHash;
import io.multiraft.operator.cluster.scale.ScaleDownStep;
import io.multiraft.operator.cluster.volume.LostVolumeStep;
import io.multiraft.operator.cluster.volume.VolumeStep;
import io.multiraft.operator.observe.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a reconcile of a cluster saw and did.
 *
 * @param now when that was
 * @param statefulSet null while there is none
 * @param pods of the StatefulSet, ordered by name
 * @param views of the nodes that are observed
 * @param disruption the pod that is being replaced, as the status has it
 */
public record ObservedCluster(
    Instant now,
    ClusterSettings settings,
    boolean paused,
    StatefulSet statefulSet,
    List<Pod> pods,
    List<NodeView> views,
    Optional<Disruption> disruption,
    Progress progress) {

  /**
   * How far the steps of the reconcile got.
   *
   * @param obstacle what kept objects from being written or pods from being replaced; empty when
   *     nothing did
   * @param orphans groups on nodes without a RaftGroup, each described for people
   * @param lostVolumes nodes that cannot run where their volume is
   * @param memberMoves members that move to other nodes for an even load
   */
  public record Progress(
      Optional<Obstacle> obstacle,
      List<String> orphans,
      VolumeStep.Outcome volumes,
      LostVolumeStep.Outcome lostVolumes,
      ScaleDownStep.Outcome scaleDown,
      List<MemberMove> memberMoves) {
    public Progress {
      orphans = List.copyOf(orphans);
      memberMoves = List.copyOf(memberMoves);
    }
  }

  public ObservedCluster {
    pods = List.copyOf(pods);
    views = List.copyOf(views);
  }

  /** The pods whose nodes are on their way out. */
  public List<String> leaving() {
    return progress.scaleDown().leaving();
  }

  /** The names of the pods that there should be. */
  public List<String> expectedPodNames() {
    return settings.podNames();
  }

  /** Pods that were ready for some time now. */
  List<String> readyPodNames(Duration atLeast) {
    return pods.stream()
        .filter(pod -> PodReadiness.isReadySince(pod, now.minus(atLeast)))
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  public List<String> readyPodNames() {
    return pods.stream()
        .filter(PodReadiness::isReady)
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  /** Whether the StatefulSet controller has seen the template that is in force. */
  public boolean knowsTemplateOfPods() {
    return statefulSet != null
        && statefulSet.getStatus() != null
        && statefulSet.getStatus().getUpdateRevision() != null
        && statefulSet
            .getMetadata()
            .getGeneration()
            .equals(statefulSet.getStatus().getObservedGeneration());
  }

  /**
   * Pods that are missing though the StatefulSet controller has tried to make them: what refuses
   * them is in the StatefulSet's events only.
   */
  List<String> refusedPodNames() {
    if (!knowsTemplateOfPods()
        || Objects.requireNonNullElse(statefulSet.getStatus().getReplicas(), 0)
            >= statefulSet.getSpec().getReplicas()) {
      return List.of();
    }
    List<String> present = pods.stream().map(pod -> pod.getMetadata().getName()).toList();
    return expectedPodNames().stream().filter(name -> !present.contains(name)).toList();
  }

  /** Why pods that there should be do not run, as far as Kubernetes says so. */
  List<PodTrouble> podTroubles() {
    List<String> expected = expectedPodNames();
    return pods.stream()
        .filter(pod -> expected.contains(pod.getMetadata().getName()))
        .flatMap(pod -> PodTrouble.of(pod, now).stream())
        .toList();
  }

  /**
   * Pods made from an older template, from before users asked for something else; empty while the
   * StatefulSet controller has not caught up.
   */
  public List<String> outdatedPodNames() {
    if (!knowsTemplateOfPods()) {
      return List.of();
    }
    String current = statefulSet.getStatus().getUpdateRevision();
    return pods.stream()
        .filter(
            pod -> !current.equals(labels(pod).getOrDefault("controller-revision-hash", current)))
        .filter(pod -> TemplateHash.isOutdated(pod, statefulSet))
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  /** The image in force, when every node runs it and is ready. */
  public Optional<String> imageOfAllNodes() {
    return knowsTemplateOfPods()
            && outdatedPodNames().isEmpty()
            && readyPodNames().containsAll(expectedPodNames())
        ? Optional.of(NodeStatefulSet.image(statefulSet))
        : Optional.empty();
  }

  private static Map<String, String> labels(Pod pod) {
    return pod.getMetadata().getLabels() == null ? Map.of() : pod.getMetadata().getLabels();
  }
}
