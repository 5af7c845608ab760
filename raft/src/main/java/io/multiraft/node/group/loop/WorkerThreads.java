package io.multiraft.node.group.loop;

import io.multiraft.node.RaftException;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Worker threads that apply entries, and a few for long tasks and for reading the log. Stuck
 * threads are replaced.
 */
public final class WorkerThreads implements Workers {
  private static final int MAX_STUCK_WORKERS = 16;
  private static final int LONG_TASK_THREADS = 2;
  private static final int LOG_READ_THREADS = 2;

  private final WorkerPool apply;
  private final WorkerPool longTasks;
  private final WorkerPool logReads;
  private final Consumer<Throwable> onFatal;

  /**
   * Starts the threads.
   *
   * @param applyThreads number of threads that apply entries
   * @param factories returns what creates the threads of a pool, given its name
   * @param onFatal receives errors after which the process must end
   */
  public WorkerThreads(
      int applyThreads, Function<String, ThreadFactory> factories, Consumer<Throwable> onFatal) {
    this.onFatal = onFatal;
    this.apply = pool("apply", applyThreads, factories);
    this.longTasks = pool("snapshots", LONG_TASK_THREADS, factories);
    this.logReads = pool("log-reader", LOG_READ_THREADS, factories);
  }

  private WorkerPool pool(String name, int threads, Function<String, ThreadFactory> factories) {
    return new WorkerPool(
        name, factories.apply(name), threads, MAX_STUCK_WORKERS, WorkerPools.STUCK_NANOS, onFatal);
  }

  @Override
  public Executor apply() {
    return apply;
  }

  @Override
  public Executor queries() {
    return task -> {
      if (!apply.tryExecute(task)) {
        throw new RaftException(RaftException.Reason.STOPPED, "the node was closed");
      }
    };
  }

  @Override
  public Executor longTasks() {
    return longTasks;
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
    apply.replaceStuck(nowNanos);
    longTasks.replaceStuck(nowNanos);
    logReads.replaceStuck(nowNanos);
  }

  @Override
  public void fatal(Throwable thrown) {
    onFatal.accept(thrown);
  }

  @Override
  public void close() {
    apply.close();
    longTasks.close();
    logReads.close();
  }
}
