package io.multiraft.node;

import java.util.Objects;

/** A group could not complete a request; programs should check {@link #reason()}. */
public final class RaftException extends RuntimeException {
  /** The reason of a failure, and whether the command may have been written. */
  public enum Reason {
    /** This member is not the leader and could not forward the request. Not written. */
    NOT_LEADER,
    /** No leader is known, or this member is too far behind it for a read. Not written. */
    NO_LEADER,
    /** A queue of the group is full. Not written; retry later. */
    OVERLOADED,
    /** The command is larger than this node allows. Not written. */
    TOO_LARGE,
    /** The disk of this node or of the leader is nearly full. Not written. */
    NO_SPACE,
    /**
     * The command may have been written, or may still be. Retry only if writing it twice is
     * harmless; nodes never retry it.
     */
    UNKNOWN_OUTCOME,
    /** The member is stopping, removed, or still being restored. Not written. */
    STOPPED
  }

  private final Reason reason;

  public RaftException(Reason reason, String message) {
    this(reason, message, null);
  }

  /**
   * @param cause the cause, or null
   */
  public RaftException(Reason reason, String message, Throwable cause) {
    super(message, cause);
    this.reason = Objects.requireNonNull(reason, "reason");
  }

  public Reason reason() {
    return reason;
  }
}
