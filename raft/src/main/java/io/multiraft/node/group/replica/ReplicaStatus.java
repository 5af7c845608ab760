package io.multiraft.node.group.replica;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.MemberProgress;
import io.multiraft.node.group.ChangeFeed;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.PeerStatus;
import io.multiraft.node.raft.core.RaftConfig;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * The published status of a replica. Written on the group's event loop, read from any thread.
 * Changes other than of counters go to the node's {@link ChangeFeed}.
 */
final class ReplicaStatus {
  private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * Inputs of the published status besides the spec; compared in every turn, so it must be cheap.
   */
  private record Inputs(
      Role role,
      int leaderServerId,
      long term,
      ClusterConfig config,
      boolean caughtUp,
      long snapshotIndex,
      List<MemberProgress> progress,
      Optional<String> failure,
      Map<String, Object> stateMachineStatus) {
    /** Whether nothing has changed, by comparing references only. */
    @SuppressWarnings({"ReferenceEquality", "OptionalEquality"})
    boolean isUnchanged(
        RaftCore core,
        ClusterConfig configNow,
        boolean caughtUpNow,
        long snapshotIndexNow,
        List<MemberProgress> progressNow,
        Optional<String> failureNow,
        Map<String, Object> describedNow) {
      return role == core.role()
          && leaderServerId == core.leaderServerId()
          && term == core.term()
          && config == configNow
          && caughtUp == caughtUpNow
          && snapshotIndex == snapshotIndexNow
          && progress == progressNow
          && failure == failureNow
          && stateMachineStatus == describedNow;
    }
  }

  private GroupSpec spec;
  private final int serverId;
  private final ChangeFeed feed;
  private final RaftConfig raftConfig;
  private final IntPredicate isNodeResponding;
  private volatile GroupStatus published;
  private volatile long commitIndex;
  private volatile long appliedIndex;
  private volatile long lastIndex;
  private volatile long lastTerm;

  /** The highest commit index of a leader; written on the loop, and read elsewhere a bit late. */
  private long leaderCommitIndex;

  /** Null unless this replica is catching up with the leader of {@link #catchUpTerm}. */
  private CatchUpRounds catchUp;

  private long catchUpTerm;
  private long refusedTerm;
  private boolean caughtUp;
  private boolean stale;
  private Map<String, Object> stateMachineStatus = Map.of();
  private Inputs inputs;

  /** With current counters. */
  private volatile List<MemberProgress> progress = List.of();

  private List<MemberProgress> progressWithoutCounters = List.of();
  private ClusterConfig progressConfig;
  private long progressUpdatedNanos;

  /**
   * @param isNodeResponding whether the node of the member with this server id responds
   */
  ReplicaStatus(
      GroupSpec spec, int serverId, ReplicaContext context, IntPredicate isNodeResponding) {
    this.isNodeResponding = isNodeResponding;
    this.spec = spec;
    this.serverId = serverId;
    this.feed = context.feed();
    this.raftConfig = context.limits().raft();
  }

  /**
   * Records the commit index of a leader. The first one of a term begins a {@link CatchUpRounds}.
   *
   * @param refusesCommands whether the disk is too full for them now
   */
  void leaderCommitted(long term, long committed, long now, boolean refusesCommands) {
    leaderCommitIndex = Math.max(leaderCommitIndex, committed);
    if (!refusesCommands || term != refusedTerm) {
      catchUpTo(term, committed, now);
    }
  }

  /** The leader's commands were refused, so the others cannot count on this member. */
  void commandsRefused(long term) {
    refusedTerm = term;
    catchUpTerm = 0;
    catchUp = null;
    caughtUp = false;
    stale = true;
  }

  private void catchUpTo(long term, long index, long now) {
    if (term > catchUpTerm) {
      catchUpTerm = term;
      catchUp = new CatchUpRounds(index, raftConfig.electionTimeoutNanos(), now);
      caughtUp = false;
    }
  }

  /** Changes the owner, from the next update on. */
  void changeOwner(GroupSpec owned) {
    spec = owned;
    inputs = null;
  }

  /**
   * Publishes a priority that a NuRaft server announced outside any configuration, with the next
   * update.
   */
  void priorityChanged() {
    inputs = null;
    stale = true;
  }

  /** Requests an update although the core has no new Ready. */
  void markStale() {
    progressConfig = null;
    stale = true;
  }

  /** Whether an update is due although the core has no new Ready. */
  boolean isStale() {
    return stale;
  }

  /**
   * Records the applied index; returns whether an update is due.
   *
   * @param machine status fields of the state machine
   */
  boolean applied(long index, Map<String, Object> machine) {
    appliedIndex = index;
    stale |= !caughtUp;
    if (machine != stateMachineStatus) {
      stateMachineStatus = machine;
      stale = true;
    }
    return stale;
  }

  /** Publishes the indexes, if nothing else has changed. */
  void advance(RaftCore core, RaftLog log) {
    commitIndex = core.commitIndex();
    long last = log.lastIndex();
    if (lastIndex != last) {
      lastIndex = last;
      lastTerm = log.term(last);
    }
  }

