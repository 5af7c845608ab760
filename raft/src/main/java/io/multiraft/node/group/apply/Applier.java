package io.multiraft.node.group.apply;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.DescribedState;
import io.multiraft.node.RaftException;
import io.multiraft.node.StateMachine;
import io.multiraft.node.group.loop.FatalErrors;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.LogRead;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.RaftLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a group's state machine outside the event loop, one task at a time: a batch of committed
 * entries, a snapshot, or a restore. After an exception the state machine is replaced: a new one is
 * restored from the newest snapshot and applies the log after it. Repeated exceptions without
 * progress stop the replica. Used on the group's event loop; only tasks run elsewhere.
 */
public final class Applier {
  private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

  /** Number of exceptions without progress after which the replica stops. */
  static final int MAX_CONSECUTIVE_FAILURES = 3;

  /** With more committed entries to apply, the state machine {@link #isBehind}. */
  static final int MAX_BACKLOG_ENTRIES = 1_000;

  /** Receives results on the event loop. */
  public interface Outcome {
    /** Entries up to the index are applied; these are the commands among them and their results. */
    void applied(long index, List<CommittedEntry> commands, List<byte[]> results);

    /** A new, empty state machine is used from now on. */
    void replaced(StateMachine machine);

    /** The state machine was restored at this position. */
    void restored(AppliedPosition now);

    /** The state on disk ends at this index, which now counts as committed. */
    void commitStateOnDisk(long index);

    /** A window of entries is applied, and its hash can be compared. */
    void hashed(WindowHash window);

    /** The state machine cannot continue; nothing more is applied. */
    void failed(String why, Throwable cause);
  }

  private final String name;
  @Prefetched private final CurrentStateMachine current;
  private final StateRecovery recovery;
  private final AppliedPosition beginning;
  private final StateSource saved;
  private final RaftLog log;
  @Prefetched private final StateHasher hash;
  private final WorkerPools pools;
  private final Consumer<Runnable> loop;
  private final Outcome outcome;
  @Prefetched private final BatchApplier batches;
  @Prefetched private final QuickBatches quick = new QuickBatches();
  @Prefetched private final ApplyRate rate = new ApplyRate();

  /** Start of the batch being applied, 0 if none. */
  private volatile long applyingSinceNanos;

  @Prefetched private final ApplyCursor applied = new ApplyCursor();
  private boolean isOnDisk;
  private long commitIndex;
  private SnapshotCallback snapshotCallback;

  /** Whether the callback wants no snapshot, only a durable state on disk. */
  private boolean onlySync;

  private boolean busy;
  private volatile boolean stopped;
  private int consecutiveFailures;

  /**
   * Index that the current task reaches if it succeeds. A task that reads entries sets it itself.
   */
  private long attemptingIndex;

  /** Highest target index of a task that threw. */
  private long failedAtIndex;

  /**
   * @param name of the group, for messages
   * @param factory creates empty state machines
   * @param saved restores new state machines
   * @param hash hashes results and state
   * @param loop runs actions on the group's event loop
   */
  public Applier(
      String name,
      Supplier<StateMachine> factory,
      StateSource saved,
      RaftLog log,
      StateHasher hash,
      WorkerPools pools,
      Consumer<Runnable> loop,
      Outcome outcome) {
    this.name = name;
    this.beginning = saved.beginning();
    this.saved = saved;
    this.log = log;
    this.hash = hash;
    this.pools = pools;
    this.loop = loop;
    this.outcome = outcome;
    this.current = new CurrentStateMachine(name, factory, saved, pools);
    this.recovery = new StateRecovery(saved);
    this.batches = new BatchApplier(log, hash, pools.nanoTime());
    begin();
  }

  /** A new state machine has applied nothing. */
  private void begin() {
    applied.set(beginning);
    isOnDisk = current.disk().isPresent();
    recovery.begin(isOnDisk);
  }

  /** Whether the state machine keeps its state on disk. */
  public boolean isOnDisk() {
    return isOnDisk;
  }

  /** The current state machine. Any thread. */
  public StateMachine machine() {
    return current.machine();
  }

  /**
   * The current state machine, if it may serve reads. Any thread.
   *
   * @throws RaftException while a new state machine catches up with the previous one
   */
  public StateMachine restoredMachine() {
    return current.readable().machine();
  }

  /** Runs a query, and keeps the state machine open until it returns. Any thread. */
  public <T> T read(Function<? super StateMachine, ? extends T> query) {
    return current.read(query);
  }

