package io.multiraft.node.group.loop;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Limits how many tasks of a kind run at a time on a node, without blocking threads. A task takes a
 * permit, or a small one some shares of a permit. Waiting tasks run in order; each group waits at
 * most once. Thread-safe.
 */
public final class AsyncSemaphore {
  /** Of one permit. */
  public static final int SHARES = 64;

  private record Task(int shares, Runnable granted) {}

  private final Queue<Task> waiting = new ArrayDeque<>();
  private long freeShares;

  public AsyncSemaphore(int permits) {
    this.freeShares = (long) permits * SHARES;
  }

  /** Takes a permit if one is free. */
  public boolean tryAcquire() {
    return tryAcquire(SHARES);
  }

  /** Takes so many shares if they are free and nobody waits. */
  public synchronized boolean tryAcquire(int shares) {
    if (freeShares < shares || !waiting.isEmpty()) {
      return false;
    }
    freeShares -= shares;
    return true;
  }

  /**
   * Runs {@code granted}, which must be short, with a permit: now, or on the thread that releases
   * one.
   */
  public void acquire(Runnable granted) {
    acquire(SHARES, granted);
  }

  /** The same with at most {@link #SHARES} shares. */
  public void acquire(int shares, Runnable granted) {
    synchronized (this) {
      if (!tryAcquire(shares)) {
        waiting.add(new Task(shares, granted));
        return;
      }
    }
    granted.run();
  }

  /** Returns a permit, or passes it to the next waiting tasks. */
  public void release() {
    release(SHARES);
  }

  /** The same for so many shares. */
  public void release(int shares) {
    List<Runnable> next = new ArrayList<>();
    synchronized (this) {
      freeShares += shares;
      while (!waiting.isEmpty() && waiting.element().shares() <= freeShares) {
        Task task = waiting.remove();
        freeShares -= task.shares();
        next.add(task.granted());
      }
    }
    next.forEach(Runnable::run);
  }
}
