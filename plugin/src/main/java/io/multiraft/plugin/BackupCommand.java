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
    Pod pod =
        resources.podsOf(cluster).stream()
            .filter(one -> one.ready() && members.contains(one.name()))
            .findFirst()
            .orElseThrow(
                () -> new CommandFailure("No node with a member of " + group.name() + " is ready"));
    Path target = file == null ? Path.of(group.name() + ".backup") : file;
    if (!OutputFile.isReplaceable(target)) {
      throw new CommandFailure(target + " is a directory, link or device. Name a file with -o.");
    }
    try (NodeApi api = NodeApi.open(kubectl, pod, Credentials.of(kubectl, cluster))) {
      OutputFile.replace(
          target,
          unfinished -> {
            try (OutputStream out = Files.newOutputStream(unfinished)) {
              api.backup(group.groupId(), group.uid(), out);
            }
          });
      spec.commandLine()
          .getOut()
          .printf("Wrote %s: %,d bytes from %s%n", target, Files.size(target), pod.name());
      return 0;
    } catch (IOException e) {
      throw CommandFailure.cannotWrite(target, e);
    }
  }
}
