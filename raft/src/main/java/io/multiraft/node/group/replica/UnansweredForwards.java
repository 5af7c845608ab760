package io.multiraft.node.group.replica;

import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds the forwarded commands that were lost with their leader, so that they can go to the next
 * one. Used on the group's event loop.
 *
 * <p>A leader appends a command only in the term that the request names, and after the entries that
 * this member already had from it. If the committed log continues there with a later term, the
 * command is not in it and never will be.
 */
final class UnansweredForwards {
  /**
   * @param endpoint of the leader
   * @param lowestIndex that the command can get
   */
  private record Forward(ForwardedProposal request, String endpoint, long term, long lowestIndex) {}

  private final RaftCore core;
  private final RaftLog log;
  private final Predicate<String> isConnected;
  private final List<Forward> forwards = new ArrayList<>();
  private long checkedTerm;

  /**
   * @param isConnected whether this node is connected to an endpoint
   */
  UnansweredForwards(RaftCore core, RaftLog log, Predicate<String> isConnected) {
    this.core = core;
    this.log = log;
    this.isConnected = isConnected;
  }

  /** The request leaves for the leader of the current term, and names that term. */
  void add(ForwardedProposal request, String endpoint) {
    long term = core.term();
    long inLeadersLog = log.term(log.lastIndex()) == term ? log.lastIndex() : core.commitIndex();
    forwards.add(new Forward(request, endpoint, term, inLeadersLog + 1));
  }

  /** The commit index may have risen. The first commit of a term returns the lost commands. */
  void committed() {
    if (checkedTerm < core.term() && log.term(core.commitIndex()) == core.term()) {
      checkedTerm = core.term();
      forwards.forEach(this::returnIfLost);
    }
  }

  /** Ends the requests that need not wait any longer; returns whether others are left. */
  boolean check(long nowNanos) {
    forwards.removeIf(forward -> forward.request().hasEnded() || tryEnd(forward, nowNanos));
    return !forwards.isEmpty();
  }

  private boolean tryEnd(Forward forward, long nowNanos) {
    returnIfLost(forward);
    ForwardedProposal request = forward.request();
    if (request.hasLostConnection()
        && (mayBeCommitted(forward) || leaderIsBack(forward) || !request.isAwaited(nowNanos))) {
      request.giveUp();
    }
    return request.hasEnded();
  }

  private void returnIfLost(Forward forward) {
    if (log.term(Math.min(forward.lowestIndex(), core.commitIndex())) > forward.term()) {
      forward.request().neverCommitted();
    }
  }

  private boolean mayBeCommitted(Forward forward) {
    return core.commitIndex() >= forward.lowestIndex();
  }

  /** Then no later term is to be expected. */
  private boolean leaderIsBack(Forward forward) {
    return core.term() == forward.term() && isConnected.test(forward.endpoint());
  }

  /** Fails the requests that only this class would end. The others still get their response. */
  void stop() {
    forwards.stream()
        .map(Forward::request)
        .filter(ForwardedProposal::hasLostConnection)
        .forEach(ForwardedProposal::giveUp);
  }
}
