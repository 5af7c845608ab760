package io.multiraft.operator.cluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.multiraft.operator.cluster.model.Obstacle;
import io.multiraft.operator.cluster.scale.ScaleDownStep;
import io.multiraft.operator.cluster.volume.LostVolumeStep;
import io.multiraft.operator.cluster.volume.VolumeStep;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Removes nodes that are no longer wanted, grows volumes, and replaces those that are lost. */
final class CapacityPhase {
  private final NodeObserver observer;
  private final ScaleDownStep scaleDownStep;
  private final VolumeStep volumeStep;
  private final LostVolumeStep lostVolumeStep;

  CapacityPhase(
      NodeObserver observer,
      ScaleDownStep scaleDownStep,
      VolumeStep volumeStep,
      LostVolumeStep lostVolumeStep) {
    this.observer = observer;
    this.scaleDownStep = scaleDownStep;
    this.volumeStep = volumeStep;
    this.lostVolumeStep = lostVolumeStep;
  }

  void scaleDown(ClusterContext context) {
    context.scaleDown =
        scaleDownStep.advance(
            context.key,
            context.cluster,
            context.settings,
            SettingsReader.runningReplicas(context.cluster, context.statefulSet, context.pods),
            context.pods,
            observer.views(context.key));
    context.settings = context.settings.withReplicas(context.scaleDown.replicas());
  }

  void growVolumes(ClusterContext context) {
    if (context.obstacle.isEmpty()) {
      context.volumes =
          volumeStep.grow(context.cluster, context.settings, context.pods, context.claims());
    }
  }

  void replaceLostVolumes(ClusterContext context) {
    context.lostVolumes =
        lostVolumeStep.replaceLost(
            context.key,
            context.cluster,
            context.settings.podNames(),
            context.pods,
            context.claims(),
            context.quorums,
            NodeView.refused(observer.views(context.key)));
  }

  /** A claim that somebody has deleted lasts as long as its pod, so no rollout may end that. */
  void keepDeletedVolumes(ClusterContext context) {
    Set<String> deleted =
        context.claims().stream()
            .filter(PersistentVolumeClaim::isMarkedForDeletion)
            .map(claim -> claim.getMetadata().getName())
            .collect(Collectors.toSet());
    Set<String> replaced = NodeView.refused(observer.views(context.key));
    List<String> pods =
        context.pods.stream()
            .filter(pod -> !pod.isMarkedForDeletion())
            .filter(pod -> pod.getStatus() != null && "Running".equals(pod.getStatus().getPhase()))
            .map(pod -> pod.getMetadata().getName())
            .filter(
                pod -> deleted.contains(Names.DATA_VOLUME + "-" + pod) && !replaced.contains(pod))
            .sorted()
            .toList();
    if (!pods.isEmpty()) {
      Finding why =
          Finding.no(ConditionType.HEALTHY, Reason.VOLUME_DELETED, String.join(", ", pods));
      context.obstacle = context.obstacle.or(() -> Optional.of(new Obstacle(why)));
      context.canPodsStart = false;
    }
  }
}
