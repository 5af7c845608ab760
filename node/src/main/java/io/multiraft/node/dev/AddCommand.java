package io.multiraft.node.dev;

import io.multiraft.node.process.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code multiraft-node dev add}: adds a group to the running cluster. */
@Command(
    name = "add",
    mixinStandardHelpOptions = true,
    description = "Adds a group to the running cluster and prints its etcdctl command.")
final class AddCommand implements Callable<Integer> {
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

  @Parameters(paramLabel = "NAME", description = "Small letters, digits and '-'.")
  private String name;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Directory of the cluster; default multiraft-dev.")
  private Path data;

  @ParentCommand private DevCommand dev;
  @Spec private CommandLine.Model.CommandSpec spec;

  /** {@code --data} may also stand before {@code add}. */
  DevDirectory directory() {
    return new DevDirectory(data != null ? data : dev.data());
  }

  @Override
  public Integer call() throws InterruptedException {
    if (!NAME.matcher(name).matches()) {
      throw new ParameterException(
          spec.commandLine(),
          "a group's name has up to 63 small letters, digits and '-', not first or last: " + name);
    }
    DevDirectory directory = directory();
    try {
      DevCluster cluster =
          directory
              .cluster()
              .orElseThrow(
                  () ->
                      new IOException(
                          "no cluster is in "
                              + directory.root()
                              + ": start one with 'multiraft-node dev'"));
      RemoteGroups groups = new RemoteGroups(cluster, Files.readString(directory.token()).trim());
      OptionalInt port = GroupPorts.portOf(cluster.port(), groups.idOf(name));
      // asked before the node opens the port; afterwards it is in use either way
      boolean taken = port.isPresent() && !groups.has(name) && DevCluster.isInUse(port.getAsInt());
      int id = groups.add(name);
      DevOutput text = new DevOutput(directory, cluster);
      if (taken) {
        System.out.println(
            "Another program uses port "
                + port.getAsInt()
                + ". Stop it and restart 'dev',"
                + " or use the name below if this machine resolves it.");
      }
      String etcdctl = taken ? text.etcdctlByName(name) : text.etcdctl(id);
      System.out.println("Group " + name + " is ready:\n\n  " + etcdctl + " get --prefix ''\n");
      return CommandLine.ExitCode.OK;
    } catch (IOException e) {
      System.err.println("multiraft-node dev: " + NodeProcess.describe(e));
      return CommandLine.ExitCode.SOFTWARE;
    }
  }
}
