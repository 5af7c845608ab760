package io.multiraft.node.group.loop;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The timers of all groups of an event loop, on top of a single timer of the loop. Deadlines are
 * rounded up to a common step, so that timers due at about the same time fire in one turn. Used on
 * the loop.
 */
final class TimerQueue {

  private final EventLoop loop;
  private final LongSupplier clock;
  private final long stepNanos;

  /** By the time of their step. A heap of single timers would cost many cache misses for each. */
  private final TreeMap<Long, Queue<DeadlineTimer>> steps =
      new TreeMap<>((first, second) -> Long.signum(first - second));

  private ScheduledFuture<?> armed;
  private long armedNanos;
  private boolean polledSockets;

  /**
   * @param stepNanos maximum delay of a timer after its deadline
   */
  TimerQueue(EventLoop loop, LongSupplier clock, long stepNanos) {
    this.loop = loop;
    this.clock = clock;
    this.stepNanos = stepNanos;
  }

  long nanoTime() {
    return clock.getAsLong();
  }

  /** Returns the time of the first step at or after the deadline. */
  long roundUp(long dueNanos) {
    return dueNanos + Math.floorMod(-dueNanos, stepNanos);
  }

  /** Fires the timer at a time that {@link #roundUp} has returned. */
  void add(long atNanos, DeadlineTimer timer) {
    steps.computeIfAbsent(atNanos, any -> new ArrayDeque<>()).add(timer);
    arm();
  }

  private void arm() {
    if (steps.isEmpty()) {
      return;
    }
    long at = steps.firstKey();
    if (armed != null && armedNanos - at <= 0) {
      return;
    }
    if (armed != null) {
      armed.cancel(false);
    }
    armedNanos = at;
    armed = loop.schedule(this::fire, Math.max(0, at - nanoTime()), TimeUnit.NANOSECONDS);
  }

  /**
   * After a pause of the loop, reads its sockets first: a heartbeat may have arrived from a leader
   * that would otherwise time out.
   */
  private void fire() {
    long now = nanoTime();
    if (!polledSockets && now - armedNanos > stepNanos) {
      polledSockets = true;
      armed = loop.schedule(this::fire, 0, TimeUnit.NANOSECONDS);
      return;
    }
    polledSockets = false;
    try {
      while (!steps.isEmpty() && steps.firstKey() - now <= 0) {
        long at = steps.firstKey();
        for (Queue<DeadlineTimer> due = steps.get(at); !due.isEmpty(); ) {
          due.remove().fire(at, now);
        }
        steps.remove(at);
      }
    } finally {
      armed = null; // only now, or a timer that moves on would arm the loop for this step again
      arm(); // keep the other timers running if one throws
    }
  }
}
