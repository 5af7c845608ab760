package io.multiraft.node.group.replica;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.UrgentCommands;
import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.nuraft.NuRaftLink;
import io.multiraft.node.group.replica.PendingProposal.Outcome;
import io.multiraft.node.group.replica.RefusedProposals.Cause;
import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.Proposal;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.Hello;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Proposes a group's commands to the local Raft core, or forwards them to the leader. Limits how
 * much one group may have pending. Used on the group's event loop, except {@link #submit} and as a
 * listener.
 *
 * <p>A leader appends only what its state machine can apply soon, and holds back the rest. In the
 * log, a command would have to be applied even after its timeout, and make the next ones time out.
 * Beside other groups, it also keeps within a {@link CommitWindow}.
 */
final class Proposer implements ForwardedProposal.Listener {
  /** The entries that a leader has not applied may take this part of the request timeout. */
  private static final int WINDOWS_PER_TIMEOUT = 8;

  /** One is replicated while the other is applied. */
  private static final int MIN_WINDOW_ENTRIES = 2;

  /** The commands of all members that wait for room must fit into the leader's queue together. */
  private static final int ROOM_SHARES = 8;

  private static final int URGENT_EXTRA_BYTES = 1 << 20;

  private final ReplicaHandle group;
  private final RaftCore core;
  private final ReplicaContext context;
  private final NuRaftLink link;
  private final ReplicaExecutor executor;
  private final AppliedState state;
  private final ReplicaStatus status;
  private final boolean hasUrgentCommands;
  private final RefusedProposals refused;
  @Prefetched private final ProposalQueue queue;
  @Prefetched private final PendingSize pending = new PendingSize();

  /** Whether commands wait for earlier ones before they are appended. */
  private boolean holdsBack;

  /** Whether commands were put aside because no leader could take them. */
  private boolean awaitsLeader;

  private int batches;

  /** Null unless this member has lately been a busy leader beside other groups. */
  private CommitWindow commitWindow;

  /** This group's part of {@link ReplicaContext#heldBackBytes}. */
  private volatile long heldBackBytes;

  /** Null while there are none. */
  private UnansweredForwards unanswered;

  Proposer(
      ReplicaHandle group,
      RaftCore core,
      ReplicaContext context,
      NuRaftLink link,
      ReplicaExecutor executor,
      AppliedState state,
      ReplicaStatus status) {
    this.status = status;
    this.group = group;
    this.core = core;
    this.context = context;
    this.link = link;
    this.executor = executor;
    this.state = state;
    this.hasUrgentCommands = state.applier().machine() instanceof UrgentCommands;
    this.refused = context.events().refused();
    this.queue = new ProposalQueue(refused);
  }

  /** Proposes a command of this node, or fails it at once if a limit is exceeded. Any thread. */
  CompletableFuture<byte[]> submit(byte[] command, long deadlineNanos) {
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    PendingProposal proposal = admit(command, deadlineNanos, result);
    if (proposal != null) {
      executor.call(() -> enqueue(proposal), proposal::fail);
    }
    return result;
  }

  /** Like {@link #submit} for each command, but no other is queued between them. */
  List<CompletableFuture<byte[]>> submitAll(List<byte[]> commands, long deadlineNanos) {
    List<CompletableFuture<byte[]>> results = new ArrayList<>();
    List<PendingProposal> admitted = new ArrayList<>();
    for (byte[] command : List.copyOf(commands)) { // a null throws before room is reserved
      CompletableFuture<byte[]> result = new CompletableFuture<>();
      results.add(result);
      Optional.ofNullable(admit(command, deadlineNanos, result)).ifPresent(admitted::add);
    }
    executor.call(
        () -> enqueueBatch(admitted),
        stopped -> admitted.forEach(proposal -> proposal.fail(stopped)));
    return results;
  }

  /** Reserves room for a command; without that, fails the future and returns null. */
  private PendingProposal admit(
      byte[] command, long deadlineNanos, CompletableFuture<byte[]> result) {
    LogEntry entry = LogEntry.checked(EntryType.APP_LOG, command);
    WriteTrace trace = WriteTrace.begin(group.groupId(), result);
    boolean urgent = isUrgent(entry);
    Optional<RaftException> refusal = reserve(List.of(entry), urgent);
    if (refusal.isPresent()) {
      result.completeExceptionally(refusal.get());
      return null;
    }
    PendingProposal proposal =
        new PendingProposal(entry, deadlineNanos, true, trace, pending, Outcome.completing(result));
    proposal.isUrgent = urgent;
    return proposal;
  }

