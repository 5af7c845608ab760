package io.multiraft.operator.observe;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * The time in which a new process makes its first connection. With little CPU that takes seconds,
 * which say nothing about the nodes. It ends when any node has answered. Thread-safe.
 */
final class WarmUp {
  private final Duration longest;
  private OptionalLong endNanos = OptionalLong.empty();

  WarmUp(Duration longest) {
    this.longest = longest;
  }

  /** A connection is about to be made. */
  synchronized void begin(long nowNanos) {
    if (endNanos.isEmpty()) {
      endNanos = OptionalLong.of(nowNanos + longest.toNanos());
    }
  }

  /** A node has answered. */
  synchronized void end(long nowNanos) {
    if (nowNanos - endNanos.orElseThrow() < 0) {
      endNanos = OptionalLong.of(nowNanos);
    }
  }

  /** How much of the time since then has passed after the warm-up. */
  synchronized Duration countedSince(long sinceNanos, long nowNanos) {
    long after = Math.max(0, nowNanos - endNanos.orElseThrow());
    return Duration.ofNanos(Math.min(after, nowNanos - sinceNanos));
  }
}
