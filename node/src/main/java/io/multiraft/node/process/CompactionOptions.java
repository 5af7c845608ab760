package io.multiraft.node.process;

import io.multiraft.node.NodeConfig;
import io.multiraft.node.SnapshotConfig;
import io.multiraft.node.process.OptionSet.Value;
import java.util.Objects;

/** The options that tell when groups take snapshots and compact their logs. */
final class CompactionOptions {
  private static final int SNAPSHOT_DISTANCE_ENTRIES = 20_000;

  private final Value<Integer> snapshotDistanceEntries;
  private final Value<Long> snapshotDistanceBytes;
  private final Value<Long> maxLogBytes;

  CompactionOptions(OptionSet options) {
    snapshotDistanceEntries =
        options.optional(
            "--snapshot-distance-entries",
            "N",
            Integer.class,
            "Entries after which a group takes a snapshot; default 20000. Without this"
                + " option and --snapshot-distance-bytes, a large group waits until its log has"
                + " also grown by its last snapshot's size.");
    snapshotDistanceBytes =
        options.optional(
            "--snapshot-distance-bytes",
            "N",
            Long.class,
            "Bytes of commands after which a group takes a snapshot; default 67108864.");
    maxLogBytes =
        options.optional(
            "--max-log-bytes",
            "N",
            Long.class,
            "Size of the node's log beyond which groups compact even what slow followers"
                + " need; default 1073741824. At most a quarter of the disk's size at the start.");
  }

  SnapshotConfig snapshots() {
    SnapshotConfig fixed =
        SnapshotConfig.DEFAULT.withDistance(
            Objects.requireNonNullElse(snapshotDistanceEntries.get(), SNAPSHOT_DISTANCE_ENTRIES),
            Objects.requireNonNullElse(
                snapshotDistanceBytes.get(), SnapshotConfig.DEFAULT.distanceBytes()));
    boolean isGiven = snapshotDistanceEntries.get() != null || snapshotDistanceBytes.get() != null;
    return isGiven ? fixed : fixed.withGrowingDistance();
  }

  long maxLogBytes() {
    return Objects.requireNonNullElse(maxLogBytes.get(), NodeConfig.DEFAULT_MAX_LOG_BYTES);
  }
}
