package io.multiraft.node.group.replica;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import io.multiraft.node.group.apply.AppliedPosition;
import io.multiraft.node.group.apply.Applier;
import io.multiraft.node.group.apply.CorruptionChecker;
import io.multiraft.node.group.apply.StateHasher;
import io.multiraft.node.group.apply.WindowHash;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.group.snapshot.DurableSnapshots;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.RequestFrame;
import java.util.List;
import java.util.Map;

/**
 * The state machine side of a replica: applies committed entries and compares the resulting state
 * with that of the other members. Used on the group's event loop unless noted otherwise.
 */
final class AppliedState implements Applier.Outcome {
  /** Receives the progress of the state machine, on the event loop. */
  interface Listener {
    /**
     * All entries up to the index are applied; these are the commands among them and their results.
     */
    void applied(long index, List<CommittedEntry> commands, List<byte[]> results);

    /** A new, empty state machine is used from now on. */
    void replaced(StateMachine machine);

    /** The state machine was restored from a snapshot. */
    void restored(long index);

    /** Applying has stopped for good. */
    void failed(String why, Throwable cause);

    /** The state of this replica differs from that of the majority. */
    void diverged(String why);
  }

  private final RaftCore core;
  private final ReplicaExecutor executor;
  private final Listener listener;
  @Prefetched private final Applier applier;
  private final CorruptionChecker corruptionChecker;
  @Prefetched private final UsageCounters usage;
  private long appliedIndex;
  private long committedIndex;

  /** Whether committed entries are held back until they are durable. */
  private boolean awaitsSync;

  private boolean leaderCommitKnown;

  AppliedState(
      ReplicaHandle group,
      RaftCore core,
      DurableSnapshots saved,
      GroupEventLoop loop,
      ReplicaExecutor executor,
      ReplicaContext context,
      Listener listener) {
    this.core = core;
    this.executor = executor;
    this.listener = listener;
    this.usage = new UsageCounters(group.log().lastIndex(), loop);
    int groupId = group.groupId();
    this.applier =
        new Applier(
            group.toString(),
            () -> context.stateMachines().create(groupId),
            saved,
            group.log(),
            new StateHasher(context.limits().comparedEntries()),
            context.pools(),
            action -> loop.execute(group, action),
            this);
    this.corruptionChecker =
        new CorruptionChecker(
            groupId,
            group.serverId(),
            core,
            context.nodes().connections(),
            executor::execute,
            listener::diverged);
  }

  /** Any thread. */
  Applier applier() {
    return applier;
  }

  /** Counts writes and reads. Any thread. */
  UsageCounters usage() {
    return usage;
  }

  /** Index of the last applied entry. */
  long appliedIndex() {
    return appliedIndex;
  }

  /** Status fields that the state machine reports about itself. */
  Map<String, Object> stateMachineStatus() {
    return applier.standing();
  }

  /**
   * Whether the state machine has been applying one batch for so long that new commands are
   * refused. Any thread.
   */
  boolean isStuck() {
    return applier.applyingNanos() > WorkerPools.STUCK_NANOS;
  }

  /**
   * Applies the entries that were committed before the restart.
   *
   * @param readable true for a founding member: no client can have read newer state elsewhere
   */
  void start(boolean readable) {
    long committed = core.commitIndex();
    if (committed > 0 || readable) {
      applier.readableFrom(committed);
    }
    committed(committed);
  }

  /** Applies entries up to this index. */
  void committed(long index) {
    committedIndex = index;
    // After a loss of power, a state on disk must not be ahead of the log on disk.
    awaitsSync = applier.isOnDisk() && index > core.durableIndex();
    applier.committed(awaitsSync ? core.durableIndex() : index);
  }

  /** Applies committed entries that had to become durable on this node first. */
  void durable() {
    if (awaitsSync) {
      committed(committedIndex);
    }
  }

  /**
   * Reports the leader's commit index: a joining member serves reads once it has applied that far.
   */
  void leaderCommitted(long leaderCommitIndex) {
    if (!leaderCommitKnown) {
      leaderCommitKnown = true;
      applier.readableFrom(leaderCommitIndex);
    }
  }

  /** Handles a state comparison request of another member; returns false for any other request. */
  boolean tryHandle(RequestFrame request, Responder responder) {
    switch (request.type()) {
      case STATE_HASH_REQUEST -> corruptionChecker.onHashRequest(request, responder);
      case STATE_DIFFERS_REQUEST -> corruptionChecker.onMismatchReport(request, responder);
      default -> {
        return false;
      }
    }
    return true;
  }

  @Override
  public void applied(long index, List<CommittedEntry> commands, List<byte[]> results) {
    appliedIndex = index;
    core.applied(appliedIndex);
    usage.applied(commands);
    listener.applied(appliedIndex, commands, results);
  }

  @Override
  public void replaced(StateMachine machine) {
    listener.replaced(machine);
  }

  @Override
  public void restored(AppliedPosition now) {
    appliedIndex = now.index();
    core.applied(appliedIndex);
    listener.restored(appliedIndex);
  }

  @Override
  public void commitStateOnDisk(long index) {
    executor.execute(() -> core.commitStateOnDisk(index, executor.stepNanos()));
  }

  @Override
  public void hashed(WindowHash window) {
    corruptionChecker.onWindowApplied(window);
  }

  @Override
  public void failed(String why, Throwable cause) {
    listener.failed(why, cause);
  }

  void stop() {
    applier.stop();
  }
}
