package io.multiraft.node.group.manager;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.LogStorage;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.ChangeFeed;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.Refusal;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.group.loop.FatalErrors;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.quiesce.RefusedNode;
import io.multiraft.node.group.replica.Replica;
import io.multiraft.node.group.replica.ReplicaContext;
import io.multiraft.node.group.storage.CustomLogStorages;
import io.multiraft.node.log.Batch;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.log.PinnedSegment;
import io.multiraft.node.log.RecoveredState;
import io.multiraft.node.port.shared.ClientRules;
import io.multiraft.node.port.shared.RaftGroupDispatcher;
import io.multiraft.node.wire.ResultCode;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, finds and removes the groups of a node. Changes are decided one at a time under a lock
 * and take effect once they are durable; lookups take no lock. Thread-safe.
 */
public final class GroupManager {
  private static final Logger LOG = LoggerFactory.getLogger(GroupManager.class);

  private final NodeLog log;
  private final ReplicaContext context;
  private final Executor executor;

  /** The loop of the executor. */
  private final GroupEventLoop loop;

  private final List<EventLoop> eventLoops;

  private final Tombstones tombstones;
  private final CustomLogStorages customLogs = new CustomLogStorages();

  /** Its monitor guards all changes. */
  private final GroupRegistry registry;

  private final GroupAdmission admission;
  private final ReplicaStarter starter;
  private final ReplicaRemover remover;
  private final GroupRestorer restorer;
  private final OwnerChanger ownerChanger;
  private final UnsafeRecovery unsafeRecovery;
  private final EmbeddedGroupStarter embeddedStarter;
  private final TransferQueue transfers;
  private final Drain drain;

  GroupManager(
      RecoveredState recovered,
      RaftGroupDispatcher dispatcher,
      Tombstones tombstones,
      ReplicaContext context,
      List<GroupEventLoop> loops,
      Supplier<RandomGenerator> random) {
    this.log = context.log();
    this.tombstones = tombstones;
    this.context = context;
    this.loop = loops.get(0);
    this.eventLoops = loops.stream().map(GroupEventLoop::eventLoop).toList();
    this.executor = loop.eventLoop();
    registry = new GroupRegistry(tombstones, recovered.highestGroupIdSeen());
    admission = new GroupAdmission(context.self(), context.stateMachines(), tombstones, customLogs);
    starter =
        new ReplicaStarter(registry, customLogs, dispatcher, tombstones, context, loops, random);
    remover = new ReplicaRemover(registry, customLogs, dispatcher, tombstones, context, executor);
    restorer = new GroupRestorer(registry, admission, starter, context, executor);
    ownerChanger = new OwnerChanger(registry, log, executor);
    unsafeRecovery = new UnsafeRecovery(registry, context, starter, executor);
    embeddedStarter = new EmbeddedGroupStarter(registry, customLogs, this::resume, this::add);
    transfers = new TransferQueue(loop, context.limits().raft());
    drain = new Drain(registry, loop, transfers, context.limits().raft());
  }

  /** Starts the groups found on disk. If that throws, the earlier ones run. */
  void startRecovered(RecoveredState recovered) {
    synchronized (registry) {
      recovered.groups().forEach(starter::restartOrWait);
    }
    recovered
        .failedGroups()
        .values()
        .forEach(
            failed -> {
              LOG.error(
                  "Group {} has failed on this node and must be removed: {}",
                  failed.groupId(),
                  failed.reason());
              starter.addFailed(failed);
              feed().changed(failed.groupId());
            });
    log.onPinnedSegment(this::unpinSegment);
  }

  /** Lets the log delete a segment that only this group still needs. On the log's thread. */
  private void unpinSegment(PinnedSegment held) {
    Replica group = registry.running(held.groupId());
    if (group != null) {
      LOG.debug("Log segment cannot be deleted because of {}: {}", group, held);
      group.unpinSegment(held);
    }
  }

  /** Creates groups or members with a single write; the results have the order of the specs. */
  public CompletableFuture<List<AddResult>> add(List<GroupSpec> specs) {
    List<CompletableFuture<AddResult>> results = new ArrayList<>();
    Batch batch = new Batch(executor);
    List<Runnable> whenDurable = new ArrayList<>();
    synchronized (registry) {
      for (GroupSpec spec : specs) {
        results.add(addOne(spec, batch, whenDurable));
      }
      if (!whenDurable.isEmpty()) {
        log.submit(
            batch.onDurable(() -> loop.visit(whenDurable.iterator(), Runnable::run, () -> {})));
      }
    }
    return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
        .thenApply(all -> results.stream().map(CompletableFuture::join).toList());
  }

