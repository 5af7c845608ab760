package io.multiraft.operator.group;

import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.WaitQueue;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.TokenBucket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Limits one kind of write to the API server for all groups together. Refused groups are woken in
 * order, each cluster's in turn, so thousands of them need not poll. Thread-safe.
 */
final class WriteLimiter {
  static final int MAX_PER_SECOND = 50;

  private final TokenBucket bucket;
  private final Consumer<GroupName> wake;

  /** The cluster whose turn is next comes first. */
  private final Map<ClusterKey, WaitQueue> waiting = new LinkedHashMap<>();

  WriteLimiter(Consumer<GroupName> wake, LongSupplier nanoClock) {
    this.bucket = new TokenBucket(MAX_PER_SECOND, Duration.ofSeconds(1), nanoClock);
    this.wake = wake;
  }

  /** Whether the group may write now. If not, it is woken later. */
  synchronized boolean tryAcquire(ClusterKey cluster, GroupName group) {
    if (bucket.tryTake()) {
      return true;
    }
    waiting.computeIfAbsent(cluster, first -> new WaitQueue()).add(group);
    return false;
  }

  /** The group has nothing left to write. */
  synchronized void cancel(GroupName group) {
    waiting.values().forEach(queue -> queue.remove(group));
  }

  /** To be called once a second. */
  void wakeWaiting() {
    next().forEach(wake);
  }

  private synchronized List<GroupName> next() {
    List<GroupName> next = new ArrayList<>();
    while (next.size() < MAX_PER_SECOND && !waiting.isEmpty()) {
      ClusterKey cluster = waiting.keySet().iterator().next();
      WaitQueue queue = waiting.remove(cluster);
      if (next.addAll(queue.poll(1))) {
        waiting.put(cluster, queue);
      }
    }
    return next;
  }
}
