package io.multiraft.node.group.apply;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.LogRead;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.RaftLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Reads committed entries in batches, has a state machine apply their commands, and checks and
 * hashes the results. {@link Applier} decides when and on which thread. Used on the group's event
 * loop, except {@link #apply}.
 */
final class BatchApplier {
  private static final long MAX_BYTES = 1 << 20;

  private final RaftLog log;
  private final StateHasher hash;
  private final LongSupplier nanoTime;
  @Prefetched private final ApplyBatchSize size = new ApplyBatchSize();

  /** The window that the last batch ended; null if none. */
  private WindowHash window;

  private long lastNanos;

  BatchApplier(RaftLog log, StateHasher hash, LongSupplier nanoTime) {
    this.log = log;
    this.hash = hash;
    this.nanoTime = nanoTime;
  }

  /** Returns the entries of the next batch; none if they are not cached. */
  List<LogEntry> cached(long first, long commitIndex) {
    return log.cachedEntries(first, last(first, commitIndex), MAX_BYTES, size.entries());
  }

  LogRead prepareRead(long first, long commitIndex) {
    return log.prepareRead(first, last(first, commitIndex), MAX_BYTES, size.entries());
  }

  /** A batch ends with a hashed window at the latest. */
  private long last(long first, long commitIndex) {
    return Math.min(commitIndex, hash.endOfWindow(first));
  }

  /** Adapts the size of the next batches to how long the last one took. */
  void adjustSize(int commands) {
    size.adjust(commands, lastNanos);
  }

  /** How long the last batch took. */
  long lastNanos() {
    return lastNanos;
  }

  /** The hash of the window that the last batch ended; null if there is none. */
  WindowHash lastWindow() {
    return window;
  }

  /** Returns the commands among the entries. */
  static List<CommittedEntry> commands(long first, List<LogEntry> batch) {
    List<CommittedEntry> commands = batch.size() == 1 ? List.of() : new ArrayList<>(batch.size());
    for (int i = 0; i < batch.size(); i++) {
      LogEntry entry = batch.get(i);
      if (!entry.isIntact()) {
        // Damaged entry: restoring the state machine would not help.
        throw new IllegalStateException("checksum mismatch in entry %d".formatted(first + i));
      }
      if (entry.type() == EntryType.APP_LOG) {
        CommittedEntry command = new CommittedEntry(first + i, entry.term(), entry.payload());
        if (batch.size() == 1) {
          return List.of(command); // the most frequent case where many groups are written
        }
        commands.add(command);
      }
    }
    return commands;
  }

  /**
   * Applies the commands of a batch. On a worker or the event loop, one batch at a time.
   *
   * @param lastIndex where the batch ends
   * @param beganNanos from when its duration counts
   * @return their results
   */
  List<byte[]> apply(
      StateMachineRef ref, long lastIndex, List<CommittedEntry> commands, long beganNanos) {
    StateMachine to = ref.machine();
    List<byte[]> results = commands.isEmpty() ? List.of() : to.apply(commands);
    if (results.size() != commands.size() || hasNull(results)) {
      throw new IllegalStateException(
          "state machine returned "
              + results.size()
              + " results for "
              + commands.size()
              + " commands, or a null result");
    }
    if (ref.disk().isPresent()) {
      ref.disk().get().applied(commands);
    }
    window = hash.applied(lastIndex, commands, results, to).orElse(null);
    lastNanos = nanoTime.getAsLong() - beganNanos;
    return results;
  }

  private static boolean hasNull(List<byte[]> results) {
    for (int i = 0; i < results.size(); i++) {
      if (results.get(i) == null) {
        return true;
      }
    }
    return false;
  }
}
