package io.multiraft.node.etcd.transport;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the tasks of one source, such as a connection, on the shared workers, in order. Only a few
 * of them are in the workers' queue at a time, so a busy source cannot starve others. Thread-safe.
 */
public final class FairExecutor implements Executor {
  private final Executor workers;
  private final int maxAtOnce;
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger atOnce = new AtomicInteger();

  /**
   * @param maxAtOnce tasks that may be running or in the workers' queue
   */
  public FairExecutor(Executor workers, int maxAtOnce) {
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
      Runnable task = waiting.poll();
      if (task != null) {
        task.run();
      }
    } finally {
      atOnce.decrementAndGet();
      askTurn();
    }
  }
}
