package io.multiraft.node.group.manager;

import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.loop.FatalErrors;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.replica.Replica;
import io.multiraft.node.group.replica.ReplicaContext;
import io.multiraft.node.group.snapshot.DurableSnapshots;
import io.multiraft.node.group.storage.CustomLogStorage;
import io.multiraft.node.group.storage.CustomLogStorages;
import io.multiraft.node.log.Batch;
import io.multiraft.node.log.GroupLog;
import io.multiraft.node.log.MemberLog;
import io.multiraft.node.log.RecoveredState;
import io.multiraft.node.log.record.LifecycleRecord.GroupCreated;
import io.multiraft.node.log.record.LifecycleRecord.GroupFailed;
import io.multiraft.node.port.shared.RaftGroupDispatcher;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts new replicas and those found on disk. Used with the monitor of {@link GroupRegistry}. */
final class ReplicaStarter {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaStarter.class);

  private final GroupRegistry registry;
  private final CustomLogStorages customLogs;
  private final RaftGroupDispatcher dispatcher;
  private final Tombstones tombstones;
  private final ReplicaContext context;
  private final List<GroupEventLoop> loops;
  private final Supplier<RandomGenerator> random;

  ReplicaStarter(
      GroupRegistry registry,
      CustomLogStorages customLogs,
      RaftGroupDispatcher dispatcher,
      Tombstones tombstones,
      ReplicaContext context,
      List<GroupEventLoop> loops,
      Supplier<RandomGenerator> random) {
    this.registry = registry;
    this.customLogs = customLogs;
    this.dispatcher = dispatcher;
    this.tombstones = tombstones;
    this.context = context;
    this.loops = loops;
    this.random = random;
  }

  /** Restarts a recovered group, or lets it wait for its state machine. */
  void restartOrWait(RecoveredState.Group group) {
    int groupId = group.creation().groupId();
    if (context.stateMachines().knows(groupId) && customLogs.matches(group)) {
      restart(group);
    } else {
      addWaiting(group);
    }
  }

  private void addWaiting(RecoveredState.Group group) {
    registry.addWaiting(group);
    dispatcher.register(
        group.creation().groupId(), new UnstartedReplica(Optional.of(StoredSpec.of(group))));
  }

  /** Lets a replica that had failed before the start answer for its group. */
  void addFailed(GroupFailed failed) {
    dispatcher.register(
        failed.groupId(),
        new UnstartedReplica(failed.creation().map(made -> StoredSpec.of(made, made.uid()))));
  }

  void restart(RecoveredState.Group recovered) {
    GroupCreated made = recovered.creation();
    Optional<CustomLogStorage> own = customLogs.of(made.groupId());
    run(
        StoredSpec.of(recovered),
        made.selfServerId(),
        own.map(CustomLogStorage::hardState).orElse(recovered.hardState()),
        savedSnapshot(
            made.groupId(), own.isPresent() ? own.get().snapshot() : recovered.snapshot()),
        recovered.log());
  }

  /** Starts a new replica on the log of a stopped one. */
  void restart(Replica ended) {
    GroupLog groupLog = (GroupLog) ended.log();
    GroupSpec spec = ended.spec();
    run(
        spec,
        ended.serverId(),
        groupLog.hardState(),
        savedSnapshot(spec.groupId(), groupLog.snapshot()),
        groupLog);
  }

  private Optional<SnapshotMeta> savedSnapshot(int groupId, Optional<SnapshotMeta> known) {
    return DurableSnapshots.find(context.snapshots().store(), groupId, known);
  }

  private void run(
      GroupSpec spec,
      int serverId,
      HardState hardState,
      Optional<SnapshotMeta> snapshot,
      GroupLog groupLog) {
    GroupEventLoop loop = loops.get(spec.groupId() % loops.size());
    Optional<CustomLogStorage> own = customLogs.of(spec.groupId());
    MemberLog memberLog = own.isPresent() ? own.get() : groupLog;
    RaftCore core =
        new RaftCore(
            context.limits().raft(),
            serverId,
            spec.initialConfig(),
            snapshot,
            hardState,
            memberLog,
            random.get(),
            loop.nanoTime());
    Replica group =
        new Replica(
            spec, serverId, core, snapshot, memberLog, loop, context, this::recordDivergence);
    own.ifPresent(log -> log.onFailure(cause -> loop.execute(group, () -> group.crashed(cause))));
    registry.addRunning(group);
    context.feed().changed(spec.groupId()); // after the registration, which watchers read
    if (dispatcher.contains(spec.groupId())) {
      dispatcher.replace(spec.groupId(), group.requests()); // it was waiting for its state machine
    } else {
      dispatcher.register(spec.groupId(), group.requests());
    }
    group.lifecycle().start(spec.mode() == GroupSpec.Mode.BOOTSTRAP);
    registry.failure().ifPresent(failure -> group.lifecycle().nodeFailed(failure.getMessage()));
  }

  /** Records that a diverged replica must not run again. It has to be removed. */
  private void recordDivergence(Replica group, String why) {
    GroupSpec spec = group.spec();
    synchronized (registry) {
      if (registry.running(spec.groupId()) == group) {
        Optional<GroupCreated> creation =
            Optional.of(StoredSpec.toRecord(spec, group.serverId(), customLogs));
        context
            .log()
            .submit(
                new Batch(loops.get(0).eventLoop())
                    .add(new GroupFailed(spec.groupId(), creation, spec.uid(), why)));
      }
    }
  }

  /**
   * Adds the creation of a replica to a batch. When the batch is durable, the replica starts and
   * the result completes. If it cannot start, the result fails and the group waits for its state
   * machine.
   *
   * @param beginning the durable snapshot that the group starts from, if any
   * @param claimed released after the start
   * @param whenDurable collects actions to run when the batch is durable
   */
  CompletableFuture<AddResult> create(
      GroupSpec spec,
      Optional<SnapshotMeta> beginning,
      CompletableFuture<Void> claimed,
      Batch batch,
      List<Runnable> whenDurable) {
    int serverId =
        spec.mode() == GroupSpec.Mode.JOIN
            ? spec.joinServerId()
            : spec.memberOn(context.self().nodeId()).orElseThrow().serverId();
    CompletableFuture<AddResult> result = new CompletableFuture<>();
    GroupCreated creation = StoredSpec.toRecord(spec, serverId, customLogs);
    GroupLog groupLog = context.log().create(creation);
    if (beginning.isPresent()) {
      SnapshotMeta meta = beginning.get();
      groupLog.reset(meta);
      groupLog.stage(new HardState(meta.term(), HardState.NO_VOTE, meta.index()));
    }
    batch.add(groupLog);
    claimed.exceptionally(
        failure -> {
          result.completeExceptionally(failure);
          return null;
        });
    whenDurable.add(
        () -> {
          if (claimed.isDone()) { // the node has failed
            return;
          }
          try {
            synchronized (registry) {
              tombstones.forgetMember(spec.groupId());
              run(spec, serverId, groupLog.hardState(), beginning, groupLog);
              registry.release(spec.groupId(), claimed);
            }
          } catch (Throwable e) { // still start the others of the batch
            FatalErrors.rethrowIfFatal(e);
            LOG.error("Failed to start group {}; it waits to be added again", spec.groupId(), e);
            synchronized (registry) {
              addWaiting(
                  new RecoveredState.Group(
                      creation, spec.uid(), groupLog.hardState(), beginning, groupLog));
              registry.release(spec.groupId(), claimed);
            }
            result.completeExceptionally(e);
            claimed.complete(null);
            return;
          }
          LOG.info(
              "Created group {} ({}/{}) with server id {} and {} members{}",
              spec.groupId(),
              spec.namespace(),
              spec.name(),
              serverId,
              spec.members().size(),
              beginning
                  .map(meta -> ", restored from a backup at index " + meta.index())
                  .orElse(""));
          result.complete(new AddResult.Created(spec.groupId()));
          claimed.complete(null);
        });
    return result;
  }
}
