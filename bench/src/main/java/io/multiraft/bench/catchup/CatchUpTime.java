package io.multiraft.bench.catchup;

import io.multiraft.bench.Endpoints;
import io.multiraft.node.RaftMember;
import io.multiraft.node.RaftNode;
import io.multiraft.node.RaftServer;
import io.multiraft.node.SnapshotConfig;
import io.multiraft.node.group.StateMachineFactory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Three nodes in this process. The third is stopped, and misses writes to every group. */
public final class CatchUpTime implements AutoCloseable {
  private static final int LAGGING = 3;
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int POLL_MILLIS = 20;
  private static final int COMMAND_BYTES = 256;
  private static final int OUTSTANDING = 4096;

  /** How the third node gets what it lacks. */
  enum Source {
    SNAPSHOTS,
    LOG
  }

  /** Snapshots only on request, and no entries stay behind them for slow followers. */
  private static final SnapshotConfig SNAPSHOTS =
      new SnapshotConfig(
          Integer.MAX_VALUE,
          Integer.MAX_VALUE,
          0,
          0,
          SnapshotConfig.DEFAULT.maxTakenAtOnce(),
          SnapshotConfig.DEFAULT.maxSentAtOnce(),
          SnapshotConfig.DEFAULT.maxReceivedAtOnce());

  private final Path directory;
  private final Source source;
  private final int groups;
  private final int commandsPerGroup;
  private final StateMachineFactory machines;

  /** By node id; 0 is where the third node listens, behind the link. */
  private final List<String> endpoints = Endpoints.free(LAGGING + 1).clients();

  private final Map<Integer, RaftNode> nodes = new TreeMap<>();
  private final DelayedLink link;

  CatchUpTime(Path directory, Source source, int groups, int kib, Duration roundTrip)
      throws IOException {
    this.directory = directory;
    this.source = source;
    this.groups = groups;
    this.commandsPerGroup = source == Source.LOG ? kib * (1024 / COMMAND_BYTES) : 1;
    this.machines = any -> new PaddedCounter(kib);
    this.link = new DelayedLink(port(LAGGING), port(0), roundTrip);
  }

  /**
   * Measures, and prints a line for each round.
   *
   * @param args data directory, groups, KiB that each lacks, milliseconds of a round trip, rounds,
   *     source
   */
  public static void main(String[] args) throws Exception {
    int groups = Integer.parseInt(args[1]);
    int kib = Integer.parseInt(args[2]);
    Source source = Source.valueOf(args[5]);
    Duration roundTrip = Duration.ofMillis(Integer.parseInt(args[3]));
    for (int round = 0; round < Integer.parseInt(args[4]); round++) {
      try (CatchUpTime cluster =
          new CatchUpTime(Path.of(args[0], "round-" + round), source, groups, kib, roundTrip)) {
        cluster.start();
        double seconds = cluster.measure().toNanos() / 1e9;
        System.out.printf(
            "caught up after %.1f s: %.1f groups/s, %.1f MiB/s%n",
            seconds, groups / seconds, groups / seconds * kib / 1024);
      }
    }
  }

  /** Starts the nodes and creates the groups. */
  void start() throws Exception {
    List<RaftMember> members = new ArrayList<>();
    for (int id = 1; id <= LAGGING; id++) {
      startNode(id);
      members.add(
          RaftMember.of(id, endpoints.get(id))
              .on(nodes.get(id).self())
              .withPriority(id == LAGGING ? 0 : 1));
    }
    forEachGroup(group -> onAllNodes(node -> node.addGroup(group, machines, members)));
    await(group -> member(LAGGING, group).status().caughtUp());
  }

  /**
   * Returns the time from the third node's start until it has the state of all groups. Only once:
   * afterwards the leaders keep their logs for it.
   */
  Duration measure() throws Exception {
    nodes.remove(LAGGING).close();
    write();
    await(group -> hasAllCommands(1, group) && hasAllCommands(2, group));
    if (source == Source.SNAPSHOTS) {
      forEachGroup(
          group -> onAllNodes(node -> node.group(group).orElseThrow().server().snapshot()));
    }
    long startNanos = System.nanoTime();
    startNode(LAGGING);
    await(group -> hasAllCommands(LAGGING, group));
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  /** Writes to the groups in turn, so that their entries are mixed in the log. */
  private void write() {
    Queue<CompletableFuture<?>> outstanding = new ArrayDeque<>();
    for (int i = 0; i < groups * commandsPerGroup; i++) {
      if (outstanding.size() == OUTSTANDING) {
        outstanding.remove().join();
      }
      outstanding.add(member(1, 1 + i % groups).append(new byte[COMMAND_BYTES]));
    }
    outstanding.forEach(CompletableFuture::join);
  }

  private void startNode(int id) throws IOException {
    nodes.put(
        id,
        RaftNode.builder(id, directory.resolve("node-" + id), endpoints.get(id))
            .listen(endpoints.get(id == LAGGING ? 0 : id))
            .plaintextPeers()
            .stateMachines(machines)
            .snapshots(SNAPSHOTS)
            .requestTimeout(PATIENCE)
            .shutdownTimeout(Duration.ofSeconds(1)) // the third node cannot take over
            .start());
  }

  private int port(int id) {
    return URI.create("//" + endpoints.get(id)).getPort();
  }

  RaftServer member(int node, int group) {
    return nodes.get(node).group(group).orElseThrow().server();
  }

  private boolean hasAllCommands(int node, int group) {
    return ((PaddedCounter) member(node, group).stateMachine()).count() == commandsPerGroup;
  }

  private CompletableFuture<?> onAllNodes(Function<RaftNode, CompletableFuture<?>> action) {
    return CompletableFuture.allOf(
        nodes.values().stream().map(action).toArray(CompletableFuture[]::new));
  }

  private void forEachGroup(IntFunction<CompletableFuture<?>> action) {
    IntStream.rangeClosed(1, groups).mapToObj(action).toList().forEach(CompletableFuture::join);
  }

  /** Waits until each group has met the condition. */
  private void await(IntPredicate condition) throws InterruptedException, TimeoutException {
    long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
    for (int group = 1; group <= groups; group++) {
      while (!condition.test(group)) {
        if (System.nanoTime() - deadlineNanos > 0) {
          throw new TimeoutException("group " + group + " has not caught up");
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  @Override
  public void close() {
    nodes.values().forEach(RaftNode::close);
    link.close();
  }
}
