package io.multiraft.node.raft.core;

import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftMessage.TimeoutNowRequest;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Transfers leadership to another member (Raft thesis, section 3.10), on request or because the
 * leader is no longer a voter.
 */
final class LeadershipTransfer {
  /** How long a leader of priority 0 waits between attempts to transfer leadership. */
  private static final int RETRY_ELECTION_TIMEOUTS = 5;

  private final RaftState state;
  private final Replication replication;
  private PendingTransfer transfer;

  /** Whether any follower may take over, and those that were asked in vain since {@link #begin}. */
  private boolean toAnyFollower;

  private Set<Integer> asked = Set.of();

  /** Those of {@link #asked} that were free to decline. They are asked again after all others. */
  private Set<Integer> declined = Set.of();

  private boolean anyUnreached;
  private boolean refusedByAll;
  private boolean steppingDown;
  private boolean hasSentTimeoutNow;
  private long retryNanos;

  LeadershipTransfer(RaftState state, Replication replication) {
    this.state = state;
    this.replication = replication;
    retryNanos = state.nowNanos();
  }

  /**
   * Starts a transfer.
   *
   * @param targetServerId 0 for the best follower
   * @return whether a transfer to it is in progress
   */
  boolean begin(int targetServerId) {
    int target = targetServerId == 0 ? bestFollower() : targetServerId;
    if (transfer != null && (transfer.isTimeoutNowSent() || transfer.targetServerId() == target)) {
      return transfer.targetServerId() == target;
    }
    refusedByAll = false;
    if (!transferTo(target)) {
      return false; // a pending transfer goes on as it began
    }
    toAnyFollower = targetServerId == 0;
    asked = Set.of();
    declined = Set.of();
    anyUnreached = false;
    return true;
  }

  private boolean transferTo(int target) {
    if (target == state.selfServerId() || !mayLead(target)) {
      return false;
    }
    transfer =
        new PendingTransfer(target, state.nowNanos() + state.config().electionTimeoutNanos());
    return true;
  }

  /** Transfers leadership if possible, then steps down: this member is no longer a voter. */
  void transferAndStepDown() {
    steppingDown = true;
    begin(0);
  }

  /** Whether a leader that is no longer a voter has finished its transfer, or has none. */
  boolean isReadyToStepDown() {
    return steppingDown && (transfer == null || awaitsTakeover());
  }

  /** Whether proposals must be rejected because of a transfer. */
  boolean isInProgress() {
    return steppingDown || transfer != null;
  }

  /** Whether a transfer is in progress or will be tried. */
  boolean isDesired() {
    return isInProgress()
        || (state.membership().priority(state.selfServerId()) == 0 && bestFollower() != 0);
  }

  /** Returns the target, {@link Role#NO_LEADER} if there is none. */
  int target() {
    return transfer == null ? Role.NO_LEADER : transfer.targetServerId();
  }

  /** Whether the target was told to take over and has not refused. */
  boolean awaitsTakeover() {
    return transfer != null && transfer.isTimeoutNowSent();
  }

  /** The target refused to take over. Tries the next follower, if any may take over. */
  void targetRefused(long correlation) {
    if (transfer != null
        && transfer.isTimeoutNow(correlation)
        && !tryNextFollower(transfer.mayDecline())) {
      transfer = null;
      refusedByAll = !anyUnreached;
    }
  }

  /** The target was not reached. Tries the next follower, or else waits for this one. */
  void undelivered(long correlation) {
    if (transfer != null && transfer.isTimeoutNow(correlation)) {
      if (tryNextFollower(false)) {
        anyUnreached = true;
      } else {
        transfer.timeoutNowUndelivered();
      }
    }
  }

  private boolean tryNextFollower(boolean hasDeclined) {
    int target = transfer.targetServerId();
    asked = new HashSet<>(asked);
    asked.add(target);
    declined = new HashSet<>(declined);
    if (hasDeclined) {
      declined.add(target);
    } else {
      declined.remove(target);
    }
    return toAnyFollower
        && (transferTo(bestFollower(id -> !asked.contains(id)))
            || transferTo(bestFollower(declined::contains)));
  }

