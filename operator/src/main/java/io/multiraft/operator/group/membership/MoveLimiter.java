package io.multiraft.operator.group.membership;

import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.WaitQueue;
import io.multiraft.operator.observe.ClusterKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Limits how many groups of a cluster get a new member at the same time: the loss of a node with a
 * thousand members must not make a thousand new ones catch up at once. A group that stays at one
 * step stops counting after a while, so that it does not block the others. That includes a long
 * catch-up: the nodes' streams do not tell it from a stuck one. Thread-safe.
 */
final class MoveLimiter {
  static final int MAX_AT_ONCE = 16;
  static final Duration COUNTS_FOR = Duration.ofSeconds(60);
  private static final String BEGINS = "begins";

  private record Move(ClusterKey cluster, String step, long sinceNanos) {}

  private final LongSupplier nanoClock;
  private final Map<String, Move> byGroupUid = new HashMap<>();
  private final Map<ClusterKey, WaitQueue> waiting = new ConcurrentHashMap<>();
  private final Consumer<GroupName> wake;

  MoveLimiter(Consumer<GroupName> wake, LongSupplier nanoClock) {
    this.wake = wake;
    this.nanoClock = nanoClock;
  }

  /** Admits a group if the others leave room. One that has to wait does not count meanwhile. */
  synchronized boolean tryBegin(ClusterKey cluster, String groupUid) {
    Move before = byGroupUid.get(groupUid);
    if (before != null && before.step().equals(BEGINS)) {
      return true;
    }
    byGroupUid.remove(groupUid);
    if (count(cluster) >= MAX_AT_ONCE) {
      return false;
    }
    recordProgress(cluster, groupUid, BEGINS);
    return true;
  }

  /** Wakes a group that was not admitted when there is room for it. */
  void enqueue(ClusterKey cluster, GroupName group) {
    waiting.computeIfAbsent(cluster, first -> new WaitQueue()).add(group);
  }

  /** The group no longer waits. */
  void cancel(ClusterKey cluster, GroupName group) {
    WaitQueue queue = waiting.get(cluster);
    if (queue != null) {
      queue.remove(group);
    }
  }

  /** Offers the slots of stuck moves, and those that a woken group did not take. */
  void wakeWaiting() {
    waiting.keySet().forEach(cluster -> wakeUpTo(MAX_AT_ONCE, cluster));
  }

  private void wakeUpTo(int groups, ClusterKey cluster) {
    WaitQueue queue = waiting.get(cluster);
    if (queue != null) {
      long free = Math.max(0, MAX_AT_ONCE - count(cluster));
      queue.poll(Math.min(groups, free)).forEach(wake);
    }
  }

  private synchronized long count(ClusterKey cluster) {
    long now = nanoClock.getAsLong();
    return byGroupUid.values().stream()
        .filter(move -> move.cluster().equals(cluster))
        .filter(move -> now - move.sinceNanos() < COUNTS_FOR.toNanos())
        .count();
  }

  /** Records the step that a group has reached. */
  synchronized void recordProgress(ClusterKey cluster, String groupUid, String step) {
    Move before = byGroupUid.get(groupUid);
    if (before == null || !before.step().equals(step)) {
      byGroupUid.put(groupUid, new Move(cluster, step, nanoClock.getAsLong()));
    }
  }

  /** The group has all members that it should have, or is gone. */
  void end(String groupUid) {
    Move ended;
    synchronized (this) {
      ended = byGroupUid.remove(groupUid);
    }
    if (ended != null) {
      wakeUpTo(1, ended.cluster());
    }
  }

  /** Forgets a deleted cluster. */
  void forget(ClusterKey cluster) {
    waiting.remove(cluster);
  }
}
