package io.multiraft.node.group.replica;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.raft.core.ReadResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Pending linearizable reads of one group: those to be sent to the core, those waiting for their
 * read index, and those waiting for the state machine to reach it. All reads of a turn share one
 * read index request. Used on the group's event loop.
 */
final class ReadIndexQueue {
  private static final String UNCONFIRMED = "timed out waiting for the leader to confirm the read";
  private static final String BEHIND =
      "timed out waiting for this member to apply what was committed before the read";

  private record Read(CompletableFuture<Void> done, long deadlineNanos) {}

  private final Map<Long, List<Read>> requested = new HashMap<>();
  private final TreeMap<Long, List<Read>> confirmed = new TreeMap<>();
  private List<Read> gathered = new ArrayList<>();
  private List<Read> retry = new ArrayList<>();
  private long lastReadId;

  boolean isEmpty() {
    return gathered.isEmpty() && retry.isEmpty() && requested.isEmpty() && confirmed.isEmpty();
  }

  void enqueue(CompletableFuture<Void> done, long deadlineNanos) {
    gathered.add(new Read(done, deadlineNanos));
  }

  /** Id of the next read index request, for all reads gathered so far; empty if there are none. */
  OptionalLong nextReadId() {
    if (gathered.isEmpty()) {
      return OptionalLong.empty();
    }
    requested.put(++lastReadId, gathered);
    gathered = new ArrayList<>();
    return OptionalLong.of(lastReadId);
  }

  void complete(ReadResult result, long appliedIndex) {
    List<Read> reads = requested.remove(result.readId());
    if (reads == null) {
      return;
    }
    if (result instanceof ReadResult.Confirmed read) {
      if (read.readIndex() <= appliedIndex) {
        reads.forEach(waiting -> waiting.done().complete(null));
      } else {
        confirmed.computeIfAbsent(read.readIndex(), index -> new ArrayList<>()).addAll(reads);
      }
    } else {
      retry.addAll(reads); // nothing was read, so a retry is safe
    }
  }

  void applied(long appliedIndex) {
    while (!confirmed.isEmpty() && confirmed.firstKey() <= appliedIndex) {
      confirmed.pollFirstEntry().getValue().forEach(read -> read.done().complete(null));
    }
  }

  /** Queues failed reads again; returns whether there were any. */
  boolean retry() {
    if (retry.isEmpty()) {
      return false;
    }
    gathered.addAll(retry);
    retry = new ArrayList<>();
    return true;
  }

  /** Fails reads that have timed out; returns whether any are still pending. */
  boolean expire(long nowNanos) {
    if (isEmpty()) {
      return false;
    }
    retry.removeIf(read -> isOver(read, nowNanos, UNCONFIRMED));
    requested
        .values()
        .forEach(reads -> reads.removeIf(read -> isOver(read, nowNanos, UNCONFIRMED)));
    confirmed.values().forEach(reads -> reads.removeIf(read -> isOver(read, nowNanos, BEHIND)));
    confirmed.values().removeIf(List::isEmpty);
    return !isEmpty();
  }

  private static boolean isOver(Read read, long nowNanos, String why) {
    if (read.deadlineNanos() - nowNanos >= 0) {
      return false;
    }
    read.done().completeExceptionally(new RaftException(Reason.NO_LEADER, why));
    return true;
  }

  void stop(String why) {
    List<Read> all = new ArrayList<>(gathered);
    all.addAll(retry);
    requested.values().forEach(all::addAll);
    confirmed.values().forEach(all::addAll);
    gathered.clear();
    retry.clear();
    requested.clear();
    confirmed.clear();
    all.forEach(read -> read.done().completeExceptionally(new RaftException(Reason.STOPPED, why)));
  }
}
