package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.DeadlineTimer;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.LoopMember;
import io.multiraft.node.group.quiesce.GroupQuiescence;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.RaftCore;

/**
 * Ticks a group's Raft core when its next deadline is due, within the limit on concurrent
 * elections. A quiescent group has no deadline. Used on the group's event loop, except {@link
 * #isQuiescent}.
 */
final class RaftTicker {
  private final LoopMember group;
  private final RaftCore core;
  private final GroupEventLoop loop;
  private final GroupQuiescence quiescence;
  @Prefetched private final DeadlineTimer timer;
  private volatile boolean quiescent;
  private boolean stopped;

  RaftTicker(LoopMember group, RaftCore core, GroupEventLoop loop, GroupQuiescence quiescence) {
    this.group = group;
    this.core = core;
    this.loop = loop;
    this.quiescence = quiescence;
    this.timer = new DeadlineTimer(loop.timers(), late -> loop.execute(group, this::tick));
  }

  /** Whether the group is quiescent. Any thread. */
  boolean isQuiescent() {
    return quiescent;
  }

  /** Sets the timer to the core's next deadline. */
  void schedule() {
    if (quiescent != core.isQuiescent()) { // for other threads, so it costs more than to look
      quiescent = core.isQuiescent();
    }
    if (core.isQuiescent()) {
      timer.stop();
    } else {
      timer.set(core.nextDeadlineNanos());
    }
  }

  /** Runs after messages that have already arrived: one may be a heartbeat of the leader. */
  private void tick() {
    long now = loop.nanoTime();
    boolean due = !stopped && !core.isQuiescent() && core.nextDeadlineNanos() - now <= 0;
    if (!due) {
      loop.electionLimiter().finish(group);
      if (!stopped) {
        schedule();
      }
    } else if (mayCampaign()) {
      core.tick(quiescence.isLeaderNodeAlive(), now);
      roleChanged();
      loop.markDirty(group);
    }
  }

  /**
   * Elections are limited, except where a quorum is unreachable: those cause no load on other
   * nodes.
   */
  private boolean mayCampaign() {
    return core.role() == Role.LEADER
        || !quiescence.isQuorumAnswering()
        || loop.electionLimiter().tryStart(group, this::tick);
  }

  /** Frees the election slot once the group has a leader. */
  void roleChanged() {
    if (core.role() == Role.LEADER || core.role() == Role.FOLLOWER) {
      loop.electionLimiter().finish(group);
    }
  }

  void stop() {
    stopped = true;
    quiescent = false;
    timer.stop();
    loop.electionLimiter().finish(group);
  }
}
