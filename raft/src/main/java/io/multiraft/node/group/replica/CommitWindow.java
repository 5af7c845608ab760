package io.multiraft.node.group.replica;

import java.util.concurrent.TimeUnit;

/**
 * How many uncommitted bytes a busy leader may have while it shares the log and the connections
 * with other groups, whose writes wait behind these bytes. The window starts small, which shows how
 * long a commit takes without a queue, and grows while commits take less than about twice as long.
 * Used on the group's event loop, within one term.
 */
final class CommitWindow {
  /** Smaller windows leave disks and links idle. */
  static final long MIN_BYTES = 512 << 10;

  /** Then a new window measures again, since disks, links and their other load change. */
  static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** On short links, commits vary by more than their own duration. */
  private static final long EXTRA_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final long NONE = Long.MAX_VALUE;

  private final long term;
  private final long startNanos;
  private long bytes = MIN_BYTES;
  private long shortestNanos = Long.MAX_VALUE;

  // One append at a time is timed.
  private long timedIndex = NONE;
  private long timedSinceNanos;
  private long timedBytes;

  CommitWindow(long term, long nowNanos) {
    this.term = term;
    this.startNanos = nowNanos;
  }

  boolean isValid(long currentTerm, long nowNanos) {
    return currentTerm == term && nowNanos - startNanos < MAX_AGE_NANOS;
  }

  long bytes() {
    return bytes;
  }

  /**
   * Entries up to this index were appended.
   *
   * @param uncommittedBytes including them
   */
  void appended(long lastIndex, long uncommittedBytes, long nowNanos) {
    if (timedIndex == NONE) {
      timedIndex = lastIndex;
      timedSinceNanos = nowNanos;
      timedBytes = uncommittedBytes;
    }
  }

  void committed(long index, long nowNanos) {
    if (index < timedIndex) {
      return;
    }
    timedIndex = NONE;
    long tookNanos = Math.max(1, nowNanos - timedSinceNanos);
    shortestNanos = Math.min(shortestNanos, tookNanos);
    double wantedNanos = 2.0 * shortestNanos + EXTRA_DELAY_NANOS;
    long fitting = (long) (timedBytes * wantedNanos / tookNanos);
    // A single slow commit may have had another cause.
    bytes = Math.max(MIN_BYTES, Math.max(bytes / 2, fitting));
  }
}
