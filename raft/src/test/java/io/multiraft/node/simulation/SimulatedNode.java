package io.multiraft.node.simulation;

import io.multiraft.node.NodeConfig;
import io.multiraft.node.RaftServer;
import io.multiraft.node.SnapshotConfig;
import io.multiraft.node.TestLimits;
import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.group.manager.GroupHost;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.group.manager.NodeDisk;
import io.multiraft.node.group.manager.PeeringConfig;
import io.multiraft.node.group.replica.ReplicaInspector;
import io.multiraft.node.log.LogDriver;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.log.NodeLogConfig;
import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.record.LifecycleRecord;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.log.snapshot.StoredSnapshot;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.port.PeerMeta;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.TrustedProxies;
import io.multiraft.node.port.shared.ConnectionAttributes;
import io.multiraft.node.port.shared.ConnectionDrain;
import io.multiraft.node.port.shared.PortMetrics;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.raft.Boot;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.AppendResponseContext;
import io.multiraft.node.wire.Frame;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.ResponseFrame;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A machine with a disk, and the process of a node on it, while it runs. */
final class SimulatedNode implements SimulatedNetwork.Listener, SimulatedDrive.Disk {
  static final int ELECTION_TIMEOUT_MILLIS = 300;
  private static final int HEARTBEAT_MILLIS = 60;
  static final int REQUEST_TIMEOUT_MILLIS = 1_000;
  static final int LOOPS = 2;
  private static final int SEGMENT_BYTES = 16 << 10;
  static final long MAX_LOG_BYTES = 4 * SEGMENT_BYTES;
  static final long MAX_PENDING_LOG_BYTES = 1 << 20;
  private static final long CACHE_BYTES = 512;
  private static final long RESERVE_BYTES = 1 << 20;
  private static final SnapshotConfig SNAPSHOTS =
      new SnapshotConfig(30, 1 << 20, 8, 1 << 20, 2, 2, 2);
  private static final Path DIRECTORY = Path.of("/data");

  /** What the whole simulation knows, and wants to know. */
  interface Environment {
    World world();

    Counts counts();

    SimulatedNetwork network();

    Invariants invariants();

    Promises promises();

    /** Whether the processes that run now have the disks that peers must believe. */
    boolean mayTalk(SimulatedNode from, int to);

    /** Every group that was ever made. */
    Iterable<Integer> groupIds();

    PortMetrics metrics();

    default int requestTimeoutMillis() {
      return REQUEST_TIMEOUT_MILLIS;
    }

    /** So little with bursts that leaders wait for room. */
    default int maxPendingBytesPerPeer() {
      return world().hasBursts() ? 128 << 10 : PortLimits.DEFAULT.maxPendingBytesPerPeer();
    }

    default long maxLogBytes() {
      return MAX_LOG_BYTES;
    }

    default long maxPendingLogBytes() {
      return MAX_PENDING_LOG_BYTES;
    }

    /** Whether a frame that a node sends is lost, and nothing else on its connection. */
    default boolean isLost(Frame frame) {
      return false;
    }

    /** Whether the group's state machine on this node keeps its state on disk. */
    default boolean keepsStateOnDisk(int groupId, int nodeId) {
      return world().hasStatesOnDisk() && (groupId + nodeId) % 3 != 0;
    }

    /** The process of a node ended in a way that it has not been asked for. */
    void died(SimulatedNode node);

    /** A member has failed for good, because its state was damaged. */
    default void stateLost(int groupId, int serverId) {
      throw new Violation("server " + serverId + " of group " + groupId + " has lost its state");
    }
  }

  /** Something that waits for a process that may end. */
  interface Waiter {
    void processGone();
  }

