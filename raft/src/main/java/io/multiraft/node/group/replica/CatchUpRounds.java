package io.multiraft.node.group.replica;

/**
 * Decides when a member has caught up with a new leader, in rounds (Raft thesis, section 4.2.1).
 * Each applies what was committed when it began. After a long one, such as the restore of a large
 * snapshot, the member still lacks all writes of that time, and its clients would wait for them.
 */
final class CatchUpRounds {
  static final int MAX_ROUNDS = 10;

  private final long shortRoundNanos;
  private long targetIndex;
  private long roundStartNanos;
  private long lastRoundNanos = Long.MAX_VALUE;
  private int rounds = 1;

  /**
   * @param shortRoundNanos a round that takes no longer is the last
   */
  CatchUpRounds(long commitIndex, long shortRoundNanos, long nowNanos) {
    this.shortRoundNanos = shortRoundNanos;
    targetIndex = commitIndex;
    roundStartNanos = nowNanos;
  }

  /** Returns whether the member has caught up, or comes no closer. */
  boolean advance(long appliedIndex, long commitIndex, long nowNanos) {
    if (appliedIndex < targetIndex) {
      return false;
    }
    long roundNanos = nowNanos - roundStartNanos;
    boolean isClose = appliedIndex >= commitIndex || roundNanos <= shortRoundNanos;
    if (isClose || roundNanos >= lastRoundNanos || rounds == MAX_ROUNDS) {
      return true;
    }
    rounds++;
    targetIndex = commitIndex;
    roundStartNanos = nowNanos;
    lastRoundNanos = roundNanos;
    return false;
  }
}
