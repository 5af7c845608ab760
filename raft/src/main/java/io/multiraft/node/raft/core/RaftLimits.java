package io.multiraft.node.raft.core;

/**
 * Bounds on what a group sends and keeps pending.
 *
 * @param maxInFlightMessages unanswered requests with entries for each follower
 * @param maxInFlightBytes unanswered payload bytes for each follower; one request is always allowed
 * @param maxAppendBytes payload bytes in one request; one entry is always allowed
 * @param maxAppendEntries entries in one request
 * @param maxUncommittedBytes bytes of uncommitted entries (payload plus 32 each) that a leader
 *     accepts; one proposal is always allowed
 * @param maxPendingReads pending reads in one member
 * @param maxPromotionLagEntries committed entries that a learner may lack when it becomes a voter
 * @param maxPromotionLagBytes payload bytes that it may lack
 */
public record RaftLimits(
    int maxInFlightMessages,
    long maxInFlightBytes,
    long maxAppendBytes,
    int maxAppendEntries,
    long maxUncommittedBytes,
    int maxPendingReads,
    int maxPromotionLagEntries,
    long maxPromotionLagBytes) {
  /**
   * Requests stay below the 256 KiB allowed for a frame on a shared connection (wire protocol,
   * section 12.4).
   */
  static final RaftLimits DEFAULT =
      new RaftLimits(64, 8 << 20, 200 << 10, 1_000, 64 << 20, 10_000, 1_000, 4 << 20);

  public RaftLimits {
    requirePositive(maxInFlightMessages, "maxInFlightMessages");
    requirePositive(maxInFlightBytes, "maxInFlightBytes");
    requirePositive(maxAppendBytes, "maxAppendBytes");
    requirePositive(maxAppendEntries, "maxAppendEntries");
    requirePositive(maxUncommittedBytes, "maxUncommittedBytes");
    requirePositive(maxPendingReads, "maxPendingReads");
    requirePositive(maxPromotionLagEntries, "maxPromotionLagEntries");
    requirePositive(maxPromotionLagBytes, "maxPromotionLagBytes");
  }

  static void requirePositive(long value, String name) {
    if (value <= 0) {
      throw new IllegalArgumentException(name + " must be positive, not " + value);
    }
  }
}
