package io.multiraft.node.log;

import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.RaftLog;
import io.multiraft.node.raft.core.SnapshotMeta;

/**
 * The log and hard state of one member: a part of the node's log, or kept in the log storage of the
 * embedding program. Used by the thread that drives the member's core.
 */
public interface MemberLog extends RaftLog {
  /** Stages the hard state for the next {@link #persistStaged}. */
  void stage(HardState next);

  /** Removes the entries before {@code keepFromIndex}. The snapshot {@code newest} is durable. */
  void compact(long keepFromIndex, SnapshotMeta newest);

  /** Whether something is staged. */
  boolean hasStaged();

  /**
   * Starts to make durable what is staged.
   *
   * @param turn the batch of the event loop's current turn
   * @param onDurable run at most once, on any thread, by a log that does not use the batch
   * @return whether the batch makes it durable
   */
  boolean persistStaged(Batch turn, Runnable onDurable);

  /** Frees the memory of the log. No other call follows. */
  void close();

  /**
   * Tells which entries will hardly be read again, so that they need not stay in memory.
   *
   * @param replicatedIndex no follower needs the entries up to here
   */
  default void evictApplied(long appliedIndex, long replicatedIndex) {}

  /**
   * Loads the end of the log into the processor's caches; its objects change with every write. The
   * caller must keep the result, which means nothing. May follow {@link #close}.
   */
  default long prefetchTail() {
    return 0;
  }
}
