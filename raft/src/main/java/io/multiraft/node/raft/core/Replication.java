package io.multiraft.node.raft.core;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/** Replicates the leader's log and tracks the progress of each follower. */
final class Replication {
  /** How long a removed member is still sent the entry that removes it. */
  private static final int REMOVAL_NOTICE_ELECTION_TIMEOUTS = 5;

  private final RaftState state;
  private final RaftConfig config;
  private final long term;

  /** By ascending server id. */
  @Prefetched(afterSync = true)
  private final List<Progress> peers = new ArrayList<>(2);

  @Prefetched(afterSync = true)
  private final IntToLongFunction matchIndexOf = this::matchIndex;

  /** The highest index that a NuRaft server acknowledged and then lost. */
  private long lostIndex;

  Replication(RaftState state) {
    this.state = state;
    config = state.config();
    term = state.term();
    followConfig();
  }

  /**
   * Applies the configuration in force. A removed member does not count for quorums, but gets the
   * log for a limited time, until it knows of its removal (wire protocol, section 9.3).
   */
  void followConfig() {
    ClusterConfig inForce = state.membership().inForce();
    long farewellNanos =
        state.nowNanos() + REMOVAL_NOTICE_ELECTION_TIMEOUTS * config.electionTimeoutNanos();
    for (Progress peer : peers) {
      if (inForce.server(peer.serverId()).isEmpty()) {
        peer.removed(state.commitIndex(), state.outbox().nextCorrelation(), farewellNanos);
      }
    }
    for (ServerConfig server : inForce.servers()) {
      Progress peer = peer(server.serverId());
      // A reused id belongs to a new server.
      if (server.serverId() != state.selfServerId() && (peer == null || peer.isRemoved())) {
        put(newProgress(server.serverId()));
      }
    }
  }

  private Progress newProgress(int serverId) {
    long correlation = state.outbox().nextCorrelation();
    return new Progress(serverId, state.log().lastIndex() + 1, correlation, state.nowNanos());
  }

  /** Returns the progress of a member, null if it does not get the log. */
  private Progress peer(int serverId) {
    for (int i = 0; i < peers.size(); i++) {
      if (peers.get(i).serverId() == serverId) {
        return peers.get(i);
      }
    }
    return null;
  }

  private void put(Progress progress) {
    peers.removeIf(peer -> peer.serverId() == progress.serverId());
    peers.add(progress);
    peers.sort(Comparator.comparingInt(Progress::serverId));
  }

  /** Handles a response in this term. */
  void handleResponse(int fromServerId, AppendResponse response) {
    Progress peer = peer(fromServerId);
    if (peer == null || response.correlation() < peer.firstCorrelation()) {
      return;
    }
    peer.limitBatchBytes(response.nextBatchBytes());
    if (!response.accepted()) {
      handleRejection(peer, response);
    } else if (response.nextIndex() - 1 <= state.log().lastIndex()) {
      peer.awaitsCommits(response.advice() == AppendResponse.Advice.TELL_COMMITS);
      long matchBefore = peer.matchIndex();
      peer.accepted(response.correlation(), response.nextIndex() - 1, state.nowNanos());
      if (peer.matchIndex() > matchBefore) {
        peer.matchAdvanced(state.outbox().nextCorrelation());
      }
      if (peer.knowsOfRemoval(response.correlation(), response.nextIndex() - 1)) {
        peers.remove(peer);
      }
    }
    // Not at once: what made the entries fail may last.
    if (peer.hasSkippedEntries(config.electionTimeoutNanos() / 2)) {
      peer.probeAgain();
    }
  }

  /**
   * Checks whether a rejection shows that a NuRaft server lost entries that it had acknowledged. In
   * this term a server drops no such entries, and in a later term no committed ones. Its progress
   * then starts anew.
   */
  void detectLostLog(int fromServerId, AppendResponse response) {
    Progress peer = peer(fromServerId);
    if (peer == null || response.correlation() < peer.matchCorrelation()) {
      return;
    }
    long mustHave =
        response.term() == state.term()
            ? peer.matchIndex()
            : Math.min(peer.matchIndex(), state.commitIndex());
    if (response.nextIndex() <= 0 || response.nextIndex() > mustHave) {
      return;
    }
    if (peer.isRemoved()) {
      peer.markLogLost(Long.MAX_VALUE, response.term());
    } else if (state.membership().isNuRaftServer(fromServerId)) {
      Progress again = newProgress(fromServerId);
      again.markLogLost(state.commitIndex(), response.term());
      put(again);
      lostIndex = Math.max(lostIndex, peer.matchIndex());
    }
  }

