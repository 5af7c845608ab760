package io.multiraft.node.client.typed;

import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The default threads for a program's continuations. While one of them waits in {@code get()} or
 * {@code join()}, another takes its place, so the awaited future can complete. If all are blocked
 * in other ways, they are replaced. Thread-safe.
 */
public final class CallbackThreads implements Executor {
  private static final Logger LOG = LoggerFactory.getLogger(CallbackThreads.class);
  static final int THREADS = Math.max(4, Runtime.getRuntime().availableProcessors());

  /** Beyond that, {@code get()} fails instead of waiting without anybody left to complete it. */
  private static final int MAX_THREADS = 1_024;

  static final int MAX_BLOCKED_POOLS = 16;
  private static final int KEEP_ALIVE_SECONDS = 10;

  private final String name;
  private final AtomicInteger created = new AtomicInteger();

  /** The default is the JVM's loader, which does not know the classes of an executable jar. */
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  private final List<Pool> blocked = new ArrayList<>();
  private volatile Pool pool;

  /** Queued behind the tasks that waited at the last check. */
  private CompletableFuture<Void> probe = CompletableFuture.completedFuture(null);

  /**
   * @param name prefix of the thread names
   */
  public CallbackThreads(String name) {
    this.name = name;
    pool = new Pool(this::newThread);
  }

  private ForkJoinWorkerThread newThread(ForkJoinPool of) {
    ForkJoinWorkerThread thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(of);
    thread.setName(name + "-" + created.incrementAndGet());
    thread.setContextClassLoader(loader);
    return thread;
  }

  @Override
  public void execute(Runnable task) {
    Pool current = pool;
    try {
      current.execute(task);
    } catch (RejectedExecutionException e) {
      if (current == pool) {
        throw e;
      }
      pool.execute(task); // it has just been replaced
    }
  }

  /** Checks for blocked threads until the result is cancelled or the event loop ends. */
  public Future<?> watchFrom(EventLoop loop) {
    return loop.scheduleWithFixedDelay(this::replaceBlocked, 1, 1, TimeUnit.SECONDS);
  }

  /** Gives tasks that have waited since the last call to new threads. */
  synchronized void replaceBlocked() {
    Pool before = pool;
    blocked.removeIf(Pool::isTerminated);
    if (before.isShutdown()) {
      return;
    }
    if (!probe.isDone() && blocked.size() < MAX_BLOCKED_POOLS) {
      LOG.warn("All threads \"{}\" are busy or blocked; starting others", name);
      pool = new Pool(this::newThread);
      blocked.add(before);
      before.handOverTo(pool);
    } else if (!probe.isDone() || !before.hasQueuedTasks()) {
      return;
    }
    probe = CompletableFuture.runAsync(() -> {}, pool);
  }

  /** Ends the threads after the tasks that are waiting. */
  public synchronized void shutdown() {
    pool.shutdown();
  }

  private static final class Pool extends ForkJoinPool {
    Pool(ForkJoinWorkerThreadFactory threads) {
      super(
          THREADS,
          threads,
          null,
          true, // first come, first served
          THREADS,
          MAX_THREADS,
          THREADS,
          null,
          KEEP_ALIVE_SECONDS,
          TimeUnit.SECONDS);
    }

    boolean hasQueuedTasks() {
      return hasQueuedSubmissions() || getQueuedTaskCount() > 0;
    }

    /** The threads end when their tasks return. */
    void handOverTo(ForkJoinPool next) {
      shutdown();
      List<ForkJoinTask<?>> waiting = new ArrayList<>();
      drainTasksTo(waiting);
      waiting.forEach(next::execute);
    }
  }
}
