package io.multiraft.node.etcd.transport;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Runs the tasks of one source, such as a connection, on the shared workers, in order. Only a few
 * of them are in the workers' queue at a time, so a busy source cannot starve others. Tasks are
 * dropped once the workers are shut down. Thread-safe.
 */
public final class FairExecutor implements Executor {
  private final Executor workers;
  private final int maxAtOnce;
  private final long sliceNanos;
  private final LongSupplier nanoTime;
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger atOnce = new AtomicInteger();

  /**
   * Runs one task in each turn.
   *
   * @param maxAtOnce turns that may be running or in the workers' queue
   */
  public FairExecutor(Executor workers, int maxAtOnce) {
    this(workers, maxAtOnce, 0, () -> 0);
  }

  /**
   * @param sliceNanos a turn goes on with further tasks for so long
   */
  public FairExecutor(Executor workers, int maxAtOnce, long sliceNanos, LongSupplier nanoTime) {
    this.sliceNanos = sliceNanos;
    this.nanoTime = nanoTime;
    this.workers = workers;
    this.maxAtOnce = maxAtOnce;
  }

  @Override
  public void execute(Runnable task) {
    waiting.add(task);
    askTurn();
  }

  private void askTurn() {
    while (!waiting.isEmpty()) {
      int now = atOnce.get();
      if (now == maxAtOnce) {
        return; // rescheduled when a task ends
      }
      if (atOnce.compareAndSet(now, now + 1)) {
        try {
          workers.execute(this::turn);
        } catch (RejectedExecutionException e) {
          waiting.clear(); // the server is closed
        }
        return;
      }
    }
  }

  private void turn() {
    try {
      long beganNanos = nanoTime.getAsLong();
      for (Runnable task = waiting.poll(); task != null; task = waiting.poll()) {
        task.run();
        if (nanoTime.getAsLong() - beganNanos >= sliceNanos) {
          return;
        }
      }
    } finally {
      atOnce.decrementAndGet();
      askTurn();
    }
  }
}
