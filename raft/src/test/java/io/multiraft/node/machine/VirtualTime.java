package io.multiraft.node.machine;

import io.multiraft.node.client.typed.Scheduler;
import java.util.PriorityQueue;

/** Runs tasks one after another, in the order of their time. */
public final class VirtualTime implements Scheduler {
  private record Task(long atNanos, long number, Runnable action) {}

  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(
          (a, b) ->
              a.atNanos() != b.atNanos()
                  ? Long.compare(a.atNanos(), b.atNanos())
                  : Long.compare(a.number(), b.number()));
  private long nowNanos;
  private long number;

  @Override
  public long nanoTime() {
    return nowNanos;
  }

  @Override
  public void schedule(Runnable task, long delayNanos) {
    tasks.add(new Task(nowNanos + delayNanos, ++number, task));
  }

  @Override
  public void execute(Runnable task) {
    schedule(task, 0);
  }

  /** Runs the next task; returns false if there is none. */
  public boolean step() {
    Task next = tasks.poll();
    if (next == null) {
      return false;
    }
    nowNanos = next.atNanos();
    next.action().run();
    return true;
  }
}
