package io.multiraft.node.group.replica;

import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.RaftCore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * Pending commands of one group: those to be proposed, those without a leader, and those in the log
 * that are not applied yet. Used on the group's event loop.
 */
final class ProposalQueue {
  private final RefusedProposals refused;
  @Prefetched private final Deque<PendingProposal> toPropose = new ArrayDeque<>(1);
  private final Deque<PendingProposal> withoutLeader = new ArrayDeque<>();
  @Prefetched private final Deque<PendingProposal> inLog = new ArrayDeque<>();

  /** Commands in the log that are traced and not committed; nearly always empty. */
  private List<PendingProposal> traced = List.of();

  /** Proposed before the others; nearly always empty. */
  private List<PendingProposal> urgent = List.of();

  /** A change of the group's owner stops the queue, which is used again afterwards. */
  private int stops;

  ProposalQueue(RefusedProposals refused) {
    this.refused = refused;
  }

  boolean isEmpty() {
    return !hasUnproposed() && withoutLeader.isEmpty() && inLog.isEmpty();
  }

  void enqueue(PendingProposal proposal) {
    if (proposal.isUrgent) {
      urgent = urgent.isEmpty() ? new ArrayList<>() : urgent;
      urgent.add(proposal);
    } else {
      toPropose.add(proposal);
    }
  }

  boolean hasUnproposed() {
    return !toPropose.isEmpty() || !urgent.isEmpty();
  }

  /**
   * Removes and returns the next commands to propose; more than asked if they are urgent, or to
   * complete a request.
   */
  List<PendingProposal> take(long max) {
    if (urgent.isEmpty()) {
      return takeOrdinary(max);
    }
    List<PendingProposal> taken = urgent;
    urgent = List.of();
    taken.addAll(takeOrdinary(max));
    return taken;
  }

  private List<PendingProposal> takeOrdinary(long max) {
    int count = (int) Math.max(0, Math.min(max, toPropose.size()));
    if (count == 0) {
      return List.of();
    }
    if (toPropose.size() == 1) {
      return List.of(toPropose.remove());
    }
    List<PendingProposal> taken = new ArrayList<>(count);
    while (taken.size() < count || !taken.get(taken.size() - 1).isLastOfRequest()) {
      taken.add(toPropose.remove());
    }
    return taken;
  }

  /** Returns how many of the next ordinary commands begin within so many bytes. */
  int countWithin(long bytes) {
    int count = 0;
    long left = bytes;
    for (Iterator<PendingProposal> next = toPropose.iterator(); left > 0 && next.hasNext(); ) {
      left -= RaftCore.proposalBytes(next.next().entry());
      count++;
    }
    return count;
  }

  /** Refuses the next commands to propose that time out before then, except urgent ones. */
  void refuseUnproposed(long nanos, RefusedProposals.Cause cause, String why) {
    while (!toPropose.isEmpty() && isOver(toPropose.peek(), nanos)) {
      refused.count(cause);
      toPropose.remove().fail(Reason.OVERLOADED, why);
    }
  }

  void waitForLeader(PendingProposal proposal) {
    withoutLeader.add(proposal);
  }

  /** The command leaves for the leader, and may come back by {@link #neverCommitted}. */
  void forwarded(PendingProposal proposal) {
    proposal.stopsBeforeForwarding = stops;
  }

  /** A forwarded command will never be committed. */
  void neverCommitted(PendingProposal proposal, long nowNanos) {
    if (proposal.stopsBeforeForwarding != stops) {
      proposal.fail(Reason.STOPPED, "the owner of the group has changed");
    } else if (!expireWithoutLeader(proposal, nowNanos)) {
      waitForLeader(proposal);
    }
  }

  /**
   * Proposes the commands again that waited for a leader; none of them can be committed. Returns
   * whether there were any.
   */
  boolean retryWaiting() {
    if (withoutLeader.isEmpty()) {
      return false;
    }
    withoutLeader.addAll(take(Long.MAX_VALUE)); // these are newer
    withoutLeader.forEach(this::enqueue);
    withoutLeader.clear();
    return true;
  }

