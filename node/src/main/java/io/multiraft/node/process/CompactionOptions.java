package io.multiraft.node.process;

import io.multiraft.node.NodeConfig;
import io.multiraft.node.SnapshotConfig;
import java.util.Objects;
import picocli.CommandLine.Option;

/** The options that tell when groups take snapshots and compact their logs. */
final class CompactionOptions {
  private static final int SNAPSHOT_DISTANCE_ENTRIES = 20_000;

  @Option(
      names = "--snapshot-distance-entries",
      paramLabel = "N",
      defaultValue = "${env:MULTIRAFT_SNAPSHOT_DISTANCE_ENTRIES}",
      description =
          "Entries after which a group takes a snapshot; default 20000. Without this option and"
              + " --snapshot-distance-bytes, a large group waits until its log has also grown by"
              + " its last snapshot's size."
              + " [MULTIRAFT_SNAPSHOT_DISTANCE_ENTRIES]")
  private Integer snapshotDistanceEntries;

  @Option(
      names = "--snapshot-distance-bytes",
      paramLabel = "N",
      defaultValue = "${env:MULTIRAFT_SNAPSHOT_DISTANCE_BYTES}",
      description =
          "Bytes of commands after which a group takes a snapshot; default 67108864."
              + " [MULTIRAFT_SNAPSHOT_DISTANCE_BYTES]")
  private Long snapshotDistanceBytes;

  @Option(
      names = "--max-log-bytes",
      paramLabel = "N",
      defaultValue = "${env:MULTIRAFT_MAX_LOG_BYTES}",
      description =
          "Size of the node's log beyond which groups compact even what slow followers need;"
              + " default 1073741824. The log never gets more than a quarter of the disk."
              + " [MULTIRAFT_MAX_LOG_BYTES]")
  private Long maxLogBytes;

  SnapshotConfig snapshots() {
    SnapshotConfig fixed =
        SnapshotConfig.DEFAULT.withDistance(
            Objects.requireNonNullElse(snapshotDistanceEntries, SNAPSHOT_DISTANCE_ENTRIES),
            Objects.requireNonNullElse(
                snapshotDistanceBytes, SnapshotConfig.DEFAULT.distanceBytes()));
    boolean isGiven = snapshotDistanceEntries != null || snapshotDistanceBytes != null;
    return isGiven ? fixed : fixed.withGrowingDistance();
  }

  long maxLogBytes() {
    return Objects.requireNonNullElse(maxLogBytes, NodeConfig.DEFAULT_MAX_LOG_BYTES);
  }
}