  /** Whether a follower that has not been asked yet could soon take over instead of the target. */
  private boolean hasAlternative(int target) {
    long minMatch = state.commitIndex() - state.config().limits().maxPromotionLagEntries();
    return toAnyFollower
        && !asked.contains(target)
        && IntStream.of(state.membership().voters())
            .filter(id -> id != target && !asked.contains(id))
            .anyMatch(id -> isEligible(id) && replication.matchIndex(id) >= minMatch);
  }

  /** Whether the last transfer has ended because all that were asked have refused. */
  boolean isRefused() {
    return refusedByAll;
  }

  /** Aborts the transfer if the new configuration does not allow the target to lead. */
  void configChanged() {
    if (transfer != null && !mayLead(transfer.targetServerId())) {
      transfer = null;
    }
  }

  /**
   * Whether a TimeoutNow request was sent in this term. The target may become leader at any time,
   * so there is no lease.
   */
  boolean hasSentTimeoutNow() {
    return hasSentTimeoutNow;
  }

  /**
   * Aborts a transfer that timed out, unless a follower has declined in favor of its target. A
   * leader of priority 0 looks for another leader.
   */
  void tick() {
    if (transfer != null && state.isDue(transfer.deadlineNanos())) {
      anyUnreached = true;
      if (declined.isEmpty() || !tryNextFollower(false)) {
        transfer = null;
      }
    }
    if (transfer == null
        && state.membership().priority(state.selfServerId()) == 0
        && state.isDue(retryNanos)) {
      int best = bestFollower();
      if (best != 0 && replication.matchIndex(best) >= state.commitIndex()) {
        begin(best);
        retryNanos =
            state.nowNanos() + RETRY_ELECTION_TIMEOUTS * state.config().electionTimeoutNanos();
      }
    }
  }

  /** Returns the earlier of this deadline and that of the transfer. */
  long deadlineNanos(long otherNanos) {
    boolean earlier = transfer != null && transfer.deadlineNanos() - otherNanos < 0;
    return earlier ? transfer.deadlineNanos() : otherNanos;
  }

  /** Tells the target to take over once it has the whole log. */
  void flush() {
    if (transfer != null
        && transfer.isTimeoutNowDue(replication.ackedCorrelation(transfer.targetServerId()))
        && replication.matchIndex(transfer.targetServerId()) == state.log().lastIndex()) {
      int target = transfer.targetServerId();
      boolean mayDecline = !state.membership().isNuRaftServer(target) && hasAlternative(target);
      long correlation = state.outbox().takeCorrelation();
      state.send(
          target,
          new TimeoutNowRequest(
              correlation,
              state.term(),
              state.lastLogTerm(),
              state.log().lastIndex(),
              state.commitIndex(),
              mayDecline));
      transfer.timeoutNowSent(correlation, mayDecline);
      hasSentTimeoutNow = true;
    }
  }

  private boolean mayLead(int serverId) {
    return state.membership().isVoter(serverId) && state.membership().priority(serverId) > 0;
  }

  private boolean isEligible(int serverId) {
    return serverId != state.selfServerId() && mayLead(serverId) && replication.isLive(serverId);
  }

  /** Returns the live follower with the longest log, 0 if there is none. */
  private int bestFollower() {
    return bestFollower(id -> true);
  }

  /** Picks one of equal followers at random, so that idle groups do not all move to one node. */
  private int bestFollower(IntPredicate among) {
    int best = 0;
    int equals = 0;
    for (ServerConfig server : state.membership().inForce().servers()) {
      int serverId = server.serverId();
      if (!among.test(serverId) || !isEligible(serverId)) {
        continue;
      }
      if (best == 0 || isBetter(serverId, best)) {
        best = serverId;
        equals = 1;
      } else if (!isBetter(best, serverId)) {
        equals++;
        best = state.random().nextInt(equals) == equals - 1 ? serverId : best;
      }
    }
    return best;
  }

  private boolean isBetter(int serverId, int thanServerId) {
    long match = replication.matchIndex(serverId);
    long otherMatch = replication.matchIndex(thanServerId);
    Configurations membership = state.membership();
    return match > otherMatch
        || (match == otherMatch
            && membership.priority(serverId) > membership.priority(thanServerId));
  }
}
