package io.multiraft.plugin;

import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Group;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.BindException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Forwards a local port to a group. */
@Command(
    name = "connect",
    description = {
      "Forwards a local port to a group, for etcdctl and other etcd clients.",
      "While it runs, everybody on this machine can use the group through that port.",
      "With a COMMAND, it exits when that ends: kubectl raft connect team-a -- etcdctl get x"
    })
final class ConnectCommand implements Callable<Integer> {
  private static final int ETCD_PORT = 2379;
  private static final int EXIT_TIMEOUT_SECONDS = 5;
  private static final Set<String> TLS_VARIABLES =
      Set.of("ETCDCTL_CACERT", "ETCDCTL_CERT", "ETCDCTL_KEY", "ETCDCTL_INSECURE_TRANSPORT");

  @ParentCommand private KubectlRaft raft;
  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "GROUP", description = "Name of a RaftGroup.")
  private String name;

  @Parameters(
      index = "1..*",
      paramLabel = "COMMAND",
      description = "Program to run, with its arguments, after --. Gets ETCDCTL_ENDPOINTS.")
  private List<String> command = List.of();

  @Option(
      names = {"-p", "--port"},
      paramLabel = "PORT",
      converter = PortConverter.class,
      description = "Port on 127.0.0.1. Default: 2379, as etcdctl expects, or a free one.")
  private Integer port;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Kubectl kubectl = raft.kubectl();
    Resources resources = Resources.read(kubectl, raft.scope());
    Group group = Selection.group(resources, name);
    if (group.members().isEmpty()) {
      throw new CommandFailure(
          group.name() + " has no members yet; see kubectl describe rg " + group.name());
    }
    Cluster cluster = resources.withClusterOf(group, kubectl).clusterOf(group);
    try (GroupConnector connector = new GroupConnector(kubectl, cluster, group);
        LocalPort local = listen(connector)) {
      String endpoint = "127.0.0.1:" + local.port();
      if (!command.isEmpty()) {
        return run(endpoint);
      }
      PrintWriter out = spec.commandLine().getOut();
      out.printf(
          "%s is at %s, through %s. Press Ctrl-C to stop.%n%n",
          TextStyle.NAME.on(group.name()), endpoint, connector.open().name());
      String option = local.port() == ETCD_PORT ? "" : " --endpoints=" + endpoint;
      out.printf("  etcdctl%s put greeting hello%n  etcdctl%1$s get greeting%n", option);
      out.flush();
      new CountDownLatch(1).await();
      return 0;
    }
  }

  private LocalPort listen(GroupConnector connector) throws IOException {
    connector.open(); // fails now rather than when the first client connects
    if (port == null && command.isEmpty()) {
      try {
        return new LocalPort(ETCD_PORT, connector);
      } catch (BindException e) {
        // In use, perhaps by an etcd: take any free port.
      }
    }
    try {
      return new LocalPort(port == null ? 0 : port, connector);
    } catch (BindException e) {
      throw new CommandFailure(
          "Port %d is already in use. Use --port=0 to pick a free one.".formatted(port), e);
    }
  }

  /**
   * Points etcdctl to the local port. Certificates that the user has set for another endpoint would
   * make it use TLS, which the local port does not speak.
   */
  static void configureEtcdctl(Map<String, String> environment, String endpoint) {
    environment.keySet().removeAll(TLS_VARIABLES);
    environment.put("ETCDCTL_ENDPOINTS", endpoint);
  }

  private int run(String endpoint) throws InterruptedException {
    ProcessBuilder program = new ProcessBuilder(command).inheritIO();
    configureEtcdctl(program.environment(), endpoint);
    CompletableFuture<Process> child = new CompletableFuture<>();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> passOnSigterm(child)));
    try {
      child.complete(program.start());
      return child.join().waitFor();
    } catch (IOException e) {
      throw new CommandFailure("Cannot run %s: %s".formatted(command.get(0), e.getMessage()), e);
    }
  }

  /**
   * Ctrl-C reaches the child from the terminal, and what it does then is up to it. A shutdown hook
   * can tell the signals apart only by the name of the thread that the JVM starts for each.
   */
  private static void passOnSigterm(CompletableFuture<Process> child) {
    if (Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().equals("SIGTERM handler"))) {
      child
          .thenCompose(
              process -> {
                process.destroy();
                return process.onExit();
              })
          .completeOnTimeout(null, EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .join();
    }
  }
}
