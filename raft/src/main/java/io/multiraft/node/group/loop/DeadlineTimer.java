package io.multiraft.node.group.loop;

import java.util.function.LongConsumer;

/**
 * Wakes a group at its next deadline. Deadlines mostly move later, so the timer stays where it is
 * in the queue, and moves on from there without waking the group. Used on the group's event loop.
 */
public final class DeadlineTimer {
  private final TimerQueue timers;
  private final LongConsumer wake;
  private boolean set;
  private long deadlineNanos;

  /** The step in which the timer waits, while it is set. */
  private long queuedNanos;

  /**
   * @param wake receives the time at which the timer fired
   */
  public DeadlineTimer(TimerQueue timers, LongConsumer wake) {
    this.timers = timers;
    this.wake = wake;
  }

  /** Fires soon after {@code dueNanos}, instead of at any deadline that was set before. */
  public void set(long dueNanos) {
    boolean earlier = dueNanos - deadlineNanos < 0;
    deadlineNanos = dueNanos;
    if (!set || (earlier && timers.roundUp(dueNanos) - queuedNanos < 0)) {
      enqueue();
    }
  }

  private void enqueue() {
    set = true;
    queuedNanos = timers.roundUp(deadlineNanos);
    timers.add(queuedNanos, this);
  }

  /** A step has come. Does nothing if the timer was stopped or has moved to another one. */
  void fire(long atNanos, long nowNanos) {
    if (!set || queuedNanos != atNanos) {
      return;
    }
    if (deadlineNanos - nowNanos > 0) {
      enqueue();
    } else {
      set = false;
      wake.accept(nowNanos);
    }
  }

  public void stop() {
    set = false;
  }
}
