package io.multiraft.plugin;

import io.multiraft.plugin.NodeDocuments.Member;
import io.multiraft.plugin.NodeDocuments.Replica;
import io.multiraft.plugin.OutputDocuments.GroupRef;
import io.multiraft.plugin.OutputDocuments.MovedLeader;
import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Group;
import io.multiraft.plugin.Resources.Pod;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Transfers the leadership of a group. */
@Command(
    name = "move-leader",
    description = "Transfers the leadership of a group and waits until that is done.")
final class MoveLeaderCommand implements Runnable {
  @ParentCommand private KubectlRaft raft;
  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "GROUP", description = "Name of a RaftGroup.")
  private String groupName;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NODE",
      description =
          "Node that should lead, such as demo-1. Default: the one with the most complete log.")
  private String nodeName;

  @Mixin private DocumentOption document;

  @Override
  public void run() {
    Kubectl kubectl = raft.kubectl();
    Resources here = Resources.read(kubectl, raft.scope());
    Group group = Selection.group(here, groupName);
    Resources resources = here.withClusterOf(group, kubectl);
    Optional<Pod> wanted =
        Optional.ofNullable(nodeName).map(name -> Selection.node(resources, name));
    if (!group.preferredLeader().isEmpty()) {
      throw new CommandFailure(
          "%1$s has %2$s as preferred leader (spec.placement), so the operator would undo this."
                  .formatted(group.name(), group.preferredLeader())
              + " Change the preference instead: kubectl patch rg/%s --type=merge -p '%s' %s"
                  .formatted(
                      group.name(),
                      "{\"spec\":{\"placement\":{\"preferredLeader\":\"%s\",\"preferredLeaders\":null}}}"
                          .formatted(wanted.map(Pod::name).orElse("NODE")),
                      raft.shellOptions(group.namespace())));
    }
    Cluster cluster = resources.clusterOf(group);
    List<Pod> pods = resources.podsOf(cluster);
    NodeReports nodes = NodeReports.ask(kubectl, cluster, pods);
    Replica leader =
        nodes.leader(group).orElseThrow(() -> new CommandFailure(noLeader(group, nodes)));
    String before = nodes.podOf(leader.leaderNodeId()).orElseThrow();
    if (wanted.filter(pod -> pod.name().equals(before)).isPresent()) {
      report(group, before, before, before + " already leads " + group.name());
      return;
    }
    Integer server = wanted.map(pod -> serverOn(pod, leader, nodes, group)).orElse(null);
    Pod leading = Selection.node(resources, before);
    try (NodeApi api = NodeApi.open(kubectl, leading, Credentials.of(kubectl, cluster))) {
      Replica after = api.transferLeader(leader.groupId(), leader.uid(), server);
      String now =
          Optional.ofNullable(after.leaderNodeId()).flatMap(nodes::podOf).orElse("another node");
      report(
          group,
          before,
          now,
          "%s now leads %s; before, %s did".formatted(now, group.name(), before));
    }
  }

  private void report(Group group, String before, String now, String sentence) {
    if (document.isPresent()) {
      document.print(new MovedLeader(GroupRef.of(group), before, now), spec.commandLine().getOut());
    } else {
      spec.commandLine().getOut().println(sentence);
    }
  }

  private static String noLeader(Group group, NodeReports nodes) {
    String why = String.join(" ", nodes.failures());
    return ("No node reports that it leads " + group.name() + ". " + why).strip();
  }

  private static int serverOn(Pod pod, Replica leader, NodeReports nodes, Group group) {
    return leader.members().stream()
        .filter(member -> nodes.podOf(member.nodeId()).filter(pod.name()::equals).isPresent())
        .map(Member::serverId)
        .findFirst()
        .orElseThrow(
            () ->
                new CommandFailure(
                    "%s has no member of %s that answers; members are on %s"
                        .formatted(
                            pod.name(),
                            group.name(),
                            Selection.abbreviate(
                                leader.members().stream()
                                    .flatMap(member -> nodes.podOf(member.nodeId()).stream())
                                    .sorted()
                                    .toList()))));
  }
}
