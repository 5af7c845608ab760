package io.multiraft.operator.group;

import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.WaitQueue;
import io.multiraft.operator.status.TokenBucket;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Limits one kind of write to the API server for all groups together. Refused groups are woken in
 * order, so thousands of them need not poll. Thread-safe.
 */
final class WriteLimiter {
  static final int MAX_PER_SECOND = 50;

  private final TokenBucket bucket;
  private final Consumer<GroupName> wake;
  private final WaitQueue waiting = new WaitQueue();

  WriteLimiter(Consumer<GroupName> wake, LongSupplier nanoClock) {
    this.bucket = new TokenBucket(MAX_PER_SECOND, Duration.ofSeconds(1), nanoClock);
    this.wake = wake;
  }

  /** Whether the group may write now. If not, it is woken later. */
  boolean tryAcquire(GroupName group) {
    if (bucket.tryTake()) {
      return true;
    }
    waiting.add(group);
    return false;
  }

  /** The group has nothing left to write. */
  void cancel(GroupName group) {
    waiting.remove(group);
  }

  /** To be called once a second. */
  void wakeWaiting() {
    waiting.poll(MAX_PER_SECOND).forEach(wake);
  }
}
