package io.multiraft.plugin;

import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Group;
import io.multiraft.plugin.Resources.Member;
import io.multiraft.plugin.Resources.Pod;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Writes a backup of a group to a local file. */
@Command(
    name = "backup",
    description = {
      "Writes a backup of a group's current state to a local file.",
      "For scheduled backups, or to keep them in S3, create a RaftBackup."
    })
final class BackupCommand implements Callable<Integer> {
  @ParentCommand private KubectlRaft raft;
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "GROUP", description = "Name of a RaftGroup.")
  private String name;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "File to write; default: GROUP.backup. Replaced if it exists.")
  private Path file;

  @Override
  public Integer call() {
    Kubectl kubectl = raft.kubectl();
    Resources here = Resources.read(kubectl, raft.scope());
    Group group = Selection.group(here, name);
    Resources resources = here.withClusterOf(group, kubectl);
    Cluster cluster = resources.clusterOf(group);
    List<String> members = group.members().stream().map(Member::node).toList();
    List<Pod> pods =
        resources.podsOf(cluster).stream()
            .filter(one -> one.ready() && members.contains(one.name()))
            .toList();
    if (pods.isEmpty()) {
      throw new CommandFailure("No node with a member of " + group.name() + " is ready");
    }
    Path target = file == null ? Path.of(group.name() + ".backup") : file;
    if (!OutputFile.isReplaceable(target)) {
      throw new CommandFailure(target + " is a directory, link or device. Name a file with -o.");
    }
    Credentials credentials = Credentials.of(kubectl, cluster);
    for (Pod pod : pods) {
      try (NodeApi api = NodeApi.open(kubectl, pod, credentials)) {
        OutputFile.replace(target, unfinished -> copy(api, group, unfinished));
        spec.commandLine()
            .getOut()
            .printf("Wrote %s: %,d bytes from %s%n", target, Files.size(target), pod.name());
        return 0;
      } catch (CommandFailure e) { // a member may have failed, or lack the space for a snapshot
        spec.commandLine().getErr().println(e.getMessage());
      } catch (IOException e) {
        throw CommandFailure.cannotWrite(target, e);
      }
    }
    throw new CommandFailure("No member of " + group.name() + " delivered a backup");
  }

  private static void copy(NodeApi api, Group group, Path file) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      api.backup(group.groupId(), group.uid(), out);
    }
  }
}
