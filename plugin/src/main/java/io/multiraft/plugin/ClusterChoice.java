package io.multiraft.plugin;

import io.multiraft.plugin.Resources.Cluster;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of commands that show one RaftCluster, or all of one or every namespace. */
final class ClusterChoice {
  @Parameters(
      arity = "0..1",
      paramLabel = "CLUSTER",
      description = "Name of a RaftCluster. Default: all in the namespace.")
  private String name;

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "Show the clusters of all namespaces.")
  private boolean allNamespaces;

  boolean isNamed() {
    return name != null;
  }

  boolean isAllNamespaces() {
    return allNamespaces;
  }

  /** Options for kubectl that select the namespace, or all. */
  List<String> scope(KubectlRaft raft) {
    return allNamespaces ? List.of("--all-namespaces") : raft.scope();
  }

  /** Returns the chosen clusters; if one is named, there is at least one. */
  List<Cluster> find(Resources resources) {
    return name == null ? resources.clusters() : Selection.clusters(resources, name);
  }

  /** The same, but fails if there are none. */
  List<Cluster> require(Resources resources) {
    List<Cluster> found = find(resources);
    if (found.isEmpty()) {
      throw new CommandFailure("No RaftClusters found. Use -A to show all namespaces.");
    }
    return found;
  }
}
