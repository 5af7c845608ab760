package io.multiraft.node.group.manager;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.replica.Replica;
import io.multiraft.node.group.replica.TransferRefusedException;
import io.multiraft.node.raft.core.RaftConfig;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Transfers leaderships to other nodes, a limited number at a time. A group takes no writes during
 * its transfer, and the messages of all others queue behind those of the transfers. Each one that
 * ends starts the next. Thread-safe.
 */
final class TransferQueue {
  private static final int MAX_IN_FLIGHT = 64;
  private static final int MAX_IN_FLIGHT_IN_HURRY = 512;

  private final GroupEventLoop loop;
  private final long retryNanos;

  /** By group id, the term in which the other members refused to take over. */
  private final Map<Integer, Long> keptTerms = new HashMap<>();

  /** By group id, when its transfer started. */
  private final Map<Integer, Long> inFlight = new HashMap<>();

  /** Groups whose transfer has not started, and the term that they lead. */
  private final Map<Replica, Long> queued = new LinkedHashMap<>();

  private int maxInFlight = MAX_IN_FLIGHT;

  /**
   * @param loop starts the next transfers
   */
  TransferQueue(GroupEventLoop loop, RaftConfig config) {
    this.loop = loop;
    // By then the leader has aborted a transfer that got no answer, and can begin another.
    this.retryNanos = config.electionTimeoutNanos() + config.heartbeatNanos();
  }

  /** Queues the leadership of a term, unless its transfer is running. */
  synchronized void add(Replica group, long term) {
    if (!inFlight.containsKey(group.groupId())) {
      queued.put(group, term);
      startQueued();
    }
  }

  /** Stops waiting for transfers that are overdue, and returns whether others are running. */
  synchronized boolean expire() {
    long now = loop.nanoTime();
    inFlight.values().removeIf(started -> now - started >= retryNanos);
    startQueued();
    return !inFlight.isEmpty();
  }

  /** Whether the other members have refused to take over in this term. */
  synchronized boolean wasRefused(GroupStatus status) {
    return keptTerms.getOrDefault(status.groupId(), 0L) == status.term();
  }

  /** Allows more transfers at a time from now on. */
  synchronized void hurry() {
    maxInFlight = MAX_IN_FLIGHT_IN_HURRY;
  }

  /** Starts no further transfers. */
  synchronized void clear() {
    queued.clear();
  }

  private void startQueued() {
    while (inFlight.size() < maxInFlight && !queued.isEmpty()) {
      Replica group = queued.keySet().iterator().next();
      long term = queued.remove(group);
      if (group.leads(group.serverId(), term)) {
        int groupId = group.groupId();
        long now = loop.nanoTime();
        inFlight.put(groupId, now);
        group
            .server()
            .transferLeadership(OptionalInt.empty())
            .whenCompleteAsync(
                (leader, failure) -> ended(groupId, term, now, failure), loop.eventLoop());
      }
    }
  }

  private synchronized void ended(int groupId, long term, long startedNanos, Throwable failure) {
    if (failure != null && failure.getCause() instanceof TransferRefusedException) {
      keptTerms.put(groupId, term);
    }
    inFlight.remove(groupId, startedNanos);
    startQueued();
  }
}
