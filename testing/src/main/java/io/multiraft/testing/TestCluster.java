package io.multiraft.testing;

import io.multiraft.RaftGroup;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.NodeConfig;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.RaftServer;
import io.multiraft.node.client.typed.Scheduler;
import io.multiraft.node.client.typed.TypedGroup;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.machine.LevelRaise;
import io.multiraft.node.machine.MemberChannel;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;

/**
 * Real nodes in this process, with faults to inject.
 *
 * <pre>{@code
 * try (TestCluster cluster = TestCluster.start(3)) {
 *   RaftGroup counters = cluster.addGroup(1, machines).exactlyOnce(Duration.ofMinutes(1));
 *   CompletableFuture<Long> apples = counters.write(ADD, "apples");
 *   cluster.kill(cluster.leader(1));
 *   assertEquals(1, cluster.get(apples));
 * }
 * }</pre>
 *
 * <p>Nodes have the ids 1, 2 and so on. Their disks are in memory, and lose like real ones what was
 * not synced; only {@link io.multiraft.node.OnDiskStateMachine}s have files in the directory for
 * temporary ones. Their ports are chosen by the system, so that clusters of several processes never
 * collide. For any test framework; thread-safe.
 */
public final class TestCluster implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int POLL_MILLIS = 5;
  private static final Scheduler SCHEDULER = Scheduler.on(ForkJoinPool.commonPool());

  private final History history = new History();
  private final ClusterNetwork network = new ClusterNetwork();
  private final Map<Integer, ClusterNode> nodes = new TreeMap<>();
  private final Map<Integer, GroupSpec> groups = new TreeMap<>();
  private volatile boolean closed;

  private TestCluster(int size, UnaryOperator<NodeConfig.Builder> options) throws IOException {
    for (int id = 1; id <= size; id++) {
      nodes.put(id, new ClusterNode(id, network, history, options));
    }
    try {
      for (ClusterNode node : nodes.values()) {
        node.start();
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Starts a cluster. */
  public static TestCluster start(int nodes) {
    return start(nodes, options -> options);
  }

  /**
   * Starts a cluster of nodes with other options than the defaults.
   *
   * @param options changes them, for example {@code o -> o.snapshots(config)}; called at each start
   *     of a node
   */
  public static TestCluster start(int nodes, UnaryOperator<NodeConfig.Builder> options) {
    if (nodes < 1) {
      throw new IllegalArgumentException("a cluster needs at least one node, not " + nodes);
    }
    try {
      return new TestCluster(nodes, options);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Creates a group with a member on every node. The returned group outlives any of them: each
   * request goes to a node that runs.
   *
   * @param groupId the group's id, from 1
   * @throws IllegalArgumentException if there is such a group
   */
  public RaftGroup addGroup(int groupId, StateMachineFactory machines) {
    List<CompletableFuture<?>> added = new ArrayList<>();
    synchronized (this) {
      if (groups.containsKey(groupId)) {
        throw new IllegalArgumentException("group " + groupId + " exists already");
      }
      GroupSpec spec = spec(groupId);
      groups.put(groupId, spec);
      for (ClusterNode node : nodes.values()) {
        node.register(groupId, machines);
        if (node.isRunning()) {
          added.add(node.add(spec));
        }
      }
    }
    added.forEach(future -> get(future)); // without the lock, which event loops take

    return new TypedGroup(channel(groupId), SCHEDULER);
  }

  /**
   * Raises the level of a group, like {@link io.multiraft.node.GroupMember#raiseLevel}, and waits.
   *
   * @throws io.multiraft.node.client.RaftClientException if a member does not know the level or
   *     does not answer
   */
  public void raiseLevel(int groupId, int level) {
    get(LevelRaise.start(channel(groupId), SCHEDULER, level));
  }

  /** Sends each request through a node that runs then. */
  private MemberChannel channel(int groupId) {
    return new MemberChannel(
        groupId,
        () ->
            anyMember(groupId)
                .orElseThrow(() -> new RaftException(Reason.STOPPED, "no node is running")),
        () -> closed);
  }

  private GroupSpec spec(int groupId) {
    List<ServerConfig> members =
        nodes.values().stream()
            .map(node -> ServerConfig.voter(node.id(), node.endpoint(), node.ref().toAux()))
            .toList();
    return GroupSpec.bootstrap(groupId, "group-" + groupId, "group-" + groupId, "test", members);
  }

  /** A member without a fault if there is one, else any. */
  private synchronized Optional<RaftServer> anyMember(int groupId) {
    List<RaftServer> members =
        nodes.values().stream()
            .sorted(
                Comparator.comparing((ClusterNode node) -> network.isIsolated(node.id()))
                    .thenComparing(node -> node.disk().isFull()))
            .flatMap(node -> node.server(groupId).stream())
            .toList();
    return members.stream()
        .filter(member -> member.status().failure().isEmpty())
        .findFirst()
        .or(() -> members.stream().findFirst());
  }

  private synchronized ClusterNode node(int id) {
    ClusterNode node = nodes.get(id);
    if (node == null) {
      throw new IllegalArgumentException("there is no node " + id);
    }
    return node;
  }

  /**
   * Returns the member of a group on a node, for commands that are plain bytes, its status and its
   * state machine.
   *
   * @throws IllegalStateException if the member does not run
   */
  public RaftServer server(int node, int groupId) {
    return node(node)
        .server(groupId)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "group " + groupId + " does not run on node " + node + report()));
  }

  /** Returns the node that leads a group. Waits until one does that is not isolated. */
  public int leader(int groupId) {
    long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      Optional<Integer> leader = leaderNow(groupId);
      if (leader.isPresent()) {
        return leader.get();
      }
      if (System.nanoTime() - deadlineNanos > 0) {
        throw new AssertionError("group " + groupId + " has no leader" + report());
      }
      sleep();
    }
  }

  private synchronized Optional<Integer> leaderNow(int groupId) {
    Optional<ClusterNode> leader = Optional.empty();
    long term = 0;
    for (ClusterNode node : nodes.values()) {
      Optional<GroupStatus> status = node.status(groupId);
      if (status.isPresent()
          && !network.isIsolated(node.id())
          && status.get().role() == Role.LEADER
          && status.get().term() > term) {
        leader = Optional.of(node);
        term = status.get().term();
      }
    }
    return leader.map(ClusterNode::id);
  }

  private static void sleep() {
    try {
      Thread.sleep(POLL_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /**
   * Ends a node as a loss of power does: what was not synced is lost, or any part of it. State
   * machines on disk go back to their last sync. No effect if the node does not run.
   */
  public void kill(int node) {
    node(node).kill();
  }

  /** Starts a node that was killed or has ended itself; no effect if it runs. */
  public void restart(int node) {
    ClusterNode restarted = node(node);
    if (restarted.isRunning()) {
      return;
    }
    try {
      restarted.start();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot restart node " + node + report(), e);
    }
    List<GroupSpec> all;
    synchronized (this) {
      all = List.copyOf(groups.values());
    }
    all.forEach(spec -> get(restarted.add(spec))); // also those created while it was down
  }

  /** Cuts a node off from all others, until {@link #heal}. */
  public void isolate(int node) {
    node(node);
    history.add("node " + node + " is isolated");
    network.isolate(node);
  }

  /** Makes each sync of a node's disk take this long, until {@link #heal}. */
  public void slowDisk(int node, Duration sync) {
    history.add("the disk of node " + node + " needs " + sync.toMillis() + " ms for each sync");
    node(node).disk().slow(sync);
  }

  /**
   * Leaves a node hardly any disk space, until {@link #heal}. The groups that it leads refuse
   * writes once it has noticed, which takes about a second.
   */
  public void fillDisk(int node) {
    history.add("the disk of node " + node + " is nearly full");
    node(node).disk().fill(true);
  }

  /** Ends all faults of the network and of disks. Nodes that were killed stay down. */
  public synchronized void heal() {
    history.add("the network and all disks are healed");
    network.heal();
    for (ClusterNode node : nodes.values()) {
      node.disk().slow(Duration.ZERO);
      node.disk().fill(false);
    }
  }

  /**
   * Waits for a result, for up to a minute.
   *
   * @throws RuntimeException the one with which the future has failed
   * @throws AssertionError if it does not complete in time, with what the cluster did
   */
  public <T> T get(CompletableFuture<T> future) {
    return get(future, PATIENCE);
  }

  /** Like {@link #get(CompletableFuture)}, with another limit. */
  public <T> T get(CompletableFuture<T> future, Duration patience) {
    try {
      return future.get(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new AssertionError("not completed within " + patience.toMillis() + " ms" + report(), e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw new CompletionException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting", e);
    }
  }

  /** Says how each member is, and what has happened; for messages of failed tests. */
  public synchronized String report() {
    StringBuilder text = new StringBuilder();
    for (ClusterNode node : nodes.values()) {
      text.append("\n  node ").append(node.id()).append(node.isRunning() ? " runs" : " is down");
      for (int groupId : groups.keySet()) {
        node.status(groupId).ifPresent(status -> text.append("\n    ").append(describe(status)));
      }
    }
    return text.append(history).toString();
  }

  private static String describe(GroupStatus status) {
    return "group %d: %s in term %d, last entry %d, committed %d, applied %d%s"
        .formatted(
            status.groupId(),
            status.role(),
            status.term(),
            status.lastIndex(),
            status.commitIndex(),
            status.appliedIndex(),
            status.failure().map(why -> ", failed: " + why).orElse(""));
  }

  /** Stops all nodes, and deletes what they have stored. */
  @Override
  public void close() {
    closed = true;
    List<ClusterNode> all;
    synchronized (this) {
      all = List.copyOf(nodes.values());
    }
    all.forEach(ClusterNode::close);
  }
}
