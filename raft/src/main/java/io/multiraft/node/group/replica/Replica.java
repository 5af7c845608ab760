package io.multiraft.node.group.replica;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.apply.AppliedPosition;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.Inbox;
import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.nuraft.NuRaftFlags;
import io.multiraft.node.group.nuraft.NuRaftLink;
import io.multiraft.node.group.nuraft.NuRaftMembership;
import io.multiraft.node.group.quiesce.GroupQuiescence;
import io.multiraft.node.group.quiesce.LivenessListener;
import io.multiraft.node.group.quiesce.PeerLiveness;
import io.multiraft.node.group.snapshot.DurableSnapshots;
import io.multiraft.node.log.GroupLog;
import io.multiraft.node.log.MemberLog;
import io.multiraft.node.log.PinnedSegment;
import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.SnapshotMeta;
import io.multiraft.node.wire.QuiescenceCheck.Resting;
import io.multiraft.node.wire.ResultCode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica of a group. In each turn of its event loop the {@link RaftCore} processes what has
 * arrived, and {@link ReadyHandler} carries out the resulting {@code Ready}s:
 *
 * <ul>
 *   <li>{@link ReplicaRequests} receives requests over the wire, {@link LocalRaftServer} calls of
 *       the embedding program, and {@link Proposer} proposes the commands of both;
 *   <li>{@link MessageSender} sends messages, after the log writes they depend on;
 *   <li>{@link AppliedState} applies committed entries, {@link ReplicaSnapshots} takes, sends and
 *       receives snapshots;
 *   <li>{@link RaftTicker} drives the core's timeouts, {@link GroupQuiescence} watches the other
 *       nodes while the group is quiescent;
 *   <li>{@link ReplicaLifecycle} starts and ends the replica, {@link ReplicaStatus} publishes the
 *       status.
 * </ul>
 */
