package io.multiraft.node.group.manager;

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

  private record Transfer(long term, Runnable onRefusal) {}

  private final GroupEventLoop loop;
  private final long retryNanos;

  /** By group id, when its transfer started. */
  private final Map<Integer, Long> inFlight = new HashMap<>();

  /** Groups whose transfer has not started. */
  private final Map<Replica, Transfer> queued = new LinkedHashMap<>();

  private int maxInFlight = MAX_IN_FLIGHT;

  /**
   * @param loop starts the next transfers
   */
  TransferQueue(GroupEventLoop loop, RaftConfig config) {
    this.loop = loop;
    // By then the leader has aborted a transfer that got no answer, and can begin another.
    this.retryNanos = config.electionTimeoutNanos() + config.heartbeatNanos();
  }

  /**
   * Queues the leadership of a term, unless its transfer is running.
   *
   * @param onRefusal runs if the other members refuse to take over
   */
  synchronized void add(Replica group, long term, Runnable onRefusal) {
    if (!inFlight.containsKey(group.groupId())) {
      queued.put(group, new Transfer(term, onRefusal));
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
      Transfer transfer = queued.remove(group);
      if (group.leads(group.serverId(), transfer.term())) {
        int groupId = group.groupId();
        long now = loop.nanoTime();
        inFlight.put(groupId, now);
        group
            .server()
            .transferLeadership(OptionalInt.empty())
            .whenCompleteAsync(
                (leader, failure) -> ended(groupId, transfer, now, failure), loop.eventLoop());
      }
    }
  }

  private synchronized void ended(
      int groupId, Transfer transfer, long startedNanos, Throwable failure) {
    if (failure != null && failure.getCause() instanceof TransferRefusedException) {
      transfer.onRefusal().run();
    }
    inFlight.remove(groupId, startedNanos);
    startQueued();
  }
}