  /** Whether this member lost its log and does not have all of it again. */
  boolean hasLostLog(int serverId) {
    Progress peer = peer(serverId);
    return peer != null && peer.hasLostLog();
  }

  /** Returns the member's term when it was found to have lost its log. */
  long logLossTerm(int serverId) {
    return peer(serverId).logLossTerm();
  }

  /** Returns the highest index that a member acknowledged and then lost, 0 if none. */
  long lostIndex() {
    return lostIndex;
  }

  private void handleRejection(Progress peer, AppendResponse response) {
    long now = state.nowNanos();
    switch (response.advice()) {
      case NONE -> peer.rejected(response.correlation(), response.nextIndex(), now);
      case DO_NOT_REWIND -> peer.refused(response.correlation(), now, config.heartbeatNanos());
      case SEND_SNAPSHOT -> {
        peer.refused(response.correlation(), now, config.heartbeatNanos());
        peer.demandsSnapshot(now);
      }
      default ->
          throw new IllegalArgumentException("not the advice of a rejection: " + response.advice());
    }
  }

  void connectionLost(int serverId) {
    Progress peer = peer(serverId);
    if (peer != null) {
      peer.probeAgain();
    }
  }

  void undelivered(int serverId, long correlation) {
    Progress peer = peer(serverId);
    if (peer != null) {
      peer.undelivered(correlation);
    }
  }

  void postponed(int serverId, long correlation) {
    Progress peer = peer(serverId);
    if (peer != null) {
      peer.postponed(correlation, state.nowNanos() + config.electionTimeoutNanos());
    }
  }

  /** Returns whether the follower gets entries now. */
  boolean resume(int serverId) {
    Progress peer = peer(serverId);
    if (peer == null) {
      return false;
    }
    peer.resume(state.nowNanos());
    return peer.nextIndex() <= state.log().lastIndex()
        && peer.canSendEntries(config, state.nowNanos())
        && Appends.takesEntries(state, peer, 0);
  }

  void loaded(int serverId, LoadedEntries entries) {
    Progress peer = peer(serverId);
    if (peer != null) {
      peer.loaded(entries);
    }
  }

  boolean awaitsSnapshot(int serverId) {
    Progress peer = peer(serverId);
    return peer != null && peer.isInSnapshot() && !peer.isRemoved() && isLive(serverId);
  }

  void snapshotSent(int serverId, long index) {
    Progress peer = peer(serverId);
    if (peer != null) {
      peer.snapshotSent(index);
    }
  }

  void snapshotFailed(int serverId) {
    Progress peer = peer(serverId);
    if (peer != null) {
      peer.snapshotFailed(state.nowNanos(), config.heartbeatNanos(), config.electionTimeoutNanos());
    }
  }

  /**
   * Expires unanswered requests and forgets removed members after their time. A follower whose node
   * answers gets as much time as in elections: it may be busy, and repeated entries add to that.
   */
  void expire(IntPredicate isUnreachable) {
    long timeoutNanos = config.electionTimeoutNanos();
    for (Iterator<Progress> all = peers.iterator(); all.hasNext(); ) {
      Progress peer = all.next();
      boolean patient =
          !state.membership().hasNuRaftServer() && !isUnreachable.test(peer.serverId());
      peer.expire(
          state.nowNanos(), patient ? Election.PATIENCE_TIMEOUTS * timeoutNanos : timeoutNanos / 2);
      if (peer.isRemoved() && state.isDue(peer.removalNoticeDeadlineNanos())) {
        all.remove();
      }
    }
  }

  /** Returns the members that get the log. */
  List<Integer> serverIds() {
    return peers.stream().map(Progress::serverId).toList();
  }