  /**
   * Publishes the current state of the core and the log.
   *
   * @param config the newest durable configuration
   * @param snapshotIndex index of the newest durable snapshot, 0 for none
   */
  void update(
      RaftCore core,
      ClusterConfig config,
      RaftLog log,
      long snapshotIndex,
      Optional<String> failure,
      long now) {
    stale = false;
    commitIndex = core.commitIndex();
    long last = log.lastIndex();
    lastIndex = last;
    lastTerm = log.term(last);
    boolean leaderKnown = core.leaderServerId() != Role.NO_LEADER;
    if (core.role() == Role.LEADER) {
      catchUpTo(core.term(), last, now); // one round: later entries are its own
    }
    updateProgress(core, now);
    if (catchUp != null
        && catchUpTerm == core.term()
        && catchUp.advance(appliedIndex, leaderCommitIndex, now)) {
      catchUp = null;
      caughtUp = true;
    }
    boolean caughtUpNow = leaderKnown && caughtUp;
    if (inputs != null
        && inputs.isUnchanged(
            core,
            config,
            caughtUpNow,
            snapshotIndex,
            progressWithoutCounters,
            failure,
            stateMachineStatus)) {
      return;
    }
    Inputs next =
        new Inputs(
            core.role(),
            core.leaderServerId(),
            core.term(),
            config,
            caughtUpNow,
            snapshotIndex,
            progressWithoutCounters,
            failure,
            stateMachineStatus);
    boolean changed = !next.equals(inputs);
    inputs = next;
    if (changed) {
      boolean isFirst = published == null;
      published = status(core, inputs);
      if (!isFirst) { // a new group is announced by the code that registers it
        feed.changed(spec.groupId());
      }
    }
  }

  /**
   * Whether what this leader publishes about the other members is old. In a busy group nothing else
   * would update it.
   */
  boolean isProgressDue(RaftCore core, long now) {
    return core.role() == Role.LEADER && now - progressUpdatedNanos >= PROGRESS_NANOS;
  }

  /** Limited to one update per interval, since it allocates. */
  private void updateProgress(RaftCore core, long now) {
    if (core.role() != Role.LEADER) {
      if (!progress.isEmpty()) {
        progress = List.of();
        progressWithoutCounters = List.of();
      }
      return;
    }
    boolean sameMembers = core.config().equals(progressConfig);
    if (sameMembers && now - progressUpdatedNanos < PROGRESS_NANOS) {
      return;
    }
    progressConfig = core.config();
    progressUpdatedNanos = now;
    boolean quiet = core.isQuiescent();
    long committed = core.commitIndex();
    List<PeerStatus> peers = core.peers();
    MemberProgress[] with = new MemberProgress[peers.size()];
    MemberProgress[] without = new MemberProgress[with.length];
    for (int i = 0; i < with.length; i++) {
      with[i] = progress(peers.get(i), committed, quiet);
      without[i] = with[i].withoutCounter();
    }
    progress = List.of(with);
    if (!progressWithoutCounters.equals(List.of(without))) {
      progressWithoutCounters = List.of(without);
    }
  }

  private MemberProgress progress(PeerStatus peer, long committed, boolean quiet) {
    boolean silent = !quiet && peer.silentNanos() >= 2 * raftConfig.electionTimeoutNanos();
    boolean isEmptyLearner = // not voters, which would seem to lag after each election
        peer.matchIndex() == 0
            && progressConfig.server(peer.serverId()).filter(ServerConfig::isVoter).isEmpty();
    return new MemberProgress(
        peer.serverId(),
        !silent && isNodeResponding.test(peer.serverId()),
        !isEmptyLearner
            && committed - peer.matchIndex() <= raftConfig.limits().maxPromotionLagEntries(),
        peer.matchIndex());
  }

  /** Leaves the counters at 0: {@link #status()} fills them in. */
  private GroupStatus status(RaftCore core, Inputs shows) {
    ClusterConfig config = shows.config();
    Optional<String> failure = shows.failure();
    OptionalInt leader =
        core.leaderServerId() == Role.NO_LEADER || failure.isPresent()
            ? OptionalInt.empty()
            : OptionalInt.of(core.leaderServerId());
    OptionalInt leaderNode =
        leader.isEmpty()
            ? OptionalInt.empty()
            : config
                .server(leader.getAsInt())
                .flatMap(server -> NodeRef.fromAux(server.aux()))
                .map(node -> OptionalInt.of(node.nodeId()))
                .orElse(OptionalInt.empty());
    return new GroupStatus(
        spec.groupId(),
        spec.uid(),
        spec.name(),
        spec.namespace(),
        spec.deletionPolicy(),
        failure.isPresent() ? GroupStatus.State.FAILED : GroupStatus.State.RUNNING,
        serverId,
        failure.isPresent() ? Role.FOLLOWER : core.role(),
        core.term(),
        leader,
        leaderNode,
        shows.caughtUp() && failure.isEmpty(),
        config.logIndex(),
        config.highestServerId(),
        core.config().equals(config) ? core.servers() : config.servers(),
        0,
        0,
        0,
        0,
        shows.snapshotIndex(),
        shows.progress(),
        failure,
        shows.stateMachineStatus());
  }

  /** How many committed entries this replica has not applied, as far as it knows. Any thread. */
  long lag() {
    long committed = Math.max(commitIndex, leaderCommitIndex);
    return Math.max(0, committed - appliedIndex);
  }

  boolean isLeader() {
    return published.role() == Role.LEADER;
  }

  /** Whether this replica leads the term. */
  boolean leads(long term) {
    GroupStatus now = published;
    return now.role() == Role.LEADER && now.term() == term;
  }

  /** The published status with all counters 0. */
  GroupStatus outline() {
    return published;
  }

  /** The published status with current counters. */
  GroupStatus status() {
    GroupStatus now = published;
    return new GroupStatus(
        now.groupId(),
        now.uid(),
        now.name(),
        now.namespace(),
        now.deletionPolicy(),
        now.state(),
        now.serverId(),
        now.role(),
        now.term(),
        now.leaderServerId(),
        now.leaderNodeId(),
        now.caughtUp(),
        now.configurationIndex(),
        now.highestServerId(),
        now.members(),
        commitIndex,
        appliedIndex,
        lastIndex,
        lastTerm,
        now.snapshotIndex(),
        now.progress().isEmpty() ? now.progress() : progress,
        now.failure(),
        now.described());
  }
}
