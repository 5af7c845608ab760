package io.multiraft.node.log;

import io.multiraft.node.log.file.NodeIdentity;
import java.util.Objects;

/**
 * Configuration of a {@link NodeLog}.
 *
 * @param identity the node's open identity, which is written into every segment
 * @param segmentBytes maximum size of a segment, unless a single batch is larger
 * @param maxPendingBytes {@link NodeLog#overloaded()} is true while this many bytes are pending
 * @param groupCacheBytes maximum size of the durable entries that one group caches
 * @param nodeCacheBytes maximum size of the durable entries that all groups cache together
 * @param maxLogBytes when the log is larger, groups that pin its oldest segment are asked to
 *     release it
 * @param reserveBytes {@link NodeLog#isLowOnSpace()} is true while less disk space is free
 */
public record NodeLogConfig(
    NodeIdentity identity,
    long segmentBytes,
    long maxPendingBytes,
    long groupCacheBytes,
    long nodeCacheBytes,
    long maxLogBytes,
    long reserveBytes) {
  /** 64 MiB. */
  public static final long DEFAULT_SEGMENT_BYTES = 64L << 20;

  /** 64 MiB. */
  public static final long DEFAULT_MAX_PENDING_BYTES = 64L << 20;

  /** 8 MiB, as much as may be in flight to a follower. */
  public static final long DEFAULT_GROUP_CACHE_BYTES = 8L << 20;

  /** 128 MiB. */
  public static final long DEFAULT_NODE_CACHE_BYTES = 128L << 20;

  /** 1 GiB. */
  public static final long DEFAULT_MAX_LOG_BYTES = 1L << 30;

  /** 256 MiB: a few segments, so that votes, compactions and removals still succeed. */
  public static final long DEFAULT_RESERVE_BYTES = 256L << 20;

  /** The rest is for snapshots: up to two of each group, and a third one being written. */
  private static final int LOGS_PART_OF_DISK = 4;

  public NodeLogConfig {
    Objects.requireNonNull(identity, "identity");
    if (segmentBytes < 4096 || segmentBytes > 1L << 30) {
      throw new IllegalArgumentException(
          "segmentBytes must be from 4 KiB to 1 GiB, not " + segmentBytes);
    }
    if (maxPendingBytes < 1
        || groupCacheBytes < 0
        || nodeCacheBytes < 0
        || maxLogBytes < 0
        || reserveBytes < 0) {
      throw new IllegalArgumentException("bounds in bytes must not be negative");
    }
  }

  /** The defaults for a disk that is large enough for them. */
  public static NodeLogConfig of(NodeIdentity identity) {
    return of(identity, DEFAULT_MAX_LOG_BYTES, 0);
  }

  /**
   * The defaults, with this bound of the log, or a smaller one on a small disk.
   *
   * @param diskBytes size of the log's file system; 0 if unknown
   */
  public static NodeLogConfig of(NodeIdentity identity, long boundBytes, long diskBytes) {
    long forLogBytes = Math.max(0, diskBytes - DEFAULT_RESERVE_BYTES) / LOGS_PART_OF_DISK;
    long maxLogBytes = diskBytes <= 0 ? boundBytes : Math.min(boundBytes, forLogBytes);
    return new NodeLogConfig(
        identity,
        DEFAULT_SEGMENT_BYTES,
        DEFAULT_MAX_PENDING_BYTES,
        DEFAULT_GROUP_CACHE_BYTES,
        DEFAULT_NODE_CACHE_BYTES,
        maxLogBytes,
        DEFAULT_RESERVE_BYTES);
  }
}
