package io.multiraft.node.raft.core;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ConfigCodec;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.MembershipResult;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.RaftMessage.ReadIndexResponse;
import java.util.List;
import java.util.Optional;

/**
 * The state of a leader. {@link RoleTransitions} creates it when this member wins an election and
 * drops it when the member steps down. Inputs only update the state; {@link #flush} then sends the
 * messages that follow from all of them.
 */
final class Leadership {
  /** If two commands arrive within this many heartbeat intervals, the next one is expected soon. */
  private static final int FREQUENT_PROPOSAL_HEARTBEATS = 3;

  private final RaftState state;
  private final RaftConfig config;

  @Prefetched(afterSync = true)
  private final Replication replication;

  @Prefetched private final LeaderQuiescence quiescence;
  @Prefetched private final LeadershipTransfer transfer;
  private final MembershipChanges changes;
  @Prefetched private final UncommittedSize uncommitted = new UncommittedSize();
  @Prefetched private final ReadIndexRounds reads;

  /** Null until a group with NuRaft servers is read. */
  private ReadIndexThroughLog readsThroughLog;

  private final long termStartIndex;
  private boolean heartbeatDue;
  private long nextHeartbeatNanos;
  private long quorumDeadlineNanos;

  /** When this leader was elected or woke. It expected no responses before. */
  private long activeSinceNanos;

  private long lastProposalNanos;

  private long previousProposalNanos;

  /**
   * Appends the latest configuration as the first entry of the term. Once that is committed, the
   * leader knows the commit index (Raft, section 8; wire protocol, section 7.3).
   */
  Leadership(RaftState state) {
    Invariant.check(
        state.durability().holds(state.term(), state.selfServerId()),
        "server %d became leader in term %d before its own vote is durable",
        state.selfServerId(),
        state.term());
    this.state = state;
    this.config = state.config();
    reads = new ReadIndexRounds(config.limits().maxPendingReads());
    replication = new Replication(state);
    quiescence = new LeaderQuiescence(state, replication);
    transfer = new LeadershipTransfer(state, replication);
    changes = new MembershipChanges(state, replication, quiescence);
    termStartIndex = append(state.membership().latest().asNext(nextIndex()));
    nextHeartbeatNanos = state.nowNanos() + config.heartbeatNanos();
    activeSinceNanos = state.nowNanos();
    quorumDeadlineNanos = activeSinceNanos + config.electionTimeoutNanos();
    lastProposalNanos = state.nowNanos() - FREQUENT_PROPOSAL_HEARTBEATS * config.heartbeatNanos();
    previousProposalNanos = lastProposalNanos;
  }

  private long nextIndex() {
    return state.log().lastIndex() + 1;
  }

  private long append(ClusterConfig next) {
    LogEntry entry = LogEntry.of(state.term(), EntryType.CONF, ConfigCodec.encode(next));
    state.append(next.logIndex(), List.of(entry), List.of(next));
    return next.logIndex();
  }

  /** Returns the state of quiescence. */
  LeaderQuiescence quiescence() {
    return quiescence;
  }

  /** Ends quiescence because the group is used. */
  void wake() {
    if (quiescence.wake()) {
      heartbeatDue = true;
      nextHeartbeatNanos = state.nowNanos() + config.heartbeatNanos();
      activeSinceNanos = state.nowNanos();
      quorumDeadlineNanos = activeSinceNanos + config.electionTimeoutNanos();
    } else if (nextHeartbeatNanos - state.nowNanos() > config.heartbeatNanos()) {
      nextHeartbeatNanos = state.nowNanos() + config.heartbeatNanos();
    }
  }

  /** Wakes because of a node. A group that was idle stays so, and may quiesce at the next tick. */
  void wakeForNode() {
    boolean wasQuiescent = quiescence.isQuiescent();
    wake();
    if (wasQuiescent) {
      quiescence.idleFrom(nextHeartbeatNanos);
    }
  }

