package io.multiraft.node.client.typed;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Lets callers wait for room for another write. It looks for it from time to time while somebody
 * waits, so that writes pay nothing for it. Thread-safe.
 */
final class Room {
  private static final long MIN_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  /** Checks become rarer, since an overloaded node has thousands of groups that wait. */
  private static final long MAX_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** After a write was refused elsewhere, as by a leader whose queues nobody here can see. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Scheduler scheduler;
  private final BooleanSupplier hasRoom;
  private volatile boolean paused;
  private CompletableFuture<Void> awaited;

  Room(Scheduler scheduler, BooleanSupplier hasRoom) {
    this.scheduler = scheduler;
    this.hasRoom = hasRoom;
  }

  /** A write was refused for a passing reason. */
  void refused() {
    if (!paused) {
      paused = true;
      scheduler.schedule(() -> paused = false, PAUSE_NANOS);
    }
  }

  private boolean isFree() {
    return !paused && hasRoom.getAsBoolean();
  }

  CompletableFuture<Void> ready() {
    if (isFree()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> ready;
    synchronized (this) {
      if (awaited != null) {
        return awaited.copy();
      }
      awaited = new CompletableFuture<>();
      ready = awaited.copy();
    }
    checkAfter(MIN_CHECK_NANOS);
    return ready;
  }

  private void checkAfter(long nanos) {
    scheduler.schedule(() -> check(nanos), nanos);
  }

  private void check(long lastDelayNanos) {
    if (!isFree()) {
      checkAfter(Math.min(MAX_CHECK_NANOS, lastDelayNanos + lastDelayNanos / 4));
      return;
    }
    CompletableFuture<Void> ready;
    synchronized (this) {
      ready = awaited;
      awaited = null;
    }
    ready.complete(null);
  }
}
