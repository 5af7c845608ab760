package io.multiraft.node.group.loop;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Limits how many tasks of a kind run at a time on a node, without blocking threads. A task takes a
 * permit, or a small one some shares of a permit. Waiting tasks of one lane run in order, and lanes
 * take turns. Each group has only a few tasks. Thread-safe.
 */
public final class AsyncSemaphore {
  /** Of one permit. */
  public static final int SHARES = 64;

  private record Task(int shares, Runnable granted) {}

  /** Only lanes with tasks; the first has the next turn. */
  private final Map<String, Queue<Task>> waiting = new LinkedHashMap<>();

  private long freeShares;

  public AsyncSemaphore(int permits) {
    this.freeShares = (long) permits * SHARES;
  }

  /**
   * Takes a permit for a caller that cannot wait. None becomes free while tasks wait, so then one
   * may be borrowed beyond the limit.
   */
  public synchronized boolean tryAcquire() {
    if (freeShares < (waiting.isEmpty() ? SHARES : 0)) {
      return false;
    }
    freeShares -= SHARES;
    return true;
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
    acquire("", shares, granted);
  }

  /** The same in a lane of that name. */
  public void acquire(String lane, int shares, Runnable granted) {
    synchronized (this) {
      if (!tryAcquire(shares)) {
        waiting.computeIfAbsent(lane, any -> new ArrayDeque<>()).add(new Task(shares, granted));
        return;
      }
    }
    granted.run();
  }

  /** Removes a task; returns false if it no longer waits. */
  public boolean cancel(Runnable granted) {
    boolean removed = false;
    synchronized (this) {
      for (Queue<Task> tasks : waiting.values()) {
        removed |= tasks.removeIf(task -> task.granted().equals(granted));
      }
      waiting.values().removeIf(Queue::isEmpty);
    }
    release(0); // smaller tasks behind it may fit
    return removed;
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
      while (!waiting.isEmpty()) {
        String lane = waiting.keySet().iterator().next();
        if (waiting.get(lane).element().shares() > freeShares) {
          break;
        }
        Queue<Task> tasks = waiting.remove(lane);
        Task task = tasks.remove();
        if (!tasks.isEmpty()) {
          waiting.put(lane, tasks);
        }
        freeShares -= task.shares();
        next.add(task.granted());
      }
    }
    next.forEach(Runnable::run);
  }
}
