package io.multiraft.node.raft.core;

import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse;
import io.multiraft.node.raft.core.RaftMessage.NoAnswer;
import io.multiraft.node.raft.core.RaftMessage.NotificationResponse;
import io.multiraft.node.raft.core.RaftMessage.PreVoteRequest;
import io.multiraft.node.raft.core.RaftMessage.PreVoteResponse;
import io.multiraft.node.raft.core.RaftMessage.QuiesceRequest;
import io.multiraft.node.raft.core.RaftMessage.QuiesceResponse;
import io.multiraft.node.raft.core.RaftMessage.ReadIndexRequest;
import io.multiraft.node.raft.core.RaftMessage.ReadIndexResponse;
import io.multiraft.node.raft.core.RaftMessage.ResignRequest;
import io.multiraft.node.raft.core.RaftMessage.TimeoutNowRequest;
import io.multiraft.node.raft.core.RaftMessage.VoteRequest;
import io.multiraft.node.raft.core.RaftMessage.VoteResponse;
import io.multiraft.node.raft.core.RaftMessage.WakeRequest;
import io.multiraft.node.raft.core.RaftMessage.WakeResponse;

/**
 * Handles the messages and timeouts of a member. The rules of each role are in {@link Election},
 * {@link FollowerLog} and {@link Leadership}; {@link RoleTransitions} changes the role.
 */
final class Raft {
  private final RaftState state;
  @Prefetched private final Election election;
  @Prefetched private final FollowerQuiescence followerQuiescence;

  @Prefetched(afterSync = true)
  private final RoleTransitions roles;

  @Prefetched private final FollowerLog followerLog;
  @Prefetched private final ForwardedReadIndex forwardedReads;
  private final TransferMessages transfers;
  private final NuRaftMessages nuRaftMessages;

  Raft(RaftState state, Election election) {
    this.state = state;
    this.election = election;
    followerQuiescence = new FollowerQuiescence(state, election);
    roles = new RoleTransitions(state, election, followerQuiescence);
    followerLog = new FollowerLog(state);
    forwardedReads = new ForwardedReadIndex(state);
    transfers = new TransferMessages(state, this, election);
    nuRaftMessages = new NuRaftMessages(state, roles);
  }

  /** Why this member last stopped leading, null if it never led. */
  StepDownReason stepDownReason() {
    return roles.stepDownReason();
  }

  /** Returns the leader's state, null while this member does not lead. */
  Leadership leadership() {
    return roles.leadership();
  }

  /** Returns the reads that a follower has sent to its leader. */
  ForwardedReadIndex forwardedReads() {
    return forwardedReads;
  }

  /** Returns the handler of leadership transfer messages. */
  TransferMessages transfers() {
    return transfers;
  }

  boolean isQuiescent() {
    return leadership() != null
        ? leadership().quiescence().isQuiescent()
        : followerQuiescence.isQuiescent();
  }

  void wake() {
    if (leadership() != null) {
      leadership().wake();
    } else {
      followerQuiescence.wake();
    }
  }

  void leaderLost(boolean first) {
    if (followerQuiescence.isQuiescent() || election.isLeaderPresumedAlive()) {
      leaderEnded(first);
    }
  }

  void leaderEnded(boolean first) {
    if (leadership() == null && state.leaderServerId() != Role.NO_LEADER) {
      roles.forgetLeader();
      election.leaderLost(first);
    }
  }

  void setNodeReachable(int serverId, boolean answers) {
    if (leadership() != null) {
      if (leadership().quiescence().setNodeReachable(serverId, answers)) {
        leadership().wakeForNode();
      }
    } else if (answers
        && state.leaderServerId() == Role.NO_LEADER
        && state.role() != Role.CANDIDATE) {
      election.campaignSoon();
    }
  }

  /**
   * Requests wake a quiescent member; late responses do not. A learner's wake request is only for
   * the leader, see {@link #handleWake}: followers that wake without it would depose it.
   */
  private void wakeOnRequest(int fromServerId, RaftMessage message) {
    boolean wakes =
        !(message instanceof RaftMessage.Response)
            && !(message instanceof QuiesceRequest)
            && !(message instanceof WakeRequest && !state.membership().isVoter(fromServerId));
    if (wakes && isQuiescent() && state.membership().inForce().server(fromServerId).isPresent()) {
      wake();
    }
  }

