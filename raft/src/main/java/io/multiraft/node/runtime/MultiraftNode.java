package io.multiraft.node.runtime;

import io.micrometer.core.instrument.MeterRegistry;
import io.multiraft.node.NodeConfig;
import io.multiraft.node.client.ClientConfig;
import io.multiraft.node.client.RaftClient;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.group.loop.WorkerThreads;
import io.multiraft.node.group.manager.GroupHost;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.group.manager.Handover;
import io.multiraft.node.group.manager.NodeDisk;
import io.multiraft.node.group.manager.PeeringConfig;
import io.multiraft.node.log.LogDriver;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.log.NodeLogConfig;
import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.port.SocketTransport;
import io.multiraft.node.port.shared.PortMetrics;
import io.multiraft.node.port.shared.PortProtocols;
import io.multiraft.node.port.shared.PortRules;
import io.multiraft.node.port.shared.SharedPort;
import io.multiraft.node.port.shared.tls.NodeTls;
import io.multiraft.node.port.tls.PeerTls;
import io.multiraft.node.raft.NodeRef;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node. Starts identity, log, groups and port in this order and stops them in reverse.
 * Thread-safe.
 */
public final class MultiraftNode {
  private static final Logger LOG = LoggerFactory.getLogger(MultiraftNode.class);
  private static final int EXIT_FATAL = 70;
  private static final long TRANSFER_POLL_MILLIS = 50;
  private static final long MAX_DRAIN_MILLIS = 1_000;

  /** Disk space that snapshots leave free for the log. */
  private static final long SNAPSHOT_RESERVE_BYTES = 64L << 20;

  private interface Step {
    void run() throws Exception;
  }

  private final NodeConfig config;
  private final StateMachineFactory stateMachines;
  private final NodeServices services;
  private final NodeThreads threads;
  private final Consumer<Throwable> onFatal;
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final Deque<Step> closeSteps = new ArrayDeque<>();
  private final MeterRegistry registry;

  /** Not this object's monitor: a shutdown holds that while it waits for the event loops. */
  private final Object peerClientLock = new Object();

  private SocketTransport transport;
  private RaftClient peerClient;
  private Optional<NodeTls> tls = Optional.empty();
  private volatile GroupHost groups;
  private NodeMonitoring probes;
  private PortRules rules;
  private SharedPort port;
  private NodeRef self;
  private boolean stopped;

  /** For each step of draining the port; 0 if a start has failed, or a shutdown has no time. */
  private long drainMillis;

  private MultiraftNode(
      NodeConfig config,
      StateMachineFactory stateMachines,
      NodeServices services,
      NodeThreads threads,
      Consumer<Throwable> onFatal) {
    this.config = config;
    this.stateMachines = stateMachines;
    this.services = services;
    this.registry = services.protocols().meters();
    this.threads = threads;
    this.onFatal = onFatal;
  }

  /**
   * Starts a node whose fatal errors halt the process.
   *
   * @throws IOException as below
   */
  public static MultiraftNode start(
      NodeConfig config, StateMachineFactory stateMachines, NodeServices services)
      throws IOException {
    return start(
        config,
        stateMachines,
        services,
        NodeThreads.named(),
        MultiraftNode::halt,
        new NioFileLayer());
  }

  /**
   * Recovers the data directory, starts the groups and opens the port.
   *
   * @param stateMachines creates the groups' state machines
   * @param onFatal called when a sync has failed or the JVM is broken. If it returns, the node
   *     stops serving
   * @throws IOException if the data directory or the port cannot be used; with a message for the
   *     user
   */
  public static MultiraftNode start(
      NodeConfig config,
      StateMachineFactory stateMachines,
      NodeServices services,
      NodeThreads threads,
      Consumer<Throwable> onFatal,
      FileLayer files)
      throws IOException {
    return start(config, stateMachines, services, threads, onFatal, files, sockets -> sockets);
  }

