package io.multiraft.node.raft.core;

import java.time.Duration;

/**
 * Timeouts and limits of a group, the same on all members.
 *
 * @param electionTimeoutNanos a follower without a leader starts an election after this time plus a
 *     random part of {@code electionSpreadNanos}, and votes for no other within this time; a leader
 *     without a quorum steps down after it. While their nodes answer, leader and followers wait for
 *     each other sixteen times as long
 * @param electionSpreadNanos maximum random addition
 * @param heartbeatNanos how often an idle leader sends heartbeats
 * @param quiesceAfterNanos idle time after which a group becomes quiescent, 0 for never. Requires a
 *     runtime that monitors nodes, see {@link RaftCore#setNodeReachable}
 * @param leaseReads whether a leader answers reads without contacting a quorum while its lease
 *     lasts. Off by default because it relies on clocks: it is unsafe on machines that may be
 *     suspended or migrated while their monotonic clock stands still
 * @param maxClockDriftPercent how much a member's clock may run fast or slow, for {@code
 *     leaseReads}
 */
public record RaftConfig(
    long electionTimeoutNanos,
    long electionSpreadNanos,
    long heartbeatNanos,
    RaftLimits limits,
    long quiesceAfterNanos,
    boolean leaseReads,
    int maxClockDriftPercent) {
  private static final int MAX_CLOCK_DRIFT_PERCENT = 40;

  public RaftConfig {
    RaftLimits.requirePositive(electionSpreadNanos, "electionSpreadNanos");
    RaftLimits.requirePositive(heartbeatNanos, "heartbeatNanos");
    if (quiesceAfterNanos < 0) {
      throw new IllegalArgumentException("quiesceAfterNanos must not be negative");
    }
    if (maxClockDriftPercent < 0 || maxClockDriftPercent > MAX_CLOCK_DRIFT_PERCENT) {
      throw new IllegalArgumentException(
          "lease reads are not possible with a clock drift of " + maxClockDriftPercent + " %");
    }
    if (electionTimeoutNanos < 2 * heartbeatNanos) {
      throw new IllegalArgumentException(
          "an election timeout of %d ns must be at least two heartbeats of %d ns"
              .formatted(electionTimeoutNanos, heartbeatNanos));
    }
  }

  /**
   * Without quiescence and lease reads, and with a random addition of up to one election timeout.
   */
  public RaftConfig(long electionTimeoutNanos, long heartbeatNanos, RaftLimits limits) {
    this(electionTimeoutNanos, electionTimeoutNanos, heartbeatNanos, limits, 0, false, 0);
  }

  /** Returns the same configuration with quiescence after this idle time. */
  public RaftConfig withQuiescenceAfter(Duration idle) {
    return new RaftConfig(
        electionTimeoutNanos,
        electionSpreadNanos,
        heartbeatNanos,
        limits,
        idle.toNanos(),
        leaseReads,
        maxClockDriftPercent);
  }

  /** Returns a configuration with default limits. */
  public static RaftConfig of(Duration electionTimeout, Duration heartbeat) {
    return new RaftConfig(electionTimeout.toNanos(), heartbeat.toNanos(), RaftLimits.DEFAULT);
  }

  /** Returns the same configuration with this longest election timeout. */
  public RaftConfig withElectionTimeoutUpTo(Duration longest) {
    return new RaftConfig(
        electionTimeoutNanos,
        longest.toNanos() - electionTimeoutNanos,
        heartbeatNanos,
        limits,
        quiesceAfterNanos,
        leaseReads,
        maxClockDriftPercent);
  }

  /** Returns the same configuration with lease reads. */
  public RaftConfig withLeaseReads(int clockDriftPercent) {
    return new RaftConfig(
        electionTimeoutNanos,
        electionSpreadNanos,
        heartbeatNanos,
        limits,
        quiesceAfterNanos,
        true,
        clockDriftPercent);
  }

  /**
   * Returns for how long an append or a quiesce request replaces heartbeats: until the group may
   * quiesce, but so that the next heartbeat leaves within half an election timeout. Without
   * quiescence it is 0, since no heartbeats of nodes show that the leader is alive.
   */
  long heartbeatPauseNanos() {
    return Math.min(quiesceAfterNanos, electionTimeoutNanos / 2 - heartbeatNanos);
  }

  /**
   * Returns the duration of a lease, which starts when a request was sent that a quorum has
   * answered. Voters wait for an election timeout T by their own clocks. With clocks that run at 1
   * - d to 1 + d times the real speed, the lease must be shorter than T(1 - d)/(1 + d).
   */
  long leaseNanos() {
    return electionTimeoutNanos / 100 * (100 - 2 * maxClockDriftPercent);
  }
}
