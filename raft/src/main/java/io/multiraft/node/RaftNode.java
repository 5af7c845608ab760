package io.multiraft.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.multiraft.node.embedded.Callbacks;
import io.multiraft.node.embedded.GroupEvents;
import io.multiraft.node.embedded.LocalMember;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.port.HostPort;
import io.multiraft.node.port.PeerMeta;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.TrustedProxies;
import io.multiraft.node.port.tls.TlsConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.runtime.NodeThreads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A node in the program's own process, with any number of Raft groups behind one port.
 *
 * <pre>{@code
 * RaftNode node = RaftNode.builder(1, Path.of("data"), "host-1:7001").tls(tls).start();
 * GroupMember orders = node.addGroup(7, id -> new Orders(), members).join();
 * }</pre>
 *
 * <p>Futures complete on the executor of {@link Builder#executor}; by default they may block.
 * Thread-safe. A process may have several nodes, each with its own port and directory.
 */
public final class RaftNode implements AutoCloseable {
  private final RaftLauncher launcher;
  private final Callbacks callbacks;
  private final Callbacks results;
  private final Callbacks listenerCalls;
  private final Duration shutdownTimeout;
  private final Optional<GroupEvents> events;
  private final Map<Integer, LocalMember> members = new ConcurrentHashMap<>();
  private volatile boolean closed;

  private RaftNode(RaftLauncher launcher, Callbacks callbacks, Builder builder) {
    this.launcher = launcher;
    this.callbacks = callbacks;
    results = callbacks.batching(launcher.groups().eventLoops());
    shutdownTimeout = builder.shutdownTimeout;
    listenerCalls = builder.listeners.isEmpty() ? callbacks : builder.callbacks("listener");
    Stream.of(callbacks, listenerCalls)
        .distinct()
        .forEach(threads -> threads.watchFrom(launcher.groups().eventLoops().get(0)));
    events =
        builder.listeners.isEmpty()
            ? Optional.empty()
            : Optional.of(
                new GroupEvents(
                    launcher.groups(),
                    this::member,
                    List.copyOf(builder.listeners),
                    listenerCalls));
    events.ifPresent(GroupEvents::start);
  }

  /**
   * Returns a builder for a node.
   *
   * @param nodeId the node's id, from 1; fixed at the first start
   * @param directory the data directory, used by this node only
   * @param endpoint {@code host:port} at which the other nodes reach this one; it also listens
   *     there, unless {@link Builder#listen} is set
   * @throws IllegalArgumentException if the endpoint is not {@code host:port}
   */
  public static Builder builder(int nodeId, Path directory, String endpoint) {
    return new Builder(nodeId, directory, endpoint);
  }

  /**
   * Creates this node's member of a group, or restarts the one that is on disk. Call this after
   * every start, on the node of each member, with the same members.
   *
   * @param groupId the group's id, from 1
   * @param stateMachines creates an empty state machine; called again if one is discarded because
   *     it threw
   * @param members the initial members; ignored if the group is on disk
   * @return the running member, once the nodes of all members have answered; fails with {@link
   *     RefusedException} if this node refuses the group
   */
  public CompletableFuture<GroupMember> addGroup(
      int groupId, StateMachineFactory stateMachines, List<RaftMember> members) {
    return addGroup(groupId, stateMachines, members, options -> options);
  }

  /**
   * Like {@link #addGroup(int, StateMachineFactory, List)}, with other options than the defaults.
   * To join a group that exists, for example: {@code options -> options.joiningAs(4)}.
   */
  public CompletableFuture<GroupMember> addGroup(
      int groupId,
      StateMachineFactory stateMachines,
      List<RaftMember> members,
      UnaryOperator<GroupOptions> options) {
    return callbacks.completing(
        launcher
            .addGroup(groupId, stateMachines, members, options.apply(GroupOptions.of(groupId)))
            .thenApply(running -> member(groupId)));
  }

  /**
   * Permanently removes a group from this node; see {@link RaftLauncher#removeGroup}. Completes
   * when the removal is durable.
   */
  public CompletableFuture<Void> removeGroup(int groupId) {
    return callbacks.completing(
        launcher.removeGroup(groupId).thenRun(() -> members.remove(groupId)));
  }

  /**
   * Deletes this node's member after it has left its group, which can return here with a higher
   * server id; see {@link RaftLauncher#deleteMember}.
   *
   * @param remaining the members that the group has now
   */
  public CompletableFuture<Void> deleteMember(int groupId, List<RaftMember> remaining) {
    return callbacks.completing(
        launcher.deleteMember(groupId, remaining).thenRun(() -> members.remove(groupId)));
  }

  private boolean hasEnded() {
    return closed || failure().isPresent();
  }

  private GroupMember member(int groupId) {
    return members.computeIfAbsent(
        groupId,
        id ->
            new LocalMember(
                id,
                launcher.groups(),
                this::hasEnded,
                results,
                wanted -> launcher.setMembers(groupId, wanted)));
  }

  /** Returns this node's member of a group; empty if there is none that runs or has failed. */
  public Optional<GroupMember> group(int groupId) {
    return launcher.groups().status(groupId).map(status -> member(groupId));
  }

  /** Returns this node's members of all groups, by ascending group id. */
  public List<GroupMember> groups() {
    return launcher.statuses().stream().map(status -> member(status.groupId())).toList();
  }

  /** See {@link RaftLauncher#failure}. */
  public Optional<Throwable> failure() {
    return launcher.failure();
  }

  /** Returns this node's id and incarnation, which identify it as a member. */
  public NodeRef self() {
    return launcher.self();
  }

  /** Returns the address on which the node listens. */
  public InetSocketAddress address() {
    return launcher.address();
  }

  /** Returns the layer below, for what this class does not have. */
  public RaftLauncher launcher() {
    return launcher;
  }

  /**
   * Transfers leaderships to other nodes, stops, and waits for listeners, within {@link
   * Builder#shutdownTimeout}; state machines and log storages that hang add up to 25 s. Pending and
   * later calls of members fail. Further calls do nothing.
   */
  @Override
  public void close() {
    long deadline = System.nanoTime() + shutdownTimeout.toNanos();
    boolean wasInterrupted = Thread.interrupted(); // it would end every wait at once
    launcher.shutdown(shutdownTimeout);
    closed = true; // only now: writes that meet the handover of a leader are still repeated
    events.ifPresent(told -> told.close(Math.max(0, deadline - System.nanoTime())));
    listenerCalls.close();
    callbacks.close();
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Builds and starts a {@link RaftNode}. */
  public static final class Builder {
    private final int nodeId;
    private final HostPort endpoint;
    private final NodeConfig.Builder node;
    private HostPort listen;
    private List<PortService> services = List.of(PortService.CLIENTS);
    private Optional<StateMachineFactory> stateMachines = Optional.empty();
    private Consumer<Throwable> onFatal = cause -> {};
    private Optional<MeterRegistry> meters = Optional.empty();
    private NodeThreads threads = NodeThreads.named();
    private EtcdOptions etcd = EtcdOptions.DEFAULT;
    private boolean isProtectionChosen;
    private int nuRaftGroup = RaftLauncher.SINGLE_GROUP;
    private Optional<Executor> executor = Optional.empty();
    private final List<GroupListener> listeners = new ArrayList<>();
    private Duration shutdownTimeout = Duration.ofSeconds(20);
    private PeerMeta nuRaftPeerMeta = PeerMeta.NONE;

    private Builder(int nodeId, Path directory, String endpoint) {
      this.nodeId = nodeId;
      this.endpoint = HostPort.parseWithHost(endpoint);
      this.listen = this.endpoint;
      this.node =
          NodeConfig.builder(
              directory,
              nodeId,
              InetSocketAddress.createUnresolved(this.endpoint.host(), this.endpoint.port()));
    }

    /**
     * Sets where continuations of futures and listeners run. The default has threads of its own,
     * and more of them while some wait for other futures. {@code Runnable::run} uses the node's
     * threads, which must never be blocked. The node does not shut the executor down.
     */
    public Builder executor(Executor program) {
      executor = Optional.of(program);
      return this;
    }

    /** Adds a listener for all groups of the node. */
    public Builder listener(GroupListener listener) {
      listeners.add(Objects.requireNonNull(listener, "listener"));
      return this;
    }

    /**
     * Sets the {@code host:port} to listen on if it differs from the endpoint, as in a container;
     * without a host, all addresses of the machine.
     *
     * @throws IllegalArgumentException if it is not an address
     */
    public Builder listen(String hostAndPort) {
      listen = HostPort.parse(hostAndPort);
      return this;
    }

    /** Sets the name in logs and status; default {@code node-<id>}. */
    public Builder name(String displayName) {
      node.name(displayName);
      return this;
    }

    /** Enables TLS. A node needs either this or {@link #plaintextPeers}. */
    public Builder tls(TlsConfig config) {
      node.tls(config);
      isProtectionChosen = true;
      return this;
    }

    /** Accepts everybody who can reach the port. Use it only on trusted networks. */
    public Builder plaintextPeers() {
      node.plaintextPeers();
      isProtectionChosen = true;
      return this;
    }

    /** Sets what the port serves besides members and probes; default {@code CLIENTS}. */
    public Builder services(PortService... all) {
      services = List.of(all);
      return this;
    }

    /**
     * Sets a factory with which all groups on disk start with the node, except those with a {@link
     * LogStorage}. So it must make their state machines, whatever {@link RaftNode#addGroup} gave.
     */
    public Builder stateMachines(StateMachineFactory factory) {
      stateMachines = Optional.of(factory);
      return this;
    }

    /**
     * Sets what to do when a sync of the log has failed or the JVM is broken. In any case the node
     * stops serving: its members fail, so that other nodes take over, and {@link RaftNode#failure},
     * the probes and the log say why. The handler runs on the executor and may block, so it can end
     * the process or close the node; with listeners, closing needs another thread of the executor.
     */
    public Builder onFatal(Consumer<Throwable> handler) {
      onFatal = Objects.requireNonNull(handler, "handler");
      return this;
    }

    /**
     * Sets the registry for the node's metrics, which have the same names as in {@code /metrics}.
     * They are removed when the node is closed. Nodes in the same process need a registry each.
     */
    public Builder meters(MeterRegistry registry) {
      meters = Optional.of(registry);
      return this;
    }

    /**
     * Sets what creates the node's threads, which should be daemons. Those for continuations are
     * set by {@link #executor}.
     */
    public Builder threadFactory(ThreadFactory factory) {
      threads = NodeThreads.by(factory);
      return this;
    }

    /** Sets the options of {@link PortService#ETCD}. */
    public Builder etcd(EtcdOptions options) {
      etcd = Objects.requireNonNull(options, "options");
      return this;
    }

    /**
     * Sets the group of frames without a group id, as plain NuRaft servers send them; default 0.
     */
    public Builder nuRaftGroup(int groupId) {
      nuRaftGroup = groupId;
      return this;
    }

    /**
     * Sets how long a member waits for a leader before it starts an election: between one and two
     * times the timeout; default 1 s, with heartbeats every 100 ms.
     *
     * @param heartbeat interval of a leader's heartbeats, at most a fifth of the timeout
     */
    public Builder electionTimeout(Duration timeout, Duration heartbeat) {
      node.electionTimeoutMillis(millis(timeout), millis(heartbeat));
      return this;
    }

    /** Sets the timeout of writes and reads; default 7 s. */
    public Builder requestTimeout(Duration timeout) {
      node.requestTimeoutMillis(millis(timeout));
      return this;
    }

    /** Sets how long {@link RaftNode#close} may take; default 20 s. */
    public Builder shutdownTimeout(Duration timeout) {
      node.shutdownTimeoutMillis(millis(timeout));
      shutdownTimeout = timeout;
      return this;
    }

    /** Sets when snapshots are taken, and how many are transferred at a time. */
    public Builder snapshots(SnapshotConfig config) {
      node.snapshots(config);
      return this;
    }

    /** Sets {@link NodeConfig#maxLogBytes}, at least 64 MiB; default 1 GiB. */
    public Builder maxLogBytes(long bytes) {
      node.maxLogBytes(bytes);
      return this;
    }

    /** Sets {@link NodeConfig#leaseReads}, which must be the same on all nodes; default false. */
    public Builder leaseReads(boolean on) {
      node.leaseReads(on);
      return this;
    }

    /**
     * Sets the numbers of threads.
     *
     * @param loops event loops, shared by connections and groups; by default one less than the
     *     processors, from 1 to 8
     * @param apply threads that apply committed entries; as many queries of a group run at a time
     */
    public Builder threads(int loops, int apply) {
      node.threads(loops, apply);
      return this;
    }

    /** Sets the limits of the port. */
    public Builder limits(PortLimits limits) {
      node.limits(limits);
      return this;
    }

    /** Sets the networks whose PROXY protocol headers are accepted; default none. */
    public Builder trustedProxies(TrustedProxies networks) {
      node.trustedProxies(networks);
      return this;
    }

    /** Sets the file with the token of the admin API. */
    public Builder tokenFile(Path file) {
      node.tokenFile(file);
      return this;
    }

    /** Sets {@link NodeConfig#localReadsOpen}; default false. */
    public Builder localReadsOpen(boolean open) {
      node.localReadsOpen(open);
      return this;
    }

    /** Sets the namespace of groups that clients name without one; default {@code default}. */
    public Builder clusterNamespace(String namespace) {
      node.clusterNamespace(namespace);
      return this;
    }

    /** Sets the metadata that the application of NuRaft servers puts into their frames. */
    public Builder nuRaftPeerMeta(PeerMeta meta) {
      nuRaftPeerMeta = Objects.requireNonNull(meta, "meta");
      return this;
    }

    private InetSocketAddress addressToListen() throws IOException {
      try {
        return listen.toListen();
      } catch (IllegalArgumentException e) { // the name may be known later
        throw new IOException("cannot listen: " + e.getMessage(), e);
      }
    }

    private static int millis(Duration duration) {
      return Math.toIntExact(duration.toMillis());
    }

    /**
     * Starts the node.
     *
     * @throws IllegalArgumentException naming the invalid option, or if it is not said whether to
     *     use TLS
     * @throws IOException if the directory or the port cannot be used, with a message for the user
     */
    public RaftNode start() throws IOException {
      if (!isProtectionChosen) {
        throw new IllegalArgumentException(
            "call tls(...), or plaintextPeers() on a network that only trusted programs reach");
      }
      NodeConfig nodeConfig = node.listen(addressToListen()).advertise(endpoint.toString()).build();
      Callbacks callbacks = callbacks("callback");
      LauncherConfig config =
          new LauncherConfig(
              nodeConfig,
              Set.copyOf(services),
              stateMachines,
              Optional.of(cause -> callbacks.execute(() -> onFatal.accept(cause))),
              nuRaftPeerMeta);
      boolean started = false;
      try {
        LaunchOptions options = new LaunchOptions(nuRaftGroup, meters, threads, etcd);
        RaftNode running = new RaftNode(new RaftLauncher(config, options), callbacks, this);
        started = true;
        return running;
      } finally {
        if (!started) {
          callbacks.close();
        }
      }
    }

    private Callbacks callbacks(String use) {
      return executor
          .map(Callbacks::on)
          .orElseGet(() -> Callbacks.onOwnThreads("raft-" + nodeId + "-" + use));
    }
  }
}
