package io.multiraft.node.dev;

import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.log.file.NodeIdentityException;
import io.multiraft.node.process.NodeProcess;
import io.multiraft.node.runtime.MultiraftNode;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code multiraft-node dev}: runs a cluster on this machine for development. */
@Command(
    name = "multiraft-node dev",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    subcommands = AddCommand.class,
    description =
        "Runs a cluster on this machine for development: plain etcdctl reaches its group 'default'."
            + " Only this machine can connect, without certificates. Press Ctrl-C to stop"
            + " it; the next start continues with its data.")
public final class DevCommand implements Callable<Integer> {
  static final String DEFAULT_GROUP = "default";
  static final String DEFAULT_DIRECTORY = "multiraft-dev";

  /**
   * A node in this process.
   *
   * @param stop stops the node
   */
  public record RunningNode(MultiraftNode node, Runnable stop) {}

  /** Starts a node in this process. */
  @FunctionalInterface
  public interface NodeStarter {
    /**
     * Starts the node.
     *
     * @param options as on the command line of {@code multiraft-node}
     */
    RunningNode start(List<String> options) throws IOException;
  }

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "Number of nodes, 1 to 9; fixed at the first start; default 1. A single one runs"
              + " in this process, others in processes of their own.")
  private Integer nodes;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "Port of the first node; the others use the next ones. Default 2379, or the last"
              + " one used.")
  private Integer port;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = DEFAULT_DIRECTORY,
      description =
          "Directory for data, token and logs, created if missing; default multiraft-dev.")
  private Path data;

  @Spec private CommandLine.Model.CommandSpec spec;

  private final NodeStarter starter;

  /**
   * @param starter starts the node of a cluster with only one
   */
  public DevCommand(NodeStarter starter) {
    this.starter = starter;
  }

  Path data() {
    return data;
  }

  @Override
  public Integer call() throws InterruptedException {
    PrintStream screen = System.out;
    DevDirectory directory = new DevDirectory(data);
    try {
      directory.create();
      DevCluster cluster = cluster(directory);
      checkPorts(cluster);
      screen.print(new DevOutput(directory, cluster).starting());
      return cluster.nodes() == 1
          ? runOne(directory, cluster, screen)
          : runMany(directory, cluster, screen);
    } catch (IOException | LogDamagedException | NodeIdentityException e) {
      System.err.println("multiraft-node dev: " + NodeProcess.describe(e));
      return CommandLine.ExitCode.SOFTWARE;
    }
  }

  private DevCluster cluster(DevDirectory directory) throws IOException {
    DevCluster before = directory.cluster().orElse(null);
    if (before != null && nodes != null && nodes != before.nodes()) {
      throw new IOException(
          "%s has a cluster of %d node(s); leave --nodes out, or choose another directory with --data"
              .formatted(data, before.nodes()));
    }
    if (before != null && port != null && port != before.port() && hasPeers(directory, before)) {
      throw new IOException(
          "the nodes in %s know each other at the ports from %d on; leave --port out, or choose another directory with --data"
              .formatted(data, before.port()));
    }
    int count = nodes != null ? nodes : before != null ? before.nodes() : 1;
    int first = port != null ? port : before != null ? before.port() : DevCluster.DEFAULT_PORT;
    try {
      return new DevCluster(count, first);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage());
    }
  }

  private static boolean hasPeers(DevDirectory directory, DevCluster cluster) {
    return cluster.nodes() > 1 && Files.exists(directory.data(1));
  }

  /** Checked before any node is started, so that the error is printed and not just logged. */
  private static void checkPorts(DevCluster cluster) throws IOException {
    for (int node = 1; node <= cluster.nodes(); node++) {
      if (DevCluster.isInUse(cluster.port(node))) {
        throw new IOException(
            "%s is in use, perhaps by etcd or another 'dev': stop that program, or choose other ports"
                    .formatted(cluster.address(node))
                + " with --port");
      }
    }
  }

  /** Runs the node in this process, with its log in a file. */
  private int runOne(DevDirectory directory, DevCluster cluster, PrintStream screen)
      throws IOException, InterruptedException {
    PrintStream log =
        new PrintStream(
            new FileOutputStream(directory.log(1).toFile(), true), true, StandardCharsets.UTF_8);
    System.setOut(log);
    RunningNode running = starter.start(DevNodes.options(directory, cluster, 1));
    directory.save(cluster); // not before: another 'dev' may run here, at other ports
    createDefaultGroup(new LocalGroups(running.node(), cluster), directory, cluster, screen);
    return NodeProcess.runUntilShutdown(running.stop());
  }

  private int runMany(DevDirectory directory, DevCluster cluster, PrintStream screen)
      throws IOException, InterruptedException {
    directory.save(cluster);
    DevNodes running = DevNodes.start(directory, cluster, screen);
    RemoteGroups groups = new RemoteGroups(cluster, Files.readString(directory.token()).trim());
    long start = System.nanoTime();
    for (int node = 1; node <= cluster.nodes(); node++) {
      while (!groups.answers(node)) {
        String log = "; see " + directory.log(node);
        if (!running.isAlive(node)) {
          throw new IOException("node " + node + " has exited" + log);
        }
        GroupCreator.pollAgain(start, "node " + node + " has not responded" + log);
      }
    }
    createDefaultGroup(groups, directory, cluster, screen);
    Thread.currentThread().join(); // until Ctrl-C
    return CommandLine.ExitCode.OK;
  }

  private static void createDefaultGroup(
      GroupCreator groups, DevDirectory directory, DevCluster cluster, PrintStream screen)
      throws IOException, InterruptedException {
    groups.add(DEFAULT_GROUP);
    DevOutput text = new DevOutput(directory, cluster);
    screen.print(
        text.ready(groups.idOf(DevOutput.EXAMPLE_GROUP), DevConsole.start(directory, cluster)));
    screen.flush();
  }
}
