package io.multiraft.node.group.snapshot;

import io.multiraft.node.SnapshotConfig;

/**
 * Decides when a group's log has grown enough for another snapshot. A snapshot writes the whole
 * state, so at a fixed distance each command would cost more the larger that is (Raft thesis,
 * section 5.1.3).
 */
final class SnapshotDistance {
  /** Counted for each entry, since small ones also take memory, and time at the next start. */
  private static final int ENTRY_OVERHEAD_BYTES = 256;

  private SnapshotDistance() {}

  /**
   * Whether a snapshot is due.
   *
   * @param entries since the last snapshot
   * @param bytes of their commands
   * @param snapshotBytes size of the last snapshot; 0 if it is unknown
   */
  static boolean isReached(SnapshotConfig config, long entries, long bytes, long snapshotBytes) {
    if (entries < config.distanceEntries() && bytes < config.distanceBytes()) {
      return false;
    }
    return bytes + entries * ENTRY_OVERHEAD_BYTES >= minLogBytes(config, snapshotBytes);
  }

  /**
   * Returns the least number of entries between a snapshot and the next.
   *
   * @param commandBytes average size of a command
   * @param snapshotBytes size of the first of the two
   */
  static long minEntries(SnapshotConfig config, double commandBytes, long snapshotBytes) {
    return (long)
        ((double) minLogBytes(config, snapshotBytes) / (commandBytes + ENTRY_OVERHEAD_BYTES));
  }

  /** With a growing distance, snapshots write about as much as the log. */
  private static long minLogBytes(SnapshotConfig config, long snapshotBytes) {
    return config.distanceGrows() ? snapshotBytes : 0;
  }
}
