package io.multiraft.operator.cluster.objects;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.multiraft.crds.ClusterNetworkPolicy;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.kubernetes.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Who reaches the port of a cluster's nodes, for the network plugins that look after that. */
public final class NetworkPolicies {
  private static final String NAMESPACE_NAME_LABEL = "kubernetes.io/metadata.name";

  /** The chart's Deployment has it in every release. */
  private static final Map<String, String> OPERATOR =
      Map.of("app.kubernetes.io/component", "operator");

  private final Optional<String> operatorNamespace;

  /**
   * @param operatorNamespace where this operator's pod is; empty where it is none
   */
  public NetworkPolicies(Optional<String> operatorNamespace) {
    this.operatorNamespace = operatorNamespace;
  }

  /** The nodes themselves, the operator, and clients. What nodes reach is not limited. */
  NetworkPolicy of(ClusterSettings settings, ClusterNetworkPolicy policy) {
    List<NetworkPolicyPeer> peers = new ArrayList<>();
    peers.add(
        new NetworkPolicyPeerBuilder()
            .withNewPodSelector()
            .withMatchLabels(Names.selector(settings.name()))
            .endPodSelector()
            .build());
    operatorNamespace.ifPresent(
        namespace ->
            peers.add(
                new NetworkPolicyPeerBuilder(podsOf(namespace))
                    .withNewPodSelector()
                    .withMatchLabels(OPERATOR)
                    .endPodSelector()
                    .build()));
    if (policy.clients().isEmpty()) {
      settings.clientNamespaces().forEach(namespace -> peers.add(podsOf(namespace)));
    }
    peers.addAll(policy.clients());
    return new NetworkPolicyBuilder()
        .withMetadata(settings.metadata(settings.name()))
        .withNewSpec()
        .withNewPodSelector()
        .withMatchLabels(Names.selector(settings.name()))
        .endPodSelector()
        .withPolicyTypes("Ingress")
        .addNewIngress()
        .withFrom(peers)
        .addNewPort()
        .withProtocol("TCP")
        .withNewPort(settings.node().port())
        .endPort()
        .endIngress()
        .endSpec()
        .build();
  }

  private static NetworkPolicyPeer podsOf(String namespace) {
    return new NetworkPolicyPeerBuilder()
        .withNewNamespaceSelector()
        .withMatchLabels(Map.of(NAMESPACE_NAME_LABEL, namespace))
        .endNamespaceSelector()
        .build();
  }
}
