package io.multiraft.node.group.loop;

import io.multiraft.node.RaftException;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Worker threads that apply entries, and others for queries, long tasks, restores, states on disk
 * and reading the log. Stuck threads are replaced.
 */
public final class WorkerThreads implements Workers {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerThreads.class);
  private static final int MAX_STUCK_WORKERS = 16;
  private static final int MAX_SNAPSHOT_WRITERS = 16;

  /** So that large snapshots that are being written leave threads for transfers. */
  static final int EXTRA_LONG_TASK_THREADS = 2;

  private static final Duration RESERVED_TASKS_WAIT = Duration.ofSeconds(1);
  private static final int LOG_READ_THREADS = 2;
  private static final Executor CALLER = Runnable::run;

  private final List<WorkerPool> pools = new ArrayList<>();
  private final WorkerPool apply;
  private final Executor applyInBatches;
  private final WorkerPool queries;
  private final WorkerPool longTasks;
  private final Executor restores;
  private final Executor stateSyncs;
  private final Executor stateLifecycle;
  private final WorkerPool logReads;
  private final Consumer<Throwable> onFatal;

  /** Reserved tasks that have not ended. Guarded by this. */
  private int reserved;

  /**
   * Starts the threads.
   *
   * @param applyThreads number of threads that apply entries, and that a group's queries may use
   * @param snapshotWriters how many snapshots are written at a time
   * @param loops pass on their tasks for state machines in batches
   * @param factories returns what creates the threads of a pool, given its name
   * @param onFatal receives errors after which the process must end
   */
  public WorkerThreads(
      int applyThreads,
      int snapshotWriters,
      List<EventLoop> loops,
      Function<String, ThreadFactory> factories,
      Consumer<Throwable> onFatal) {
    this.onFatal = onFatal;
    this.apply = pool("apply", applyThreads, factories);
    this.applyInBatches = new BatchingExecutor(loops, apply::executeAll);
    this.queries = pool("query", applyThreads + 1, factories); // one is left for other groups
    int longTaskThreads = Math.min(snapshotWriters, MAX_SNAPSHOT_WRITERS) + EXTRA_LONG_TASK_THREADS;
    this.longTasks = pool("snapshots", longTaskThreads, factories);
    this.restores = pool("restore", 0, factories).growingTo(longTaskThreads);
    // most nodes have no state machine on disk
    this.stateSyncs = pool("state-sync", 0, factories).growingTo(STATE_THREADS);
    WorkerPool lifecycle = pool("state-lifecycle", 0, factories);
    Executor growing = lifecycle.growingTo(STATE_THREADS);
    this.stateLifecycle = task -> (lifecycle.isClosed() ? CALLER : growing).execute(task);
    this.logReads = pool("log-reader", LOG_READ_THREADS, factories);
  }

  private WorkerPool pool(String name, int threads, Function<String, ThreadFactory> factories) {
    WorkerPool pool =
        new WorkerPool(
            name,
            factories.apply(name),
            threads,
            MAX_STUCK_WORKERS,
            WorkerPools.STUCK_NANOS,
            onFatal);
    pools.add(pool);
    return pool;
  }

  @Override
  public Executor apply() {
    return applyInBatches;
  }

  @Override
  public synchronized Executor reserve() {
    reserved++;
    return this::executeReserved;
  }

  private void executeReserved(Runnable task) {
    apply.execute(
        () -> {
          task.run();
          reservedEnded();
        });
  }

  private synchronized void reservedEnded() {
    if (--reserved == 0) {
      notifyAll();
    }
  }

  private synchronized void awaitReserved(Duration wait) {
    long leftNanos = wait.toNanos();
    long deadlineNanos = System.nanoTime() + leftNanos;
    try {
      for (; reserved > 0 && leftNanos > 0; leftNanos = deadlineNanos - System.nanoTime()) {
        TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (reserved > 0) {
      LOG.warn("Timed out closing {} state machines", reserved);
    }
  }

  @Override
  public Executor queries() {
    return task -> {
      if (!queries.tryExecute(task)) {
        throw new RaftException(RaftException.Reason.STOPPED, "the node was closed");
      }
    };
  }

  @Override
  public Executor longTasks() {
    return longTasks;
  }

  @Override
  public Executor restores() {
    return restores;
  }

  @Override
  public Executor stateSyncs() {
    return stateSyncs;
  }

  @Override
  public Executor stateLifecycle() {
    return stateLifecycle;
  }

  @Override
  public Executor logReads() {
    return logReads;
  }

  @Override
  public void replaceStuck() {
    replaceStuck(System.nanoTime()); // not comparable with the clock of the event loops
  }

  void replaceStuck(long nowNanos) {
    pools.forEach(pool -> pool.replaceStuck(nowNanos));
  }

  @Override
  public void fatal(Throwable thrown) {
    onFatal.accept(thrown);
  }

  @Override
  public void close() {
    close(RESERVED_TASKS_WAIT);
  }

  void close(Duration wait) {
    awaitReserved(wait);
    pools.forEach(WorkerPool::close);
  }
}
