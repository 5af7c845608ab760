package io.multiraft.node.log;

/**
 * The log exceeds its bound, or soon will, and an old segment cannot be deleted because of this
 * group's entries.
 *
 * @param groupId the group
 * @param lastIndex the last entry to release: at least the group's last one in that segment
 * @param tailBytes size of all entries of the group in the log
 * @param remedy how the group releases the segment
 */
public record PinnedSegment(int groupId, long lastIndex, long tailBytes, Remedy remedy) {
  /** A tail that is written again is in memory as a whole. */
  public static final long MAX_REWRITTEN_BYTES = 64 << 20;

  /** How a group releases the segment. */
  public enum Remedy {
    /** A snapshot, and when it is durable {@link GroupLog#compact} beyond that entry. */
    SNAPSHOT,

    /** Only a snapshot that includes that entry: the log has not reached its bound there yet. */
    EARLY_SNAPSHOT,
    /**
     * {@link GroupLog#rewriteTail} on the group's event loop, and a batch with its result: the tail
     * is small, or the group did not take a snapshot when asked before.
     */
    REWRITE
  }
}
