package io.multiraft.node.group.quiesce;

import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.storage.CustomLogStorage;
import io.multiraft.node.log.MemberLog;
import io.multiraft.node.log.NodeLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Whether this node may send liveness heartbeats: every event loop has made progress, and the last
 * sync of the log has finished, within half an election timeout. A node with a hung disk or a
 * blocked loop would otherwise keep leaderships that it cannot serve. Thread-safe.
 */
public final class NodeHealth {
  /** Longer than for the node's log: a custom storage may be remote, and slow but working. */
  private static final int CUSTOM_WRITE_TIMEOUTS = 4;

  private final List<GroupEventLoop> loops;
  private final NodeLog log;
  private final LongSupplier nanoTime;
  private final long maxSilenceNanos;
  private final long maxCustomWriteNanos;

  /** The custom log that counts too; null if there is none. */
  private final CustomLogStorage customLog;

  public NodeHealth(
      List<GroupEventLoop> loops, NodeLog log, LongSupplier nanoTime, long electionTimeoutNanos) {
    this.loops = loops;
    this.log = log;
    this.nanoTime = nanoTime;
    maxSilenceNanos = electionTimeoutNanos / 2;
    maxCustomWriteNanos = CUSTOM_WRITE_TIMEOUTS * electionTimeoutNanos;
    customLog = null;
  }

  private NodeHealth(NodeHealth node, CustomLogStorage customLog) {
    loops = node.loops;
    log = node.log;
    nanoTime = node.nanoTime;
    maxSilenceNanos = node.maxSilenceNanos;
    maxCustomWriteNanos = node.maxCustomWriteNanos;
    this.customLog = customLog;
  }

  /** The health of the member with this log. A hung custom storage affects only that member. */
  public NodeHealth forMember(MemberLog memberLog) {
    return memberLog instanceof CustomLogStorage custom ? new NodeHealth(this, custom) : this;
  }

  public boolean isHealthy() {
    return problem().isEmpty();
  }

  /** Why this node is unhealthy, empty if it is healthy. */
  Optional<String> problem() {
    if (isCustomLogHung()) {
      return Optional.of("a write to the custom log storage hangs");
    }
    if (!isDiskResponsive()) {
      return Optional.of(
          "a sync of the log has been running for %d ms"
              .formatted(millis(log.syncInProgressNanos())));
    }
    long now = nanoTime.getAsLong();
    for (GroupEventLoop loop : loops) {
      long since = now - loop.lastTurnNanos();
      if (since >= maxSilenceNanos) {
        return Optional.of("an event loop has been blocked for %d ms".formatted(millis(since)));
      }
    }
    return Optional.empty();
  }

  private static long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }

  /**
   * Whether active groups may keep their leaders on this node. Only the disk counts: a blocked loop
   * sends no heartbeats anyway, and elections would slow a busy one down further.
   */
  public boolean isDiskResponsive() {
    return log.syncInProgressNanos() < maxSilenceNanos && !isCustomLogHung();
  }

  private boolean isCustomLogHung() {
    return customLog != null && customLog.writeInProgressNanos() >= maxCustomWriteNanos;
  }
}
