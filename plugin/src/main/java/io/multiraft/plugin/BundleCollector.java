package io.multiraft.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Pod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Fills a {@link Bundle} with resources, the state of the nodes, and logs. */
final class BundleCollector {
  private static final List<String> LOG_BOUNDS =
      List.of("--timestamps", "--tail=20000", "--limit-bytes=20000000");

  /** Must not contain Secrets. */
  private static final List<String> KINDS =
      List.of(
          "raftclusters",
          "raftgroups",
          "raftbackups",
          "statefulsets",
          "pods",
          "services",
          "endpointslices",
          "persistentvolumeclaims",
          "poddisruptionbudgets",
          "events");

  private final Kubectl kubectl;
  private final Resources resources;
  private final List<String> scope;
  private final Bundle bundle;

  BundleCollector(Kubectl kubectl, Resources resources, List<String> scope, Bundle bundle) {
    this.kubectl = kubectl;
    this.resources = resources;
    this.scope = scope;
    this.bundle = bundle;
  }

  void run() throws IOException {
    resources.clusters().forEach(this::redactToken);
    bundle.add("versions.txt", () -> output(List.of("version"), List.of()));
    for (String kind : KINDS) {
      bundle.add(
          "resources/" + kind + ".yaml", () -> output(List.of("get", kind, "-o", "yaml"), scope));
    }
    addOperator();
    for (Cluster cluster : resources.clusters()) {
      addCluster(cluster);
    }
  }

  private void redactToken(Cluster cluster) {
    try {
      bundle.redact(Credentials.of(kubectl, cluster).token());
    } catch (CommandFailure e) {
      // The cluster's status.txt says why its Secrets cannot be read.
    }
  }

  private void addOperator() throws IOException {
    List<String> which = List.of("--all-namespaces", "-l", Resources.OPERATOR_LABELS);
    bundle.add(
        "operator/resources.yaml",
        () -> output(List.of("get", "deployments,pods", "-o", "yaml"), which));
    JsonNode pods;
    try {
      pods = kubectl.get("pods", "--all-namespaces", "-l", Resources.OPERATOR_LABELS).path("items");
    } catch (CommandFailure e) {
      return; // reported above, where the same pods are read
    }
    for (JsonNode pod : pods) {
      String name = pod.at("/metadata/name").asText();
      String namespace = pod.at("/metadata/namespace").asText();
      boolean restarted = pod.at("/status/containerStatuses/0/restartCount").asInt() > 0;
      addLogs("operator/" + name, name, namespace, restarted);
    }
  }

  private void addLogs(String file, String pod, String namespace, boolean restarted)
      throws IOException {
    List<String> logs = List.of("logs", pod, "--namespace=" + namespace);
    bundle.add(file + ".log", () -> output(logs, LOG_BOUNDS));
    if (restarted) {
      List<String> previous = new ArrayList<>(logs);
      previous.add("--previous");
      bundle.add(file + "-before-restart.log", () -> output(previous, LOG_BOUNDS));
    }
  }

  private void addCluster(Cluster cluster) throws IOException {
    List<Pod> pods = resources.podsOf(cluster);
    NodeReports nodes = NodeReports.ask(kubectl, cluster, pods);
    List<String> status =
        new ArrayList<>(
            new StatusTree(
                    ClusterHealth.of(cluster, pods, resources.groupsOf(cluster), nodes), true)
                .draw()
                .lines());
    status.addAll(nodes.failures());
    String text = String.join("\n", status) + "\n";
    bundle.add(cluster.name() + "/status.txt", () -> text.getBytes(StandardCharsets.UTF_8));
    for (Pod pod : pods) {
      String file = cluster.name() + "/" + pod.name();
      addLogs(file, pod.name(), pod.namespace(), pod.restarted());
      if (nodes.byPod().containsKey(pod.name())) {
        addNode(cluster, pod, file);
      }
    }
  }

  private void addNode(Cluster cluster, Pod pod, String file) throws IOException {
    try (NodeApi api = NodeApi.open(kubectl, pod, Credentials.of(kubectl, cluster))) {
      bundle.add(file + "-node.json", () -> api.get("/v1/node"));
      bundle.add(file + "-groups.json", () -> api.get("/v1/groups"));
      bundle.add(file + "-metrics.txt", () -> api.get("/metrics"));
    } catch (CommandFailure e) {
      bundle.leaveOut(file + "-*", e);
    }
  }

  private byte[] output(List<String> call, List<String> options) {
    List<String> arguments = new ArrayList<>(call);
    arguments.addAll(options);
    Kubectl.Output output = kubectl.run(arguments);
    if (output.exitCode() != 0) {
      throw new CommandFailure(Kubectl.readableError(output.error()));
    }
    return output.out();
  }
}
