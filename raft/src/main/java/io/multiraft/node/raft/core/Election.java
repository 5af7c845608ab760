package io.multiraft.node.raft.core;

import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.RaftMessage.PreVoteRequest;
import io.multiraft.node.raft.core.RaftMessage.PreVoteResponse;
import io.multiraft.node.raft.core.RaftMessage.VoteRequest;
import io.multiraft.node.raft.core.RaftMessage.VoteResponse;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides when a member campaigns and whom it votes for. {@link Campaign} counts its votes, and
 * {@link RoleTransitions} changes the role.
 */
final class Election {
  private static final int MAX_DOUBLINGS = 3;

  /** Together they last as long as the longest election timeout of another member. */
  private static final int MAX_POSTPONEMENTS = 8;

  /**
   * How many election timeouts a leader and its followers wait for each other while their nodes
   * answer. On an overloaded machine, responses may be queued for longer than one timeout, and
   * elections would add to the load.
   */
  static final int PATIENCE_TIMEOUTS = 16;

  private final RaftState state;
  private final boolean restarted;
  private final long startedNanos;
  @Prefetched private final TargetPriority target = new TargetPriority();
  private final Campaign campaign;
  @Prefetched private final Set<Integer> removalReports = new HashSet<>(0);
  private boolean leaderHeard;

  /** This member woke and presumes that its leader is alive, but has not heard from it yet. */
  private boolean leaderPresumedAlive;

  private long leaderHeardNanos;
  private long deadlineNanos;
  private boolean quiescent;
  private int failedRounds;
  private int postponementsLeft;

  /** The next timeout only asks whether there is a leader; that it ends says nothing about one. */
  private boolean early;

  /** Members that have shown since the start of this one that they do not lead. */
  private Set<Integer> notLeading = Set.of();

  /** The leader of this term has said that it no longer leads; its late messages may still come. */
  private long endedTerm = -1;

  /**
   * Starts the first election timeout. A new group has no leader that could be heard first.
   *
   * @param restarted whether this member may have answered a leader before a restart
   */
  Election(RaftState state, boolean restarted) {
    this.state = state;
    this.restarted = restarted;
    campaign = new Campaign(state);
    startedNanos = state.nowNanos();
    restartTimer();
    if (!restarted || isAlone()) {
      campaignSoon();
    }
  }

  Campaign campaign() {
    return campaign;
  }

  private boolean isAlone() {
    return state.membership().quorum() == 1 && state.membership().isVoter(state.selfServerId());
  }

  /** Returns when the election timeout ends. */
  long deadlineNanos() {
    return deadlineNanos;
  }

  /**
   * Each failed election increases the random part of the next timeout, up to a limit. Otherwise
   * elections of thousands of groups that lose their leaders at once would delay each other
   * forever.
   */
  void restartTimer() {
    early = false;
    long timeout = state.config().electionTimeoutNanos();
    long spread = state.config().electionSpreadNanos() << Math.min(failedRounds, MAX_DOUBLINGS);
    deadlineNanos = state.nowNanos() + timeout + state.random().nextLong(spread);
  }

  /**
   * Shortens the timeout of a member without a leader that has reason to expect votes now. If there
   * is a leader after all, it denies the pre-vote and sends a heartbeat. A lease relies on the
   * whole timeout.
   */
  void campaignSoon() {
    RaftConfig config = state.config();
    int self = state.selfServerId();
    if (!state.membership().isVoter(self)
        || !reachesTargetPriority(self)
        || (config.leaseReads() && mayHaveLeader())
        || state.membership().hasNuRaftServer()) {
      return;
    }
    long waitNanos =
        isAlone()
            ? 0
            : config.heartbeatNanos() + state.random().nextLong(config.electionTimeoutNanos() / 4);
    long soonNanos = state.nowNanos() + waitNanos;
    if (soonNanos - deadlineNanos < 0) {
      deadlineNanos = soonNanos;
      early = true;
    }
  }

  /**
   * This member has denied a pre-vote. If it has no leader and the longer log, it does not wait for
   * the sender, which may have been chosen to campaign first. In a term without entries, it waits:
   * another member may be about to win.
   */
  void preVoteDenied(PreVoteRequest request) {
    if (!mayHaveLeader()
        && state.role() == Role.FOLLOWER
        && state.lastLogTerm() == state.term()
        && !isUpToDate(request.lastLogTerm(), request.lastLogIndex())) {
      campaignSoon();
    }
  }

  /** Sets whether this member is quiescent; then it assumes that its leader is alive. */
  void setQuiescent(boolean on) {
    quiescent = on;
  }

  /**
   * The leader is lost, and the other members learn this within a heartbeat. Schedules the next
   * election soon, at a random time to spread the elections of many groups.
   */
  void leaderLost() {
    campaignAfter(state.random().nextLong(state.config().electionTimeoutNanos()));
  }

