package io.multiraft.node.raft.core;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.MembershipResult;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * One member of one Raft group. Messages, ticks and proposals go in, {@link Ready}s come out.
 * Driven by one thread at a time. Does no I/O except {@link RaftLog#append}; the runtime reports
 * with {@link #persisted} when appended entries are durable.
 *
 * <p>The runtime passes in all inputs. While {@link #hasReady}, it then takes a Ready, persists its
 * state, sends its messages and applies committed entries. It calls {@link #tick} at {@link
 * #nextDeadlineNanos}. All times are nanoseconds of one monotonic clock.
 *
 * <p>The core decides who needs a snapshot and when one is installed. The runtime sends, stores and
 * restores its data.
 *
 * <p>This class is the API. {@link Raft} handles the inputs and {@link RoleTransitions} changes the
 * role; the rules are in {@link Election}, {@link FollowerLog} and {@link Leadership}, the common
 * state in {@link RaftState}.
 *
 * @see <a href="https://raft.github.io/raft.pdf">Raft</a>
 */
public final class RaftCore {
  @Prefetched(afterSync = true)
  private final RaftState state;

  @Prefetched(afterSync = true)
  private final Raft raft;

  @Prefetched private final ReadyTracker readyTracker;

  /**
   * Starts a member as a follower.
   *
   * @param config limits and times
   * @param selfServerId this member's server id
   * @param initialConfig in force until a snapshot or the log brings a committed configuration; one
   *     without this member if it is joining: then it does not campaign until the log makes it a
   *     voter
   * @param snapshot the newest durable snapshot, from which the state machine is restored
   * @param hardState as last made durable, {@link HardState#INITIAL} for a new member
   * @param log its entries are durable
   * @param random for election timeouts
   * @param nowNanos the time
   */
  public RaftCore(
      RaftConfig config,
      int selfServerId,
      ClusterConfig initialConfig,
      Optional<SnapshotMeta> snapshot,
      HardState hardState,
      RaftLog log,
      RandomGenerator random,
      long nowNanos) {
    state =
        new RaftState(
            config, selfServerId, initialConfig, snapshot, hardState, log, random, nowNanos);
    raft = new Raft(state, new Election(state, hardState.term() > 0));
    readyTracker = new ReadyTracker(state, hardState);
  }

  /** Sets what limits this leader together with those of other groups; by default nothing does. */
  public void limitCatchUp(CatchUpLimit limit) {
    state.setCatchUpLimit(limit);
  }

  /** While its state machine is far behind, this member lets others lead if they can. */
  public void setStateMachineBehind(BooleanSupplier isBehind) {
    state.setStateMachineBehind(isBehind);
  }

  /** Required unless the log has all entries in memory. */
  public void setEntryLoader(EntryLoader loader) {
    state.setEntryLoader(loader);
  }

  /** Ends {@link EntryLoader#load}. The next Ready sends what the follower still lacks of them. */
  public void entriesLoaded(int serverId, LoadedEntries entries, long nowNanos) {
    state.advanceTime(nowNanos);
    if (isLeader() && !isQuiescent()) {
      raft.leadership().replication().loaded(serverId, entries);
    }
  }

  /**
   * Handles a message. The response to a request is in one of the next Readys, possibly much later.
   *
   * @return false if no Ready follows from it, as from most responses that do not complete a
   *     majority
   */
  public boolean step(int fromServerId, RaftMessage message, long nowNanos) {
    state.advanceTime(nowNanos);
    return raft.step(fromServerId, message);
  }

  /**
   * Handles timeouts that are due.
   *
   * @param leaderNodeLives whether the leader's node answers and has not restarted since: then the
   *     leader may only be slow and gets more time
   */
  public void tick(boolean leaderNodeLives, long nowNanos) {
    state.advanceTime(nowNanos);
    raft.tick(leaderNodeLives);
  }

  /**
   * Whether this member is quiescent: it has no timeouts until the next input, so {@link
   * #nextDeadlineNanos} is meaningless. Meanwhile the runtime monitors nodes: for a follower the
   * leader's ({@link #leaderLost}), for a leader those of all members ({@link #setNodeReachable}).
   */
  public boolean isQuiescent() {
    return raft.isQuiescent();
  }

  /** Ends quiescence because the group is about to be used: the member expects heartbeats again. */
  public void wake(long nowNanos) {
    state.advanceTime(nowNanos);
    raft.wake();
  }

  /**
   * Reports to a quiescent follower that its leader is lost: the leader's node does not answer, has
   * restarted, or does not lead this group in this term. No effect if the leader has sent a message
   * since this member woke.
   *
   * @param first whether this member campaigns before the others; should be true for one of them
   */
  public void leaderLost(boolean first, long nowNanos) {
    state.advanceTime(nowNanos);
    raft.leaderLost(first);
  }

  /**
   * Reports that the process of this member's leader has ended, so that an active follower need not
   * wait for it either.
   *
   * @param first as for {@link #leaderLost}
   */
  public void leaderEnded(boolean first, long nowNanos) {
    state.advanceTime(nowNanos);
    raft.leaderEnded(first);
  }

  /**
   * Reports whether the node of another member answers. A leader quiesces without members whose
   * nodes do not. A member without a leader soon asks for votes when another node answers.
   */
  public void setNodeReachable(int serverId, boolean answers, long nowNanos) {
    state.advanceTime(nowNanos);
    raft.setNodeReachable(serverId, answers);
  }

  /** Returns when to call {@link #tick} next. Inputs mostly postpone it. */
  public long nextDeadlineNanos() {
    return raft.nextDeadlineNanos();
  }

  /**
   * Appends commands if this member leads and has room for them.
   *
   * @param entries at least one, of type {@link EntryType#APP_LOG}; the core sets their terms
   */
  public Proposal propose(List<LogEntry> entries, long nowNanos) {
    if (entries.isEmpty() || hasConfig(entries)) {
      throw new IllegalArgumentException(
          "a proposal needs at least one command and no configuration");
    }
    state.advanceTime(nowNanos);
    return isLeader()
        ? raft.leadership().propose(entries)
        : new Proposal.NotLeader(state.leaderServerId());
  }

  /** Returns what an entry adds to {@link #uncommittedBytes}. */
  public static long proposalBytes(LogEntry entry) {
    return UncommittedSize.of(entry);
  }

  /** Returns the size of this leader's proposals that are not committed; 0 if it does not lead. */
  public long uncommittedBytes() {
    return isLeader() ? raft.leadership().uncommittedBytes() : 0;
  }

  /**
   * Reports that a leader has answered a command that this follower forwarded. The follower then
   * need not wait for the commit index in the leader's next request. Not for answers of NuRaft
   * servers, which may answer before they commit.
   *
   * @param term the leader's when it answered
   * @param index of the command, which the leader has applied
   * @return false if no Ready follows from it
   */
  public boolean forwardedCommandApplied(int fromServerId, long term, long index, long nowNanos) {
    state.advanceTime(nowNanos);
    return raft.leaderCommitted(fromServerId, term, index);
  }

  private static boolean hasConfig(List<LogEntry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i).type() == EntryType.CONF) {
        return true;
      }
    }
    return false;
  }

  /**
   * Requests the read index of a linearizable read; a follower asks the leader. The result is in
   * one of the next Readys.
   *
   * @param readId repeated in the result
   */
  public void readIndex(long readId, long nowNanos) {
    state.advanceTime(nowNanos);
    if (!isLeader()) {
      raft.wake();
      raft.forwardedReads().add(readId);
    } else if (!raft.leadership().read(new ReadIndexRounds.Reader.Local(readId))) {
      state.outbox().answerRead(new ReadResult.Failed(readId));
    }
  }

  /**
   * Transfers leadership, and rejects proposals meanwhile, for at most an election timeout. A
   * follower can only ask the leader to transfer leadership to it. {@link #transferTarget} tells
   * whether the transfer is still in progress.
   *
   * @param targetServerId a voter with a priority above 0, or 0 for the best follower
   * @return whether a transfer has started or was requested
   */
  public boolean transferLeadership(int targetServerId, long nowNanos) {
    state.advanceTime(nowNanos);
    return raft.transfers().begin(targetServerId);
  }

  /**
   * From now on this member does not take over when its leader asks it to, because it will stop
   * soon. It still leads if the leader cannot go on.
   */
  public void refuseTransfers() {
    raft.transfers().refuseTransfers();
  }

  /** While drained, this member takes over only if it is named, or no other follower can. */
  public void setDrained(boolean on) {
    raft.transfers().setDrained(on);
  }

  /** Whether this leader's last transfer has ended because all that were asked have refused. */
  public boolean isTransferRefused() {
    return isLeader() && raft.leadership().transfer().isRefused();
  }

  /**
   * Proposes a change of the members if this member leads and the change is possible now. One at a
   * time: each takes effect when it is committed (wire protocol, section 8.2).
   *
   * @param expectedConfigIndex {@link ClusterConfig#logIndex} of the configuration that the caller
   *     wants to change
   */
  public MembershipResult changeMembership(
      long expectedConfigIndex, MembershipChange change, long nowNanos) {
    state.advanceTime(nowNanos);
    return isLeader()
        ? raft.leadership().change(expectedConfigIndex, change)
        : new MembershipResult.NotLeader(state.leaderServerId());
  }

  /**
   * Reports that a follower named in {@link Ready#snapshotsWanted} has durably stored a snapshot,
   * or already has all of its entries.
   *
   * @param index the last entry that is in the snapshot
   */
  public void snapshotSent(int serverId, long index, long nowNanos) {
    state.advanceTime(nowNanos);
    if (isLeader()) {
      raft.leadership().replication().snapshotSent(serverId, index);
    }
  }

  /**
   * Reports that a snapshot for a follower named in {@link Ready#snapshotsWanted} could not be
   * sent. It is requested again after a delay, if the follower answers heartbeats.
   */
  public void snapshotFailed(int serverId, long nowNanos) {
    state.advanceTime(nowNanos);
    if (isLeader()) {
      raft.leadership().replication().snapshotFailed(serverId);
    }
  }

  /** Whether this member leads, and that follower answers and needs a snapshot. */
  public boolean awaitsSnapshot(int serverId) {
    return raft.leadership() != null && raft.leadership().replication().awaitsSnapshot(serverId);
  }

  /**
   * Decides about a snapshot that a leader sends; call this for each chunk. It counts as a
   * heartbeat and may raise the term, so a Ready may follow; answer the chunk once that is durable.
   *
   * @param term the leader's
   */
  public SnapshotVerdict snapshotOffered(
      int fromServerId, long term, SnapshotMeta snapshot, long nowNanos) {
    state.advanceTime(nowNanos);
    return raft.snapshotOffered(fromServerId, term, snapshot);
  }

  /**
   * Installs a snapshot that is verified and durable. It raises the commit index and replaces the
   * log, unless the log has its last entry; {@link Ready#installed} is set if it did. From now on
   * it is the newest snapshot, for {@link RaftLog} and for the next start.
   *
   * @param term of the leader that sent it
   * @return false if this member does not need it
   */
  public boolean installSnapshot(
      int fromServerId, long term, SnapshotMeta snapshot, long nowNanos) {
    state.advanceTime(nowNanos);
    return raft.installSnapshot(fromServerId, term, snapshot);
  }

  /**
   * Reports that pending requests to this server will not be answered. Optional: speeds up
   * recovery.
   */
  public void connectionLost(int serverId, long nowNanos) {
    state.advanceTime(nowNanos);
    raft.connectionLost(serverId);
  }

  /**
   * Reports that an append with entries was not sent, or was refused before it reached the member.
   * Otherwise the leader waits for its response for up to sixteen election timeouts. No Ready
   * follows from it.
   */
  public void appendUndelivered(int serverId, long correlation) {
    if (isLeader()) {
      raft.leadership().replication().undelivered(serverId, correlation);
    }
  }

  /**
   * Reports that this append and the later ones with entries for this follower were not sent, for
   * lack of room. It gets no entries until {@link #resumeAppends}, at most for an election timeout.
   */
  public void appendsPostponed(int serverId, long correlation) {
    if (isLeader()) {
      raft.leadership().replication().postponed(serverId, correlation);
    }
  }

  /** Ends {@link #appendsPostponed}. Returns whether the follower gets entries now. */
  public boolean resumeAppends(int serverId, long nowNanos) {
    state.advanceTime(nowNanos);
    return isLeader() && raft.leadership().replication().resume(serverId);
  }

  /** Reports that a TimeoutNow was not sent, or was refused before it reached the member. */
  public void timeoutNowUndelivered(long correlation, long nowNanos) {
    state.advanceTime(nowNanos);
    if (isLeader()) {
      raft.leadership().transfer().undelivered(correlation);
    }
  }

  /**
   * Reports that the Ready with this sequence and all earlier ones are durable. Not needed for
   * Readys with nothing to persist.
   *
   * @return false if no Ready follows from it
   */
  public boolean persisted(long readySequence, long nowNanos) {
    state.advanceTime(nowNanos);
    state.durability().persisted(readySequence);
    return raft.persisted();
  }

  /**
   * Sets whether clients of this member wait for commits. Its leader then sends commit indices at
   * once.
   */
  public void setCommitsAwaited(boolean awaited) {
    state.commitsAwaited(awaited);
  }

  /** Reports that the state machine has applied all entries up to {@code index}. */
  public void applied(long index) {
    state.applied(index);
  }

  /**
   * Commits up to the last entry that a state on disk had applied when it was opened. The commit
   * index that was persisted may be lower.
   */
  public void commitStateOnDisk(long index, long nowNanos) {
    state.advanceTime(nowNanos);
    raft.commitStateOnDisk(index);
  }

  /** Whether there is a Ready to take. Call it once after many inputs. */
  public boolean hasReady() {
    flush();
    return readyTracker.hasChanges();
  }

  /** Returns the next Ready, which replaces the one before. */
  public Ready takeReady() {
    flush();
    return readyTracker.next();
  }

  /** Nothing new follows until there is another input. */
  private void flush() {
    if (state.takeHasInput()) {
      raft.flush();
    }
  }

  private boolean isLeader() {
    return raft.leadership() != null;
  }

  /** Returns the current role. */
  public Role role() {
    return state.role();
  }

  /** The current term. */
  public long term() {
    return state.term();
  }

  /** Returns the leader of the current term, {@link Role#NO_LEADER} if unknown. */
  public int leaderServerId() {
    return state.leaderServerId();
  }

  /** Why this member last stopped leading, empty if it has not led since it was started. */
  public Optional<StepDownReason> stepDownReason() {
    return Optional.ofNullable(raft.stepDownReason());
  }

  /** Highest index known to be committed. */
  public long commitIndex() {
    return state.commitIndex();
  }

  /** The log is durable up to this index, or a durable snapshot contains it. */
  public long durableIndex() {
    return state.durability().durableIndex();
  }

  /**
   * Returns the index up to which this member has no entries to send: all of them unless it leads.
   */
  public long replicatedIndex() {
    return isLeader() ? raft.leadership().replication().lowestMatchIndex() : Long.MAX_VALUE;
  }

  /** Highest index reported by {@link #applied}. */
  public long appliedIndex() {
    return state.appliedIndex();
  }

  /** The configuration in force. */
  public ClusterConfig config() {
    return state.membership().inForce();
  }

  /** Whether the log has a configuration that is not known to be committed. */
  public boolean hasUncommittedConfig() {
    return state.membership().latest().logIndex() != config().logIndex();
  }

  /**
   * The configuration that an unsafe recovery starts from. It commits the whole log, so that is the
   * last one, unless it removes this member.
   */
  public ClusterConfig configToRecover() {
    ClusterConfig latest = state.membership().latest();
    return latest.server(state.selfServerId()).isPresent() ? latest : config();
  }

  /** Returns the members with their current priorities, which NuRaft servers may have changed. */
  public List<ServerConfig> servers() {
    List<ServerConfig> servers = config().servers();
    return hasNuRaftServer()
        ? servers.stream()
            .map(one -> one.withPriority(state.membership().priority(one.serverId())))
            .toList()
        : servers;
  }

  /** Whether the configuration in force has a NuRaft server. */
  public boolean hasNuRaftServer() {
    return state.membership().hasNuRaftServer();
  }

  /**
   * Returns the target of the leadership transfer in progress, {@link Role#NO_LEADER} if there is
   * none.
   */
  public int transferTarget() {
    return isLeader() ? raft.leadership().transfer().target() : Role.NO_LEADER;
  }

  /** Whether this leader found that a NuRaft server has lost entries that it had acknowledged. */
  public boolean hasLostLog(int serverId) {
    return isLeader() && raft.leadership().replication().hasLostLog(serverId);
  }

  /** Returns the progress of the other members; empty if this member does not lead. */
  public List<PeerStatus> peers() {
    return isLeader() ? raft.leadership().peers() : List.of();
  }
}
