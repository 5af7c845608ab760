package io.multiraft.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.multiraft.operator.cluster.certificates.ClusterCertificates;
import io.multiraft.operator.cluster.model.Quorums;
import io.multiraft.operator.cluster.model.Topology;
import io.multiraft.operator.cluster.node.Drains;
import io.multiraft.operator.cluster.node.NodeLabels;
import io.multiraft.operator.cluster.node.PodAddresses;
import io.multiraft.operator.cluster.node.PodEndpoints;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.observe.PodTarget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps what is known of a cluster's nodes in step with its pods. */
final class NodePhase {
  private static final Logger log = LoggerFactory.getLogger(NodePhase.class);

  private final NodeObserver observer;
  private final PodAddresses addresses;
  private final ClusterCertificates certificates;
  private final NodeLabels labels;
  private final Topology topology;
  private final PodEndpoints endpoints;
  private final Drains drains;

  NodePhase(
      NodeObserver observer,
      PodAddresses addresses,
      ClusterCertificates certificates,
      NodeLabels labels,
      Topology topology,
      PodEndpoints endpoints,
      Drains drains) {
    this.observer = observer;
    this.addresses = addresses;
    this.certificates = certificates;
    this.labels = labels;
    this.topology = topology;
    this.endpoints = endpoints;
    this.drains = drains;
  }

  void observeNodes(ClusterContext context) {
    ClusterKey key = context.key;
    List<Pod> pods = context.pods;
    Map<String, Map<String, String>> labelsByPod = new HashMap<>();
    pods.forEach(pod -> labelsByPod.put(pod.getMetadata().getName(), labels.of(pod)));
    topology.put(key, labelsByPod);
    endpoints.put(key, pods);
    List<PodTarget> targets =
        pods.stream()
            .flatMap(
                pod ->
                    addresses.resolve(pod, context.settings.node().port()).stream()
                        .map(address -> address.with(certificates.access(key)))
                        .map(address -> new PodTarget(pod.getMetadata().getName(), address)))
            .toList();
    observer.track(key, targets);
    drains.keepOnly(key, pods.stream().map(pod -> pod.getMetadata().getUid()).toList());
  }

  void readQuorums(ClusterContext context) {
    List<NodeView> views = observer.views(context.key);
    context.quorums =
        new Quorums(views.stream().map(NodeView::snapshot).toList(), NodeView.refused(views));
  }

  void forget(ClusterKey key) {
    if (observer.follows(key)) {
      log.info("{}: RaftCluster deleted; disconnecting from its nodes", key);
    }
    observer.forget(key);
    topology.forget(key);
    endpoints.forget(key);
    drains.keepOnly(key, List.of());
  }
}