  /** One life of the process. */
  private static final class NodeProcess {
    private final SimulatedLoop.Turns turns = new SimulatedLoop.Turns();
    private final Set<Waiter> waiters = new LinkedHashSet<>();
    private final List<Channel> accepted = new ArrayList<>();
    private List<SimulatedLoop> loops;
    private SimulatedDrive drive;
    private SimulatedWorkers workers;
    private NodeIdentity identity;
    private NodeLog log;
    private SnapshotStore snapshots;
    private GroupHost host;
    private int nextLoop;
  }

  private final int id;
  private final Environment environment;
  private final World world;
  private final NodeClock clock;
  private SimulatedFiles files = new SimulatedFiles();
  private NodeProcess process;
  private int life;
  private UUID incarnation;
  private long pausedUntilNanos;
  private long hangsUntilNanos;
  private double slowness = 1;
  private boolean losesPowerAfterWrite;
  private boolean distrusted;
  private boolean damaged;
  private final Set<Integer> removed = new HashSet<>();
  private final Set<Integer> spoiled = new HashSet<>();

  /** By group id, the life in which its state was damaged, until a later one has recovered it. */
  private final Map<Integer, Integer> damagedStates = new HashMap<>();

  /** By group id, the end of the batch at which its machine threw last. */
  private final Map<Integer, Long> threwAt = new HashMap<>();

  SimulatedNode(int id, Environment environment) {
    this.id = id;
    this.environment = environment;
    this.world = environment.world();
    this.clock = new NodeClock(world, 1 + world.random().nextLong(1_000_000_000_000L));
  }

  int id() {
    return id;
  }

  String endpoint() {
    return "node-" + id + ":" + (1_000 + id);
  }

  static int idOf(String host) {
    return Integer.parseInt(host.substring(host.indexOf('-') + 1));
  }

  NodeClock clock() {
    return clock;
  }

  int life() {
    return life;
  }

  boolean isUp() {
    return process != null;
  }

  GroupManager groups() {
    return process.host.manager();
  }

  SimulatedWorkers workers() {
    return process.workers;
  }

  NodeRef ref() {
    return new NodeRef(id, incarnation);
  }

  long bootNumber() {
    return process.identity.bootNumber();
  }

  /** Starts the process; false if it does not start. */
  boolean start() throws IOException {
    life++;
    NodeProcess starting = new NodeProcess();
    starting.workers = new SimulatedWorkers(world, () -> checkPower(starting));
    starting.drive = new SimulatedDrive(world, clock, this);
    starting.loops =
        java.util.stream.IntStream.range(0, LOOPS)
            .mapToObj(
                i ->
                    new SimulatedLoop(
                        world, clock, starting.turns, this::pausedNanos, this::afterTurn))
            .toList();
    try {
      starting.identity = NodeIdentity.open(files, DIRECTORY, id, this::newIncarnation);
      incarnation = starting.identity.incarnation();
      starting.log =
          openLog(files, starting.identity, starting.drive, failure -> fatal(starting, failure));
      replaceIfSomethingFailed(starting.log);
      starting.snapshots = SnapshotStore.open(files, DIRECTORY, 0);
      starting.snapshots.retain(starting.log.recovered().groupIdsWithFiles());
    } catch (SimulatedFiles.PowerCut e) {
      files = files.afterPowerCut(world.random());
      return false;
    }
    if (!distrusted) {
      checkRecovered(starting.log, starting.snapshots);
    }
    process = starting;
    files.onOpen(file -> checkOpened(starting, file));
    environment.network().listen(id, this);
    SplittableRandom random = world.random().split();
    starting.host =
        new GroupHost(
            config(),
            new NodeDisk(starting.identity, starting.log, starting.snapshots),
            new Transport(starting),
            new PeeringConfig(Optional.empty(), environment.metrics(), false, 0, PeerMeta.NONE),
            this::machine,
            starting.workers,
            () -> generator(random));
    world.trace(
        id,
        () ->
            "starts, boot %d, incarnation %s"
                .formatted(starting.identity.bootNumber(), starting.identity.incarnation()));
    return true;
  }

