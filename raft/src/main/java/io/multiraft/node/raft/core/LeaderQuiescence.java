package io.multiraft.node.raft.core;

import io.multiraft.node.raft.core.RaftMessage.QuiesceRequest;
import io.multiraft.node.raft.core.RaftMessage.QuiesceResponse;
import io.multiraft.node.raft.core.RaftMessage.WakeRequest;
import java.util.HashSet;
import java.util.Set;

/**
 * Quiesces an idle group from the leader's side (wire protocol, section 12.4): the leader asks its
 * followers, and becomes quiescent once all with a reachable node have agreed. A quiescent group
 * sends no messages and has no timeouts; nodes monitor each other instead, once for each pair.
 */
final class LeaderQuiescence {
  private final RaftState state;
  private final Replication replication;
  private final long term;
  private final Set<Integer> unreachable = new HashSet<>(2);
  @Prefetched private final Set<Integer> quiescentFollowers = new HashSet<>(2);
  private long lastActivityNanos;

  /** Responses from this correlation on count, also to a request that has been repeated since. */
  private long roundCorrelation;

  private boolean inRound;
  private long askedNanos;
  private boolean asked;
  private boolean quiescent;

  LeaderQuiescence(RaftState state, Replication replication) {
    this.state = state;
    this.replication = replication;
    term = state.term();
    lastActivityNanos = state.nowNanos();
  }

  /** Whether this leader is quiescent. */
  boolean isQuiescent() {
    return quiescent;
  }

  /** Whether this follower is quiescent and its node answers. */
  boolean isQuiescentFollower(int serverId) {
    return quiescent && !unreachable.contains(serverId);
  }

  /** Ends quiescence. Returns whether this leader was quiescent. */
  boolean wake() {
    boolean was = quiescent;
    quiescent = false;
    endRound();
    lastActivityNanos = state.nowNanos();
    if (was) {
      // their nodes have answered meanwhile
      replication.serverIds().stream()
          .filter(id -> !unreachable.contains(id))
          .forEach(replication::presumeAlive);
    }
    return was;
  }

  /** Lets the group count as idle from this time on, unless it is used. */
  void idleFrom(long nanos) {
    lastActivityNanos = nanos - state.config().quiesceAfterNanos();
  }

  /** Forgets who has agreed, and ignores responses to earlier requests: followers will wake. */
  void endRound() {
    inRound = false;
    quiescentFollowers.clear();
    roundCorrelation = state.outbox().nextCorrelation();
  }

  /** Sets whether the node of this member answers. Returns whether the leader has to wake. */
  boolean setNodeReachable(int serverId, boolean answers) {
    boolean returns = answers && unreachable.remove(serverId);
    if (!answers) {
      unreachable.add(serverId);
    }
    return returns || !hasReachableMajority();
  }

  /** Whether the node of this member answers, as far as this leader was told. */
  boolean isNodeReachable(int serverId) {
    return !unreachable.contains(serverId);
  }

  /** Whether the group has not been used for so long that it should quiesce. */
  boolean isIdle() {
    long afterNanos = state.config().quiesceAfterNanos();
    return afterNanos > 0 && state.isDue(lastActivityNanos + afterNanos);
  }

  /** Whether the group can quiesce: it has been idle for long enough and all logs are equal. */
  boolean canQuiesce() {
    long lastIndex = state.log().lastIndex();
    return isIdle()
        && !quiescent
        && state.commitIndex() == lastIndex
        && state.durability().durableIndex() == lastIndex
        && isQuorumReachable()
        && replication.serverIds().stream()
            .allMatch(id -> isUnreachable(id) || replication.isUpToDate(id));
  }

  /** Neither the node nor the member has answered for an election timeout. */
  boolean isUnreachable(int serverId) {
    return unreachable.contains(serverId) && !replication.isLive(serverId);
  }

  /** Whether the nodes of a majority answer. Nodes of NuRaft servers cannot. */
  boolean isQuorumReachable() {
    return !state.membership().hasNuRaftServer() && hasReachableMajority();
  }

  private boolean hasReachableMajority() {
    int live = 0;
    for (int voter : state.membership().voters()) {
      live += unreachable.contains(voter) ? 0 : 1;
    }
    return live >= state.membership().quorum();
  }

  /**
   * Sends quiesce requests instead of heartbeats. Unreachable members get heartbeats, to notice
   * when they return.
   */
  void askFollowers() {
    if (inRound && !state.isDue(askedNanos + state.config().heartbeatPauseNanos())) {
      return; // a busy node answers late, and more requests would keep it busy
    }
    inRound = true;
    asked = true;
    askedNanos = state.nowNanos();
    for (int serverId : replication.serverIds()) {
      if (isUnreachable(serverId)) {
        replication.sendHeartbeat(serverId);
      } else {
        state.send(
            serverId,
            new QuiesceRequest(
                state.outbox().takeCorrelation(),
                term,
                state.lastLogTerm(),
                state.log().lastIndex(),
                state.commitIndex()));
      }
    }
  }

  /**
   * Handles a response in this term. It counts as a sign of life, but confirms no reads. Returns
   * whether the leader has to wake.
   */
  boolean handleResponse(int fromServerId, QuiesceResponse response) {
    if (!asked || response.correlation() < roundCorrelation) {
      return false;
    }
    replication.heard(fromServerId);
    if (!response.accepted()) {
      // It may lack the commit index, which only heartbeats carry: send some first.
      return true;
    }
    quiescentFollowers.add(fromServerId);
    boolean all =
        replication.serverIds().stream()
            .allMatch(id -> isUnreachable(id) || quiescentFollowers.contains(id));
    quiescent = quiescent || (all && canQuiesce());
    return false;
  }

  /** Leadership has ended: wakes all followers that may be quiescent. */
  void end() {
    if (asked) {
      wakeFollowers();
    }
  }

  /** Tells followers not to wait for this leader any longer. */
  void wakeFollowers() {
    asked = false;
    for (int serverId : replication.serverIds()) {
      if (!state.membership().isNuRaftServer(serverId)) {
        state.send(serverId, new WakeRequest(state.outbox().takeCorrelation(), term));
      }
    }
  }
}
