package io.multiraft.operator.cluster;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.multiraft.operator.cluster.model.Obstacle;
import io.multiraft.operator.cluster.objects.ClusterObjects;
import java.util.Optional;

/** Writes the objects that make a cluster, unless it is paused or something is in the way. */
final class ObjectPhase {
  private final ClusterObjects objects;
  private final String defaultImage;

  /**
   * @param defaultImage of nodes whose RaftCluster names none
   */
  ObjectPhase(ClusterObjects objects, String defaultImage) {
    this.objects = objects;
    this.defaultImage = defaultImage;
  }

  void readSettings(ClusterContext context) {
    context.statefulSet =
        ClusterObjects.cached(StatefulSet.class, context.key.name(), context.framework)
            .orElse(null);
    context.settings =
        SettingsReader.read(context.cluster, context.statefulSet, context.pods, defaultImage);
  }

  /** Also while the cluster is paused: certificates expire. */
  void issueCertificates(ClusterContext context) {
    context.obstacle = objects.issueCertificates(context.settings);
  }

  /** Also while the cluster is paused: without the token, no node answers a new operator. */
  void ensureToken(ClusterContext context) {
    Optional<Obstacle> missing = objects.ensureToken(context.settings);
    context.obstacle = context.obstacle.or(() -> missing);
  }

  /** Also while the cluster is paused, as far as that keeps volumes. */
  void setClaimOwners(ClusterContext context) {
    Optional<Obstacle> refused =
        objects.setClaimOwners(context.settings, context.isPaused(), context.framework);
    context.obstacle = context.obstacle.or(() -> refused);
  }

  void applyObjects(ClusterContext context) {
    if (context.isPaused() || context.obstacle.isPresent()) {
      return;
    }
    ClusterObjects.Made made =
        objects.applyAll(
            context.settings, context.cluster.getSpec(), context.quorums, context.framework);
    context.obstacle = made.obstacle();
    if (made.statefulSet() != null) {
      context.statefulSet = made.statefulSet();
      context.canPodsStart = true;
    }
  }
}
