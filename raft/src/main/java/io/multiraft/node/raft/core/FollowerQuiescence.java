package io.multiraft.node.raft.core;

import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.RaftMessage.QuiesceRequest;
import io.multiraft.node.raft.core.RaftMessage.QuiesceResponse;
import io.multiraft.node.raft.core.RaftMessage.WakeRequest;

/**
 * Quiescence of a follower (wire protocol, section 12.4). It expects no heartbeats and assumes that
 * its leader is alive, until the group is used or the leader is reported lost. Its log must equal
 * the leader's, so that a leader that wakes need not probe it and any quiescent member can win an
 * election.
 */
final class FollowerQuiescence {
  private final RaftState state;
  private final Election election;
  private boolean quiescent;

  FollowerQuiescence(RaftState state, Election election) {
    this.state = state;
    this.election = election;
  }

  boolean isQuiescent() {
    return quiescent;
  }

  /** Answers a quiesce request of the leader of this term. */
  QuiesceResponse handleRequest(QuiesceRequest request, boolean awaitsReads) {
    long lastIndex = state.log().lastIndex();
    quiescent =
        state.role() == Role.FOLLOWER
            && !awaitsReads
            && request.lastLogIndex() == lastIndex
            && request.lastLogTerm() == state.lastLogTerm()
            && request.commitIndex() == lastIndex
            && state.commitIndex() == lastIndex
            && state.durability().durableIndex() == lastIndex
            && !state.membership().hasNuRaftServer();
    election.setQuiescent(quiescent);
    return new QuiesceResponse(request.correlation(), state.term(), quiescent, lastIndex + 1);
  }

  /** Ends quiescence. The leader has an election timeout to send a heartbeat. */
  void wake() {
    if (quiescent) {
      end();
      election.leaderPresumedAlive();
    }
  }

  /**
   * This member has no leader. There may be a quiescent one, which a learner cannot wake with a
   * pre-vote.
   */
  void wakeVotersIfLearner() {
    Configurations membership = state.membership();
    int self = state.selfServerId();
    boolean isLearner = membership.inForce().server(self).isPresent() && !membership.isVoter(self);
    if (isLearner && state.config().quiesceAfterNanos() > 0 && !membership.hasNuRaftServer()) {
      for (int voter : membership.voters()) {
        state.send(voter, new WakeRequest(state.outbox().takeCorrelation(), state.term()));
      }
    }
  }

  /** Ends quiescence because the leader is lost. */
  void end() {
    quiescent = false;
    election.setQuiescent(false);
  }
}