  /** Only a state on disk reads one entry on its event loop, when it is opened. */
  private void checkOpened(NodeProcess running, Path file) {
    if (file.startsWith(logDirectory())
        && running.loops.stream().anyMatch(SimulatedLoop::inEventLoop)) {
      boolean resumes =
          StackWalker.getInstance()
              .walk(calls -> calls.anyMatch(call -> call.getMethodName().equals("resumeAt")));
      world.require(resumes, "node %s reads its log on an event loop", id);
    }
  }

  private static RandomGenerator generator(SplittableRandom random) {
    return random.split();
  }

  private UUID newIncarnation() {
    return new UUID(world.random().nextLong(), world.random().nextLong());
  }

  /** A node could serve its other groups; the operator of this simulation replaces whole nodes. */
  private void replaceIfSomethingFailed(NodeLog log) {
    for (LifecycleRecord.GroupFailed failed : log.recovered().failedGroups().values()) {
      if (!isSpoiled(failed.groupId(), failed.reason())) {
        throw new LogDamagedException(DIRECTORY, 0, failed.reason());
      }
    }
  }

  /** A member that says so has noticed that its state is not what it should be. */
  private boolean isSpoiled(int groupId, Object why) {
    return spoiled.contains(groupId) && why.toString().contains("differs from the majority");
  }

  /** The state of a group's member here is not what its log says any more; no read shows it. */
  void spoil(int groupId) {
    spoiled.add(groupId);
    ((Registers) groups().byId(groupId).orElseThrow().stateMachine()).spoil();
  }

  /** Changes a bit in the group's newest snapshot, if it has one. */
  void damageSnapshot(int groupId) {
    Optional<Path> file =
        process.snapshots.newest(groupId).map(StoredSnapshot::path).filter(this::exists);
    if (file.isPresent()) {
      byte[] bytes = files.bytes(file.get()).clone();
      bytes[world.random().nextInt(bytes.length)] ^= (byte) (1 << world.random().nextInt(8));
      files.setBytes(file.get(), bytes);
      damagedStates.put(groupId, life);
      environment.counts().add(Rule.SNAPSHOT_DAMAGED);
      world.trace(id, () -> "a bit of " + file.get() + " changes");
    }
  }