  /** Status fields that the state machine reports about itself; none before it is open. */
  public Map<String, Object> standing() {
    return current.machine() instanceof DescribedState machine && !(isOnDisk && isRecovering())
        ? machine.standing()
        : Map.of();
  }

  /** The position of the state machine. */
  AppliedPosition applied() {
    return applied.position();
  }

  /** The index of the last applied entry. */
  public long appliedIndex() {
    return applied.index();
  }

  /** Whether a new command would wait for a restore, or for many entries before it. */
  public boolean isBehind() {
    return isRecovering() || commitIndex - applied.index() > MAX_BACKLOG_ENTRIES;
  }

  /** Whether the state machine has yet to be opened or restored. */
  private boolean isRecovering() {
    return recovery.snapshot().isPresent() || recovery.mustOpen();
  }

  /** How many commands it applies in this time, at its recent speed. Any thread. */
  public long commandsIn(long nanos) {
    return rate.commandsIn(nanos);
  }

  /** How long the current batch has been running, 0 if none. Any thread. */
  public long applyingNanos() {
    long since = applyingSinceNanos;
    return since == 0 ? 0 : pools.nanoTime().getAsLong() - since;
  }

  /** Serves reads once this index is applied; only the first call has an effect. */
  public void readableFrom(long index) {
    current.readableFrom(index);
    if (!isRecovering()) { // the position may still be that of the previous state machine
      current.reached(applied.index());
    }
  }

  /** Applies entries up to this index. */
  public void committed(long index) {
    commitIndex = Math.max(commitIndex, index);
    next();
  }

  /** Continues after the state on disk without waiting for the group to commit that again. */
  public void commitStateOnDisk() {
    recovery.onDisk().ifPresent(point -> outcome.commitStateOnDisk(point.index()));
  }

  /** Restores the newest snapshot, which is ahead of the state machine. */
  public void restore() {
    recovery.findSnapshot();
    next();
  }

  /** Takes a snapshot before the next batch; one at a time. */
  public void snapshot(SnapshotCallback taker) {
    request(taker, false);
  }

  /** Makes the state on disk durable before the next batch, instead of a snapshot. */
  public void sync(SnapshotCallback taker) {
    request(taker, true);
  }

  private void request(SnapshotCallback taker, boolean syncs) {
    if (snapshotCallback != null) {
      throw new IllegalStateException("a snapshot of " + name + " is already in progress");
    }
    snapshotCallback = taker;
    onlySync = syncs;
    if (stopped) {
      failSnapshot(name + " has stopped");
    } else {
      next();
    }
  }

  /** Stops, and closes the state machine once it is idle. */
  public void stop() {
    if (!stopped) {
      stopped = true;
      failSnapshot(name + " has stopped");
      if (!busy) {
        current.close();
      }
    }
  }

  private void next() {
    if (busy || stopped) {
      return;
    }
    if (recovery.isImpossible()) {
      String orState = isOnDisk ? " or state on disk" : "";
      fail("no readable snapshot" + orState + ", and the log does not start at index 1", null);
    } else if (recovery.snapshot().isPresent()) {
      restore(recovery.snapshot().get());
    } else if (recovery.mustOpen()) {
      open(current.disk().orElseThrow());
    } else if (recovery.onDisk().isPresent()) {
      resume(recovery.onDisk().get());
    } else if (snapshotCallback != null) {
      takeSnapshot(snapshotCallback);
    } else if (isOnDisk && current.disk().orElseThrow().needsSync()) {
      syncAfterRestore(current.disk().orElseThrow());
    } else if (applied.index() < commitIndex) {
      if (applied.index() + 1 < log.firstIndex()) {
        restore(); // the next entries were compacted
      } else {
        applySlice();
      }
    }
  }

  private void restore(AppliedPosition point) {
    attemptingIndex = point.index() + 1;
    if (current.disk().filter(DiskState::isUsed).isPresent()) {
      replaceMachine(); // the next one begins with an empty directory
    }
    StateMachineRef empty = current.ref();
    run(
        empty.disk().map(disk -> disk.afterPredecessor(pools.restores())).orElse(pools.restores()),
        () -> {
          if (stopped) { // while it waited for a thread
            return point;
          } else if (empty.disk().isPresent()) {
            empty.disk().get().restore(point, saved);
          } else {
            saved.restore(point, empty.machine());
          }
          return point;
        },
        this::continueAfter);
  }