  /** Handles a message. Returns false if no Ready follows from it. */
  boolean step(int fromServerId, RaftMessage message) {
    wakeOnRequest(fromServerId, message);
    if (message instanceof AppendResponse response) {
      return handleAppendResponse(fromServerId, response);
    } else if (message instanceof AppendRequest request) {
      handleAppend(fromServerId, request);
    } else if (message instanceof PreVoteRequest request) {
      handlePreVote(fromServerId, request);
    } else if (message instanceof PreVoteResponse response) {
      handlePreVoteResponse(fromServerId, response);
    } else if (message instanceof VoteRequest request) {
      handleVote(fromServerId, request);
    } else if (message instanceof VoteResponse response) {
      handleVoteResponse(fromServerId, response);
    } else if (message instanceof ReadIndexRequest request) {
      handleReadIndex(fromServerId, request);
    } else if (message instanceof ReadIndexResponse response) {
      handleReadIndexResponse(fromServerId, response);
    } else if (message instanceof TimeoutNowRequest request) {
      handleTimeoutNow(fromServerId, request);
    } else if (message instanceof ResignRequest request) {
      transfers.handleResign(fromServerId, request);
    } else if (message instanceof NotificationResponse response) {
      handleNotificationResponse(response);
    } else if (message instanceof QuiesceRequest request) {
      handleQuiesce(fromServerId, request);
    } else if (message instanceof QuiesceResponse response) {
      handleQuiesceResponse(fromServerId, response);
    } else if (message instanceof WakeRequest request) {
      handleWake(fromServerId, request);
    } else if (message instanceof RaftMessage.NuRaftRequest request) {
      nuRaftMessages.step(fromServerId, request);
    } else if (!(message instanceof RaftMessage.WakeResponse
        || message instanceof RaftMessage.NuRaftResponse
        || message instanceof RaftMessage.NoAnswer)) {
      throw new IllegalArgumentException("no handler for message " + message);
    }
    return true;
  }

  void tick(boolean leaderNodeLives) {
    if (isQuiescent()) {
      return;
    }
    if (leadership() != null) {
      if (!leadership().tick()) {
        roles.stepDown(StepDownReason.QUORUM_LOST);
      }
    } else if (state.isDue(election.deadlineNanos())
        && !(leaderNodeLives && election.extendLeaderTimeout())) {
      roles.electionTimeout();
    }
    forwardedReads.expire();
  }

  long nextDeadlineNanos() {
    long deadline = leadership() != null ? leadership().deadlineNanos() : election.deadlineNanos();
    if (!forwardedReads.isEmpty() && forwardedReads.firstDeadlineNanos() - deadline < 0) {
      return forwardedReads.firstDeadlineNanos();
    }
    return deadline;
  }

  /** Called when more is durable. Returns false if no Ready follows from it. */
  boolean persisted() {
    if (leadership() != null) {
      return leadership().advanceCommit();
    } else if (state.role() == Role.CANDIDATE && election.campaign().winsWithOwnVote()) {
      roles.becomeLeader();
      return true;
    }
    return false;
  }

  /** Sends the messages that follow from all inputs so far. */
  void flush() {
    Leadership leadership = leadership();
    if (leadership != null) {
      leadership.flush();
      if (leadership.transfer().isReadyToStepDown()) {
        if (!leadership.transfer().awaitsTakeover()) {
          leadership.quiescence().wakeFollowers(); // they would wait for this node, which is alive
        }
        roles.stepDown(StepDownReason.NOT_A_VOTER);
      }
    }
    forwardedReads.flush();
  }

  /** Returns whether the commit index was raised. */
  boolean leaderCommitted(int fromServerId, long term, long index) {
    return state.role() == Role.FOLLOWER
        && term == state.term()
        && fromServerId == state.leaderServerId()
        && followerLog.answered(index);
  }

  void commitStateOnDisk(long index) {
    if (leadership() == null) {
      learnCommit(index);
    } else if (index > state.commitIndex()) {
      leadership().commit(index);
    }
  }

  /** A member that does not lead learns of a commit other than from its leader. */
  private void learnCommit(long index) {
    if (index > state.commitIndex()) {
      state.commitTo(index);
      roles.abandonCandidacy(); // the voters may have changed
    }
  }

  void connectionLost(int serverId) {
    forwardedReads.connectionLost(serverId);
    if (leadership() != null) {
      leadership().replication().connectionLost(serverId);
    }
  }