  /** Whether this follower has the whole log and the commit index, and no request is pending. */
  boolean isUpToDate(int serverId) {
    Progress peer = peer(serverId);
    return !peer.isRemoved() && peer.isUpToDateWith(state.log().lastIndex(), state.commitIndex());
  }

  /** Whether a follower waits for its snapshot, and all others are up to date. */
  boolean onlyAwaitsSnapshots() {
    boolean any = false;
    for (Progress peer : peers) {
      if (peer.isSnapshotRequested()) {
        any = true;
      } else if (!isUpToDate(peer.serverId())) {
        return false;
      }
    }
    return any;
  }

  /** The follower sent a response other than to an append. */
  void heard(int serverId) {
    Progress peer = peer(serverId);
    if (peer != null) {
      peer.heard(state.nowNanos());
    }
  }

  /** The group was quiescent and this follower's node has answered meanwhile. */
  void presumeAlive(int serverId) {
    peer(serverId).presumedAlive(state.nowNanos());
  }

  void sendHeartbeat(int serverId) {
    sendHeartbeat(peer(serverId));
  }

  /** Sends a heartbeat to every follower. */
  void sendHeartbeats() {
    peers.forEach(this::sendHeartbeat);
  }

  /** Sends a heartbeat to every follower that has neither answered nor got entries lately. */
  void sendDueHeartbeats() {
    for (Progress peer : peers) {
      if (state.isDue(peer.heardNanos() + config.heartbeatNanos() / 2)
          && !appendsReplaceHeartbeat(peer)
          && !awaitsHeartbeatResponse(peer)) {
        sendHeartbeat(peer);
      }
    }
  }

  /** Whether another heartbeat would only queue behind the last one. */
  private boolean awaitsHeartbeatResponse(Progress peer) {
    return peer.hasHeartbeatInFlight(state.nowNanos() - config.heartbeatPauseNanos())
        && !peer.lacksCommit(state.commitIndex())
        && !state.membership().hasNuRaftServer();
  }

  /** Whether there are followers, and none needs a heartbeat because all got entries lately. */
  boolean appendsReplaceAllHeartbeats() {
    for (int i = 0; i < peers.size(); i++) {
      if (!appendsReplaceHeartbeat(peers.get(i))) {
        return false;
      }
    }
    return !peers.isEmpty();
  }

  /**
   * Whether this follower can do without a heartbeat. If it always got one, a write would cost more
   * messages the longer it takes, and overload would feed itself. NuRaft servers have election
   * timeouts of their own.
   */
  private boolean appendsReplaceHeartbeat(Progress peer) {
    long pauseNanos = config.heartbeatPauseNanos();
    if (!peer.isStreaming()
        || peer.isRemoved()
        || state.isDue(peer.aliveNanos() + pauseNanos)
        || state.membership().hasNuRaftServer()) {
      return false;
    }
    return getsNewEntriesNow(peer)
        || (!state.isDue(peer.entriesSentNanos() + pauseNanos)
            && !peer.lacksCommit(state.commitIndex()));
  }

  /** Committed entries do not count, since they may have to wait for room to catch up. */
  private boolean getsNewEntriesNow(Progress peer) {
    return peer.nextIndex() > state.commitIndex()
        && peer.nextIndex() <= state.log().lastIndex()
        && peer.canSendEntries(config, state.nowNanos());
  }

  /**
   * Sends missing entries to every follower, up to its window.
   *
   * @param commitsToo whether to send new commit indices also to followers that do not wait for
   *     them
   */
  void sendEntries(boolean commitsToo) {
    checkTerm();
    boolean unreachable = false;
    AppendRequest last = null;
    for (int i = 0; i < peers.size(); i++) {
      Progress peer = peers.get(i);
      last = Appends.sendEntries(state, peer, last);
      if (peer.awaitsEarlyCommit(state.commitIndex(), config, state.nowNanos())) {
        Appends.sendEarlyCommit(state, peer);
      } else if (commitsToo || peer.awaitsCommits()) {
        sendCommitIndex(peer);
      }
      unreachable |= isRemovedInSnapshot(peer);
    }
    if (unreachable) {
      peers.removeIf(Replication::isRemovedInSnapshot);
    }
  }

