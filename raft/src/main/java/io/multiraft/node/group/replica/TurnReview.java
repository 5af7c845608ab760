package io.multiraft.node.group.replica;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.RaftCore;

/**
 * Finds out whether a turn of a group changed more than its indexes. In most turns it did not, and
 * then nobody has to look at timers, members and status again. Used on the group's event loop.
 */
final class TurnReview {
  private final RaftCore core;
  private ClusterConfig config;
  private Role role;
  private int leaderServerId;
  private long term;
  private boolean quiescent;

  TurnReview(RaftCore core) {
    this.core = core;
  }

  /** Whether there is anything new since {@link #remember}. */
  boolean isDue() {
    return hasOtherParts()
        || leaderServerId != core.leaderServerId()
        || quiescent != core.isQuiescent()
        || core.hasNuRaftServer();
  }

  /** Whether the core may have replaced objects since {@link #remember}. */
  boolean hasOtherParts() {
    return term != core.term() || role != core.role() || !core.config().equals(config);
  }

  /** Whether the group has become quiescent since {@link #remember}. */
  boolean hasBecomeQuiescent() {
    return !quiescent && core.isQuiescent();
  }

  /** Everything that depends on the core's state will follow now. */
  void remember() {
    config = core.config();
    role = core.role();
    leaderServerId = core.leaderServerId();
    term = core.term();
    quiescent = core.isQuiescent();
  }
}