  SnapshotVerdict snapshotOffered(int fromServerId, long term, SnapshotMeta snapshot) {
    if (term < state.term()) {
      return SnapshotVerdict.STALE_TERM;
    } else if (!roles.isCredibleLeader(fromServerId, term)) {
      return SnapshotVerdict.NO_ANSWER;
    }
    roles.followLeader(fromServerId, term);
    return snapshot.index() > state.commitIndex()
        ? SnapshotVerdict.ACCEPT
        : SnapshotVerdict.ALREADY_HAVE;
  }

  boolean installSnapshot(int fromServerId, long term, SnapshotMeta snapshot) {
    if (term == state.term() && fromServerId == state.leaderServerId()) {
      election.leaderHeard();
    }
    // A leader has all committed entries.
    if (snapshot.index() <= state.commitIndex() || leadership() != null) {
      return false;
    }
    state.install(snapshot);
    roles.abandonCandidacy();
    return true;
  }

  private void handleAppend(int fromServerId, AppendRequest request) {
    if (request.term() < state.term()) {
      state.send(
          fromServerId,
          new AppendResponse(
              request.correlation(), state.term(), false, state.log().lastIndex() + 1));
    } else if (!roles.isCredibleLeader(fromServerId, request.term())
        || !FollowerLog.isWellFormed(request)) {
      state.outbox().sendNow(fromServerId, new NoAnswer(request.correlation()));
    } else if (followerLog.isFromDeposedLeader(request)) {
      roles.adoptTerm(request.term() + 1); // there has been a leader of that term or a later one
      state.deposedLeaderFound();
      state.send(
          fromServerId,
          new AppendResponse(
              request.correlation(), state.term(), false, state.log().lastIndex() + 1));
    } else {
      roles.followLeader(fromServerId, request.term());
      followerLog.append(fromServerId, request);
    }
  }

  private boolean handleAppendResponse(int fromServerId, AppendResponse response) {
    if (leadership() != null && !response.accepted()) {
      leadership().replication().detectLostLog(fromServerId, response);
      if (response.term() > state.term() && leadership().replication().hasLostLog(fromServerId)) {
        overtakeTermOf(fromServerId, response.term());
        return true;
      }
    }
    roles.adoptTerm(response.term());
    forwardedReads.handleResponse(fromServerId, response);
    if (leadership() == null || response.term() != state.term()) {
      return true;
    }
    leadership().replication().handleResponse(fromServerId, response);
    return leadership().advanceCommit()
        || leadership().hasMessagesFor(fromServerId)
        || !forwardedReads.isEmpty();
  }

  /**
   * A NuRaft server that lost its log may know no other member. It elects itself in the next term
   * and then follows only leaders of later terms, so this leader moves to a later term. First a
   * majority must have the lost entries again; until then the response is ignored.
   */
  private void overtakeTermOf(int serverId, long term) {
    boolean isMember = state.membership().inForce().server(serverId).isPresent();
    if (!isMember || !leadership().hasReplacedLostEntries()) {
      return;
    }
    boolean electedItself = leadership().replication().logLossTerm(serverId) == term;
    roles.adoptTerm(term);
    if (electedItself) {
      roles.campaign(true); // no need to wait for an election timeout
    }
  }

  private void handlePreVote(int fromServerId, PreVoteRequest request) {
    election.candidateHeard(fromServerId);
    learnCommitFrom(
        fromServerId, request.lastLogTerm(), request.lastLogIndex(), request.commitIndex());
    PreVoteResponse answer = election.answer(fromServerId, request);
    state.send(fromServerId, answer);
    if (!answer.accepted()) {
      election.preVoteDenied(request);
    } else if (election.defersTo(fromServerId)) {
      roles.abandonPreVote();
    }
    if (leadership() != null && state.membership().isVoter(fromServerId)) {
      leadership().wake(); // the sender does not follow this leader
    }
  }

  /**
   * Learns the commit index from another member, as far as the two logs are equal. This may be the
   * only way for a member to learn that it is a voter, and it may be the only one that can win.
   *
   * <p>A leader determines the index itself. Members that a recovery gave up may have other entries
   * with the same terms.
   */
  private void learnCommitFrom(int fromServerId, long lastLogTerm, long lastLogIndex, long commit) {
    if (leadership() == null
        && !roles.wasRemoved(fromServerId)
        && !state.membership().isNuRaftServer(fromServerId)) {
      learnCommit(Math.min(commit, state.lastCommonIndex(lastLogTerm, lastLogIndex)));
    }
  }

