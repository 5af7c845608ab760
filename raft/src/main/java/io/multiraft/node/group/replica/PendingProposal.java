package io.multiraft.node.group.replica;

import io.multiraft.node.RaftException;
import io.multiraft.node.group.loop.FatalErrors;
import io.multiraft.node.raft.LogEntry;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A command that waits to be proposed, forwarded or applied. One queue or request holds it at a
 * time, and ends it once.
 */
final class PendingProposal {
  private static final Logger LOG = LoggerFactory.getLogger(PendingProposal.class);

  /**
   * Accounted per pending command in addition to its payload, so that empty commands are limited as
   * well; a frame adds less.
   */
  static final int OVERHEAD_BYTES = 256;

  /** The term of a client request that may be appended in any. */
  static final long ANY_TERM = 0;

  /** Of a request with several commands, only the last one is answered. */
  @SuppressWarnings("UnnecessaryLambda") // known by its identity
  static final Outcome UNANSWERED = (index, result, failure) -> {};

  /** Learns how a command ended. Any thread. */
  interface Outcome {
    /**
     * The command has ended.
     *
     * @param index of the command in this member's log; 0 if this member did not append it
     * @param result of the state machine; null if the command failed
     * @param failure null if it succeeded
     */
    void ended(long index, byte[] result, RaftException failure);

    /** Passes the result on to a future. */
    static Outcome completing(CompletableFuture<byte[]> future) {
      return (index, result, failure) -> {
        if (failure == null) {
          future.complete(result);
        } else {
          future.completeExceptionally(failure);
        }
      };
    }
  }

  private final LogEntry entry;
  private final long deadlineNanos;
  private final boolean forwardable;
  private final WriteTrace trace;
  private final PendingSize pending;
  private final Outcome outcome;
  private long index;
  private long term;

  /** How often its queue had been stopped when it was forwarded. */
  int stopsBeforeForwarding;

  /** Whether it is never held back. Set before it is queued. */
  boolean isUrgent;

  /** The term in which it may be appended. Set before it is queued. */
  long onlyInTerm = ANY_TERM;

  /** The same for commands that must stay in order, else negative. Set before it is queued. */
  int batchNumber = -1;

  /**
   * @param entry the command, not yet appended
   * @param forwardable whether a follower may forward it to the leader; false if it was already
   *     forwarded
   * @param pending of the group, which includes this command until it ends
   */
  PendingProposal(
      LogEntry entry,
      long deadlineNanos,
      boolean forwardable,
      WriteTrace trace,
      PendingSize pending,
      Outcome outcome) {
    this.entry = entry;
    this.deadlineNanos = deadlineNanos;
    this.forwardable = forwardable;
    this.trace = trace;
    this.pending = pending;
    this.outcome = outcome;
  }

  /** What a pending command counts against the limits of its group. */
  static long bytes(LogEntry command) {
    return (long) command.payload().length + OVERHEAD_BYTES;
  }

  LogEntry entry() {
    return entry;
  }

  long deadlineNanos() {
    return deadlineNanos;
  }

  boolean forwardable() {
    return forwardable;
  }

  boolean fits(long currentTerm) {
    return onlyInTerm == ANY_TERM || onlyInTerm == currentTerm;
  }

  boolean isLastOfRequest() {
    return outcome != UNANSWERED;
  }

  WriteTrace trace() {
    return trace;
  }

  /** This member has appended the command as leader. */
  void appended(long atIndex, long inTerm) {
    index = atIndex;
    term = inTerm;
    trace.appended(atIndex);
  }

  long index() {
    return index;
  }

  long term() {
    return term;
  }

  void complete(byte[] result) {
    end(result, null);
  }

  void fail(RaftException.Reason reason, String message) {
    fail(new RaftException(reason, message));
  }

  void fail(RaftException failure) {
    end(null, failure);
  }

  private void end(byte[] result, RaftException failure) {
    pending.remove(1, bytes(entry)); // first: the caller may send its next command at once
    try {
      outcome.ended(index, result, failure);
    } catch (Throwable t) { // the group's other commands must end all the same
      LOG.warn("Failed to answer a command", FatalErrors.rethrowIfFatal(t));
    }
  }
}
