package io.multiraft.node.group.replica;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.nuraft.NuRaftLink;
import io.multiraft.node.group.replica.RefusedProposals.Cause;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.Proposal;
import io.multiraft.node.raft.core.RaftCore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Proposes a group's commands to the local Raft core, or forwards them to the leader. Limits how
 * much one group may have pending. Used on the group's event loop, except {@link #admit} and as a
 * listener.
 */
final class Proposer implements ForwardedProposal.Listener {
  /**
   * Accounted per pending command in addition to its payload, so that empty commands are limited as
   * well; a frame adds less.
   */
  private static final int COMMAND_OVERHEAD_BYTES = 256;

  private final ReplicaHandle group;
  private final RaftCore core;
  private final ReplicaContext context;
  private final NuRaftLink link;
  private final ReplicaExecutor executor;
  private final BooleanSupplier isStuck;
  private final RefusedProposals refused;
  private final ProposalQueue queue;
  private final AtomicLong queuedBytes = new AtomicLong();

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

  /**
   * Reserves queue space for a command, or fails it at once if a limit is exceeded. Any thread.
   *
   * @return the admitted command, empty if it was refused
   */
  Optional<PendingProposal> admit(
      byte[] command, long deadlineNanos, CompletableFuture<byte[]> to) {
    LogEntry entry = LogEntry.checked(EntryType.APP_LOG, command);
    WriteTrace trace = WriteTrace.begin(group.groupId(), to);
    return admit(new PendingProposal(entry, deadlineNanos, true, to, index -> {}, trace));
  }

  private Optional<PendingProposal> admit(PendingProposal proposal) {
    long bytes = (long) proposal.bytes() + COMMAND_OVERHEAD_BYTES;
    if (bytes > context.limits().maxCommandBytes()) {
      refused.count(Cause.TOO_LARGE);
      long atMost = context.limits().maxCommandBytes() - COMMAND_OVERHEAD_BYTES;
      proposal.fail(Reason.TOO_LARGE, "the command exceeds the limit of " + atMost + " bytes");
      return Optional.empty();
    }
    if (isStuck.getAsBoolean()) {
      refused.count(Cause.STATE_MACHINE_STUCK);
      proposal.fail(Reason.OVERLOADED, "the state machine of " + group + " is stuck");
      return Optional.empty();
    }
    if (context.log().isLowOnSpace()) {
      refused.count(Cause.DISK_FULL);
      proposal.fail(Reason.NO_SPACE, "the disk of this node is nearly full");
      return Optional.empty();
    }
    boolean full = queuedBytes.addAndGet(bytes) > context.limits().maxQueuedBytes();
    if (full || context.log().overloaded()) {
      refused.count(full ? Cause.QUEUE_FULL : Cause.LOG_OVERLOADED);
      queuedBytes.addAndGet(-bytes);
      proposal.fail(Reason.OVERLOADED, "too many pending writes in " + group);
      return Optional.empty();
    }
    proposal.result().whenComplete((done, failed) -> queuedBytes.addAndGet(-bytes));
    return Optional.of(proposal);
  }

  /** Whether there is room for another command, unless it is a large one. Any thread. */
  boolean hasRoom() {
    return queuedBytes.get() < context.limits().maxQueuedBytes() && !context.log().overloaded();
  }

  /** Proposes an admitted command at the end of this turn. */
  void enqueue(PendingProposal proposal) {
    queue.enqueue(proposal);
    executor.gathered();
  }

  /**
   * Proposes the commands of one forwarded request: all of them or none, since there is one
   * response. They are not forwarded again.
   *
   * @param appendedAt receives the index of each command once it is in the log
   * @return completes with the result of the last command
   */
  CompletableFuture<byte[]> enqueueForwarded(
      List<LogEntry> commands, long deadlineNanos, LongConsumer appendedAt) {
    List<PendingProposal> admitted = new ArrayList<>(commands.size());
    CompletableFuture<byte[]> last = new CompletableFuture<>();
    for (LogEntry command : commands) {
      last = new CompletableFuture<>();
      Optional<PendingProposal> next =
          admit(
              new PendingProposal(
                  command, deadlineNanos, false, last, appendedAt, WriteTrace.NONE));
      if (next.isEmpty()) {
        admitted.forEach(
            one -> one.fail(Reason.OVERLOADED, "another command of the same request was refused"));
        return last;
      }
      admitted.add(next.get());
    }
    admitted.forEach(this::enqueue);
    return last;
  }

  /** Queues the command until a leader is known. */
  @Override
  public void notAppended(PendingProposal proposal) {
    executor.execute(() -> queue.waitForLeader(proposal), proposal.result());
  }

  @Override
  public void appliedByLeader(int leaderServerId, long term, long index) {
    executor.handleResponse(
        () -> core.forwardedCommandApplied(leaderServerId, term, index, executor.nanoTime()));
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
    List<LogEntry> entries = new ArrayList<>(gathered.size());
    for (int i = 0; i < gathered.size(); i++) {
      entries.add(link.flags().applyTo(gathered.get(i).entry()));
    }
    Proposal outcome = core.propose(entries, now);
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

  private void forward(PendingProposal proposal, Optional<ServerConfig> leader) {
    if (!proposal.forwardable()) {
      proposal.fail(Reason.NOT_LEADER, "this node does not lead " + group);
    } else if (leader.isEmpty()) {
      queue.waitForLeader(proposal);
    } else {
      proposal.trace().next(WriteTrace.Step.FORWARD);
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
