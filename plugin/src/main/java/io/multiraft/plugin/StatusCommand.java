package io.multiraft.plugin;

import io.multiraft.plugin.OutputDocuments.ClusterStatus;
import io.multiraft.plugin.OutputDocuments.Status;
import io.multiraft.plugin.Resources.Cluster;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Prints clusters as trees. */
@Command(
    name = "status",
    description =
        "Shows clusters with their nodes and groups, leaders, and members that lag behind.")
final class StatusCommand implements Runnable {
  @ParentCommand private KubectlRaft raft;
  @Spec private CommandSpec spec;

  @Mixin private ClusterChoice choice;

  @Option(names = "--all", description = "Show the members of every group, even if there are many.")
  private boolean allMembers;

  @Mixin private DocumentOption document;

  @Override
  public void run() {
    Kubectl kubectl = raft.kubectl();
    Resources here = Resources.read(kubectl, choice.scope(raft));
    Resources resources = here.withClustersElsewhere(kubectl);
    List<String> errors =
        new ArrayList<>(choice.isNamed() ? List.of() : resources.missingClusters());
    errors.forEach(spec.commandLine().getErr()::println);
    List<Cluster> clusters =
        document.isPresent() ? choice.find(resources) : choice.require(resources);
    List<ClusterStatus> found = new ArrayList<>();
    PrintWriter out = spec.commandLine().getOut();
    for (Cluster cluster : clusters) {
      NodeReports nodes =
          cluster.nodes() == 0
              ? new NodeReports(Map.of(), List.of())
              : NodeReports.ask(kubectl, cluster, resources.podsOf(cluster));
      ClusterStatus status =
          ClusterHealth.of(cluster, resources.podsOf(cluster), resources.groupsOf(cluster), nodes);
      if (document.isPresent()) {
        found.add(status);
        errors.addAll(nodes.failures());
      } else {
        if (choice.isAllNamespaces() || !here.clusters().contains(cluster)) {
          out.println(TextStyle.FAINT.on("namespace " + cluster.namespace()));
        }
        new StatusTree(status, allMembers).draw().lines().forEach(out::println);
      }
      nodes.failures().forEach(spec.commandLine().getErr()::println);
    }
    if (document.isPresent()) {
      document.print(new Status(found, errors), out);
    }
  }
}