  private void handlePreVoteResponse(int fromServerId, PreVoteResponse response) {
    roles.adoptTerm(response.term());
    election.noteRemoval(fromServerId, response);
    long committed = election.campaign().commitIndexFrom(response);
    if (committed > state.commitIndex()) {
      // The committed entries may change the voters: campaign again at the next timeout.
      state.commitTo(committed);
    } else if (state.role() == Role.PRE_CANDIDATE
        && election.campaign().winsWith(fromServerId, response)) {
      roles.campaign(false);
    }
  }

  private void handleVote(int fromServerId, VoteRequest request) {
    election.candidateHeard(fromServerId);
    if (election.ignores(request, roles.wasRemoved(fromServerId))) {
      state.send(fromServerId, new VoteResponse(request.correlation(), state.term(), false, 0));
      return;
    }
    boolean newTerm = roles.adoptTerm(request.term());
    if (newTerm) {
      election.leaderResigned();
    }
    learnCommitFrom(
        fromServerId, request.lastLogTerm(), request.lastLogIndex(), request.commitIndex());
    state.send(fromServerId, election.answer(fromServerId, request, newTerm));
  }

  private void handleVoteResponse(int fromServerId, VoteResponse response) {
    roles.adoptTerm(response.term());
    if (state.role() == Role.CANDIDATE && election.campaign().winsWith(fromServerId, response)) {
      roles.becomeLeader();
    }
  }

  private void handleReadIndex(int fromServerId, ReadIndexRequest request) {
    boolean asked =
        leadership() != null
            && leadership()
                .read(
                    new ReadIndexRounds.Reader.Remote(fromServerId, request.correlation()),
                    request.term());
    if (!asked) {
      state.send(
          fromServerId, new ReadIndexResponse(request.correlation(), state.term(), false, 0));
    }
  }

  /**
   * A read index is committed. Without a watch here, the leader's heartbeats tell that only for
   * entries that this member has acknowledged, so the read would wait for its disk, and then for
   * the leader's next request.
   */
  private void handleReadIndexResponse(int fromServerId, ReadIndexResponse response) {
    if (response.accepted()) {
      leaderCommitted(fromServerId, response.term(), response.readIndex());
    }
    forwardedReads.handleResponse(fromServerId, response);
  }

  private void handleTimeoutNow(int fromServerId, TimeoutNowRequest request) {
    learnCommitFrom(
        fromServerId, request.lastLogTerm(), request.lastLogIndex(), request.commitIndex());
    if (transfers.acceptTimeoutNow(fromServerId, request)) {
      roles.campaign(true);
    }
  }

  private void handleQuiesce(int fromServerId, QuiesceRequest request) {
    boolean followed =
        request.term() == state.term()
            && leadership() == null
            && state.leaderServerId() == fromServerId;
    if (followed) {
      election.leaderHeard();
      state.send(
          fromServerId, followerQuiescence.handleRequest(request, !forwardedReads.isEmpty()));
    } else {
      state.send(
          fromServerId,
          new QuiesceResponse(
              request.correlation(), state.term(), false, state.log().lastIndex() + 1));
    }
  }

  private void handleQuiesceResponse(int fromServerId, QuiesceResponse response) {
    roles.adoptTerm(response.term());
    if (leadership() != null
        && response.term() == state.term()
        && leadership().quiescence().handleResponse(fromServerId, response)) {
      leadership().wake();
    }
  }

  /** The sender no longer leads, is stopping, or is a learner without a leader. */
  private void handleWake(int fromServerId, WakeRequest request) {
    if (leadership() == null
        && request.term() == state.term()
        && state.leaderServerId() == fromServerId) {
      roles.forgetLeader();
      election.leaderLost();
      election.leadershipEnded();
    } else if (leadership() != null
        && state.membership().inForce().server(fromServerId).isPresent()) {
      leadership().wake(); // the sender may have agreed to quiesce in the current round
    }
    state.send(fromServerId, new WakeResponse(request.correlation(), state.term()));
  }

  private void handleNotificationResponse(NotificationResponse response) {
    roles.adoptTerm(response.term());
    if (leadership() != null && !response.accepted()) {
      leadership().transfer().targetRefused(response.correlation());
    }
  }
}