  /** A removed member gets no snapshot. */
  private static boolean isRemovedInSnapshot(Progress peer) {
    return peer.isRemoved() && peer.isInSnapshot();
  }

  /** Whether this follower lacks entries or, if requested, the commit index. */
  boolean hasMessagesFor(int serverId, boolean commitsToo) {
    Progress peer = peer(serverId);
    return peer != null
        && (!peer.isStreaming()
            || peer.nextIndex() <= state.log().lastIndex()
            || ((commitsToo || peer.awaitsCommits()) && peer.lacksCommit(state.commitIndex())));
  }

  /** Sends the commit index to a follower that lacks it. */
  void sendCommitIndex(int serverId) {
    Progress peer = peer(serverId);
    if (peer != null) {
      sendCommitIndex(peer);
    }
  }

  private void sendCommitIndex(Progress peer) {
    if (peer.lacksCommit(state.commitIndex())) {
      sendHeartbeat(peer);
    }
  }

  private void sendHeartbeat(Progress peer) {
    checkTerm();
    Appends.sendHeartbeat(state, peer);
  }

  private void checkTerm() {
    Invariant.check(state.term() == term, "leader of term %d sends in term %d", term, state.term());
  }

  /** Whether this member is the leader or answered within the last election timeout. */
  boolean isLive(int serverId) {
    return serverId == state.selfServerId()
        || (peer(serverId) != null && Appends.isLive(state, peer(serverId)));
  }

  /** Whether this follower has answered in the leader's term. */
  boolean hasAnswered(int serverId) {
    return peer(serverId) != null && peer(serverId).hasAnswered();
  }

  /** Returns the index up to which this member's durable log is known to equal the leader's. */
  long matchIndex(int serverId) {
    return serverId == state.selfServerId()
        ? state.durability().durableIndex()
        : peer(serverId).matchIndex();
  }

  /** Returns the correlation of the latest request that this member has answered. */
  long ackedCorrelation(int serverId) {
    return serverId == state.selfServerId() ? Long.MAX_VALUE : peer(serverId).ackedCorrelation();
  }

  /** See {@link CatchUp#lacksAtMost}. */
  boolean lacksAtMost(int serverId, long maxBytes) {
    return CatchUp.lacksAtMost(state, peer(serverId), maxBytes);
  }

  /** Returns the highest index that all followers have; the largest number if there are none. */
  long lowestMatchIndex() {
    long lowest = Long.MAX_VALUE;
    for (int i = 0; i < peers.size(); i++) {
      lowest = Math.min(lowest, peers.get(i).matchIndex());
    }
    return lowest;
  }

  /** Returns the highest index that is durable on a majority. */
  long quorumMatchIndex() {
    return state.membership().reachedByQuorum(matchIndexOf);
  }

  /** Returns the highest correlation such that a majority answered that request or a later one. */
  long quorumAckedCorrelation() {
    return state.membership().reachedByQuorum(this::ackedCorrelation);
  }

  /** Returns when the latest request was sent such that a majority answered it or a later one. */
  long quorumAckedSentNanos() {
    long now = state.nowNanos();
    return now
        + state
            .membership()
            .reachedByQuorum(
                voter -> voter == state.selfServerId() ? 0 : peer(voter).ackedSentNanos() - now);
  }

  /** Returns when a majority had last answered. */
  long quorumHeardNanos() {
    long now = state.nowNanos();
    return now
        + state
            .membership()
            .reachedByQuorum(
                voter -> voter == state.selfServerId() ? 0 : peer(voter).heardNanos() - now);
  }

  /** Returns the progress of the other members. */
  List<PeerStatus> peers() {
    List<PeerStatus> all = new ArrayList<>(peers.size());
    for (Progress peer : peers) {
      if (!peer.isRemoved()) {
        long silentNanos = state.nowNanos() - peer.aliveNanos();
        all.add(new PeerStatus(peer.serverId(), peer.matchIndex(), peer.nextIndex(), silentNanos));
      }
    }
    return all;
  }
}
