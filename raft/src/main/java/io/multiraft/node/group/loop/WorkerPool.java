package io.multiraft.node.group.loop;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Threads that run state machines. A thread that is stuck in a task is replaced, so that other
 * groups make progress; if the task returns after all, its thread ends. The number of replacements
 * is limited: beyond it tasks wait, and groups whose tasks wait too long refuse commands. Each
 * group has only a few tasks here at a time, which bounds the queue. Thread-safe.
 */
final class WorkerPool implements Executor, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerPool.class);

  @SuppressWarnings("UnnecessaryLambda") // known by its identity
  private static final Runnable END = () -> {};

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  /** A permit for each task. A blocking queue could not take several with one signal. */
  private final Semaphore available = new Semaphore(0);

  private final Set<Worker> workers = new LinkedHashSet<>();
  private final String name;
  private final ThreadFactory factory;
  private final int maxReplacements;
  private final long stuckNanos;
  private final Consumer<Throwable> onFatal;
  private int replaced;
  private volatile boolean closed;

  /**
   * @param name for the log
   * @param factory creates the threads, which should be daemons: a stuck state machine must not
   *     keep the process alive
   * @param threads number of threads
   * @param maxReplacements limit on additional threads that replace stuck ones
   * @param stuckNanos duration after which a task counts as stuck
   * @param onFatal receives exceptions that escape a task; the process must end
   */
  WorkerPool(
      String name,
      ThreadFactory factory,
      int threads,
      int maxReplacements,
      long stuckNanos,
      Consumer<Throwable> onFatal) {
    this.name = name;
    this.factory = factory;
    this.maxReplacements = maxReplacements;
    this.stuckNanos = stuckNanos;
    this.onFatal = onFatal;
    growTo(threads);
  }

  /** Starts threads until there are so many, besides stuck ones that were replaced. */
  private synchronized void growTo(int threads) {
    while (workers.size() < threads && !closed) {
      startWorker();
    }
  }

  private synchronized void startWorker() {
    Worker worker = new Worker();
    workers.add(worker);
    factory.newThread(worker).start();
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    available.release();
  }

  /**
   * Returns an executor for this pool that starts up to so many threads, as its tasks need them.
   */
  Executor growingTo(int maxThreads) {
    AtomicInteger pending = new AtomicInteger();
    return task -> {
      growTo(Math.min(maxThreads, pending.incrementAndGet()));
      execute(
          () -> {
            task.run();
            pending.decrementAndGet();
          });
    };
  }

  /** Wakes workers only once all tasks are queued. */
  void executeAll(List<Runnable> batch) {
    tasks.addAll(batch);
    available.release(batch.size());
  }

  /** Like {@link #execute}, but returns false instead of dropping a task after {@link #close}. */
  boolean tryExecute(Runnable task) {
    execute(task); // first: if the pool is still open afterwards, the task is ahead of every END
    return !closed || !tasks.remove(task);
  }

  boolean isClosed() {
    return closed;
  }

  /** Replaces stuck workers; called periodically. */
  synchronized void replaceStuck(long nowNanos) {
    if (closed) {
      return;
    }
    for (Worker worker : Set.copyOf(workers)) {
      long since = worker.taskSinceNanos;
      if (since != 0 && nowNanos - since > stuckNanos && replaced < maxReplacements) {
        workers.remove(worker);
        replaced++;
        LOG.warn(
            "Thread of pool \"{}\" has run one task for {} ms; starting another thread",
            name,
            (nowNanos - since) / 1_000_000);
        startWorker();
      }
    }
  }

  /**
   * Ends the workers after the queued tasks, except stuck ones. Later tasks are dropped, since the
   * node is stopping.
   */
  @Override
  public synchronized void close() {
    closed = true;
    workers.forEach(worker -> execute(END));
  }

  /** Whether the worker should continue; false if it was replaced. */
  private synchronized boolean isCurrent(Worker worker) {
    if (workers.contains(worker)) {
      return true;
    }
    replaced--;
    return false;
  }

  private final class Worker implements Runnable {
    private volatile long taskSinceNanos;

    @Override
    public void run() {
      try {
        do {
          available.acquireUninterruptibly();
          Thread.interrupted(); // left by a program's task; it would close the next one's files
          Runnable task = tasks.poll();
          if (task == END || task == null) { // null: taken back after close
            return;
          }
          taskSinceNanos = System.nanoTime();
          task.run();
          taskSinceNanos = 0;
        } while (isCurrent(this));
      } catch (Throwable t) {
        onFatal.accept(t);
      }
    }
  }
}