  private CompletableFuture<AddResult> addOne(
      GroupSpec spec, Batch batch, List<Runnable> whenDurable) {
    CompletableFuture<Void> before = registry.changeInProgress(spec.groupId());
    if (before != null) {
      return addAfter(before, spec);
    }
    Optional<GroupSpec> existing = registry.existing(spec.groupId());
    Optional<RefusedException> refusal = admission.refusal(spec, existing);
    if (refusal.isPresent()) {
      return CompletableFuture.completedFuture(new AddResult.Refused(refusal.get()));
    }
    if (existing.isPresent()) {
      try {
        resume(spec.groupId());
      } catch (RefusedException e) {
        return CompletableFuture.completedFuture(new AddResult.Refused(e));
      } catch (Throwable e) { // still create the others of the batch
        return CompletableFuture.failedFuture(FatalErrors.rethrowIfFatal(e));
      }
      return CompletableFuture.completedFuture(new AddResult.Existing(spec.groupId()));
    }
    if (context.snapshots().store().hasStrayFiles(spec.groupId())) {
      return addAfter(remover.deleteStrayFiles(spec.groupId()), spec);
    }
    CompletableFuture<Void> claimed = registry.claim(spec.groupId());
    return starter.create(spec, Optional.empty(), claimed, batch, whenDurable);
  }

  private CompletableFuture<AddResult> addAfter(CompletableFuture<Void> change, GroupSpec spec) {
    return change.thenCompose(made -> add(List.of(spec)).thenApply(again -> again.get(0)));
  }

  /**
   * Begins to receive a backup for a new group. The other members are created in mode join and
   * receive the state as a snapshot from this one.
   *
   * @param spec in mode bootstrap; this node must have the member with the lowest server id, so
   *     that two members never start from different backups
   * @throws RefusedException if the group cannot be created
   * @throws RaftException if too many snapshots are already being received
   */
  public GroupRestore restore(GroupSpec spec) {
    return restorer.restore(spec);
  }

  /** A group on disk that waits for its state machine. */
  public Optional<GroupSpec> waiting(int groupId) {
    return Optional.ofNullable(registry.waiting(groupId)).map(StoredSpec::of);
  }

  /** Ids of all groups that wait for their state machine, ascending. */
  public List<Integer> waiting() {
    return registry.waiting();
  }

  /**
   * Starts a group for the embedding program, which provides its state machine: resumes it if it is
   * on disk, or creates it. Completes when it runs; fails with {@link RefusedException} if the node
   * refuses it.
   *
   * @param uid owner of a new group
   * @param storage where the group keeps its log, empty for the node's log
   * @param newGroup describes the group; called only if it is not on disk
   */
  public CompletableFuture<RaftServer> start(
      int groupId,
      String uid,
      Optional<LogStorage> storage,
      Supplier<CompletableFuture<GroupSpec>> newGroup) {
    Optional<RaftException> failure = registry.failure();
    if (failure.isPresent()) {
      return CompletableFuture.failedFuture(failure.get());
    }
    return embeddedStarter.start(groupId, uid, storage, newGroup);
  }

  /** Completes when the group's pending change, if any, is durable; fails if the node has ended. */
  public CompletableFuture<Void> awaitChange(int groupId) {
    synchronized (registry) {
      if (registry.failure().isPresent()) {
        return CompletableFuture.failedFuture(registry.failure().get());
      }
      CompletableFuture<Void> change = registry.changeInProgress(groupId);
      return change == null ? CompletableFuture.completedFuture(null) : change.copy();
    }
  }

  /** The group's state machine can be made now: if the group waits for it, it begins to run. */
  private void resume(int groupId) {
    synchronized (registry) {
      if (registry.failure().isPresent()) { // while the program's storage was being opened
        throw registry.failure().get();
      }
      RecoveredState.Group recovered = registry.waiting(groupId);
      if (recovered == null) {
        return;
      }
      if (!customLogs.matches(recovered)) {
        throw new RefusedException(
            Refusal.OTHER_STORAGE,
            "group %d keeps its log %s"
                .formatted(
                    groupId,
                    CustomLogStorages.hasCustomLog(recovered.creation())
                        ? "in a storage of the program's own, which was not given"
                        : "with the node, and no other storage knows its votes"));
      }
      starter.restart(recovered); // first: if the factory throws, the group still waits
      registry.removeWaiting(groupId);
    }
  }

  /**
   * Removes a group from this node permanently, or with a server id only its replica. Completes
   * when the removal is durable, at once if it was already removed. Fails with {@link
   * RefusedException} if the group has another uid.
   */
  public CompletableFuture<Void> remove(int groupId, String uid, OptionalInt serverId) {
    return remover.remove(groupId, uid, serverId);
  }

  /** Whether the replica on this node has the server id and leads the group in this term. */
  boolean leads(int groupId, int serverId, long term) {
    Replica group = registry.running(groupId);
    return group != null && group.leads(serverId, term);
  }

  /**
   * Changes the owner of a group from the expected one to another. Completes when the change is
   * durable; fails with {@link RefusedException} if the group does not exist or has yet another
   * owner.
   */
  public CompletableFuture<Void> changeOwner(int groupId, String expectedUid, String newUid) {
    return ownerChanger.change(groupId, expectedUid, newUid);
  }

  /**
   * Makes the replica on this node the only member of its group, after most others were lost
   * permanently. Entries that only they had are lost, and they cannot rejoin. Completes when the
   * change is durable; fails with {@link RefusedException} while the group has a leader.
   *
   * @param configurationIndex index of the configuration that the caller has seen
   */
  public CompletableFuture<Void> recoverFromLocalReplica(
      int groupId, String uid, long configurationIndex) {
    return unsafeRecovery.recover(groupId, uid, configurationIndex);
  }

