package io.multiraft.node.group.replica;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.nuraft.NuRaftLink;
import io.multiraft.node.group.replica.PendingProposal.Outcome;
import io.multiraft.node.group.replica.RefusedProposals.Cause;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.Proposal;
import io.multiraft.node.raft.core.RaftCore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Proposes a group's commands to the local Raft core, or forwards them to the leader. Limits how
 * much one group may have pending. Used on the group's event loop, except {@link #submit} and as a
 * listener.
 */
final class Proposer implements ForwardedProposal.Listener {
  /** Of a request with several commands, only the last one is answered. */
  @SuppressWarnings("UnnecessaryLambda") // shared by all of them
  private static final Outcome UNANSWERED = (index, result, failure) -> {};

  private final ReplicaHandle group;
  private final RaftCore core;
  private final ReplicaContext context;
  private final NuRaftLink link;
  private final ReplicaExecutor executor;
  @Prefetched private final BooleanSupplier isStuck;
  private final RefusedProposals refused;
  @Prefetched private final ProposalQueue queue;
  @Prefetched private final AtomicLong queuedBytes = new AtomicLong();

  /**
   * @param isStuck whether the state machine hangs, so that no more commands are accepted
   */
  Proposer(
      ReplicaHandle group,
      RaftCore core,
      ReplicaContext context,
      NuRaftLink link,
      ReplicaExecutor executor,
      BooleanSupplier isStuck) {
    this.group = group;
    this.core = core;
    this.context = context;
    this.link = link;
    this.executor = executor;
    this.isStuck = isStuck;
    this.refused = context.events().refused();
    this.queue = new ProposalQueue(refused);
  }

  /** Proposes a command of this node, or fails it at once if a limit is exceeded. Any thread. */
  CompletableFuture<byte[]> submit(byte[] command, long deadlineNanos) {
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    LogEntry entry = LogEntry.checked(EntryType.APP_LOG, command);
    WriteTrace trace = WriteTrace.begin(group.groupId(), result);
    Optional<RaftException> refusal = reserve(List.of(entry));
    if (refusal.isPresent()) {
      result.completeExceptionally(refusal.get());
    } else {
      PendingProposal proposal =
          new PendingProposal(
              entry, deadlineNanos, true, trace, queuedBytes, Outcome.completing(result));
      executor.call(() -> enqueue(proposal), proposal::fail);
    }
    return result;
  }

  /** Reserves queue space for all of these commands, or returns why they are refused. */
  private Optional<RaftException> reserve(List<LogEntry> commands) {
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
    if (isStuck.getAsBoolean()) {
      String why = "the state machine of " + group + " is stuck";
      return refuse(Cause.STATE_MACHINE_STUCK, Reason.OVERLOADED, why);
    }
    if (context.log().isLowOnSpace()) {
      return refuse(Cause.DISK_FULL, Reason.NO_SPACE, "the disk of this node is nearly full");
    }
    boolean full = queuedBytes.addAndGet(bytes) > context.limits().maxQueuedBytes();
    if (full || context.log().overloaded()) {
      queuedBytes.addAndGet(-bytes);
      Cause cause = full ? Cause.QUEUE_FULL : Cause.LOG_OVERLOADED;
      return refuse(cause, Reason.OVERLOADED, "too many pending writes in " + group);
    }
    return Optional.empty();
  }

  private Optional<RaftException> refuse(Cause cause, Reason reason, String why) {
    refused.count(cause);
    return Optional.of(new RaftException(reason, why));
  }

  /** Whether there is room for another command, unless it is a large one. Any thread. */
  boolean hasRoom() {
    return queuedBytes.get() < context.limits().maxQueuedBytes() && !context.log().overloaded();
  }

  /** Proposes a command for which there is room, at the end of this turn. */
  private void enqueue(PendingProposal proposal) {
    queue.enqueue(proposal);
    executor.gathered();
  }

  /**
   * Proposes the commands of one forwarded request: all of them or none, since there is one
   * response. They are not forwarded again.
   *
   * @param outcome of the last command
   */
  void enqueueForwarded(List<LogEntry> commands, long deadlineNanos, Outcome outcome) {
    Optional<RaftException> refusal = reserve(commands);
    if (refusal.isPresent()) {
      outcome.ended(0, null, refusal.get());
      return;
    }
    for (int i = 0; i < commands.size(); i++) {
      Outcome told = i == commands.size() - 1 ? outcome : UNANSWERED;
      enqueue(
          new PendingProposal(
              commands.get(i), deadlineNanos, false, WriteTrace.NONE, queuedBytes, told));
    }
  }

  /** Queues the command until a leader is known. */
  @Override
  public void notAppended(PendingProposal proposal) {
    executor.call(() -> queue.notAppended(proposal), proposal::fail);
  }

  @Override
  public void appliedByLeader(int leaderServerId, long term, long index) {
    executor.handleResponse(
        () -> core.forwardedCommandApplied(leaderServerId, term, index, executor.stepNanos()));
  }

  /** Queues the commands again that waited for a leader; returns whether there were any. */
  boolean retryWaiting() {
    return queue.retryWaiting();
  }

  /** Proposes all gathered commands as one batch. */
  void propose(long now) {
    List<PendingProposal> gathered = queue.drain();
    if (gathered.isEmpty()) {
      return;
    }
    Proposal outcome = core.propose(entries(gathered), now);
    if (outcome instanceof Proposal.Appended appended) {
      queue.appended(gathered, appended.firstIndex(), appended.term());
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
    } else {
      proposal.trace().next(WriteTrace.Step.FORWARD);
      queue.forwarded(proposal);
      Peers nodes = context.nodes();
      ForwardedProposal.forward(
          group, this, nodes.forwarding(), nodes.connections(), link, leader.get(), proposal);
    }
  }

  /** Everything up to this index is committed. */
  void committed(long index) {
    queue.committed(index);
  }

  /** Completes commands with their results; everything up to {@code lastIndex} is applied. */
  void applied(long lastIndex, List<CommittedEntry> commands, List<byte[]> results) {
    for (int i = 0; i < commands.size(); i++) {
      CommittedEntry command = commands.get(i);
      queue.applied(command.index(), command.term(), results.get(i));
    }
    queue.appliedUpTo(lastIndex);
  }

  /** The state machine was restored from a snapshot at this index. */
  void restoredTo(long index) {
    queue.restoredTo(index);
  }

  /** Fails commands that have timed out; returns whether any are still pending. */
  boolean expire(long nowNanos) {
    return queue.expire(nowNanos);
  }

  void stop(String why) {
    queue.stop(why);
  }
}
