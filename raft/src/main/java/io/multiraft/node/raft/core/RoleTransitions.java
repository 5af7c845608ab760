package io.multiraft.node.raft.core;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.util.stream.Stream;

/**
 * Changes the term and the {@link Role} of a member (Raft, figure 4). {@link Election} decides when
 * it campaigns and whether it has won.
 */
final class RoleTransitions {
  private final RaftState state;
  private final Election election;
  private final FollowerQuiescence followerQuiescence;

  /** Not null exactly while {@link Role#LEADER}. */
  @Prefetched(afterSync = true)
  private Leadership leadership;

  private StepDownReason stepDownReason;

  RoleTransitions(RaftState state, Election election, FollowerQuiescence followerQuiescence) {
    this.state = state;
    this.election = election;
    this.followerQuiescence = followerQuiescence;
  }

  /** Returns the leader's state, null while this member does not lead. */
  Leadership leadership() {
    return leadership;
  }

  /** Why this member last stopped leading, null if it never led. */
  StepDownReason stepDownReason() {
    return stepDownReason;
  }

  /** Enters a later term as a follower. Returns false if the term is not later. */
  boolean adoptTerm(long term) {
    if (term <= state.term()) {
      return false;
    }
    followerQuiescence.wake();
    state.enterTerm(term);
    if (leadership == null) {
      becomeFollower(Role.NO_LEADER);
    } else if (leadership.transfer().awaitsTakeover()) {
      stepDown(StepDownReason.LEADERSHIP_TRANSFERRED);
    } else {
      stepDown(StepDownReason.HIGHER_TERM);
    }
    return true;
  }

  /** Returns whether this server may be the leader of this term. */
  boolean isCredibleLeader(int serverId, long term) {
    if (serverId == state.selfServerId()) {
      return false;
    }
    boolean isKnown = term == state.term() && state.leaderServerId() != Role.NO_LEADER;
    return isKnown ? state.leaderServerId() == serverId : !wasRemoved(serverId);
  }

  /**
   * Members that were given up by a recovery may return and elect a leader, whose log would replace
   * what was committed since. NuRaft servers reuse the ids of removed members.
   */
  boolean wasRemoved(int serverId) {
    ClusterConfig config = state.membership().inForce();
    return config.logIndex() > 0
        // A new member replays old configurations; a recovery may have undone a removal in them.
        && state.selfServerId() <= config.highestServerId()
        && config.server(serverId).isEmpty()
        && (isFormerId(serverId) || isOnlyVoter())
        && !state.membership().hasNuRaftServer();
  }

  /** Whether this id may have been used, and the log does not add it again. */
  private boolean isFormerId(int serverId) {
    return serverId <= state.membership().inForce().highestServerId()
        && state.membership().latest().server(serverId).isEmpty();
  }

  /** Then no member can have been added without this one, whatever its id. */
  private boolean isOnlyVoter() {
    return Stream.of(state.membership().inForce(), state.membership().latest())
        .flatMap(config -> config.servers().stream())
        .filter(ServerConfig::isVoter)
        .allMatch(voter -> voter.serverId() == state.selfServerId());
  }

  /** Follows the leader of this term or a later one. */
  void followLeader(int serverId, long term) {
    adoptTerm(term);
    followerQuiescence.wake();
    becomeFollower(serverId);
    election.leaderHeard();
  }

  /** The leader is lost or has stepped down. */
  void forgetLeader() {
    followerQuiescence.end();
    becomeFollower(Role.NO_LEADER);
  }

  /** An election timeout has passed: starts a pre-vote if this member may campaign. */
  void electionTimeout() {
    becomeFollower(Role.NO_LEADER);
    if (election.postponeCampaign()) {
      return;
    }
    if (!election.timedOut()) {
      followerQuiescence.wakeVotersIfLearner();
      return;
    }
    state.become(Role.PRE_CANDIDATE, Role.NO_LEADER);
    if (election.campaign().startPreVote()) {
      campaign(false);
    }
  }

  /** Ends a pre-vote, so that another member can win. */
  void abandonPreVote() {
    if (state.role() == Role.PRE_CANDIDATE) {
      becomeFollower(Role.NO_LEADER);
    }
  }

  /**
   * Requests votes in the next term.
   *
   * @param forced whether the others vote even if they hear from a leader
   */
  void campaign(boolean forced) {
    state.enterTerm(state.term() + 1);
    state.vote(state.selfServerId());
    state.become(Role.CANDIDATE, Role.NO_LEADER);
    election.restartTimer();
    election.campaign().startVote(forced);
  }

  /**
   * The commit index has advanced since this candidate requested votes. The configuration may have
   * changed, which would make its count of votes wrong, and a later term may have a leader.
   */
  void abandonCandidacy() {
    if (state.role() == Role.CANDIDATE) {
      becomeFollower(Role.NO_LEADER);
    }
  }

  /** This candidate has won the election. */
  void becomeLeader() {
    state.become(Role.LEADER, state.selfServerId());
    leadership = new Leadership(state);
    leadership.advanceCommit();
  }

  /** Ends leadership. */
  void stepDown(StepDownReason reason) {
    stepDownReason = reason;
    becomeFollower(Role.NO_LEADER);
  }

  private void becomeFollower(int leaderServerId) {
    if (leadership != null) {
      leadership.end();
      leadership = null;
      election.restartTimer();
    }
    state.become(Role.FOLLOWER, leaderServerId);
  }
}