  /** Opens the newest durable snapshot of a group. */
  public CompletableFuture<Backup> openBackup(int groupId) {
    return context
        .snapshots()
        .store()
        .newest(groupId)
        .map(snapshot -> Backup.open(snapshot, context.pools().longTasks()))
        .orElseGet(
            () ->
                CompletableFuture.failedFuture(
                    new RefusedException(
                        Refusal.NOTHING_APPLIED, "group " + groupId + " has no snapshot yet")));
  }

  /** Finds a running group by its id. */
  public Optional<RaftServer> byId(int groupId) {
    Replica group = registry.running(groupId);
    return group == null ? Optional.empty() : Optional.of(group.server());
  }

  /** Finds a running group by the name of its resource. */
  public Optional<RaftServer> byName(String namespace, String name) {
    return registry.byName(namespace, name).map(Replica::server);
  }

  /** A group as needed for the authorization of clients. */
  Optional<ClientRules.KnownGroup> findForClients(int groupId) {
    return registry.findForClients(groupId);
  }

  /** Number of groups that run on this node. */
  public int count() {
    return registry.running().size();
  }

  /** Number of groups whose leader is on this node. */
  public long countLeaders() {
    return registry.running().stream().filter(Replica::isLeader).count();
  }

  /** Number of quiescent groups. */
  public long countQuiescent() {
    return registry.running().stream().filter(Replica::isQuiescent).count();
  }

  /** How many committed entries the slowest member on this node has not applied. */
  public long maxLag() {
    return registry.running().stream()
        .mapToLong(group -> group.server().lagEntries())
        .max()
        .orElse(0);
  }

  /** Status of a group, including failed ones that do not run. */
  public Optional<GroupStatus> status(int groupId) {
    return registry.status(groupId);
  }

  /** Status of all groups, by ascending id. */
  public List<GroupStatus> statuses() {
    return registry.statuses();
  }

  /** How much each group has to do on this node, by ascending id. */
  public List<GroupUsage> usage() {
    return registry.usage();
  }

  /** Whether the group was removed from this node. */
  public boolean isRemoved(int groupId) {
    return tombstones.hasGroup(groupId);
  }

  /** The highest group id ever used on this disk, -1 if none. */
  public int highestGroupIdSeen() {
    return registry.highestGroupIdSeen();
  }

  /** Changes of groups, for watchers. */
  public ChangeFeed feed() {
    return context.feed();
  }

  /** Those on which the groups run. */
  public List<EventLoop> eventLoops() {
    return eventLoops;
  }

  /**
   * Number of groups with data on this node: running, waiting, failed, or being created or removed.
   * Once the node is drained and this is 0, it stays 0.
   */
  public int countHeld() {
    return registry.countHeld();
  }

  /** Nodes refused because their disk was rolled back. */
  public List<RefusedNode> refusedNodes() {
    return context.nodes().watched().refusedNodes();
  }

  /** Whether the node refuses writes because its disk is nearly full. */
  public boolean isLowOnSpace() {
    return log.isLowOnSpace();
  }

  /** Whether the node is draining: it accepts no new groups. */
  public boolean draining() {
    synchronized (registry) {
      return admission.isDraining();
    }
  }

  /** Starts or ends draining. */
  public void setDraining(boolean on) {
    synchronized (registry) {
      admission.setDraining(on);
      if (on) {
        drain.begin();
      } else {
        drain.end();
      }
    }
  }

  /**
   * The node is about to stop: it drains, and its members refuse leaderships that others hand over.
   * Nodes that stop together would otherwise pass them back and forth.
   *
   * @param timeoutNanos the time for all transfers
   */
  public Handover beginHandover(long timeoutNanos) {
    synchronized (registry) {
      admission.setDraining(true);
      drain.stopRetries();
    }
    registry.running().forEach(Replica::refuseTransfers);
    return new Handover(registry, transfers, loop::nanoTime, timeoutNanos);
  }

  /**
   * The node cannot go on: all replicas fail, so that other nodes take over, and nothing can be
   * created or changed any more. Any thread.
   */
  public void failAll(String why) {
    registry.fail(new RaftException(RaftException.Reason.STOPPED, why));
    registry.running().forEach(group -> group.lifecycle().nodeFailed(why));
  }

  /** Closes custom log storages after the replicas have stopped. Blocks. */
  void closeLogs(long timeoutNanos) {
    customLogs.close(timeoutNanos);
  }

  /**
   * Stops all replicas; they run again after the next start. Completes after pending changes have
   * ended and the replicas they created have stopped.
   */
  public CompletableFuture<Void> stop() {
    return stopMembers()
        .thenCompose(stopped -> registry.allChangesInProgress())
        .thenCompose(ended -> stopMembers());
  }

  private CompletableFuture<Void> stopMembers() {
    return CompletableFuture.allOf(
        registry.running().stream()
            .map(group -> group.lifecycle().stop(ResultCode.UNKNOWN_GROUP))
            .toArray(CompletableFuture[]::new));
  }
}
