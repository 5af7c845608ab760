package io.multiraft.node.raft.core;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse.Advice;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * The state that a member has in every role: term, vote, log, commit index, configuration. Checks
 * the invariants that hold for all roles.
 */
final class RaftState {
  private final RaftConfig config;
  private final int selfServerId;
  private final RaftLog log;
  private final RandomGenerator random;

  @Prefetched(afterSync = true)
  private final Configurations membership;

  @Prefetched(afterSync = true)
  private final PersistedReadys durability;

  @Prefetched private final Outbox outbox;

  private long nowNanos;
  private boolean hasInput = true;
  private long term;
  private int votedFor;
  private long commitIndex;

  /** The part of it that was learned from leaders since the start, or while leading. */
  private long leadersCommitIndex;

  /** Deposed leaders found since leaders confirmed the whole commit index. */
  private int deposedLeaders;

  private long appliedIndex;
  private Role role = Role.FOLLOWER;
  private int leaderServerId = Role.NO_LEADER;
  private final boolean isJoining;
  private boolean appended;
  private boolean commitsAwaited;
  private BooleanSupplier isStateMachineBehind = () -> false;
  private SnapshotMeta installed;
  private CatchUpLimit catchUpLimit = serverId -> Long.MAX_VALUE;
  private EntryLoader entryLoader;

  RaftState(
      RaftConfig config,
      int selfServerId,
      ClusterConfig initialConfig,
      Optional<SnapshotMeta> snapshot,
      HardState hardState,
      RaftLog log,
      RandomGenerator random,
      long nowNanos) {
    this.config = config;
    this.selfServerId = selfServerId;
    this.log = log;
    this.random = random;
    this.nowNanos = nowNanos;
    isJoining = initialConfig.server(selfServerId).isEmpty();
    long snapshotIndex = snapshot.map(SnapshotMeta::index).orElse(0L);
    Invariant.check(
        log.firstIndex() - 1 <= snapshotIndex,
        "log starts at %d, but the newest snapshot ends at %d: entries are missing",
        log.firstIndex(),
        snapshotIndex);
    // The process may crash after it saved a snapshot and before it replaced the log. A leader may
    // also snapshot entries that only its followers have on disk.
    if (snapshot.isPresent() && !contains(snapshot.get())) {
      log.reset(snapshot.get());
      appended = true;
    }
    long lastTerm = log.term(log.lastIndex());
    term = Math.max(hardState.term(), lastTerm);
    // A crash may keep entries of a term but not the term itself. Nothing was sent in that term
    // then.
    votedFor = term == hardState.term() ? hardState.votedFor() : HardState.NO_VOTE;
    Invariant.check(
        hardState.commitIndex() <= log.lastIndex(),
        "commit index %d is beyond the end of the log at %d: the disk lost entries",
        hardState.commitIndex(),
        log.lastIndex());
    commitIndex = Math.max(snapshotIndex, hardState.commitIndex());
    appliedIndex = snapshotIndex;
    membership =
        new Configurations(
            snapshot.map(SnapshotMeta::config).orElse(initialConfig),
            snapshotIndex,
            log,
            commitIndex);
    // The hard state follows its entries in the log, so a crash may keep a configuration change but
    // not the commit index written with it. There must never be two uncommitted changes.
    commitTo(Math.max(commitIndex, membership.impliedCommitIndex()));
    durability = new PersistedReadys(log.lastIndex(), hardState);
    outbox = new Outbox(random.nextLong() >>> 2);
  }

  EntryLoader entryLoader() {
    return entryLoader;
  }

  void setEntryLoader(EntryLoader loader) {
    entryLoader = loader;
  }

  boolean isStateMachineBehind() {
    return isStateMachineBehind.getAsBoolean();
  }

  void setStateMachineBehind(BooleanSupplier isBehind) {
    isStateMachineBehind = isBehind;
  }

  CatchUpLimit catchUpLimit() {
    return catchUpLimit;
  }

  void setCatchUpLimit(CatchUpLimit limit) {
    catchUpLimit = limit;
  }

  RaftConfig config() {
    return config;
  }

  int selfServerId() {
    return selfServerId;
  }

