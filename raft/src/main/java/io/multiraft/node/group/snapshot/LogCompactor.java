package io.multiraft.node.group.snapshot;

import io.multiraft.node.SnapshotConfig;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.storage.CustomLogStorage;
import io.multiraft.node.log.MemberLog;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the entries of a group's log that its durable state contains, except those that followers
 * may still need. Used on the group's event loop.
 */
final class LogCompactor {
  private static final Logger LOG = LoggerFactory.getLogger(LogCompactor.class);

  /** Limit on the log kept for lagging followers, in distances between snapshots. */
  private static final int MAX_KEPT_DISTANCES = 8;

  /** The same limit for a log held in memory. */
  private static final int MAX_KEPT_DISTANCES_IN_MEMORY = 2;

  /** The same limit in distances that have grown to the size of a snapshot. */
  private static final int MAX_KEPT_GROWN_DISTANCES = 2;

  private static final String DISTANCE_ADVICE = "raise the snapshot distance to keep more entries";
  private static final String FULL_LOG_ADVICE =
      "the node's log has reached its bound; raise maxLogBytes (--max-log-bytes), enlarge a disk"
          + " of less than four times that size and restart, or write less until the server has caught up";

  private final ReplicaHandle group;
  private final MemberLog log;
  private final LaggingFollowers laggingFollowers;
  private final SnapshotConfig config;

  /** Entries up to this one are compacted even if followers need them. */
  private long upToIndex;

  LogCompactor(ReplicaHandle group, LaggingFollowers laggingFollowers, SnapshotConfig config) {
    this.group = group;
    this.log = group.log();
    this.laggingFollowers = laggingFollowers;
    this.config = config;
  }

  /** Entries up to this one are no longer kept for followers. */
  void require(long lastIndex) {
    upToIndex = lastIndex;
  }

  /**
   * Compacts the log after the durable state has grown.
   *
   * @param entries number of entries that were added to it
   * @param bytes size of their commands
   * @param snapshotBytes size of the last snapshot, 0 if it is unknown; a large one takes long to
   *     send
   */
  void compact(SnapshotMeta newest, long entries, long bytes, long snapshotBytes) {
    double meanBytes = entries == 0 ? 0 : (double) bytes / entries;
    Map<Integer, Long> needed = laggingFollowers.neededIndices();
    long kept = keepFrom(newest, meanBytes, log instanceof CustomLogStorage ? 0 : snapshotBytes);
    long required = firstRequired(newest.index());
    long from = Math.max(kept, required);
    warnIfOvertaken(needed, from, required > kept ? FULL_LOG_ADVICE : DISTANCE_ADVICE);
    log.compact(from, newest);
  }

  /**
   * Compacts what is required, as far as the durable state goes already.
   *
   * @param lastIndex is durable and applied; the newest snapshot may be ahead of what is applied
   */
  void compactRequired(SnapshotMeta newest, long lastIndex) {
    long from = firstRequired(lastIndex);
    if (from > log.firstIndex()) {
      warnIfOvertaken(laggingFollowers.neededIndices(), from, FULL_LOG_ADVICE);
      log.compact(from, newest);
      LOG.debug("Compacted the log of {} to start at {}, to free disk space", group, from);
      group.refreshStatus();
    }
  }

  /** Warns about each lagging follower whose next entry is about to be removed. */
  private void warnIfOvertaken(Map<Integer, Long> neededIndices, long from, String advice) {
    neededIndices.forEach(
        (serverId, index) -> {
          if (index >= log.firstIndex() && index < from) {
            LOG.warn(
                "{}: compacting entry {}, which server {} needs after its snapshot;"
                    + " it will need another snapshot: {}",
                group,
                index,
                serverId,
                advice);
          }
        });
  }

  private long firstRequired(long durableIndex) {
    return Math.min(upToIndex, durableIndex) + 1;
  }

  /** First index to keep in the log. Sizes of entries are estimated by their average. */
  private long keepFrom(SnapshotMeta newest, double meanBytes, long snapshotBytes) {
    long tail = fit((double) config.tailEntries(), (double) config.tailBytes(), meanBytes);
    int distances =
        log instanceof CustomLogStorage ? MAX_KEPT_DISTANCES_IN_MEMORY : MAX_KEPT_DISTANCES;
    long snapshotEntries = SnapshotDistance.minEntries(config, meanBytes, snapshotBytes);
    long most =
        Math.max(
            fit(
                (double) distances * config.distanceEntries(),
                (double) distances * config.distanceBytes(),
                meanBytes),
            MAX_KEPT_GROWN_DISTANCES * snapshotEntries);
    long keptIndex = Math.max(log.firstIndex(), newest.index() + 1 - tail);
    long oldestIndex = Math.max(log.firstIndex(), newest.index() + 1 - most);
    // from here on, the log is smaller than the snapshot that a follower would get instead
    long cheaperIndex = Math.max(log.firstIndex(), newest.index() + 1 - snapshotEntries);
    return Math.min(
        laggingFollowers.firstNeededIndex(keptIndex, oldestIndex),
        laggingFollowers.firstMissingIndex(cheaperIndex, tail));
  }

  private static long fit(double maxEntries, double maxBytes, double meanBytes) {
    return (long) (meanBytes == 0 ? maxEntries : Math.min(maxEntries, maxBytes / meanBytes));
  }
}
