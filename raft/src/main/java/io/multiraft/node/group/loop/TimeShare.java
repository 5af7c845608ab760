package io.multiraft.node.group.loop;

import java.util.concurrent.TimeUnit;

/** Limits work that can wait to half of an event loop's time. Used on that loop. */
public final class TimeShare {
  /** How long such work may go on without a pause. */
  static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** When the loop will have had as much time for other work as this has taken. */
  private long evenNanos;

  TimeShare(long nowNanos) {
    evenNanos = nowNanos;
  }

  /** Whether such work may begin now. */
  public boolean isLeft(long nowNanos) {
    return evenNanos - nowNanos < BURST_NANOS;
  }

  /** Counts work that has just ended. */
  public void spent(long startNanos, long endNanos) {
    long fromNanos = evenNanos - startNanos > 0 ? evenNanos : startNanos;
    evenNanos = fromNanos + 2 * (endNanos - startNanos);
  }
}