  /** Cuts the power and deletes the group's state on disk; returns false if it has none. */
  boolean loseStateOnDisk(int groupId) {
    if (!environment.keepsStateOnDisk(groupId, id)) {
      return false;
    }
    Path data = process.snapshots.stateDirectory(groupId).data();
    losePower();
    if (exists(data)) {
      try {
        files.deleteDirectory(data);
        files.syncDirectory(data.getParent());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      damagedStates.put(groupId, life);
      environment.counts().add(Rule.STATE_ON_DISK_LOST);
      world.trace(id, () -> data + " is lost");
    }
    return true;
  }

  private boolean exists(Path file) {
    try {
      return files.exists(file);
    } catch (IOException e) {
      return false; // nor does its directory
    }
  }

  /**
   * Whether the member has failed because its state was damaged. Once it has started after that
   * damage, it has no such excuse: it must keep what it has recovered from.
   */
  private boolean hasLostState(RaftServer member, Optional<?> failure) {
    Integer damagedLife = damagedStates.get(member.groupId());
    if (damagedLife == null) {
      return distrusted
          && world.damagesStates()
          && isUnrecovered(failure); // an old copy may have the damage
    }
    if (isUnrecovered(failure)) {
      environment.stateLost(member.groupId(), member.status().serverId());
      return true;
    }
    if (life > damagedLife && member.status().appliedIndex() > 0) {
      damagedStates.remove(member.groupId());
    }
    return false;
  }

  private static boolean isUnrecovered(Optional<?> failure) {
    return failure.filter(why -> why.toString().startsWith("no readable snapshot")).isPresent();
  }

  /** The group's machine throws soon, unless it has done so and got no further. */
  void makeStateMachineThrow(int groupId) {
    Registers machine = (Registers) groups().byId(groupId).orElseThrow().stateMachine();
    if (machine.lastIndex() > threwAt.getOrDefault(groupId, 0L) && !spoiled.contains(groupId)) {
      machine.throwNext(
          index -> {
            threwAt.put(groupId, index);
            environment.counts().add(Rule.MACHINE_THREW);
            world.trace(id, () -> "the machine of group " + groupId + " throws");
          });
    }
  }

  /** Little space is left on the disk, or enough again. */
  void shortOfSpace(boolean isShort) {
    files.usableBytes(isShort ? RESERVE_BYTES / 2 : Long.MAX_VALUE / 2);
  }

  /** A durable snapshot holds what it covers, also where the log that it replaces was not reset. */
  private void checkRecovered(NodeLog log, SnapshotStore snapshots) {
    log.recovered()
        .groups()
        .forEach(
            group -> {
              world.addToHash(group.hardState().term());
              environment
                  .promises()
                  .recovered(
                      new Promises.ServerId(
                          group.creation().groupId(), group.creation().selfServerId()),
                      group.hardState(),
                      Math.max(
                          group.log().lastIndex(),
                          snapshots.all(group.creation().groupId()).stream()
                              .filter(SimulatedNode::isReadable)
                              .mapToLong(StoredSnapshot::index)
                              .max()
                              .orElse(0)));
            });
  }

  private static boolean isReadable(StoredSnapshot snapshot) {
    try {
      return snapshot.meta().index() == snapshot.index();
    } catch (IOException e) {
      return false;
    }
  }

  private NodeConfig config() {
    return new NodeConfig(
            DIRECTORY,
            id,
            "node-" + id,
            new InetSocketAddress(0),
            endpoint(),
            Optional.empty(),
            "default",
            TrustedProxies.NONE,
            true,
            Optional.empty(),
            ELECTION_TIMEOUT_MILLIS,
            HEARTBEAT_MILLIS,
            1_000,
            environment.requestTimeoutMillis(),
            LOOPS,
            1,
            SNAPSHOTS,
            limits())
        .withLeaseReads(world.trustsClocks());
  }

  private PortLimits limits() {
    return TestLimits.withMaxPendingBytesPerPeer(environment.maxPendingBytesPerPeer());
  }

  private Registers machine(int groupId) {
    Registers.Witness witness =
        (index, term, command) -> {
          try {
            environment.invariants().applied(id, groupId, index, term, command);
          } catch (Violation e) {
            world.fail(e);
          }
        };
    return environment.keepsStateOnDisk(groupId, id)
        ? new DiskRegisters(witness, files, index -> openedState(groupId, index))
        : new Registers(witness);
  }

  private void openedState(int groupId, long index) {
    world.trace(id, () -> "group %d: its state on disk ends at %d".formatted(groupId, index));
    if (index > 0) {
      environment.counts().add(Rule.STATE_ON_DISK_CONTINUED);
    }
  }

  /** The log cannot go on: the process ends at once, as the real one does. */
  private void fatal(NodeProcess dying, Throwable failure) {
    if (dying != process) {
      return;
    }
    world.trace(id, () -> "ends itself: " + failure.getMessage());
    boolean power = failure.getCause() instanceof SimulatedFiles.PowerCut;
    // A failed sync may have dropped what was in the page cache.
    if (power || world.random().nextBoolean()) {
      losePower();
    } else {
      kill();
    }
    environment.died(this);
  }

  /** The process ends between two instructions; what it wrote is in the page cache. */
  void kill() {
    end(false);
    files = files.afterKill();
  }

  /** The machine loses its power: of what was not synced anything may be lost. */
  void losePower() {
    end(true);
    files = files.afterPowerCut(world.random());
  }

  private void end(boolean powerLost) {
    world.trace(id, () -> powerLost ? "loses power" : "is killed");
    NodeProcess ended = process;
    process = null;
    ended.loops.forEach(SimulatedLoop::end);
    ended.drive.end();
    ended.workers.end();
    environment.network().gone(id, powerLost);
    pausedUntilNanos = 0;
    hangsUntilNanos = 0;
    slowness = 1;
    losesPowerAfterWrite = false;
    List.copyOf(ended.waiters).forEach(Waiter::processGone);
  }

  /** Stops as on SIGTERM, but gives each step a fixed time, in which it may not finish. */
  void stopCleanly() {
    NodeProcess stopping = process;
    stopping.host.manager().beginHandover(Long.MAX_VALUE).transferLeaderships();
    long third = ELECTION_TIMEOUT_MILLIS * World.MILLI / 3;
    afterInThisProcess(third, () -> ConnectionDrain.finishCommands(stopping.accepted));
    afterInThisProcess(2 * third, () -> ConnectionDrain.goAway(stopping.accepted));
    afterInThisProcess(3 * third, () -> stop(stopping));
  }

  private void afterInThisProcess(long nanos, Runnable step) {
    NodeProcess current = process;
    world.after(
        nanos,
        () -> {
          if (process == current) {
            step.run();
          }
        });
  }

  /** Members first, then the log, which notes the clean end. */
  private void stop(NodeProcess stopping) {
    stopping
        .host
        .manager()
        .stop()
        .thenRun(
            () ->
                world.after(
                    1,
                    () -> {
                      if (process == stopping) {
                        stopping.log.close();
                        if (process == stopping) {
                          kill();
                          environment.died(this);
                        }
                      }
                    }));
  }

  /** The disk is gone and another one is there. */
  void replaceDisk() {
    files = new SimulatedFiles();
    incarnation = newIncarnation(); // nobody's, until the process has made its own
    removed.clear();
    spoiled.clear();
    damagedStates.clear();
    distrusted = false;
    damaged = false;
  }

  /** The disk is an old copy: nobody may believe this node any more. */
  void distrust() {
    distrusted = true;
    removed.clear();
  }

  /** The disk does not say what was written to it. */
  void damage() {
    damaged = true;
  }

  boolean isDamaged() {
    return damaged;
  }

  boolean isTrusted() {
    return !distrusted;
  }

  /** The removal of a group is durable here. */
  void removed(int groupId) {
    removed.add(groupId);
  }

  boolean hasRemoved(int groupId) {
    return removed.contains(groupId);
  }

  /** What this node will know of another one's boots whatever happens to it. */
  Optional<LifecycleRecord.PeerSeen> durablySeen(NodeRef other) throws IOException {
    SimulatedFiles copy = files.copy().afterPowerCut(new SplittableRandom(1));
    try (NodeIdentity identity = NodeIdentity.open(copy, DIRECTORY, id, this::newIncarnation)) {
      NodeLog log = openLog(copy, identity, new SimulatedDrive(world, clock, this), failure -> {});
      return Optional.ofNullable(log.recovered().peers().get(other.incarnation()));
    } catch (LogDamagedException e) {
      Violation.require(damaged, "node %s would find damage where none is: %s", id, e);
      return Optional.empty(); // it will not start with this disk
    }
  }

  /** Starts so often that the log is read, but not so that anything is said. */
  static Boot startWithoutServing(SimulatedFiles files, SimulatedNode node, int times)
      throws IOException {
    Boot last = null;
    for (int left = times; left > 0; left--) {
      try (NodeIdentity identity =
          NodeIdentity.open(files, DIRECTORY, node.id, node::newIncarnation)) {
        SimulatedDrive drive = new SimulatedDrive(node.world, node.clock, node);
        node.openLog(files, identity, drive, failure -> {});
        last = identity.boots().get(0);
      }
    }
    return last;
  }

  private NodeLog openLog(
      SimulatedFiles files, NodeIdentity identity, LogDriver drive, Consumer<Throwable> onFatal)
      throws IOException {
    NodeLogConfig config =
        new NodeLogConfig(
            identity,
            SEGMENT_BYTES,
            environment.maxPendingLogBytes(),
            8 * CACHE_BYTES, // an eighth of it is for followers
            4 * CACHE_BYTES,
            environment.maxLogBytes(),
            RESERVE_BYTES);
    return NodeLog.open(files, DIRECTORY, config, drive, onFatal);
  }

  /** A copy of the disk as it is now. */
  SimulatedFiles copyOfDisk() {
    return files.copyAsDurable();
  }

  void restoreDisk(SimulatedFiles copy) {
    files = copy;
    damaged = false;
  }

  SimulatedFiles disk() {
    return files;
  }

  Path logDirectory() {
    return DIRECTORY.resolve("wal");
  }

  void pause(long nanos) {
    pausedUntilNanos = Math.max(pausedUntilNanos, world.nowNanos() + nanos);
  }

  private long pausedNanos() {
    return pausedUntilNanos - world.nowNanos();
  }

  void hangSyncs(long nanos) {
    hangsUntilNanos = world.nowNanos() + nanos;
  }

  void slowDisk(double factor) {
    slowness = factor;
  }

  void losePowerAfterNextWrite() {
    losesPowerAfterWrite = true;
  }

  /** All troubles of this machine are over. */
  void heal() {
    pausedUntilNanos = 0;
    hangsUntilNanos = 0;
    slowness = 1;
    losesPowerAfterWrite = false;
    shortOfSpace(false);
    clock.drift(1);
    if (process != null) {
      process.loops.forEach(SimulatedLoop::clockChanged);
    }
  }

  void clockChanged() {
    if (process != null) {
      process.loops.forEach(SimulatedLoop::clockChanged);
    }
  }

  void await(Waiter waiter) {
    process.waiters.add(waiter);
  }

  void stopWaiting(Waiter waiter) {
    if (process != null) {
      process.waiters.remove(waiter);
    }
  }

  boolean hasUnansweredCalls() {
    return process != null && !process.waiters.isEmpty();
  }

  boolean countsHeldBackBytes() {
    return process != null
        && groups().statuses().stream()
            .flatMap(status -> groups().byId(status.groupId()).stream())
            .anyMatch(member -> ReplicaInspector.heldBackBytes(member) != 0);
  }

  /** What touched the disk may have been the moment at which the power went. */
  private void checkPower(NodeProcess running) {
    if (process == running && files.isOff()) {
      losePower();
      environment.died(this);
    }
  }

  private void afterTurn() {
    checkPower(process);
    if (process != null && process.host != null) {
      for (int groupId : environment.groupIds()) {
        process.host.manager().byId(groupId).ifPresent(this::checkMember);
      }
    }
  }

  private void checkMember(RaftServer member) {
    if (distrusted && member.status().members().size() == 1) {
      return; // it has no peers that could refuse it
    }
    Optional<?> failure = ReplicaInspector.failure(member);
    Violation.require(
        hasLostState(member, failure)
            || failure.isEmpty()
            || isSpoiled(member.groupId(), failure.get())
            || files.isBroken(),
        "group %s on node %s has failed: %s",
        member.groupId(),
        id,
        failure);
    Violation.require(
        !removed.contains(member.groupId()),
        "group %s is back on node %s, where it was removed",
        member.groupId(),
        id);
    if (member.stateMachine() instanceof DiskRegisters machine) {
      long durableIndex = ReplicaInspector.core(member).durableIndex();
      Violation.require(
          machine.lastIndex() <= durableIndex,
          "the state of group %s on the disk of node %s has entry %s, the log there ends at %s",
          member.groupId(),
          id,
          machine.lastIndex(),
          durableIndex);
    }
    if (ReplicaInspector.heldBackBytes(member) > 0) {
      environment.counts().add(Rule.WRITE_HELD_BACK);
    }
    environment.invariants().check(id, life, member);
  }

  @Override
  public double slowness() {
    return slowness;
  }

  @Override
  public long hangsNanos() {
    return Math.max(hangsUntilNanos, pausedUntilNanos) - world.nowNanos();
  }

  @Override
  public void written() {
    if (losesPowerAfterWrite && process != null) {
      environment.counts().add(Rule.POWER_LOST_BETWEEN_WRITE_AND_SYNC);
      losePower();
      environment.died(this);
    }
  }

  @Override
  public SimulatedLoop loopForConnection() {
    return process.loops.get(process.nextLoop++ % LOOPS);
  }

  @Override
  public ChannelHandler initializer() {
    NodeProcess accepting = process;
    return new ChannelInitializer<Channel>() {
      @Override
      protected void initChannel(Channel channel) {
        channel.attr(ConnectionAttributes.IDENTITY).set(new Identity.PlainText(true));
        accepting.host.peering().install(channel.pipeline());
        accepting.accepted.add(channel);
        channel.closeFuture().addListener(closed -> accepting.accepted.remove(channel));
      }
    };
  }

  @Override
  public void made(Channel channel) {
    String last = channel.pipeline().lastContext().name();
    int peer = SimulatedConnection.nodeAt(channel);
    Witness witness = new Witness(peer, environment.mayTalk(this, peer));
    channel.pipeline().addBefore(last, "witness", witness);
  }

  /** Sees every frame that leaves. */
  private final class Witness extends ChannelOutboundHandlerAdapter {
    private final int peer;
    private final boolean mayTalk;

    /**
     * @param mayTalk whether both processes may be believed for as long as the connection lasts
     */
    Witness(int peer, boolean mayTalk) {
      this.peer = peer;
      this.mayTalk = mayTalk;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
        throws Exception {
      if (message instanceof Frame frame) {
        leaves(frame);
        if (environment.isLost(frame)) {
          promise.setSuccess();
          return;
        }
      }
      super.write(context, message, promise);
    }

    private void leaves(Frame frame) {
      world.trace(id, () -> "says " + frame);
      boolean greeting =
          frame.type() == MessageType.PING_REQUEST || frame.type() == MessageType.PING_RESPONSE;
      world.require(
          greeting || mayTalk,
          "nodes %s and %s talk although one has an old disk: %s",
          id,
          peer,
          frame);
      try {
        environment.promises().recordFrame(frame);
      } catch (Violation e) {
        world.fail(e); // thrown, it would end the connection and nothing else
      }
      if (frame instanceof ResponseFrame response && response.isRefusal()) {
        environment.counts().add(Rule.FRAME_FOR_REMOVED_GROUP);
      }
      if (frame instanceof ResponseFrame response
          && Arrays.equals(response.context(), new AppendResponseContext.TellCommits().toBytes())) {
        environment.counts().add(Rule.COMMITS_ASKED_FOR);
      }
    }
  }

  private final class Transport implements NodeTransport {
    private final NodeProcess of;

    Transport(NodeProcess of) {
      this.of = of;
    }

    @Override
    public List<EventLoop> eachLoop() {
      return List.copyOf(of.loops);
    }

    @Override
    public EventLoop nextLoop() {
      return of.loops.get(of.nextLoop++ % LOOPS);
    }

    @Override
    public long nanoTime() {
      return clock.nanoTime();
    }

    @Override
    public Future<Channel> connect(
        EventLoop loop, String host, int port, ChannelHandler initializer) {
      Promise<Channel> connected = loop.newPromise();
      environment.network().connect(id, (SimulatedLoop) loop, idOf(host), initializer, connected);
      return connected;
    }

    @Override
    public void close() {
      // the loops end with the process
    }
  }
}