  /**
   * Like the above.
   *
   * @param network returns the connections to other nodes, given those over sockets
   */
  public static MultiraftNode start(
      NodeConfig config,
      StateMachineFactory stateMachines,
      NodeServices services,
      NodeThreads threads,
      Consumer<Throwable> onFatal,
      FileLayer files,
      UnaryOperator<NodeTransport> network)
      throws IOException {
    MultiraftNode node = new MultiraftNode(config, stateMachines, services, threads, onFatal);
    try {
      node.start(files, network);
      return node;
    } catch (IOException | RuntimeException | Error e) {
      node.closeAll();
      throw e;
    }
  }

  private void start(FileLayer files, UnaryOperator<NodeTransport> network) throws IOException {
    NodeIdentity identity = NodeIdentity.open(files, config.dataDirectory(), config.nodeId());
    closeSteps.push(identity::close);
    closeSteps.push(registry::clear); // a program's registry outlives the node
    tls = startTls();
    transport =
        new SocketTransport(
            config.loopThreads(), threads.eventLoops(), threads.daemons("resolver"));
    closeSteps.push(transport::close);
    long recoveryStart = System.nanoTime();
    NodeLogConfig logConfig =
        NodeLogConfig.of(identity, config.maxLogBytes(), files.totalBytes(config.dataDirectory()));
    NodeLog log =
        NodeLog.open(
            files,
            config.dataDirectory(),
            logConfig,
            LogDriver.thread(threads.daemon("log-writer-" + identity.nodeId())),
            this::fail);
    closeSteps.push(log::close);
    LOG.info(
        "Node {} ({}), incarnation {}, boot {}: recovered {} groups in {} ms",
        identity.nodeId(),
        config.name(),
        identity.incarnation(),
        identity.bootNumber(),
        log.recovered().groups().size(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - recoveryStart));
    SnapshotStore snapshots =
        SnapshotStore.open(files, config.dataDirectory(), SNAPSHOT_RESERVE_BYTES);
    snapshots.retain(log.recovered().groupIdsWithFiles());
    PortMetrics portMetrics = new PortMetrics(registry);
    groups =
        new GroupHost(
            config,
            new NodeDisk(identity, log, snapshots),
            network.apply(transport),
            new PeeringConfig(
                tls,
                portMetrics,
                services.raftClients(),
                services.plainGroupId(),
                services.nuRaftPeerMeta()),
            stateMachines,
            new WorkerThreads(
                config.applyThreads(),
                config.snapshots().maxTakenAtOnce(),
                transport.eachLoop(),
                threads::daemons,
                this::fail),
            RandomGenerator::getDefault);
    closeSteps.push(groups::close);
    probes = new NodeMonitoring(groups, log, () -> failure().map(MultiraftNode::describe));
    NodeMetrics.bind(registry, groups, log, config.dataDirectory().toFile());
    openPort(identity, portMetrics);
    closeSteps.push(() -> peerClient().close()); // even if unused: none can be created later
    if (failure().isPresent()) { // it may not have reached the groups
      throw new IOException(describe(failure().get()), failure().get());
    }
  }

  /**
   * Something has failed after which nothing may be acknowledged any more. Unless the process ends,
   * all replicas stop, so that other nodes take over, and the probes say so.
   */
  private void fail(Throwable cause) {
    boolean first = failure.compareAndSet(null, cause);
    try {
      onFatal.accept(cause);
    } finally {
      if (first) {
        LOG.error("Node {} stops serving after a fatal error", config.nodeId(), cause);
        if (groups != null) {
          groups.manager().failAll(describe(cause));
        }
      }
    }
  }

  private static String describe(Throwable failure) {
    return "the node has failed: " + failure.getMessage();
  }

  private Optional<NodeTls> startTls() throws IOException {
    if (config.tls().isEmpty()) {
      return Optional.empty();
    }
    NodeTls tls =
        NodeTls.start(config.tls().get(), config.nodeId(), registry, threads::daemons, this::fail);
    closeSteps.push(tls::close);
    return Optional.of(tls);
  }

