package io.multiraft.operator.cluster.objects;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.kubernetes.Names;
import java.util.Map;

/** Builds a cluster's small objects: Services, ServiceAccount, PodDisruptionBudget. */
public final class Services {
  private Services() {}

  /** Gives pods their names, ready or not: nodes find each other before they are ready. */
  public static Service nodesService(ClusterSettings settings) {
    return new ServiceBuilder()
        .withMetadata(settings.metadata(settings.nodesServiceName()))
        .withNewSpec()
        .withType("ClusterIP")
        .withClusterIP("None")
        .withPublishNotReadyAddresses(true)
        .withSessionAffinity("None")
        .withInternalTrafficPolicy("Cluster")
        .withSelector(Names.selector(settings.name()))
        .withPorts(port(settings.node().port()))
        .endSpec()
        .build();
  }

  /** What clients talk to: any ready node. */
  public static Service clientService(ClusterSettings settings) {
    ObjectMeta metadata = settings.metadata(settings.name());
    if (!settings.service().annotations().isEmpty()) {
      metadata.setAnnotations(settings.service().annotations());
    }
    return service(metadata, settings.service().type(), settings.name(), settings.node().port());
  }

  /** A Service in front of all ready nodes of a cluster. */
  private static Service service(ObjectMeta metadata, String type, String cluster, int port) {
    return new ServiceBuilder(service(metadata, type, port))
        .editSpec()
        .withSelector(Names.selector(cluster))
        .endSpec()
        .build();
  }

  /** A Service that selects nothing: what is behind it is told in an EndpointSlice. */
  public static Service service(ObjectMeta metadata, String type, int port) {
    return new ServiceBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withType(type)
        .withSessionAffinity("None")
        .withInternalTrafficPolicy("Cluster")
        .withPorts(port(port))
        .endSpec()
        .build();
  }

  private static ServicePort port(int port) {
    return new ServicePortBuilder()
        .withName(Names.PORT_NAME)
        .withProtocol("TCP")
        .withPort(port)
        .withNewTargetPort(Names.PORT_NAME)
        .build();
  }

  /** Nodes do not talk to Kubernetes: the account has no rights and its token is not mounted. */
  public static ServiceAccount serviceAccount(ClusterSettings settings) {
    return new ServiceAccountBuilder()
        .withMetadata(settings.metadata(settings.name()))
        .withAutomountServiceAccountToken(false)
        .build();
  }

  /**
   * How many nodes may be evicted at a time.
   *
   * @param maxUnavailable 1, or 0 while no node may go
   */
  public static PodDisruptionBudget disruptionBudget(ClusterSettings settings, int maxUnavailable) {
    return new PodDisruptionBudgetBuilder()
        .withMetadata(settings.metadata(settings.name()))
        .withNewSpec()
        .withNewMaxUnavailable(maxUnavailable)
        .withUnhealthyPodEvictionPolicy("IfHealthyBudget")
        .withNewSelector()
        .withMatchLabels(Map.copyOf(Names.selector(settings.name())))
        .endSelector()
        .endSpec()
        .build();
  }
}
