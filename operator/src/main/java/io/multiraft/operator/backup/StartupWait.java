package io.multiraft.operator.backup;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Lets an operator's first backups wait for its connections to the nodes. A backup that came due
 * while no operator ran begins before anything is known of them.
 */
final class StartupWait {
  /** For all backups together: if a RaftCluster is missing, its nodes are never connected. */
  static final Duration LONGEST = Duration.ofSeconds(30);

  private static final long LOOK_AGAIN_MILLIS = 100;

  private final LongSupplier nanoClock;
  private final AtomicReference<Long> firstCallNanos = new AtomicReference<>();

  StartupWait(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  void waitWhile(BooleanSupplier isConnecting) throws InterruptedIOException {
    firstCallNanos.compareAndSet(null, nanoClock.getAsLong());
    long deadlineNanos = firstCallNanos.get() + LONGEST.toNanos();
    try {
      while (nanoClock.getAsLong() - deadlineNanos < 0 && isConnecting.getAsBoolean()) {
        Thread.sleep(LOOK_AGAIN_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the operator is stopping");
    }
  }
}