  private void openPort(NodeIdentity identity, PortMetrics portMetrics) throws IOException {
    self = new NodeRef(identity.nodeId(), identity.incarnation());
    NodeContext context =
        new NodeContext(
            config,
            self,
            identity.bootNumber(),
            groups.manager(),
            transport.loops(),
            tls.map(PeerTls.class::cast),
            probes,
            portMetrics,
            this::fail);
    PortProtocol http1 = services.protocols().http1().orElse(ProbeProtocol::new).start(context);
    closeSteps.push(http1::close);
    closeSteps.push(this::closePort);
    Consumer<ChannelPipeline> http2 = http2(context);
    rules =
        new PortRules(
            new PortProtocols(groups.peering()::install, http1::install, http2),
            config.trustedProxies(),
            tls,
            config.limits(),
            portMetrics);
    port = SharedPort.bind(config.listen(), transport, rules);
    if (tls.isEmpty()) {
      LOG.warn("TLS is disabled: no certificate is configured");
    }
    if (config.plaintextPeers()) {
      LOG.warn("Accepting Raft frames of all groups without TLS");
    }
    LOG.info("Listening on {}, advertised as {}", port.address(), config.advertise());
  }

  private void closePort() {
    if (port != null) {
      if (drainMillis > 0) {
        port.drain(drainMillis);
      }
      port.close();
    }
  }

  private Consumer<ChannelPipeline> http2(NodeContext context) throws IOException {
    if (services.protocols().http2().isEmpty()) {
      return PortProtocols.notOffered("http2-not-offered", context.metrics());
    }
    PortProtocol http2 = services.protocols().http2().get().start(context);
    closeSteps.push(http2::close);
    return http2::install;
  }

  /** Returns the address of the shared port. */
  public InetSocketAddress address() {
    return port.address();
  }

  /**
   * Opens another port for clients of one group. Close it before the node is shut down.
   *
   * @param group as {@code <group>.<namespace>}
   * @throws IOException if the address cannot be bound
   */
  public SharedPort listenForGroup(InetSocketAddress address, String group) throws IOException {
    return SharedPort.bindForGroup(address, transport, rules, group);
  }

  /** Returns the error after which the node has stopped serving; empty if there was none. */
  public Optional<Throwable> failure() {
    return Optional.ofNullable(failure.get());
  }

  /** Returns this node's id and incarnation. */
  public NodeRef self() {
    return self;
  }

  /** Returns a client for asking other nodes about their groups, with this node's certificate. */
  public RaftClient peerClient() {
    synchronized (peerClientLock) {
      if (peerClient == null) {
        ClientConfig asks = ClientConfig.of(List.of(config.advertise()));
        peerClient = RaftClient.on(transport, tls.map(asks::withTls).orElse(asks));
      }
      return peerClient;
    }
  }

  /** Returns the groups of this node. */
  public GroupManager groups() {
    return groups.manager();
  }

  /**
   * Transfers leaderships to other nodes for up to half of the timeout, then stops. Further calls
   * do nothing.
   *
   * @param timeoutMillis how long the shutdown may take
   */
  public synchronized void shutdown(long timeoutMillis) {
    if (stopped) {
      return;
    }
    stopped = true;
    LOG.info("Shutting down");
    probes.shuttingDown();
    boolean wasInterrupted = Thread.interrupted(); // it would end every wait at once
    transferLeaderships(timeoutMillis / 2);
    drainMillis = Math.min(MAX_DRAIN_MILLIS, timeoutMillis / 8);
    closeAll();
    LOG.info("Stopped");
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void transferLeaderships(long timeoutMillis) {
    Handover handover =
        groups.manager().beginHandover(TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    long before = handover.leaderships();
    try {
      while (handover.transferLeaderships()) {
        Thread.sleep(TRANSFER_POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (before > 0) {
      LOG.info(
          "Transferred {} of {} leaderships", Math.max(0, before - handover.leaderships()), before);
    }
  }

  private void closeAll() {
    while (!closeSteps.isEmpty()) {
      try {
        closeSteps.pop().run();
      } catch (Exception e) {
        LOG.warn("Error during shutdown", e);
      }
    }
  }

  /**
   * Halts the process at once. Called when acknowledged writes may not be durable or the JVM is
   * broken, so that nothing more may be acknowledged.
   */
  public static void halt(Throwable cause) {
    LOG.error("Fatal error, halting the process: {}", cause.toString(), cause);
    Runtime.getRuntime().halt(EXIT_FATAL);
  }
}
