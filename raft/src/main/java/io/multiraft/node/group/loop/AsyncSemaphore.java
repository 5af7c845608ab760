package io.multiraft.node.group.loop;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Limits how many tasks of a kind run at a time on a node, without blocking threads. A task takes a
 * permit, or a small one some shares of a permit. Waiting tasks of one lane run in order, and lanes
 * take turns. Each group has only a few tasks. Thread-safe.
 */
public final class AsyncSemaphore {
  /** Of one permit. */
  public static final int SHARES = 64;

  /** A task that has asked for shares. */
  public static final class Task {
    private final String lane;
    private final int shares;
    private final Runnable granted;

    private Task(String lane, int shares, Runnable granted) {
      this.lane = lane;
      this.shares = shares;
      this.granted = granted;
    }
  }

  /** Only lanes with tasks; the first has the next turn. */
  private final Map<String, Set<Task>> waiting = new LinkedHashMap<>();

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

  /** The same in a lane of that name; returns what {@link #cancel} needs. */
  public Task acquire(String lane, int shares, Runnable granted) {
    Task task = new Task(lane, shares, granted);
    synchronized (this) {
      if (!tryAcquire(shares)) {
        waiting.computeIfAbsent(lane, any -> new LinkedHashSet<>()).add(task);
        return task;
      }
    }
    granted.run();
    return task;
  }

  /** Removes a task; returns false if it no longer waits. */
  public boolean cancel(Task task) {
    synchronized (this) {
      Set<Task> tasks = waiting.get(task.lane);
      if (tasks == null || !tasks.remove(task)) {
        return false;
      }
      if (tasks.isEmpty()) {
        waiting.remove(task.lane);
      }
    }
    release(0); // smaller tasks behind it may fit
    return true;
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
        Task task = waiting.get(lane).iterator().next();
        if (task.shares > freeShares) {
          break;
        }
        Set<Task> tasks = waiting.remove(lane);
        tasks.remove(task);
        if (!tasks.isEmpty()) {
          waiting.put(lane, tasks);
        }
        freeShares -= task.shares;
        next.add(task.granted);
      }
    }
    next.forEach(Runnable::run);
  }
}
