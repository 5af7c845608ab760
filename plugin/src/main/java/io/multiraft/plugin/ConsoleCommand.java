package io.multiraft.plugin;

import io.multiraft.console.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.BindException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Serves a page that shows clusters live. */
@Command(
    name = "console",
    description = {
      "Opens a page that shows nodes, groups and keys live. Nothing is installed in the cluster.",
      "The page is served on this machine only and has your rights, as has everyone who knows its"
          + " address, until you stop the command."
    })
final class ConsoleCommand implements Callable<Integer> {
  @ParentCommand private KubectlRaft raft;
  @Spec private CommandSpec spec;

  @Mixin private ClusterChoice choice;

  @Option(
      names = {"-p", "--port"},
      paramLabel = "PORT",
      defaultValue = "0",
      converter = PortConverter.class,
      description = "Port on 127.0.0.1. Default: a free one.")
  private int port;

  @Option(names = "--read-only", description = "Refuse all changes.")
  private boolean readOnly;

  @Option(names = "--no-browser", description = "Only print the address.")
  private boolean noBrowser;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Kubectl kubectl = raft.kubectl();
    List<KubernetesCluster> clusters =
        choice.require(Resources.readClusters(kubectl, choice.scope(raft))).stream()
            .map(one -> new KubernetesCluster(kubectl, one))
            .toList();
    String version = KubectlRaft.class.getPackage().getImplementationVersion();
    Console.Options options =
        new Console.Options(port, Console.newSecret(), version == null ? "" : version, readOnly);
    try (Console console = Console.start(clusters, options)) {
      PrintWriter out = spec.commandLine().getOut();
      out.printf(
          "The console is at%n%n  %s%n%nWhoever knows this address has your rights. Press Ctrl-C to"
              + " stop.%n",
          console.address());
      out.flush();
      if (!noBrowser) {
        Browser.open(console.address());
      }
      new CountDownLatch(1).await();
      return 0;
    } catch (BindException e) {
      throw new CommandFailure("Port %d is already in use.".formatted(port), e);
    }
  }
}