  RaftLog log() {
    return log;
  }

  RandomGenerator random() {
    return random;
  }

  /**
   * Whether the initial configuration did not contain this server: only its log can make it a
   * member.
   */
  boolean isJoining() {
    return isJoining;
  }

  /**
   * Whether this server is not a member yet, or was added by a NuRaft server and may not vote yet.
   */
  boolean isCatchingUp() {
    return isJoining
        && membership.inForce().server(selfServerId).map(ServerConfig::newJoiner).orElse(true);
  }

  /** Whether the leader should send new commit indices at once. */
  void commitsAwaited(boolean awaited) {
    commitsAwaited = awaited;
  }

  Configurations membership() {
    return membership;
  }

  PersistedReadys durability() {
    return durability;
  }

  Outbox outbox() {
    return outbox;
  }

  long nowNanos() {
    return nowNanos;
  }

  /** Whether there was any input since the last call. */
  boolean takeHasInput() {
    boolean had = hasInput;
    hasInput = false;
    return had;
  }

  /** Sets the time of an input. Earlier values are ignored. */
  void advanceTime(long nanos) {
    hasInput = true;
    if (nanos - nowNanos > 0) {
      nowNanos = nanos;
    }
  }

  /** Whether the deadline has passed. Handles overflow of the clock. */
  boolean isDue(long deadlineNanos) {
    return nowNanos - deadlineNanos >= 0;
  }

  long term() {
    return term;
  }

  int votedFor() {
    return votedFor;
  }

  /** Starts a higher term, with no vote and no leader. */
  void enterTerm(long newTerm) {
    Invariant.check(newTerm > term, "term %d cannot follow term %d", newTerm, term);
    term = newTerm;
    votedFor = HardState.NO_VOTE;
    leaderServerId = Role.NO_LEADER;
  }

  /** Records the vote of this term. */
  void vote(int serverId) {
    Invariant.check(
        votedFor == HardState.NO_VOTE || votedFor == serverId,
        "cannot vote for server %d in this term: already voted for server %d",
        serverId,
        votedFor);
    votedFor = serverId;
  }

  Role role() {
    return role;
  }

  int leaderServerId() {
    return leaderServerId;
  }

  void become(Role newRole, int newLeaderServerId) {
    role = newRole;
    leaderServerId = newLeaderServerId;
  }

  long lastLogTerm() {
    return log.term(log.lastIndex());
  }

  /**
   * Appends entries and truncates conflicting ones.
   *
   * @param configs the configurations among them
   */
  void append(long firstIndex, List<LogEntry> entries, List<ClusterConfig> configs) {
    Invariant.check(
        firstIndex > commitIndex,
        "cannot overwrite entry %d: the commit index is %d",
        firstIndex,
        commitIndex);
    if (firstIndex <= log.lastIndex()) {
      durability.truncatedFrom(firstIndex);
      membership.truncatedFrom(firstIndex);
    }
    log.append(firstIndex, entries);
    membership.appended(configs);
    appended = true;
  }

  private boolean contains(SnapshotMeta snapshot) {
    return hasEntry(snapshot.term(), snapshot.index());
  }

  /**
   * Commits up to the end of a durable snapshot. The snapshot replaces the log, unless the log has
   * its last entry: then the entries after it are kept (Raft, section 7).
   */
  void install(SnapshotMeta snapshot) {
    Invariant.check(
        snapshot.index() > commitIndex,
        "cannot install a snapshot that ends at %d: the commit index is %d",
        snapshot.index(),
        commitIndex);
    if (contains(snapshot)) {
      durability.coveredTo(snapshot.index());
      commitFromLeader(snapshot.index());
    } else {
      log.reset(snapshot);
      durability.resetTo(snapshot.index());
      membership.resetTo(snapshot.config());
      commitIndex = snapshot.index();
      leadersCommitIndex = commitIndex;
      installed = snapshot;
      appended = true;
    }
  }

  /** The snapshot that replaced the log since the last call, null if none did. */
  SnapshotMeta takeInstalled() {
    SnapshotMeta was = installed;
    installed = null;
    return was;
  }

  long commitIndex() {
    return commitIndex;
  }

