package io.multiraft.operator.cluster.model;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.multiraft.crds.ClusterTls;
import io.multiraft.operator.kubernetes.Names;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The settings of a cluster, with defaults filled in.
 *
 * @param clientNamespaces where clients are: the cluster's own namespace and those whose groups it
 *     takes
 */
public record ClusterSettings(
    Owner owner,
    int replicas,
    Node node,
    Storage storage,
    Service service,
    ClusterTls tls,
    List<String> clientNamespaces) {
  /** The RaftCluster, which owns the objects. */
  public record Owner(String namespace, String name, String uid) {}

  /**
   * How each node runs.
   *
   * @param image the image in force
   */
  public record Node(
      String image,
      int port,
      ResourceRequirements resources,
      int heartbeatMillis,
      int electionTimeoutMillis) {}

  /**
   * The volume of each node.
   *
   * @param size as written in the volume claim template, such as {@code 10Gi}
   * @param className null for the default class
   * @param whenDeleted what becomes of claims: {@code Retain} or {@code Delete}
   * @param whenScaled what becomes of claims of removed ordinals
   */
  public record Storage(String size, String className, String whenDeleted, String whenScaled) {}

  /** The Service for clients. */
  public record Service(String type, Map<String, String> annotations) {
    public Service {
      annotations = Map.copyOf(annotations);
    }
  }

  public ClusterSettings {
    clientNamespaces = List.copyOf(clientNamespaces);
  }

  public String namespace() {
    return owner.namespace();
  }

  public String name() {
    return owner.name();
  }

  /** Metadata of an object that the cluster owns. */
  public ObjectMeta metadata(String name) {
    return new ObjectMetaBuilder()
        .withNamespace(namespace())
        .withName(name)
        .withLabels(Names.labels(name()))
        .withOwnerReferences(Names.owner("RaftCluster", name(), owner.uid()))
        .build();
  }

  /** The same with another number of nodes. */
  public ClusterSettings withReplicas(int others) {
    return new ClusterSettings(owner, others, node, storage, service, tls, clientNamespaces);
  }

  /** The names of the pods that there should be. */
  public List<String> podNames() {
    return IntStream.rangeClosed(1, replicas)
        .mapToObj(nodeId -> Names.podName(name(), nodeId))
        .toList();
  }

  /** Name of the headless Service that gives each pod its DNS name. */
  public String nodesServiceName() {
    return nodesServiceName(name());
  }

  public static String nodesServiceName(String cluster) {
    return cluster + "-nodes";
  }

  /** Name of the Secret with the cluster's token. */
  public String tokenSecretName() {
    return name() + "-token";
  }

  /** Name of the Secret with the operator's authorities for this cluster. */
  public String authoritySecretName() {
    return name() + "-ca";
  }

  /** Name of the Secret with the operator's own certificate, which opens every node and group. */
  public String adminSecretName() {
    return name() + "-admin";
  }

  /** Name of the Secret with the nodes' certificates. */
  public String tlsSecretName() {
    return tls.mode() == ClusterTls.Mode.Secret ? tls.secretName() : name() + "-nodes-tls";
  }
}