  /**
   * The same if the members agree on who campaigns first. Two concurrent candidates could both lose
   * and wait for another election timeout.
   */
  void leaderLost(boolean first) {
    long quarter = state.config().electionTimeoutNanos() / 4;
    campaignAfter(
        first
            ? state.random().nextLong(quarter)
            : 3 * quarter + state.random().nextLong(2 * quarter));
  }

  /**
   * An unreachable node may still lead. With lease reads it relies on the last promise of this
   * member not to vote for another.
   */
  private void campaignAfter(long waitNanos) {
    RaftConfig config = state.config();
    leaderHeard &= config.leaseReads();
    deadlineNanos = state.nowNanos() + config.heartbeatNanos() + waitNanos;
    long promisedNanos = leaderHeardNanos + config.electionTimeoutNanos();
    if (leaderHeard && deadlineNanos - promisedNanos < 0) {
      deadlineNanos = promisedNanos;
    }
  }

  /** The leader of this term sent a message. */
  void leaderHeard() {
    leaderPresumedAlive = false;
    leaderHeard = true;
    leaderHeardNanos = state.nowNanos();
    removalReports.clear();
    failedRounds = 0;
    postponementsLeft = MAX_POSTPONEMENTS;
    target.reset(state.membership().highestPriority());
    restartTimer();
  }

  /** This member wakes. The leader has an election timeout to send a heartbeat. */
  void leaderPresumedAlive() {
    leaderHeard();
    leaderPresumedAlive = true;
  }

  /** Whether the leader has sent nothing since this member woke. */
  boolean isLeaderPresumedAlive() {
    return leaderPresumedAlive;
  }

  /** The leader of this term has stepped down. */
  void leadershipEnded() {
    endedTerm = state.term();
  }

  /** The leader of this term resigned; members need not wait for it. */
  void leaderResigned() {
    leaderHeard = false;
  }

  /**
   * Gives a leader more time while its node answers. This does not affect votes and leases, for
   * which one election timeout counts.
   *
   * @return false if there is no leader or it has had its time
   */
  boolean extendLeaderTimeout() {
    long timeout = state.config().electionTimeoutNanos();
    boolean waits =
        state.leaderServerId() != Role.NO_LEADER
            && state.term() != endedTerm
            && !state.membership().hasNuRaftServer()
            && !state.isDue(leaderHeardNanos + PATIENCE_TIMEOUTS * timeout);
    if (waits) {
      deadlineNanos = state.nowNanos() + timeout / 2;
    }
    return waits;
  }

  /**
   * Lets the others campaign first after the loss of a leader, while this member's state machine is
   * far behind: as leader it could not answer any write.
   *
   * @return whether the timeout was extended
   */
  boolean postponeCampaign() {
    boolean waits =
        postponementsLeft > 0 && mayLead() && !isAlone() && state.isStateMachineBehind();
    if (waits) {
      postponementsLeft--;
      long longest = state.config().electionTimeoutNanos() + state.config().electionSpreadNanos();
      deadlineNanos = state.nowNanos() + longest / MAX_POSTPONEMENTS;
    }
    return waits;
  }

  /** An election timeout passed without a leader. Returns whether this member should campaign. */
  boolean timedOut() {
    int self = state.selfServerId();
    boolean removed = removalReports.size() >= state.membership().quorum();
    boolean campaigns = !removed && state.membership().isVoter(self) && reachesTargetPriority(self);
    boolean counts = !early;
    restartTimer();
    if (counts) {
      target.decay();
      failedRounds += campaigns ? 1 : 0;
    }
    return campaigns;
  }

  /** Whether this member is a voter with a priority above 0. */
  boolean mayLead() {
    int self = state.selfServerId();
    return state.membership().isVoter(self) && state.membership().priority(self) > 0;
  }

  private boolean reachesTargetPriority(int serverId) {
    return target.isReachedBy(state.membership().priority(serverId));
  }

  /**
   * Whether there may be a live leader: this member heard from one within an election timeout, or
   * may have before it restarted. Leases depend on this, so a higher term does not change it.
   */
  boolean mayHaveLeader() {
    long timeout = state.config().electionTimeoutNanos();
    if (state.role() == Role.LEADER || quiescent) {
      return true;
    }
    if (restarted && !state.isDue(startedNanos + timeout) && !isLeadershipRefuted()) {
      return true;
    }
    leaderHeard &= !state.isDue(leaderHeardNanos + timeout);
    return leaderHeard;
  }

  /** A candidate has asked for a vote, so it does not lead. */
  void candidateHeard(int serverId) {
    if (restarted && !notLeading.contains(serverId)) {
      notLeading = new HashSet<>(notLeading);
      notLeading.add(serverId);
    }
  }

  /**
   * Whether no member can be the leader that this one answered before it restarted: all of them
   * have restarted, too, or have lost it. A lease must not depend on this, because the leader may
   * be a member that this one does not know yet.
   */
  private boolean isLeadershipRefuted() {
    return !state.config().leaseReads()
        && IntStream.of(state.membership().voters())
            .allMatch(voter -> voter == state.selfServerId() || notLeading.contains(voter));
  }