public final class Replica implements ReplicaHandle, LivenessListener, AppliedState.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private volatile GroupSpec spec;
  private final int serverId;
  private final BiConsumer<Replica, String> onDivergence;
  private final GroupEventLoop loop;

  @Prefetched(afterSync = true)
  private final MemberLog log;

  @Prefetched(afterSync = true)
  private final RaftCore core;

  @Prefetched(afterSync = true)
  private final ReplicaExecutor executor;

  @Prefetched private final ReplicaStatus status;

  @Prefetched(afterSync = true)
  private final MessageSender messenger;

  private final DurableConfig config;
  @Prefetched private final GroupQuiescence quiescence;
  @Prefetched private final RaftTicker ticker;
  @Prefetched private final PendingCalls calls;

  @Prefetched(afterSync = true)
  private final AppliedState state;

  @Prefetched private final ReplicaSnapshots snapshots;
  @Prefetched private final ReadyHandler readyHandler;
  private final LocalRaftServer server;
  @Prefetched private final NuRaftMembership nuRaftMembership;
  @Prefetched private final ReplicaRequests requests;
  @Prefetched private final TurnReview review;
  private final ReplicaLifecycle lifecycle;

  /** Null with a program's own log storage, which pins no segments. */
  private final TailRewriter tailRewriter;

  @Prefetched private final ClientAccess clientAccess;

  @Prefetched(afterSync = true)
  private final Inbox inbox = new Inbox(this);

  /** Null unless a node has just returned. */
  private PendingWake pendingWake;

  /** The node's log then no longer keeps this replica's entries. */
  private boolean hasDiverged;

  /**
   * @param snapshot the newest snapshot; the log continues from it
   * @param onDivergence receives the reason why this replica must stay stopped, even after a
   *     restart
   */
  public Replica(
      GroupSpec spec,
      int serverId,
      RaftCore core,
      Optional<SnapshotMeta> snapshot,
      MemberLog log,
      GroupEventLoop loop,
      ReplicaContext context,
      BiConsumer<Replica, String> onDivergence) {
    this.spec = spec;
    this.serverId = serverId;
    this.onDivergence = onDivergence;
    this.loop = loop;
    this.log = log;
    this.core = core;
    ReplicaLimits limits = context.limits();
    Peers nodes = context.nodes().forMember(log);
    PeerConnections peers = nodes.connections();
    NuRaftFlags nuRaftFlags = new NuRaftFlags(core, Replica::wallMicros);
    NuRaftLink link = new NuRaftLink(spec.groupId(), nuRaftFlags);
    UnansweredRequests incoming = new UnansweredRequests(serverId, core::appliedIndex);
    executor = new ReplicaExecutor(this, loop);
    status = new ReplicaStatus(spec, serverId, context, this::nodeAnswers);
    messenger = new MessageSender(serverId, core, nodes, link, incoming, executor);
    CatchUpPacer catchUp = new CatchUpPacer(core, log, executor, context.pools(), nodes.catchUp());
    core.limitCatchUp(catchUp);
    core.setEntryLoader(catchUp);
    config = new DurableConfig(core, messenger, this::refreshStatus);
    quiescence = new GroupQuiescence(spec.groupId(), serverId, core, nodes.watched());
    ticker = new RaftTicker(this, core, loop, quiescence);
    review = new TurnReview(core);
    DurableSnapshots saved =
        new DurableSnapshots(
            spec.groupId(),
            context.snapshots().store(),
            log,
            AppliedPosition.beginning(spec.initialConfig()),
            snapshot);
    state = new AppliedState(this, core, saved, loop, executor, context, this);
    Proposer proposer = new Proposer(this, core, context, link, executor, state, status);
    QueryQueue queries = new QueryQueue(context.pools(), limits.maxQueryWorkers());
    calls = new PendingCalls(executor, core, log, proposer, queries);
    core.setStateMachineBehind(state.applier()::isBehind);
    clientAccess = new ClientAccess(spec, state.applier().machine());
    snapshots =
        new ReplicaSnapshots(
            this, core, state.applier(), saved, loop, context, link, messenger::respondWhenDurable);
    RoleChanges roleChanges =
        new RoleChanges(this, core, ticker, quiescence, context.events().leaderChanges());
    readyHandler = new ReadyHandler(this, core, messenger, calls, state, snapshots, roleChanges);
    server =
        new LocalRaftServer(
            this, executor, context, proposer, calls, state, status, this::takeSnapshot);
    nuRaftMembership =
        new NuRaftMembership(this, core, loop, context.self(), peers, limits.raft(), link);
    requests =
        new ReplicaRequests(
            this,
            loop,
            limits.requestTimeoutNanos(),
            nuRaftFlags,
            new ClientRequests(serverId, core, log, proposer, nuRaftMembership),
            new ClientQueries(this, core, spec, server, limits.maxQueuedBytes()),
            new PeerRequests(
                executor,
                core,
                peers,
                incoming,
                messenger,
                state,
                snapshots,
                quiescence,
                status,
                context.log()));
    lifecycle =
        new ReplicaLifecycle(
            this, core, loop, executor, state, requests, this::stopParts, this::updateStatus);
    tailRewriter = log instanceof GroupLog shared ? tailRewriter(shared, context) : null;
    updateStatus(loop.nanoTime());
  }

  /** Also works for a failed replica: the next start of the node may run it again. */
  private TailRewriter tailRewriter(GroupLog shared, ReplicaContext context) {
    return new TailRewriter(
        shared,
        context.tailReads(),
        action ->
            loop.execute(
                this,
                () -> {
                  action.run();
                  loop.markDirty(this);
                }),
        () -> !hasDiverged && !lifecycle.hasReleasedLog() && !context.log().isLowOnSpace(),
        this::compactBySnapshot);
  }

  /** Microseconds since the epoch, for entries with a timestamp. */
  private static long wallMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }

  private boolean nodeAnswers(int serverId) {
    return quiescence.isNodeAnswering(serverId);
  }

  /** Publishes the current status. On the loop. */
  void updateStatus(long now) {
    status.update(core, config.get(), log, snapshots.index(), lifecycle.failure(), now);
  }

  @Override
  public int groupId() {
    return spec.groupId();
  }

  @Override
  public int serverId() {
    return serverId;
  }

  @Override
  public String uid() {
    return spec.uid();
  }

  @Override
  public Inbox inbox() {
    return inbox;
  }

  @Override
  public void refreshStatus() {
    status.markStale();
    loop.markDirty(this);
  }

  @Override
  public void nodeChanged(PeerLiveness node, boolean restarted) {
    status.markStale();
    if (executor.isStopped()) {
      return;
    }
    if (quiescence.mayWakeLeader(node)) {
      if (pendingWake == null) {
        pendingWake = new PendingWake(this, core, loop, quiescence);
      }
      pendingWake.add(node, restarted);
    } else if (quiescence.nodeChanged(node, restarted, loop.nanoTime())) {
      loop.markDirty(this);
    }
  }

  @Override
  public Optional<Resting> quiescentUnder(PeerLiveness node) {
    return executor.isStopped() ? Optional.empty() : quiescence.quiescentUnder(node);
  }

  @Override
  public void onLeadershipsLost(PeerLiveness node, Map<Integer, Long> terms) {
    Long term = terms.get(groupId());
    if (term != null && quiescentUnder(node).filter(now -> now.term() == term).isPresent()) {
      quiescence.leaderGone(loop.nanoTime());
      loop.markDirty(this);
    }
  }

  /** Whether the group is quiescent. Any thread. */
  public boolean isQuiescent() {
    return ticker.isQuiescent();
  }

  /** Whether this replica is the leader. Any thread. */
  public boolean isLeader() {
    return status.isLeader();
  }

  /** Whether this replica has the server id and leads the term, as last published. Any thread. */
  public boolean leads(int asServerId, long term) {
    return asServerId == serverId && status.leads(term);
  }

  /** From now on this replica does not take over when its leader asks it to. Any thread. */
  public void refuseTransfers() {
    executor.execute(core::refuseTransfers);
  }

  /** See {@link RaftCore#setDrained}. Any thread. */
  public void setDrained(boolean on) {
    executor.execute(() -> core.setDrained(on));
  }

  /** Applies a durable change of owner; completes when the status shows it. Any thread. */
  public CompletableFuture<Void> changeOwner(GroupSpec owned) {
    CompletableFuture<Void> shown = new CompletableFuture<>();
    loop.execute(
        this,
        () -> {
          spec = owned;
          clientAccess.setSpec(owned);
          status.changeOwner(owned);
          updateStatus(loop.nanoTime());
          // Pending calls came from clients of the former owner and must not reach the new owner's
          // data.
          String why = "the owner of " + this + " has changed";
          calls.stopClients(why);
          shown.complete(null);
        });
    return shown;
  }

  /** The API for the embedding program. Any thread. */
  public LocalRaftServer server() {
    return server;
  }

  /** The group as needed for the authorization of clients, for each of their requests. */
  public ClientAccess clientAccess() {
    return clientAccess;
  }

  /** Starts and ends this replica. */
  public ReplicaLifecycle lifecycle() {
    return lifecycle;
  }

  /** Receives requests over the wire. */
  public ReplicaRequests requests() {
    return requests;
  }

  public GroupSpec spec() {
    return spec;
  }

  @Override
  public MemberLog log() {
    return log;
  }

  /** Lets the node's log delete a segment that only this group still needs. Any thread. */
  public void unpinSegment(PinnedSegment held) {
    switch (held.remedy()) {
      case SNAPSHOT -> compactBySnapshot(held);
      case EARLY_SNAPSHOT -> executor.execute(() -> snapshots.prepareCompaction(held.lastIndex()));
      case REWRITE -> loop.execute(this, () -> rewriteTail(held));
    }
  }

  private void rewriteTail(PinnedSegment held) {
    if (tailRewriter != null) {
      tailRewriter.start(held);
    }
  }

  private void compactBySnapshot(PinnedSegment held) {
    executor.execute(() -> snapshots.compactUpTo(held.lastIndex()));
  }

  private CompletableFuture<Long> takeSnapshot() {
    CompletableFuture<Long> taken = new CompletableFuture<>();
    CompletableFuture<Long> shown = // registered before the call, so that it runs on the loop
        taken.thenApply(
            index -> {
              updateStatus(loop.nanoTime()); // callers read the status next
              return index;
            });
    executor.execute(() -> snapshots.request(taken), taken::completeExceptionally);
    return shown;
  }

  /**
   * Proposes what was gathered in this turn and handles the Readys of the core.
   *
   * @return sequence of the last Ready with something to persist, 0 if none, or {@link #ENDED}
   */
  @Override
  public long collect() {
    if (executor.isStopped()) {
      return lifecycle.hasReleasedLog() ? ENDED : 0;
    }
    long now = loop.stepNanos();
    if (executor.takeGathered()) {
      calls.propose(now);
    }
    return handleReadys(now);
  }

  private long handleReadys(long now) {
    long persist = 0;
    boolean news = core.hasReady();
    for (boolean more = news; more && !executor.isStopped(); more = core.hasReady()) {
      persist = Math.max(persist, readyHandler.handleNext(now));
    }
    messenger.endOfTurn();
    if (executor.isStopped()) {
      return persist;
    }
    if (status.isStale()
        || (news && status.isProgressDue(core, now))
        || calls.hasCalls()
        || !nuRaftMembership.isIdle()
        || review.isDue()) {
      long lastIndex = log.lastIndex();
      review(news, now);
      if (log.lastIndex() != lastIndex) { // a configuration, which must be written with its Ready
        return Math.max(persist, handleReadys(now));
      }
    } else if (news) {
      status.advance(core, log);
    }
    ticker.schedule();
    return persist;
  }

  /** Updates everything that depends on more than the indexes of the core. */
  private void review(boolean news, long now) {
    if (review.hasOtherParts()) {
      inbox.forgetWorkingSet();
    }
    if (review.hasBecomeQuiescent()) {
      status.markStale(); // nothing updates it while the group is quiescent
    }
    review.remember(); // first: what changes below is new
    if (news || status.isStale()) {
      config.update();
      updateStatus(now); // first: callers read the status next
      calls.check(now, config.isNewest());
    }
    nuRaftMembership.check(now);
    if (quiescence.update(now)) {
      loop.markDirty(this);
    }
    if (pendingWake != null && pendingWake.update()) {
      pendingWake = null;
    }
  }

  @Override
  public void durable(long sequence) {
    if (executor.isStopped()) {
      return;
    }
    boolean newsFollow = core.persisted(sequence, loop.stepNanos());
    messenger.durable(sequence);
    state.durable();
    if (newsFollow) {
      loop.markDirty(this);
    }
  }

  /** Fails calls that have timed out; returns whether any are still pending. */
  @Override
  public boolean expire(long now) {
    if (calls.hasCalls()) {
      updateStatus(now); // first, as after each turn
      calls.check(now, config.isNewest());
    }
    nuRaftMembership.check(now);
    boolean callsWait = calls.expire(now);
    boolean snapshotWaits = snapshots.expire(now);
    if (core.hasReady()) {
      loop.markDirty(this);
    }
    return callsWait || snapshotWaits || !nuRaftMembership.isIdle();
  }

  /** Stops all parts, once; the code refuses pending and later requests. */
  private void stopParts(String why, ResultCode code) {
    if (core.role() == Role.LEADER) {
      messenger.wakeFollowers();
    } else if (!lifecycle.stopsWithNode()) { // leaders notice a stopped node without waking
      messenger.wakeLeader();
    }
    ticker.stop();
    if (pendingWake != null) {
      pendingWake.stop();
    }
    quiescence.stop();
    loop.remove(this);
    snapshots.stop();
    state.stop();
    calls.stop(why);
    nuRaftMembership.stop();
    requests.stop(code);
    messenger.stop();
  }

  /**
   * Stops the replica after an unexpected exception: its state can no longer be trusted. On the
   * loop.
   */
  @Override
  public void crashed(Throwable cause) {
    failed("internal error: " + cause, cause);
  }

  @Override
  public void applied(long index, List<CommittedEntry> commands, List<byte[]> results) {
    calls.applied(index, commands, results);
    snapshots.applied(commands);
    log.evictApplied(index, core.replicatedIndex());
    if (status.applied(index, state.stateMachineStatus())) {
      loop.markDirty(this);
    }
  }

  @Override
  public void replaced(StateMachine machine) {
    clientAccess.setMachine(machine);
    inbox.forgetWorkingSet();
  }

  @Override
  public void restored(long index) {
    calls.restored(index);
    snapshots.restored();
    status.applied(index, state.stateMachineStatus());
    refreshStatus();
  }

  @Override
  public void diverged(String why) {
    hasDiverged = true;
    failed(why, null);
    onDivergence.accept(this, why);
  }

  @Override
  public void failed(String why, Throwable cause) {
    LOG.error("Stopping failed replica of {}: {}", this, why, cause);
    lifecycle.fail(why);
  }

  @Override
  public String toString() {
    return "group " + spec.groupId() + " (" + spec.namespace() + "/" + spec.name() + ")";
  }
}