  /**
   * Commits up to an index that this member's leader, or this member as leader, has committed.
   * Every later leader has the same entries (Raft, 5.4.3). Returns whether the configuration in
   * force has changed.
   */
  boolean commitFromLeader(long index) {
    leadersCommitIndex = Math.max(leadersCommitIndex, index);
    if (!hasUnconfirmedCommits()) { // a leader with a lower commit index confirms only that part
      deposedLeaders = 0;
    }
    return index > commitIndex && commitTo(index);
  }

  /**
   * Counts a leader that conflicts with entries known to be committed, and so is deposed. At most a
   * minority of the voters can be deposed leaders; if there are more, this member's log is wrong.
   */
  void deposedLeaderFound() {
    deposedLeaders++;
    if (deposedLeaders >= membership.voters().length - membership.quorum()) {
      commitFromLeader(commitIndex);
    }
  }

  /** Whether part of the commit index was learned from members other than the leader. */
  boolean hasUnconfirmedCommits() {
    return commitIndex > leadersCommitIndex;
  }

  /**
   * Whether the entry is known to be committed only from a member other than the leader. A leader
   * of a later term may have committed it, and then the entries of the current leader may differ.
   */
  boolean isUnconfirmedCommit(long index) {
    return index <= commitIndex && index > leadersCommitIndex;
  }

  /** Raises the commit index. Returns whether the configuration in force has changed. */
  boolean commitTo(long index) {
    Invariant.check(
        index >= commitIndex && index <= log.lastIndex(),
        "the commit index cannot become %d: the log ends at %d or the index would fall",
        index,
        log.lastIndex());
    commitIndex = index;
    return membership.committed(index);
  }

  /**
   * Returns how much of a log with this last entry is committed as far as known here, 0 if unknown.
   */
  long commitIndexOfLog(long lastLogTerm, long lastLogIndex) {
    return Math.min(commitIndex, lastCommonIndex(lastLogTerm, lastLogIndex));
  }

  /**
   * Returns up to which index this log equals one with this last entry, 0 if unknown. All entries
   * of a term come from one leader, so two logs with entries of the same term are equal up to the
   * last one that both have (Raft, figure 3).
   */
  long lastCommonIndex(long lastLogTerm, long lastLogIndex) {
    long index = Math.min(lastLogIndex, log.lastIndex());
    while (index >= log.firstIndex() && log.term(index) > lastLogTerm) {
      index--;
    }
    return lastLogTerm > 0 && log.term(index) == lastLogTerm ? index : 0;
  }

  private boolean hasEntry(long entryTerm, long index) {
    return index <= log.lastIndex() && log.term(index) == entryTerm;
  }

  long appliedIndex() {
    return appliedIndex;
  }

  void applied(long index) {
    Invariant.check(
        index <= commitIndex, "cannot apply entry %d: the commit index is %d", index, commitIndex);
    appliedIndex = Math.max(appliedIndex, index);
  }

  /** Whether anything was appended since the last call. */
  boolean takeAppended() {
    boolean was = appended;
    appended = false;
    return was;
  }

  boolean hasAppended() {
    return appended;
  }

  /** Sends at once if the term and the vote are durable, otherwise as soon as they are. */
  void send(int toServerId, RaftMessage message) {
    if (durability.holds(term, votedFor)) {
      outbox.sendNow(toServerId, message);
    } else {
      outbox.sendWhenDurable(toServerId, message);
    }
  }

  /** Acknowledges the log up to {@code index} once it is durable. */
  void acknowledge(int toServerId, long correlation, long index) {
    sendWhenDurable(
        toServerId,
        new RaftMessage.AppendResponse(
            correlation,
            term,
            true,
            index + 1,
            commitsAwaited && !membership.isNuRaftServer(toServerId)
                ? Advice.TELL_COMMITS
                : Advice.NONE,
            0),
        index);
  }

  /** Sends a response about the log up to {@code index} once that is durable. */
  void sendWhenDurable(int toServerId, RaftMessage response, long index) {
    if (index <= durability.durableIndex()) {
      send(toServerId, response);
    } else {
      outbox.sendWhenDurable(toServerId, response);
    }
  }
}
