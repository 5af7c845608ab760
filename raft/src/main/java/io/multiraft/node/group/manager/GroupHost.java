package io.multiraft.node.group.manager;

import io.multiraft.node.NodeConfig;
import io.multiraft.node.group.ChangeFeed;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.group.loop.Workers;
import io.multiraft.node.group.nuraft.NuRaftForwarding;
import io.multiraft.node.group.quiesce.NodeHealth;
import io.multiraft.node.group.quiesce.NodeLiveness;
import io.multiraft.node.group.quiesce.StaleDiskGuard;
import io.multiraft.node.group.replica.CatchUpWindows;
import io.multiraft.node.group.replica.Peers;
import io.multiraft.node.group.replica.ReplicaContext;
import io.multiraft.node.group.replica.ReplicaEvents;
import io.multiraft.node.group.replica.ReplicaLimits;
import io.multiraft.node.group.replica.TailReads;
import io.multiraft.node.group.snapshot.SnapshotResources;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.log.RecoveredState;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.port.shared.ClientRules;
import io.multiraft.node.port.shared.IncompleteMessages;
import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.port.shared.RaftGroupDispatcher;
import io.multiraft.node.port.shared.RaftPeering;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.core.RaftConfig;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.Hello;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates everything the groups of a node run on: event loops, worker threads, connections and the
 * group manager. Created after the log was recovered, and closed before the log.
 */
