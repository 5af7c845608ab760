package io.multiraft.local.tour;

import io.multiraft.local.control.FreePorts;
import io.multiraft.local.process.Child;
import io.multiraft.local.process.Children;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The first part of the tour: three nodes without Kubernetes, which run until the quickstart ends.
 * Each step returns only after checking its result.
 */
final class NodesTour {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int NODES = 3;
  private static final String HOST = "127.0.0.1";

  /** etcd's port first, then alternatives in case that is in use. */
  private static final List<Integer> FIRST_PORTS = List.of(2_379, 12_379, 22_379, 32_379);

  private static final String JAVA_OPTIONS = "-Xmx256m";

  private final Path repository;
  private final Path data;
  private final Children children;
  private final Console console;
  private final List<Integer> ports;
  private final Waiting waiting = new Waiting(this::endedPart);
  private Child cluster;
  private String page;

  /**
   * @param repository the source tree with the built node
   * @param data directory for the nodes' data and logs
   */
  NodesTour(Path repository, Path data, Children children, Console console) throws IOException {
    this.repository = repository;
    this.data = data;
    this.children = children;
    this.console = console;
    this.ports = freePorts();
  }

  private static List<Integer> freePorts() throws IOException {
    for (int first : FIRST_PORTS) {
      List<Integer> ports = IntStream.range(first, first + NODES).boxed().toList();
      if (ports.stream().allMatch(p -> FreePorts.isFree(new InetSocketAddress(HOST, p)))) {
        return ports;
      }
    }
    throw new IOException(
        "no free ports for three nodes: tried %s on %s"
            .formatted(
                FIRST_PORTS.stream()
                    .map(first -> first + " to " + (first + NODES - 1))
                    .collect(Collectors.joining(", ")),
                HOST));
  }

  /** Starts the nodes, then writes and reads a first key. */
  void start() throws StepFailed, IOException, InterruptedException {
    console.step("bin/multiraft-node dev --nodes 3   # a cluster on this machine, no Kubernetes");
    Map<String, String> environment = new TreeMap<>(System.getenv());
    environment.merge("JAVA_TOOL_OPTIONS", JAVA_OPTIONS, (own, ours) -> ours + " " + own);
    cluster =
        children.start(
            "multiraft-node dev",
            List.of(
                repository.resolve("bin/multiraft-node").toString(),
                "dev",
                "--nodes=" + NODES,
                "--port=" + ports.get(0),
                "--data=" + data),
            environment,
            data.resolveSibling("logs/dev.log"));
    putAndGet(ports.get(0), "hello", "written to three nodes");
    console.detail("serving etcd clients on " + endpoints());
    page =
        waiting.until(
            "the nodes printed no address of their console",
            TIMEOUT,
            () -> ConsolePage.printedBy(cluster));
    console.detail("nodes, groups and keys in your browser: " + page);
  }

  /** Kills the leader's process, then writes through the new leader. */
  void replaceTheLeader() throws StepFailed, IOException, InterruptedException {
    int leader = leader(0);
    long pid = pid(leader);
    console.step("kill -9 %d   # the leader, on port %d".formatted(pid, leader));
    double killed = console.seconds();
    ProcessHandle.of(pid)
        .orElseThrow(() -> new StepFailed("process " + pid + " has already exited"))
        .destroyForcibly();
    int next = leader(leader);
    console.detail(
        "the node on port %d is the new leader, after %.1f s"
            .formatted(next, console.seconds() - killed));
    putAndGet(next, "after", "written while a node was gone");
  }

  /**
   * Commands for the user to try.
   *
   * @param etcdctl name or path of etcdctl for the user's shell
   */
  String suggestedCommands(String etcdctl) {
    return """

          %s --endpoints=%s get hello
          %s dev add team-a --data %s    # another group

        In your browser: %s
        """
        .formatted(
            etcdctl,
            endpoints(),
            ShellWords.quote(repository.resolve("bin/multiraft-node")),
            ShellWords.quote(data),
            page);
  }

  /** The address of the page that shows the nodes. */
  String page() {
    return page;
  }

  /** Addresses for the option {@code --endpoints} of etcdctl. */
  String endpoints() {
    return ports.stream().map(port -> HOST + ":" + port).collect(Collectors.joining(","));
  }

  /** An error message if the nodes have exited. */
  Optional<String> endedPart() {
    return cluster == null || cluster.isAlive()
        ? Optional.empty()
        : Optional.of("the nodes exited; see " + cluster.logFile());
  }

  private void putAndGet(int port, String key, String value)
      throws StepFailed, IOException, InterruptedException {
    try (EtcdClient etcd = new EtcdClient(port)) {
      long revision =
          waiting.until(
              "the write did not succeed", TIMEOUT, () -> Optional.of(etcd.put(key, value)));
      console.detail("put %s '%s': revision %d".formatted(key, value, revision));
      String found = waiting.until("the read did not succeed", TIMEOUT, () -> etcd.get(key));
      if (!found.equals(value)) {
        throw new StepFailed("get %s returned '%s' instead of '%s'".formatted(key, found, value));
      }
      console.detail("get %s: '%s'".formatted(key, found));
    }
  }

  /**
   * Waits for a leader and returns its port.
   *
   * @param former port of the previous leader, which does not count
   */
  private int leader(int former) throws StepFailed, InterruptedException {
    return waiting.until(
        "no leader was elected",
        TIMEOUT,
        () -> {
          for (int port : ports) {
            if (port != former && leads(port)) {
              return Optional.of(port);
            }
          }
          return Optional.empty();
        });
  }

  private static boolean leads(int port) {
    try (EtcdClient etcd = new EtcdClient(port)) {
      return etcd.isLeader();
    } catch (IOException e) {
      return false; // this node is down or restarting
    }
  }

  /** Each node is a descendant of the started process, with its address among the arguments. */
  private long pid(int port) throws StepFailed {
    String listen = "--listen=" + HOST + ":" + port;
    return cluster
        .process()
        .descendants()
        .filter(process -> names(process, listen))
        .findFirst()
        .orElseThrow(() -> new StepFailed("the node on port " + port + " has no process"))
        .pid();
  }

  private static boolean names(ProcessHandle process, String argument) {
    return process.info().arguments().map(List::of).orElse(List.of()).contains(argument);
  }
}