  /** The proposals were appended to this leader's log, starting at {@code firstIndex}. */
  void appended(List<PendingProposal> proposals, long firstIndex, long term) {
    // Entries of an earlier term were truncated here, but may still be committed elsewhere.
    while (!inLog.isEmpty() && inLog.peekLast().index() >= firstIndex) {
      inLog
          .removeLast()
          .fail(Reason.UNKNOWN_OUTCOME, "leadership was lost before the write was committed");
    }
    for (int i = 0; i < proposals.size(); i++) {
      PendingProposal proposal = proposals.get(i);
      proposal.appended(firstIndex + i, term);
      inLog.add(proposal);
      if (proposal.trace() != WriteTrace.NONE) {
        traced = traced.isEmpty() ? new ArrayList<>() : traced;
        traced.add(proposal);
      }
    }
  }

  /** Everything up to this index is committed. */
  void committed(long index) {
    if (!traced.isEmpty()) {
      traced.removeIf(
          entry -> {
            boolean committed = entry.index() <= index;
            if (committed) {
              entry.trace().next(WriteTrace.Step.APPLY);
            }
            return committed;
          });
    }
  }

  /** The command at this index was applied. */
  void applied(long index, long term, byte[] result) {
    appliedUpTo(index - 1);
    PendingProposal head = inLog.peek();
    if (head != null && head.index() == index) {
      inLog.remove();
      complete(head, term == head.term() ? result : null);
    }
  }

  /** Everything up to this index was applied: commands still pending below it were overwritten. */
  void appliedUpTo(long index) {
    while (!inLog.isEmpty() && inLog.peek().index() <= index) {
      complete(inLog.remove(), null);
    }
  }

  /**
   * Everything up to this index came from a snapshot, so the outcome of pending commands is
   * unknown.
   */
  void restoredTo(long index) {
    while (!inLog.isEmpty() && inLog.peek().index() <= index) {
      inLog
          .remove()
          .fail(
              Reason.UNKNOWN_OUTCOME,
              "leadership was lost, and the write was replaced by a snapshot");
    }
  }

  /**
   * An overwritten command is certainly not committed. The member where it was submitted sends it
   * to the new leader.
   *
   * @param result null if it was overwritten
   */
  private void complete(PendingProposal entry, byte[] result) {
    if (result != null) {
      entry.complete(result);
    } else if (entry.forwardable()) {
      waitForLeader(entry);
    } else {
      entry.fail(
          Reason.NOT_LEADER, "leadership was lost, and the write was overwritten by another entry");
    }
  }

  /** Fails commands that have timed out; returns whether any are still pending. */
  boolean expire(long nowNanos) {
    if (!withoutLeader.isEmpty()) { // not sorted by deadline: some were forwarded before
      withoutLeader.removeIf(proposal -> expireWithoutLeader(proposal, nowNanos));
    }
    while (!inLog.isEmpty() && isOver(inLog.peek(), nowNanos)) {
      inLog.remove().fail(Reason.UNKNOWN_OUTCOME, "timed out; the write may still be committed");
    }
    return !isEmpty();
  }

  private boolean expireWithoutLeader(PendingProposal proposal, long nowNanos) {
    boolean over = isOver(proposal, nowNanos);
    if (over) {
      refused.count(RefusedProposals.Cause.NO_LEADER);
      proposal.fail(Reason.NO_LEADER, "timed out waiting for a leader");
    }
    return over;
  }

  private static boolean isOver(PendingProposal proposal, long nowNanos) {
    return proposal.deadlineNanos() - nowNanos < 0;
  }

  void stop(String why) {
    stops++;
    take(Long.MAX_VALUE).forEach(proposal -> proposal.fail(Reason.STOPPED, why));
    withoutLeader.forEach(proposal -> proposal.fail(Reason.STOPPED, why));
    withoutLeader.clear();
    inLog.forEach(entry -> entry.fail(Reason.UNKNOWN_OUTCOME, why));
    inLog.clear();
  }
}