  private void open(DiskState disk) {
    attemptingIndex = 1;
    boolean canRebuild = saved.newest().isPresent();
    run(
        disk.afterPredecessor(pools.stateLifecycle()),
        () -> stopped ? 0 : disk.open(canRebuild),
        index -> {
          if (!recovery.opened(index)) {
            LOG.info("{}: the log does not continue the state on disk at index {}", name, index);
          }
        });
  }

  /** Continues after the state on disk, once that is known to be committed. */
  private void resume(AppliedPosition point) {
    if (point.index() <= commitIndex) {
      busy = true;
      loop.accept(() -> finished(null, null, nothing -> continueAfter(point)));
    }
  }

  private void continueAfter(AppliedPosition point) {
    recovery.reached(point);
    applied.set(point);
    current.reached(point.index());
    hash.restart(point.index());
    outcome.restored(point);
  }

  private void syncAfterRestore(DiskState disk) {
    long index = applied.index();
    applyingSinceNanos = pools.nanoTime().getAsLong();
    run(
        pools.stateSyncs(),
        () -> {
          disk.sync(index);
          return null;
        },
        nothing -> {});
  }

  private void takeSnapshot(SnapshotCallback taker) {
    StateMachineRef from = current.ref();
    AppliedPosition point = applied();
    boolean syncs = onlySync;
    attemptingIndex = point.index() + 1;
    if (isOnDisk()) {
      applyingSinceNanos = pools.nanoTime().getAsLong(); // a sync that hangs must be noticed, too
    }
    run(
        isOnDisk ? pools.stateSyncs() : pools.apply(),
        () -> {
          if (from.disk().isPresent()) {
            from.disk().get().sync(point.index());
          }
          return syncs ? null : from.snapshot();
        },
        snapshot -> {
          snapshotCallback = null;
          if (syncs) {
            taker.onSynced(point);
          } else {
            taker.onSnapshot(point, snapshot);
          }
        });
  }

  private void applySlice() {
    long first = applied.index() + 1;
    List<LogEntry> slice = batches.cached(first, commitIndex);
    if (slice.isEmpty()) {
      applyFromDisk(first);
      return;
    }
    long last = applied.index() + slice.size();
    List<CommittedEntry> commands = BatchApplier.commands(first, slice);
    if (commands.isEmpty() && !hash.isEnd(last)) {
      busy = true;
      loop.accept(() -> finished(null, null, nothing -> applied(slice, commands, List.of())));
      return;
    }
    StateMachineRef to = current.ref();
    attemptingIndex = last;
    long began = pools.nanoTime().getAsLong();
    applyingSinceNanos = began;
    if (applyIfQuick(to, slice, commands)) {
      return;
    }
    run(
        pools.apply(),
        () -> batches.apply(to, last, commands, pools.nanoTime().getAsLong()),
        results -> batchApplied(slice, commands, results, nanosSince(began)));
  }

  /** One task reads and applies, so the groups that wait for a worker do not fill the heap. */
  private void applyFromDisk(long first) {
    LogRead read = batches.prepareRead(first, commitIndex);
    StateMachineRef to = current.ref();
    applyingSinceNanos = pools.nanoTime().getAsLong();
    run(pools.apply(), () -> readAndApply(read, first, to), Runnable::run);
  }

  /**
   * On a worker; returns what follows on the loop. Committed entries stay valid if the log changes.
   */
  private Runnable readAndApply(LogRead read, long first, StateMachineRef to) {
    List<LogEntry> slice;
    List<CommittedEntry> commands;
    try {
      slice = read.readSlice(pools.nanoTime());
      commands = BatchApplier.commands(first, slice);
    } catch (RuntimeException e) { // a new state machine would not help
      return () -> {
        if (!read.isStale()) {
          throw e;
        }
      };
    }
    attemptingIndex = first + slice.size() - 1;
    List<byte[]> results =
        batches.apply(to, attemptingIndex, commands, pools.nanoTime().getAsLong());
    long began = applyingSinceNanos;
    return () -> batchApplied(slice, commands, results, nanosSince(began));
  }

  private long nanosSince(long beganNanos) {
    return pools.nanoTime().getAsLong() - beganNanos;
  }

