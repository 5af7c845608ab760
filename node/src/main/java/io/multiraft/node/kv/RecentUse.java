package io.multiraft.node.kv;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Whether something was used in the last minute. Any thread. */
final class RecentUse {
  static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private volatile long lastNanos;

  /** Saves most stores a look at the clock. */
  private volatile boolean used;

  void note(long nowNanos) {
    lastNanos = nowNanos;
    used = true;
  }

  boolean isRecent(LongSupplier nanoClock) {
    return used && nanoClock.getAsLong() - lastNanos < RECENT_NANOS;
  }
}
