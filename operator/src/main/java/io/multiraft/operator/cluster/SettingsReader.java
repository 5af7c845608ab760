package io.multiraft.operator.cluster;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftClusterSpec;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.cluster.model.LeavingNodes;
import io.multiraft.operator.cluster.objects.NodeStatefulSet;
import io.multiraft.operator.cluster.objects.TemplateHash;
import io.multiraft.operator.kubernetes.Names;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns a RaftCluster into settings: fills in defaults and pins what must not change. Pure. */
final class SettingsReader {
  private static final Quantity DEFAULT_STORAGE = new Quantity("10Gi");

  /** So that nodes are not the first pods that an overloaded machine evicts. */
  private static final ResourceRequirements DEFAULT_RESOURCES =
      new ResourceRequirementsBuilder()
          .addToRequests("cpu", new Quantity("100m"))
          .addToRequests("memory", new Quantity("512Mi"))
          .build();

  private SettingsReader() {}

  /**
   * The settings in force.
   *
   * @param running the StatefulSet as it is; null while there is none. It does not shrink by the
   *     spec alone, and its volume claim template cannot be changed
   * @param pods those that there are; a deleted StatefulSet may have left them behind
   * @param defaultImage for a cluster that names no image and never had one
   */
  static ClusterSettings read(
      RaftCluster cluster, StatefulSet running, List<Pod> pods, String defaultImage) {
    RaftClusterSpec spec = cluster.getSpec();
    if (spec.resources() != null) {
      return read(cluster, running, pods, defaultImage, spec.resources().toRequirements());
    }
    ClusterSettings settings = read(cluster, running, pods, defaultImage, DEFAULT_RESOURCES);
    // Nodes that run without requests keep running so: another pod template would restart them.
    boolean runWithout =
        running == null
            ? !pods.isEmpty()
                && pods.stream()
                    .noneMatch(
                        pod ->
                            hasDefaultResources(pod)
                                || TemplateHash.isMadeWith(pod, settings, spec.podTemplate()))
            : !NodeStatefulSet.hasResources(running);
    return runWithout
        ? read(cluster, running, pods, defaultImage, new ResourceRequirements())
        : settings;
  }

  private static ClusterSettings read(
      RaftCluster cluster,
      StatefulSet running,
      List<Pod> pods,
      String defaultImage,
      ResourceRequirements resources) {
    RaftClusterSpec spec = cluster.getSpec();
    return new ClusterSettings(
        new ClusterSettings.Owner(
            cluster.getMetadata().getNamespace(),
            cluster.getMetadata().getName(),
            cluster.getMetadata().getUid()),
        Math.max(spec.replicas(), runningReplicas(cluster, running, pods)),
        new ClusterSettings.Node(
            image(cluster, running, defaultImage),
            spec.port(),
            resources,
            spec.raft().heartbeatIntervalMillis(),
            spec.raft().electionTimeoutMillis()),
        new ClusterSettings.Storage(
            runningStorageSize(running).orElseGet(() -> storageSize(spec).toString()),
            spec.storage().storageClassName(),
            spec.storage().retention().whenDeleted().name(),
            spec.storage().retention().whenScaled().name()),
        new ClusterSettings.Service(spec.service().type().name(), spec.service().annotations()),
        spec.tls(),
        clientNamespaces(cluster));
  }

  private static Quantity storageSize(RaftClusterSpec spec) {
    return Objects.requireNonNullElse(spec.storage().size(), DEFAULT_STORAGE);
  }

  /** A namespace's LimitRange may have given others to those that were made without any. */
  private static boolean hasDefaultResources(Pod pod) {
    return pod.getSpec().getContainers().stream()
        .filter(container -> Names.CONTAINER.equals(container.getName()))
        .map(Container::getResources)
        .filter(Objects::nonNull)
        .anyMatch(found -> DEFAULT_RESOURCES.getRequests().equals(found.getRequests()));
  }

  private static List<String> clientNamespaces(RaftCluster cluster) {
    return Stream.concat(
            Stream.of(cluster.getMetadata().getNamespace()),
            cluster.getSpec().allowedNamespaces().stream())
        .distinct()
        .toList();
  }

  /**
   * How many nodes there are, whatever the spec says. If somebody has deleted the StatefulSet, its
   * pods and the nodes that were leaving are among them: they may still have members.
   */
  static int runningReplicas(RaftCluster cluster, StatefulSet running, List<Pod> pods) {
    return running == null
        ? Stream.concat(
                LeavingNodes.named(cluster).stream(),
                pods.stream().map(pod -> pod.getMetadata().getName()))
            .mapToInt(pod -> Names.ordinal(cluster.getMetadata().getName(), pod) + 1)
            .max()
            .orElse(0)
        : NodeStatefulSet.nodes(running);
  }

  private static Optional<String> runningStorageSize(StatefulSet running) {
    return Optional.ofNullable(running)
        .map(set -> set.getSpec().getVolumeClaimTemplates())
        .flatMap(claims -> claims.stream().findFirst())
        .map(claim -> claim.getSpec().getResources().getRequests().get("storage"))
        .map(Object::toString);
  }

  /**
   * The image in the spec, else the one that nodes run, else this operator's default. So an upgrade
   * of the operator restarts no node.
   */
  private static String image(RaftCluster cluster, StatefulSet running, String defaultImage) {
    String pinned = cluster.getStatus() == null ? null : cluster.getStatus().image();
    String runs =
        running != null
                && running.getStatus() != null
                && Objects.requireNonNullElse(running.getStatus().getReadyReplicas(), 0) > 0
            ? NodeStatefulSet.image(running)
            : null;
    return Stream.of(cluster.getSpec().image(), pinned, runs, defaultImage)
        .filter(Objects::nonNull)
        .filter(image -> !image.isBlank())
        .findFirst()
        .orElseThrow();
  }
}
