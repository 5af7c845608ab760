package io.multiraft.node.raft.core;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * How bad the world of one seed is, and what its group does; probabilities are in percent.
 *
 * @param lonelyLeaders whether who leads reaches few others, with an entry at a time, and falls
 *     soon
 */
record SimProfile(
    boolean lonelyLeaders,
    int members,
    boolean learner,
    boolean priorities,
    boolean nuRaftServer,
    boolean membershipChanges,
    boolean snapshots,
    boolean leaseReads,
    int clockDriftPercent,
    int lossPercent,
    int duplicatePercent,
    int lateMessagePercent,
    int lossReportedPercent,
    long maxDelayNanos,
    long maxLateNanos,
    long maxSyncNanos,
    int slowSyncPercent,
    long meanFaultNanos,
    long meanRequestNanos,
    int longPausePercent) {
  static final long MILLI = 1_000_000;

  /** What a member is told that no clock exceeds. */
  private static final int LEASE_DRIFT_PERCENT = 10;

  static SimProfile of(RandomGenerator random) {
    boolean calm = random.nextInt(4) == 0;
    boolean leases = random.nextInt(3) == 0;
    return new SimProfile(
        false,
        random.nextInt(3) == 0 ? 5 : 3,
        random.nextInt(6) == 0,
        random.nextInt(3) == 0,
        random.nextInt(12) == 0,
        random.nextInt(2) == 0,
        random.nextInt(2) == 0,
        leases,
        leases ? LEASE_DRIFT_PERCENT : random.nextInt(4) * 10,
        calm ? 0 : random.nextInt(15),
        calm ? 0 : random.nextInt(10),
        calm ? 1 : random.nextInt(10),
        random.nextInt(100),
        (1 + random.nextInt(8)) * MILLI,
        (20 + random.nextInt(400)) * MILLI,
        (1 + random.nextInt(20)) * MILLI,
        random.nextInt(12),
        (60 + random.nextInt(500)) * MILLI,
        (4 + random.nextInt(30)) * MILLI,
        random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(6));
  }

  /** Any world in which a recovered group gets new members, and that has no NuRaft server. */
  static SimProfile ofRecovery(RandomGenerator random) {
    SimProfile profile = of(random);
    return profile.membershipChanges && !profile.nuRaftServer ? profile : ofRecovery(random);
  }

  /** Nothing else happens to these five members: figure 8 of the Raft paper needs a rare order. */
  static SimProfile ofLonelyLeaders() {
    return new SimProfile(
        true,
        5,
        false,
        false,
        false,
        false,
        false,
        false,
        10,
        0,
        0,
        0,
        0,
        2 * MILLI,
        MILLI,
        2 * MILLI,
        0,
        3_600_000 * MILLI,
        20 * MILLI,
        0);
  }

  /**
   * Server 1 is a plain NuRaft server, which loses its log now and then. Little else happens: the
   * next leader would know nothing of what it had.
   */
  static SimProfile ofLostLogs() {
    return new SimProfile(
        false,
        3,
        false,
        false,
        true,
        false,
        false,
        false,
        10,
        5,
        2,
        2,
        50,
        4 * MILLI,
        50 * MILLI,
        5 * MILLI,
        2,
        3_600_000 * MILLI,
        10 * MILLI,
        0);
  }

  /** Limits so low that each is met often. */
  RaftConfig raftConfig() {
    RaftConfig config =
        new RaftConfig(
                Duration.ofMillis(100).toNanos(),
                Duration.ofMillis(20).toNanos(),
                new RaftLimits(8, 400, 128, lonelyLeaders ? 1 : 10, 3_000, 40, 20, 300))
            .withQuiescenceAfter(Duration.ofMillis(150));
    return leaseReads ? config.withLeaseReads(LEASE_DRIFT_PERCENT) : config;
  }
}