public final class GroupHost implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GroupHost.class);
  private static final long MAX_QUEUED_BYTES_PER_GROUP = 64L << 20;

  private static final int MAX_COMPARED_ENTRIES = 1_024;

  /** Waking up and quiescing again costs less than two rounds of heartbeats. */
  private static final int QUIESCE_AFTER_HEARTBEATS = 3;

  /** As documented for {@code NodeConfig.leaseReads}. */
  private static final int MAX_CLOCK_DRIFT_PERCENT = 5;

  private static final int WATCHDOG_MILLIS = 1_000;

  /** The next node in this process may use the same directory. */
  private static final long STATES_CLOSED_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long LOGS_CLOSED_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final List<GroupEventLoop> loops;
  private final LongSupplier clock;
  private final Workers workers;
  private final ReplicaEvents events = new ReplicaEvents();
  private final ScheduledFuture<?> watchdog;
  private final PeerConnections peers;
  private final PeerConnections snapshotPeers;
  private final NuRaftForwarding forwarding;
  private final RaftPeering peering;
  private final NodeLiveness nodes;
  private final GroupManager manager;
  private final SnapshotStore snapshots;

  /**
   * Starts all recovered groups. They connect to their peers at once; peers reach them once the
   * port is open.
   *
   * @param random creates random generators
   */
  public GroupHost(
      NodeConfig config,
      NodeDisk disk,
      NodeTransport transport,
      PeeringConfig peeringConfig,
      StateMachineFactory stateMachines,
      Workers workers,
      Supplier<RandomGenerator> random) {
    NodeIdentity identity = disk.identity();
    NodeLog log = disk.log();
    snapshots = disk.snapshots();
    snapshots.onNoSpace(log::deleteSpares);
    NodeRef self = new NodeRef(identity.nodeId(), identity.incarnation());
    RecoveredState recovered = log.recovered();
    long heartbeatNanos = TimeUnit.MILLISECONDS.toNanos(config.heartbeatMillis());
    clock = transport::nanoTime;
    loops =
        transport.eachLoop().stream()
            .map(loop -> new GroupEventLoop(loop, clock, log, heartbeatNanos, workers::fatal))
            .toList();
    var executor = loops.get(0).eventLoop();
    this.workers = workers;
    watchdog =
        loops
            .get(0)
            .scheduleWithFixedDelay(
                TimeUnit.MILLISECONDS.toNanos(WATCHDOG_MILLIS),
                () -> {
                  workers.replaceStuck();
                  log.checkSpace();
                  events.leaderChanges().logSummary();
                });
    Tombstones tombstones = new Tombstones(recovered);
    StaleDiskGuard register = new StaleDiskGuard(self, log, recovered.peers().values(), executor);
    FrameLimits frameLimits =
        new FrameLimits(config.limits().maxFrameBytes(), FrameLimits.DEFAULT.maxEntries());
    peering =
        new RaftPeering(
            new RaftGroupDispatcher(tombstones::resultFor, peeringConfig.plainGroupId()),
            Hello.of(self.nodeId(), self.incarnation(), identity.boots(), frameLimits),
            register,
            config.plaintextPeers(),
            peeringConfig.tls(),
            config.limits(),
            new IncompleteMessages("frame", config.limits()),
            peeringConfig.metrics(),
            new ClientRules(
                peeringConfig.clients(), id -> manager().findForClients(id), peeringConfig.tls()),
            peeringConfig.meta());
    peers = new PeerConnections(transport, peering, random);
    snapshotPeers = new PeerConnections(transport, peering, random);
    forwarding = new NuRaftForwarding(() -> new PeerConnections(transport, peering, random));
    Duration heartbeat = Duration.ofMillis(config.heartbeatMillis());
    // not Duration.multipliedBy, which loads BigDecimal and delays the start
    Duration quiescenceAfter = Duration.ofNanos(QUIESCE_AFTER_HEARTBEATS * heartbeatNanos);
    RaftConfig asked =
        RaftConfig.of(Duration.ofMillis(config.electionTimeoutMillis()), heartbeat)
            .withElectionTimeoutUpTo(Duration.ofMillis(config.longestElectionTimeoutMillis()))
            .withQuiescenceAfter(quiescenceAfter);
    RaftConfig raftConfig =
        config.leaseReads() ? asked.withLeaseReads(MAX_CLOCK_DRIFT_PERCENT) : asked;
    NodeHealth health = new NodeHealth(loops, log, clock, raftConfig.electionTimeoutNanos());
    nodes =
        new NodeLiveness(
            identity,
            raftConfig,
            peers,
            health,
            register,
            log::durableOffset,
            resting -> manager().leads(resting.groupId(), resting.leaderServerId(), resting.term()),
            loops);
    peering.dispatcher().registerNode(nodes);
    register.addListener(nodes::observeBoot);
    CatchUpWindows catchUp = new CatchUpWindows(raftConfig.limits().maxInFlightBytes(), clock);
    WorkerPools pools =
        new WorkerPools(
            workers.apply(),
            workers.queries(),
            workers.longTasks(),
            workers.restores(),
            workers.stateSyncs(),
            workers.stateLifecycle(),
            workers.logReads(),
            workers::reserve,
            clock);
    ReplicaContext context =
        new ReplicaContext(
            self,
            stateMachines,
            limits(config, raftConfig),
            log,
            new Peers(peers, forwarding, nodes, health, catchUp),
            pools,
            SnapshotResources.of(config.snapshots(), disk.snapshots(), snapshotPeers, pools),
            new TailReads(pools.logReads()),
            new AtomicLong(),
            new ChangeFeed(),
            events);
    manager = new GroupManager(recovered, peering.dispatcher(), tombstones, context, loops, random);
    try {
      manager.startRecovered(recovered);
    } catch (RuntimeException | Error e) { // of a state machine factory
      close();
      throw e;
    }
  }

  private static ReplicaLimits limits(NodeConfig config, RaftConfig raft) {
    return new ReplicaLimits(
        raft,
        TimeUnit.MILLISECONDS.toNanos(config.requestTimeoutMillis()),
        MAX_QUEUED_BYTES_PER_GROUP,
        Math.min(MAX_QUEUED_BYTES_PER_GROUP, config.limits().maxFrameBytes()),
        Math.min(MAX_COMPARED_ENTRIES, Math.max(1, config.snapshots().distanceEntries() / 2)),
        config.applyThreads());
  }

  public GroupManager manager() {
    return manager;
  }

  /** Handles incoming Raft connections. */
  public RaftPeering peering() {
    return peering;
  }

  /** Time since the last progress of the slowest event loop. */
  public long longestLoopSilenceNanos() {
    long now = clock.getAsLong();
    return loops.stream().mapToLong(loop -> now - loop.lastTurnNanos()).max().orElse(0);
  }

  /** Number of times a group exceeded its time slice on an event loop. */
  public long longSlices() {
    return loops.stream().mapToLong(GroupEventLoop::longSlices).sum();
  }

  /** What happened to replicas of this node. */
  public ReplicaEvents events() {
    return events;
  }

  /** Stops the groups and what they run on, except the event loops. */
  @Override
  public void close() {
    try {
      stopGroups();
      if (!snapshots.awaitStatesClosed(STATES_CLOSED_NANOS)) {
        LOG.warn("Timed out closing state machines that keep their state on disk");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    manager.failAll("the node was closed");
    loops.forEach(GroupEventLoop::refuseActionsWhenEnded);
    manager.closeLogs(LOGS_CLOSED_NANOS);
    nodes.close();
    peers.close();
    snapshotPeers.close();
    forwarding.close();
    watchdog.cancel(false);
    events.leaderChanges().logSummary();
    workers.close();
  }

  private void stopGroups() throws InterruptedException {
    try {
      manager.stop().get(5, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("Timed out stopping groups; shutting down", e);
    }
  }
}
