package io.multiraft.node.raft.core;

/**
 * A leadership transfer in progress (Raft thesis, section 3.10). The leader rejects proposals until
 * the target takes over or the deadline passes.
 */
final class PendingTransfer {
  private final int targetServerId;
  private final long deadlineNanos;
  private boolean timeoutNowSent;
  private long timeoutNowCorrelation;
  private boolean undelivered;
  private boolean mayDecline;

  PendingTransfer(int targetServerId, long deadlineNanos) {
    this.targetServerId = targetServerId;
    this.deadlineNanos = deadlineNanos;
  }

  int targetServerId() {
    return targetServerId;
  }

  /** Returns when the leader gives up and accepts proposals again. */
  long deadlineNanos() {
    return deadlineNanos;
  }

  /** Whether the target was told to take over. */
  boolean isTimeoutNowSent() {
    return timeoutNowSent;
  }

  /** Whether the target was told that another follower could take over instead. */
  boolean mayDecline() {
    return mayDecline;
  }

  void timeoutNowSent(long correlation, boolean mayDecline) {
    this.mayDecline = mayDecline;
    timeoutNowSent = true;
    timeoutNowCorrelation = correlation;
  }

  void timeoutNowUndelivered() {
    timeoutNowSent = false;
    undelivered = true;
  }

  /**
   * Whether to tell the target now. One that could not be reached must answer a later request
   * first.
   *
   * @param ackedCorrelation of the latest request that it has answered
   */
  boolean isTimeoutNowDue(long ackedCorrelation) {
    return !timeoutNowSent && (!undelivered || ackedCorrelation > timeoutNowCorrelation);
  }

  /** Whether the request with this correlation told the target to take over. */
  boolean isTimeoutNow(long correlation) {
    return timeoutNowSent && timeoutNowCorrelation == correlation;
  }
}