  /** Applies a quick batch at once; returns false if a worker has to apply it. */
  private boolean applyIfQuick(
      StateMachineRef to, List<LogEntry> slice, List<CommittedEntry> commands) {
    List<byte[]> results;
    try {
      if (!quick.allow(to, commands)) {
        return false;
      }
      results = batches.apply(to, applied.index() + slice.size(), commands, applyingSinceNanos);
    } catch (Throwable t) {
      Throwable cause = FatalErrors.rethrowIfFatal(t);
      busy = true;
      loop.accept(() -> finished(null, cause, nothing -> {}));
      return true;
    } finally {
      Thread.interrupted(); // left by the state machine; it would close the files of other groups
    }
    applyingSinceNanos = 0;
    quick.took(batches.lastNanos());
    batchApplied(slice, commands, results, batches.lastNanos());
    if (applied.index() < commitIndex) {
      loop.accept(this::next); // after other groups
    }
    return true;
  }

  private void batchApplied(
      List<LogEntry> slice,
      List<CommittedEntry> commands,
      List<byte[]> results,
      long elapsedNanos) {
    rate.applied(commands.size(), batches.lastNanos(), elapsedNanos);
    batches.adjustSize(commands.size());
    WindowHash window = batches.lastWindow(); // first: the outcome may start the next batch
    applied(slice, commands, results);
    if (window != null) {
      outcome.hashed(window);
    }
  }

  private void applied(List<LogEntry> slice, List<CommittedEntry> commands, List<byte[]> results) {
    applied.advance(slice);
    current.reached(applied.index());
    if (applied.index() >= failedAtIndex) {
      consecutiveFailures = 0;
    }
    outcome.applied(applied.index(), commands, results);
  }

  private <T> void run(Executor pool, Callable<T> task, Consumer<T> done) {
    busy = true;
    pool.execute(
        () -> {
          T result = null;
          Throwable thrown = null;
          try {
            result = task.call();
          } catch (Throwable t) {
            thrown = FatalErrors.rethrowIfFatal(t);
          }
          if (stopped && isOnDisk) { // the loop may have ended, and the files must not stay locked
            applyingSinceNanos = 0;
            close(result);
            return;
          }
          T known = result;
          Throwable cause = thrown;
          loop.accept(() -> finished(known, cause, done));
        });
  }

  private <T> void finished(T result, Throwable thrown, Consumer<T> done) {
    busy = false;
    applyingSinceNanos = 0;
    if (stopped) {
      close(result);
    } else if (thrown instanceof DiskState.SyncFailedException) {
      fail(thrown.getMessage(), thrown.getCause()); // what a later sync reports is not reliable
    } else if (thrown instanceof StateSource.UnreadableSnapshotException) {
      LOG.warn("Skipping unreadable snapshot of {}: {}", name, thrown.getMessage());
      failSnapshot("a snapshot of " + name + " is unreadable");
      beginAnew();
    } else if (thrown != null) {
      rebuild(thrown);
    } else {
      done.accept(result);
      next();
    }
  }

  /** Closes the state machine after its last task, and the snapshot that this may have taken. */
  private void close(Object result) {
    try {
      if (result instanceof StateMachine.Snapshot snapshot) {
        snapshot.close();
      }
    } catch (RuntimeException e) {
      LOG.warn("Failed to close a snapshot of {}", name, e);
    }
    current.close();
  }

  private void fail(String why, Throwable cause) {
    stopped = true;
    failSnapshot(name + " has stopped");
    current.close();
    outcome.failed(why, cause);
  }

  private void rebuild(Throwable cause) {
    consecutiveFailures++;
    failedAtIndex = Math.max(failedAtIndex, attemptingIndex);
    failSnapshot("the state machine of " + name + " threw: " + cause);
    if (consecutiveFailures >= MAX_CONSECUTIVE_FAILURES) {
      fail(
          "the state machine threw %d times after index %d: %s"
              .formatted(consecutiveFailures, applied.index(), cause),
          cause);
      return;
    }
    LOG.warn(
        "State machine of {} threw after index {}; restoring a new one",
        name,
        applied.index(),
        cause);
    beginAnew();
  }

  private void beginAnew() {
    replaceMachine();
    begin();
    hash.restart(beginning.index());
    outcome.restored(beginning);
    next();
  }

  private void replaceMachine() {
    current.close();
    stopped = true; // nothing to close if the factory throws
    current.replace(applied.index());
    stopped = false;
    outcome.replaced(current.machine());
  }

  private void failSnapshot(String why) {
    SnapshotCallback taker = snapshotCallback;
    snapshotCallback = null;
    if (taker != null) {
      taker.onSnapshotFailed(why);
    }
  }
}