  /** Answers a pre-vote request. Changes no state. */
  PreVoteResponse answer(int fromServerId, PreVoteRequest request) {
    boolean removed =
        state.membership().inForce().server(fromServerId).isEmpty()
            && request.commitIndex() < state.commitIndex();
    boolean isNuRaft = mayBeNuRaftServer(fromServerId);
    boolean accepted =
        !removed
            && (!mayHaveLeader() || (isNuRaft && state.isCatchingUp()))
            // A NuRaft server takes a denial for a live leader, so accept any log from it.
            && (isNuRaft
                || (isUpToDate(request.lastLogTerm(), request.lastLogIndex())
                    && !wouldSplitVotes(fromServerId, request)));
    long nextIndex = accepted ? state.log().lastIndex() + 1 : denial(fromServerId, request);
    return new PreVoteResponse(
        request.correlation(),
        request.term(),
        accepted,
        removed ? PreVoteResponse.REMOVED : nextIndex);
  }

  /**
   * Whether the sender would campaign in a term in which this member is a candidate already. This
   * member's vote request is on its way there, if it knows the sender as a voter.
   */
  private boolean wouldSplitVotes(int fromServerId, PreVoteRequest request) {
    return state.role() == Role.CANDIDATE
        && request.term() < state.term()
        && state.membership().isVoter(fromServerId);
  }

  /** A member that has not joined yet knows no other server, so any of them may be one. */
  private boolean mayBeNuRaftServer(int serverId) {
    Configurations membership = state.membership();
    return membership.isNuRaftServer(serverId) || membership.inForce().servers().isEmpty();
  }

  /**
   * Gives another member time to win after this one granted its pre-vote. Otherwise two concurrent
   * candidates could split the votes and wait for another election timeout. The delay of half a
   * timeout is shorter than the time between two campaigns, so a candidate that cannot win does not
   * block this member forever.
   *
   * @return false if this member continues its own campaign
   */
  boolean defersTo(int serverId) {
    boolean standsBack =
        state.membership().isVoter(serverId)
            && !mayBeNuRaftServer(serverId)
            && (state.role() == Role.FOLLOWER
                || (state.role() == Role.PRE_CANDIDATE && hasPrecedence(serverId)));
    long soonestNanos = state.nowNanos() + state.config().electionTimeoutNanos() / 2;
    if (standsBack && deadlineNanos - soonestNanos < 0) {
      deadlineNanos = soonestNanos;
    }
    return standsBack;
  }

  private boolean hasPrecedence(int serverId) {
    int self = state.selfServerId();
    int wantedMore = state.membership().priority(serverId) - state.membership().priority(self);
    return wantedMore > 0 || (wantedMore == 0 && serverId < self);
  }

  private long denial(int fromServerId, PreVoteRequest request) {
    long committed = state.commitIndexOfLog(request.lastLogTerm(), request.lastLogIndex());
    return committed > request.commitIndex() && !mayBeNuRaftServer(fromServerId)
        ? committed + 1
        : 0;
  }

  /**
   * NuRaft servers tell a removed member of its removal. Once a majority has, it does not campaign
   * until it hears from a leader (wire protocol, section 7.1).
   */
  void noteRemoval(int fromServerId, PreVoteResponse response) {
    if (response.nextIndex() == PreVoteResponse.REMOVED
        && !response.accepted()
        && response.term() == state.term()
        && state.membership().isNuRaftServer(fromServerId)) {
      removalReports.add(fromServerId);
    }
  }

  /**
   * Whether to ignore a vote request and its term, because there may be a live leader.
   *
   * @param fromRemoved whether the sender was removed: then that leader has not handed over to it
   */
  boolean ignores(VoteRequest request, boolean fromRemoved) {
    return (!request.forced() || fromRemoved) && mayHaveLeader();
  }

  /**
   * Answers a vote request.
   *
   * @param newTerm whether the request raised the term
   */
  VoteResponse answer(int fromServerId, VoteRequest request, boolean newTerm) {
    boolean granted =
        request.term() == state.term()
            && (state.votedFor() == HardState.NO_VOTE || state.votedFor() == fromServerId)
            && isUpToDate(request.lastLogTerm(), request.lastLogIndex())
            && (request.forced() || state.isCatchingUp() || isAcceptableLeader(fromServerId));
    if (granted) {
      state.vote(fromServerId);
      restartTimer();
    } else if (newTerm) {
      target.decay();
    }
    return new VoteResponse(
        request.correlation(), state.term(), granted, granted ? state.log().lastIndex() + 1 : 0);
  }

  /** While this member postpones its campaign, its target priority does not decay. */
  private boolean isAcceptableLeader(int serverId) {
    return state.isStateMachineBehind()
        || state.membership().priority(serverId) == 0
        || reachesTargetPriority(serverId);
  }

  /** Raft, section 5.4.1. */
  private boolean isUpToDate(long lastLogTerm, long lastLogIndex) {
    long ownTerm = state.lastLogTerm();
    return lastLogTerm > ownTerm
        || (lastLogTerm == ownTerm && lastLogIndex >= state.log().lastIndex());
  }
}