  private boolean isUrgent(LogEntry command) {
    return hasUrgentCommands
        && state.applier().machine() instanceof UrgentCommands machine
        && machine.isUrgent(command.payload());
  }

  /** Reserves queue space for all of these commands, or returns why they are refused. */
  private Optional<RaftException> reserve(List<LogEntry> commands, boolean urgent) {
    long maxBytes = context.limits().maxCommandBytes();
    long bytes = 0;
    for (int i = 0; i < commands.size(); i++) {
      long more = PendingProposal.bytes(commands.get(i));
      if (more > maxBytes) {
        long atMost = maxBytes - PendingProposal.OVERHEAD_BYTES;
        String why = "the command exceeds the limit of " + atMost + " bytes";
        return refuse(Cause.TOO_LARGE, Reason.TOO_LARGE, why);
      }
      bytes += more;
    }
    if (state.isStuck()) {
      String why = "the state machine of " + group + " is stuck";
      return refuse(Cause.STATE_MACHINE_STUCK, Reason.OVERLOADED, why);
    }
    // Leases must not expire for the disk of a follower, which only forwards their renewals.
    if (context.log().isLowOnSpace() && (!urgent || status.isLeader())) {
      return refuse(Cause.DISK_FULL, Reason.NO_SPACE, "the disk of this node is nearly full");
    }
    long maxQueuedBytes = context.limits().maxQueuedBytes() + (urgent ? URGENT_EXTRA_BYTES : 0);
    boolean full = pending.add(commands.size(), bytes) > maxQueuedBytes;
    if (full || (!urgent && isLogOverloaded())) {
      pending.remove(commands.size(), bytes);
      Cause cause = full ? Cause.QUEUE_FULL : Cause.LOG_OVERLOADED;
      return refuse(cause, Reason.OVERLOADED, "too many pending writes in " + group);
    }
    return Optional.empty();
  }

  private Optional<RaftException> refuse(Cause cause, Reason reason, String why) {
    refused.count(cause);
    return Optional.of(new RaftException(reason, why));
  }

  /** Leaves room for a large command, and for those of other members. Any thread. */
  boolean hasRoom() {
    return pending.bytes() < context.limits().maxQueuedBytes() / ROOM_SHARES
        && pending.commands() < windowEntries()
        && !isLogOverloaded();
  }

  /** What is held back never reaches the log's own limit, so it needs one for the whole node. */
  private boolean isLogOverloaded() {
    return context.log().overloaded()
        || (heldBackBytes > 0 && context.heldBackBytes().get() > context.limits().maxQueuedBytes());
  }

  private void setHeldBackBytes(long bytes) {
    if (bytes != heldBackBytes) {
      context.heldBackBytes().addAndGet(bytes - heldBackBytes);
      heldBackBytes = bytes;
    }
  }

  private long windowNanos() {
    return context.limits().requestTimeoutNanos() / WINDOWS_PER_TIMEOUT;
  }

  private long windowEntries() {
    return Math.max(MIN_WINDOW_ENTRIES, state.applier().commandsIn(windowNanos()));
  }

  /** Proposes a command for which there is room, at the end of this turn. */
  private void enqueue(PendingProposal proposal) {
    queue.enqueue(proposal);
    executor.gathered();
  }

  private void enqueueBatch(List<PendingProposal> batch) {
    int number = batches++ & Integer.MAX_VALUE;
    for (PendingProposal proposal : batch) {
      proposal.batchNumber = number;
      enqueue(proposal);
    }
  }