  Proposal propose(List<LogEntry> entries) {
    wake();
    if (transfer.isInProgress()) {
      return new Proposal.NotLeader(Role.NO_LEADER);
    }
    long bytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      bytes += UncommittedSize.of(entries.get(i));
    }
    if (!uncommitted.hasRoom(bytes, config.limits().maxUncommittedBytes())) {
      return new Proposal.Overloaded();
    }
    long firstIndex = nextIndex();
    state.append(firstIndex, inThisTerm(entries), List.of());
    uncommitted.add(firstIndex, entries);
    previousProposalNanos = lastProposalNanos;
    lastProposalNanos = state.nowNanos();
    return new Proposal.Appended(firstIndex, state.term());
  }

  long uncommittedBytes() {
    return uncommitted.bytes();
  }

  private List<LogEntry> inThisTerm(List<LogEntry> entries) {
    if (entries.size() == 1) { // the most frequent case where many groups are written
      return List.of(inThisTerm(entries.get(0)));
    }
    LogEntry[] all = new LogEntry[entries.size()];
    for (int i = 0; i < all.length; i++) {
      all[i] = inThisTerm(entries.get(i));
    }
    return List.of(all);
  }

  private LogEntry inThisTerm(LogEntry entry) {
    return new LogEntry(
        state.term(),
        entry.type(),
        entry.timestampMicros(),
        entry.hasCrc(),
        entry.payloadCrc(),
        entry.payload());
  }

  /** Proposes a configuration change if it is possible now. */
  MembershipResult change(long expectedConfigIndex, MembershipChange change) {
    wake();
    ClusterConfig inForce = state.membership().inForce();
    ClusterConfig latest = state.membership().latest();
    if (transfer.isInProgress()) {
      return new MembershipResult.NotLeader(Role.NO_LEADER);
    } else if (state.commitIndex() < termStartIndex) {
      return new MembershipResult.NotReady();
    } else if (latest.logIndex() != inForce.logIndex()) {
      return new MembershipResult.ChangeOpen(latest.logIndex());
    } else if (expectedConfigIndex != inForce.logIndex()) {
      return new MembershipResult.StaleIndex(inForce.logIndex());
    }
    Optional<MembershipResult> refusal = changes.refusal(change);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    long index = append(MembershipChanges.after(inForce, change).asNext(nextIndex()));
    return new MembershipResult.Started(index, state.term());
  }

  /**
   * Whether a majority has all entries that NuRaft servers acknowledged and then lost. Until then a
   * member without them could be elected with the vote of such a server.
   */
  boolean hasReplacedLostEntries() {
    return state.commitIndex() >= termStartIndex
        && replication.quorumMatchIndex() >= replication.lostIndex();
  }

  /** Raises the commit index to what a majority has. Returns whether it was raised. */
  boolean advanceCommit() {
    boolean advanced = false;
    while (commitReplicated()) {
      advanced = true; // a committed configuration changes the majority
    }
    return advanced;
  }

  private boolean commitReplicated() {
    long index = replication.quorumMatchIndex();
    // Only entries of the current term are committed by counting replicas (Raft, 5.4.2).
    if (index <= state.commitIndex() || state.log().term(index) != state.term()) {
      return false;
    }
    commit(index);
    return true;
  }

  /** Raises the commit index to an entry that is known to be committed. */
  void commit(long index) {
    uncommitted.committed(index);
    if (state.commitFromLeader(index)) {
      configChanged();
    }
  }

  private void configChanged() {
    wake();
    replication.followConfig();
    transfer.configChanged();
    if (!state.membership().isVoter(state.selfServerId())) {
      transfer.transferAndStepDown();
    }
  }

  /**
   * Adds a read of a follower. Returns false if too many reads are pending.
   *
   * @param term the follower's
   */
  boolean read(ReadIndexRounds.Reader.Remote reader, long term) {
    return read(reader, isQuorumWith(reader.serverId()) && term == state.term());
  }

  /** Adds a read of this member. Returns false if too many reads are pending. */
  boolean read(ReadIndexRounds.Reader.Local reader) {
    return read(reader, false);
  }

  /**
   * Whether this member and a follower are a majority. When the follower asked, it had not voted in
   * a later term, so no other leader was elected before, and its question confirms this one as an
   * answer to a heartbeat would.
   */
  private boolean isQuorumWith(int serverId) {
    return state.membership().quorum() <= 2
        && state.membership().isVoter(serverId)
        && state.membership().isVoter(state.selfServerId())
        && state.commitIndex() >= termStartIndex
        && !state.membership().hasNuRaftServer();
  }

  private boolean read(ReadIndexRounds.Reader reader, boolean confirmed) {
    wake();
    if (confirmed || hasLease()) {
      answer(reader, true, state.commitIndex());
      return true;
    }
    if (state.membership().hasNuRaftServer()) {
      if (readsThroughLog == null) {
        readsThroughLog = new ReadIndexThroughLog(config.limits().maxPendingReads());
      }
      return readsThroughLog.add(reader, state.log().lastIndex());
    }
    long readIndex = Math.max(state.commitIndex(), termStartIndex);
    return reads.add(reader, state.outbox().nextCorrelation(), readIndex);
  }

  /**
   * Whether there is certainly no other leader: a quorum has answered a request sent less than a
   * lease ago, and none of these members votes for another within an election timeout of a
   * heartbeat. NuRaft servers may, so they rule out leases.
   */
  private boolean hasLease() {
    return config.leaseReads()
        && state.commitIndex() >= termStartIndex
        && !transfer.hasSentTimeoutNow()
        && !state.membership().hasNuRaftServer()
        && !state.isDue(replication.quorumAckedSentNanos() + config.leaseNanos());
  }

  /** Returns the leadership transfer. */
  LeadershipTransfer transfer() {
    return transfer;
  }

  /** Returns the progress of the other members. */
  List<PeerStatus> peers() {
    List<PeerStatus> peers = replication.peers();
    if (!quiescence.isQuiescent()) {
      return peers;
    }
    return peers.stream()
        .map(peer -> quiescence.isQuiescentFollower(peer.serverId()) ? peer.heardNow() : peer)
        .toList();
  }

  /** Returns the replication to the other members. */
  Replication replication() {
    return replication;
  }

  /**
   * Handles timeouts. Returns false if the leader must step down because the quorum is not active.
   */
  boolean tick() {
    if (quiescence.isQuiescent()) {
      return true;
    }
    if (state.isDue(nextHeartbeatNanos)) {
      heartbeatDue = true;
      nextHeartbeatNanos = state.nowNanos() + config.heartbeatNanos();
      replication.expire(quiescence::isUnreachable);
    }
    transfer.tick();
    if (state.isDue(quorumDeadlineNanos)) {
      long heardNanos = replication.quorumHeardNanos();
      long sinceNanos = heardNanos - activeSinceNanos < 0 ? activeSinceNanos : heardNanos;
      quorumDeadlineNanos = sinceNanos + config.electionTimeoutNanos();
    }
    boolean goesOn = !state.isDue(quorumDeadlineNanos) || extendQuorumDeadline();
    if (!goesOn) {
      quiescence.wakeFollowers();
    }
    return goesOn;
  }

  /** Extends the deadline while the nodes of a majority answer: their members may only be slow. */
  private boolean extendQuorumDeadline() {
    long more = (Election.PATIENCE_TIMEOUTS - 1) * config.electionTimeoutNanos();
    boolean waits = quiescence.isQuorumReachable() && !state.isDue(quorumDeadlineNanos + more);
    if (waits) {
      quorumDeadlineNanos = state.nowNanos() + config.heartbeatNanos();
    }
    return waits;
  }

  /** Returns when to call {@link #tick} next. */
  long deadlineNanos() {
    long deadline =
        nextHeartbeatNanos - quorumDeadlineNanos < 0 ? nextHeartbeatNanos : quorumDeadlineNanos;
    return transfer.deadlineNanos(deadline);
  }

  /** Sends all due messages and answers confirmed reads. */
  void flush() {
    if (quiescence.isQuiescent()) {
      return;
    }
    answerReads();
    readThroughLog();
    if (!reads.isEmpty()
        && (heartbeatDue
            || reads.needsRound(replication.quorumAckedCorrelation(), state.nowNanos()))) {
      reads.roundStarts(
          state.outbox().nextCorrelation(), replication.quorumAckedCorrelation(), state.nowNanos());
      replication.sendHeartbeats();
    } else if (heartbeatDue) {
      if (quiescence.canQuiesce() && !transfer.isDesired()) {
        quiescence.askFollowers();
      } else {
        quiescence.endRound();
        sendHeartbeats();
      }
    }
    heartbeatDue = false;
    replication.sendEntries(!expectsNextProposalSoon());
    if (reads.isEmpty() && replication.appendsReplaceAllHeartbeats()) {
      // The tick would send nothing.
      nextHeartbeatNanos = state.nowNanos() + config.heartbeatNanos();
    }
    transfer.flush();
  }

  /**
   * A group cannot quiesce while a follower waits for a snapshot. If it is idle, it sends fewer
   * heartbeats: those of thousands of groups would cost more than the transfers.
   */
  private void sendHeartbeats() {
    if (quiescence.isIdle()
        && config.heartbeatPauseNanos() > config.heartbeatNanos()
        && !state.membership().hasNuRaftServer()
        && replication.onlyAwaitsSnapshots()) {
      replication.sendHeartbeats(); // to all, or pauses would add up
      nextHeartbeatNanos = state.nowNanos() + config.heartbeatPauseNanos();
    } else {
      replication.sendDueHeartbeats();
    }
  }

  /** Whether {@link #flush} may have messages to send after a response of this follower. */
  boolean hasMessagesFor(int serverId) {
    return !reads.isEmpty()
        || transfer.isInProgress()
        || replication.hasMessagesFor(serverId, !expectsNextProposalSoon());
  }

  /**
   * Whether the next command is likely to arrive soon. It then carries the commit index, which
   * saves a message and a response for each command.
   */
  private boolean expectsNextProposalSoon() {
    long soonNanos = FREQUENT_PROPOSAL_HEARTBEATS * config.heartbeatNanos();
    return lastProposalNanos - previousProposalNanos < soonNanos
        && !state.isDue(lastProposalNanos + soonNanos);
  }

  private void answerReads() {
    // A leader knows the commit index only once an entry of its own term is committed (thesis,
    // 6.4).
    if (reads.isEmpty() || state.commitIndex() < termStartIndex) {
      return;
    }
    List<ReadIndexRounds.Confirmed> confirmed =
        reads.confirmed(replication.quorumAckedCorrelation());
    if (!confirmed.isEmpty()) {
      reads.roundEnded(replication.quorumAckedSentNanos(), state.nowNanos());
      confirmed.forEach(this::confirm);
    }
  }

  /** NuRaft servers also acknowledge heartbeats of deposed leaders, but not their entries. */
  private void readThroughLog() {
    if (readsThroughLog == null) {
      return;
    }
    readsThroughLog.committed(state.commitIndex()).forEach(this::confirm);
    if (readsThroughLog.needsEntry(state.log().lastIndex()) && !transfer.isInProgress()) {
      LogEntry nothing = LogEntry.of(state.term(), EntryType.CUSTOM, new byte[0]);
      state.append(nextIndex(), List.of(nothing), List.of());
    }
    readsThroughLog.entriesAppended(state.log().lastIndex());
  }

  private void confirm(ReadIndexRounds.Confirmed confirmed) {
    answer(confirmed.reader(), true, confirmed.readIndex());
  }

  /** Ends leadership and fails pending reads. */
  void end() {
    quiescence.end();
    reads.takeAll().forEach(reader -> answer(reader, false, 0));
    if (readsThroughLog != null) {
      readsThroughLog.takeAll().forEach(reader -> answer(reader, false, 0));
    }
  }

  private void answer(ReadIndexRounds.Reader reader, boolean confirmed, long readIndex) {
    if (reader instanceof ReadIndexRounds.Reader.Remote remote) {
      state.send(
          remote.serverId(),
          new ReadIndexResponse(remote.correlation(), state.term(), confirmed, readIndex));
      if (confirmed) { // otherwise this member no longer leads and must not send as leader
        // Followers of release 0.1.0 do not take the read index for committed.
        replication.sendCommitIndex(remote.serverId());
      }
    } else if (reader instanceof ReadIndexRounds.Reader.Local local) {
      state
          .outbox()
          .answerRead(
              confirmed
                  ? new ReadResult.Confirmed(local.readId(), readIndex)
                  : new ReadResult.Failed(local.readId()));
    }
  }
}
