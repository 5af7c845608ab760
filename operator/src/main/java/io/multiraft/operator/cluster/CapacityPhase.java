package io.multiraft.operator.cluster;

import io.multiraft.operator.cluster.model.Obstacle;
import io.multiraft.operator.cluster.scale.ScaleDownStep;
import io.multiraft.operator.cluster.volume.DeletedClaims;
import io.multiraft.operator.cluster.volume.LostVolumeStep;
import io.multiraft.operator.cluster.volume.VolumeStep;
import io.multiraft.operator.observe.NodeObserver;
import java.util.Optional;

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
            context.quorums);
  }

  void keepDeletedVolumes(ClusterContext context) {
    DeletedClaims.inUse(context.pods, context.claims(), context.quorums)
        .ifPresent(
            why -> {
              context.obstacle = context.obstacle.or(() -> Optional.of(new Obstacle(why)));
              context.canPodsStart = false;
            });
  }
}