  /**
   * Proposes the commands of one forwarded request: all of them or none, since there is one
   * response. They are not forwarded again.
   *
   * @param term the only one in which they may be appended, or {@link PendingProposal#ANY_TERM}
   * @param outcome of the last command
   */
  void enqueueForwarded(List<LogEntry> commands, long term, long deadlineNanos, Outcome outcome) {
    boolean urgent = commands.size() == 1 && isUrgent(commands.get(0));
    Optional<RaftException> refusal = reserve(commands, urgent);
    if (refusal.isPresent()) {
      outcome.ended(0, null, refusal.get());
      return;
    }
    for (int i = 0; i < commands.size(); i++) {
      Outcome told = i == commands.size() - 1 ? outcome : PendingProposal.UNANSWERED;
      PendingProposal proposal =
          new PendingProposal(
              commands.get(i), deadlineNanos, false, WriteTrace.NONE, pending, told);
      proposal.isUrgent = urgent;
      proposal.onlyInTerm = term;
      enqueue(proposal);
    }
  }

  /** Queues the command until a leader is known. The same leader is asked again after a pause. */
  @Override
  public void neverCommitted(PendingProposal proposal, long term) {
    executor.call(
        () -> {
          queue.neverCommitted(proposal, executor.stepNanos());
          if (term != PendingProposal.ANY_TERM && term < core.term()) {
            awaitsLeader = true;
            executor.gathered();
          }
        },
        proposal::fail);
  }

  @Override
  public void appliedByLeader(int leaderServerId, long term, long index) {
    executor.handleResponse(
        () -> core.forwardedCommandApplied(leaderServerId, term, index, executor.stepNanos()));
  }

  /** The next {@link #expire} decides about the request, unless the replica has stopped. */
  @Override
  public void connectionLost(ForwardedProposal request) {
    executor.execute(() -> {}, stopped -> request.giveUp());
  }

  /** Queues the commands again that waited for a leader; returns whether any can be proposed. */
  boolean retryWaiting() {
    return queue.retryWaiting() || holdsBack;
  }

  /** Proposes the gathered commands as one batch. */
  void propose(long now) {
    if (awaitsLeader
        && core.leaderServerId() != Role.NO_LEADER
        && core.transferTarget() == Role.NO_LEADER) {
      awaitsLeader = false;
      queue.retryWaiting(); // else the newer ones would overtake them
    }
    updateCommitWindow(now);
    long room = core.role() == Role.LEADER ? applyRoom() : Long.MAX_VALUE;
    if (commitWindow != null) {
      room = Math.min(room, queue.countWithin(commitRoomBytes()));
    }
    List<PendingProposal> gathered = refuseOtherTerms(queue.take(room));
    holdsBack = queue.hasUnproposed();
    setHeldBackBytes(holdsBack && commitWindow != null ? pending.bytes() : 0);
    if (gathered.isEmpty()) {
      return;
    }
    Proposal outcome = core.propose(entries(gathered), now);
    if (outcome instanceof Proposal.Appended appended) {
      queue.appended(gathered, appended.firstIndex(), appended.term());
      if (commitWindow != null) {
        commitWindow.appended(group.log().lastIndex(), core.uncommittedBytes(), now);
      }
    } else if (outcome instanceof Proposal.Overloaded) {
      gathered.forEach(
          proposal -> {
            refused.count(Cause.QUEUE_FULL);
            proposal.fail(Reason.OVERLOADED, "too many pending writes in " + group);
          });
    } else if (outcome instanceof Proposal.NotLeader notLeader) {
      core.wake(now); // an unreachable leader of a quiescent group must be replaced
      Optional<ServerConfig> leader =
          core.role() == Role.LEADER // it is transferring leadership
              ? Optional.empty()
              : core.config().server(notLeader.leaderServerId());
      gathered.forEach(proposal -> forward(proposal, leader));
    }
  }

  private long applyRoom() {
    return windowEntries() - (group.log().lastIndex() - state.appliedIndex());
  }

  private long commitRoomBytes() {
    return commitWindow.bytes() - core.uncommittedBytes();
  }

  private void updateCommitWindow(long now) {
    if (commitWindow != null
        && (core.role() != Role.LEADER || !commitWindow.isValid(core.term(), now))) {
      commitWindow = null;
    }
    if (commitWindow == null
        && pending.bytes() > CommitWindow.MIN_BYTES
        && core.role() == Role.LEADER
        && context.log().hasOtherWriterThan(group.groupId())) {
      commitWindow = new CommitWindow(core.term(), now);
    }
  }

