package io.multiraft.node;

/**
 * When snapshots are taken, and how many are transferred at a time. An {@link OnDiskStateMachine}
 * is synced instead of taking a snapshot.
 *
 * @param distanceEntries a group takes a snapshot after this many entries
 * @param distanceBytes or after this many bytes of commands
 * @param tailEntries entries before a snapshot that stay in the log for slow followers
 * @param tailBytes approximate limit of their size
 * @param maxTakenAtOnce snapshots that a node takes at a time; other groups wait. Those that its
 *     log asks for count by their expected size if that is below 32 MiB, down to a 64th
 * @param maxSentAtOnce snapshots that a node sends at a time; others wait. Once it has begun, one
 *     of up to 128 KiB counts as a 16th. While some wait, one more may go to a NuRaft server
 * @param maxReceivedAtOnce snapshots that a node receives at a time, counted likewise; other
 *     senders wait for a second and then retry later. While some wait, one more may come from a
 *     NuRaft server or a backup
 * @param distanceGrows whether a group with a large state takes its next snapshot later: when its
 *     log has also grown by the last snapshot's size. Otherwise it may do little else than write
 *     snapshots. No effect with a {@link LogStorage}, whose entries are in memory
 */
public record SnapshotConfig(
    int distanceEntries,
    long distanceBytes,
    int tailEntries,
    long tailBytes,
    int maxTakenAtOnce,
    int maxSentAtOnce,
    int maxReceivedAtOnce,
    boolean distanceGrows) {
  /** The defaults. */
  public static final SnapshotConfig DEFAULT =
      new SnapshotConfig(100_000, 64L << 20, 5_000, 16L << 20, 2, 4, 4, true);

  public SnapshotConfig {
    check(distanceEntries > 0, "snapshot distance must be at least 1 entry");
    check(distanceBytes > 0, "snapshot distance must be at least 1 byte");
    check(
        tailEntries >= 0 && tailBytes >= 0,
        "the log tail kept before snapshots must not be negative");
    check(
        maxTakenAtOnce > 0 && maxSentAtOnce > 0 && maxReceivedAtOnce > 0,
        "at least one snapshot must be possible at a time");
  }

  /** With a distance that does not grow. */
  public SnapshotConfig(
      int distanceEntries,
      long distanceBytes,
      int tailEntries,
      long tailBytes,
      int maxTakenAtOnce,
      int maxSentAtOnce,
      int maxReceivedAtOnce) {
    this(
        distanceEntries,
        distanceBytes,
        tailEntries,
        tailBytes,
        maxTakenAtOnce,
        maxSentAtOnce,
        maxReceivedAtOnce,
        false);
  }

  /**
   * Returns a copy that takes snapshots after this many entries or bytes of commands, whatever the
   * size of the state, and keeps no more than that in the log for slow followers.
   */
  public SnapshotConfig withDistance(int entries, long bytes) {
    return new SnapshotConfig(
        entries,
        bytes,
        Math.min(tailEntries, entries),
        Math.min(tailBytes, bytes),
        maxTakenAtOnce,
        maxSentAtOnce,
        maxReceivedAtOnce);
  }

  /** Returns a copy with {@link #distanceGrows}. */
  public SnapshotConfig withGrowingDistance() {
    return new SnapshotConfig(
        distanceEntries,
        distanceBytes,
        tailEntries,
        tailBytes,
        maxTakenAtOnce,
        maxSentAtOnce,
        maxReceivedAtOnce,
        true);
  }

  private static void check(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
