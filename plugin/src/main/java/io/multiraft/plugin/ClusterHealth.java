package io.multiraft.plugin;

import static java.util.function.Predicate.not;

import io.multiraft.plugin.OutputDocuments.ClusterStatus;
import io.multiraft.plugin.OutputDocuments.NodeReport;
import io.multiraft.plugin.OutputDocuments.NodeStatus;
import io.multiraft.plugin.OutputDocuments.Problem;
import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Condition;
import io.multiraft.plugin.Resources.Group;
import io.multiraft.plugin.Resources.Pod;
import java.util.List;
import java.util.Optional;

/**
 * The state of a cluster with its nodes and groups: what the nodes report or, if they do not
 * answer, the operator's last status.
 */
final class ClusterHealth {
  private ClusterHealth() {}

  static ClusterStatus of(
      Cluster cluster, List<Pod> pods, List<Group> groups, NodeReports reports) {
    boolean readable = cluster.nodes() > 0;
    return new ClusterStatus(
        cluster.namespace(),
        cluster.name(),
        readable ? cluster.nodes() : null,
        readable ? (int) pods.stream().filter(Pod::ready).count() : null,
        problems(cluster.conditions()),
        readable ? pods.stream().map(pod -> node(cluster, pod, reports)).toList() : List.of(),
        groups.stream().map(group -> new GroupHealth(group, pods, reports).status()).toList(),
        cluster.retainedGroups());
  }

  /** Conditions that report a problem, except Ready, which the members show anyway. */
  static List<Problem> problems(List<Condition> conditions) {
    return conditions.stream()
        .filter(one -> one.type().equals("Healthy") || one.type().equals("UpToDate"))
        .filter(not(Condition::isTrue))
        .map(one -> new Problem(one.type(), one.reason(), one.message()))
        .toList();
  }

  private static NodeStatus node(Cluster cluster, Pod pod, NodeReports reports) {
    return new NodeStatus(
        pod.name(),
        pod.ready(),
        pod.ready() ? null : pod.trouble(),
        cluster.leaving().contains(pod.name()),
        cluster.disrupted().equals(pod.name()),
        Optional.ofNullable(reports.byPod().get(pod.name()))
            .map(answer -> report(answer.node()))
            .orElse(null));
  }

  static NodeReport report(NodeDocuments.Node node) {
    return new NodeReport(
        node.nodeId(), node.version(), node.groups(), node.leaders(), node.drained());
  }
}