  /**
   * Refuses the commands that were forwarded for another term, since their senders may have given
   * them to another leader. Returns the remaining ones.
   */
  private List<PendingProposal> refuseOtherTerms(List<PendingProposal> proposals) {
    long term = core.term();
    boolean any = false;
    for (int i = 0; i < proposals.size(); i++) {
      if (!proposals.get(i).fits(term)) {
        any = true;
        proposals.get(i).fail(Reason.NOT_LEADER, "the term of " + group + " has changed");
      }
    }
    return any ? proposals.stream().filter(proposal -> proposal.fits(term)).toList() : proposals;
  }

  private List<LogEntry> entries(List<PendingProposal> proposals) {
    if (proposals.size() == 1) { // the most frequent case where many groups are written
      return List.of(link.flags().applyTo(proposals.get(0).entry()));
    }
    List<LogEntry> entries = new ArrayList<>(proposals.size());
    for (int i = 0; i < proposals.size(); i++) {
      entries.add(link.flags().applyTo(proposals.get(i).entry()));
    }
    return entries;
  }

  private void forward(PendingProposal proposal, Optional<ServerConfig> leader) {
    if (!proposal.forwardable()) {
      proposal.fail(Reason.NOT_LEADER, "this node does not lead " + group);
    } else if (leader.isEmpty()) {
      queue.waitForLeader(proposal);
      awaitsLeader = true;
    } else {
      proposal.trace().next(WriteTrace.Step.FORWARD);
      queue.forwarded(proposal);
      send(proposal, leader.get());
    }
  }

  private void send(PendingProposal proposal, ServerConfig leader) {
    PeerConnections peers = context.nodes().connections();
    boolean toNuRaft = NodeRef.fromAux(leader.aux()).isEmpty();
    boolean namesTerm = !toNuRaft && peers.can(leader.endpoint(), Hello.CAPABILITY_COMMAND_TERMS);
    long term = namesTerm ? core.term() : PendingProposal.ANY_TERM;
    ForwardedProposal request = new ForwardedProposal(group, this, proposal, toNuRaft, term);
    if (namesTerm) {
      if (unanswered == null) {
        unanswered =
            new UnansweredForwards(core, group.log(), node -> peers.nodeAt(node).isPresent());
      }
      unanswered.add(request, proposal.entry(), leader.endpoint());
    }
    request.send(context.nodes().forwarding(), peers, link, leader);
  }

  /** Everything up to this index is committed. */
  void committed(long index) {
    queue.committed(index);
    if (commitWindow != null) {
      commitWindow.committed(index, executor.stepNanos());
      if (commitRoomBytes() > 0 && applyRoom() > 0) {
        proposeHeldBack();
      }
    }
    if (unanswered != null) {
      unanswered.committed();
    }
  }

  /** Completes commands with their results; everything up to {@code lastIndex} is applied. */
  void applied(long lastIndex, List<CommittedEntry> commands, List<byte[]> results) {
    for (int i = 0; i < commands.size(); i++) {
      CommittedEntry command = commands.get(i);
      queue.applied(command.index(), command.term(), results.get(i));
    }
    queue.appliedUpTo(lastIndex);
    proposeHeldBack();
  }

  private void proposeHeldBack() {
    if (holdsBack) {
      executor.gathered();
      executor.markDirty();
    }
  }

  /** The state machine was restored from a snapshot at this index. */
  void restoredTo(long index) {
    queue.restoredTo(index);
    proposeHeldBack();
  }

  /** Fails commands that have timed out; returns whether any are still pending. */
  boolean expire(long nowNanos) {
    if (holdsBack) {
      // Appended later, they would hardly be applied in time.
      long soonNanos = nowNanos + 2 * windowNanos();
      if (commitWindow != null && commitRoomBytes() <= 0) {
        queue.refuseUnproposed(
            soonNanos, Cause.LOG_OVERLOADED, "the disks or links cannot keep up with the writes");
      } else {
        queue.refuseUnproposed(
            soonNanos,
            Cause.STATE_MACHINE_SLOW,
            "the state machine cannot keep up with the writes");
      }
      proposeHeldBack(); // this member may no longer lead
    }
    if (unanswered != null && !unanswered.expire(nowNanos)) {
      unanswered = null;
    }
    return queue.expire(nowNanos) || unanswered != null;
  }

  void stop(String why) {
    queue.stop(why);
    setHeldBackBytes(0);
    if (unanswered != null) {
      unanswered.stop();
    }
  }
}
