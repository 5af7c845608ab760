package io.multiraft.node.group.replica;

import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds the forwarded commands that were lost with their leader, so that they can go to the next
 * one. Used on the group's event loop.
 *
 * <p>A leader appends a command only in the term that the request names, and after the entries that
 * this member already had from it. If the committed log goes from there to a later term without an
 * entry that has the command's checksum, the command is not in it and never will be.
 */
final class UnansweredForwards {
  /** Bound the work of one turn. What is not compared may be any command. */
  private static final int MAX_COMPARED_ENTRIES = 8_192;

  private static final long MAX_COMPARED_BYTES = 16 << 20;

  private static final class Forward {
    final ForwardedProposal request;
    final int checksum;
    final String endpoint;
    final long term;

    /** No committed entry before this one is the command. */
    long lowestIndex;

    Forward(ForwardedProposal request, int checksum, String endpoint, long term, long lowestIndex) {
      this.request = request;
      this.checksum = checksum;
      this.endpoint = endpoint;
      this.term = term;
      this.lowestIndex = lowestIndex;
    }
  }

  private final RaftCore core;
  private final RaftLog log;
  private final Predicate<String> isConnected;
  private final List<Forward> forwards = new ArrayList<>();

  /** The commands of earlier terms have been returned, or never will be. */
  private long settledTerm;

  private long seenCommitIndex;

  /**
   * @param isConnected whether this node is connected to an endpoint
   */
  UnansweredForwards(RaftCore core, RaftLog log, Predicate<String> isConnected) {
    this.core = core;
    this.log = log;
    this.isConnected = isConnected;
    this.settledTerm = core.term();
    this.seenCommitIndex = core.commitIndex();
  }

  /**
   * The request leaves for the leader of the current term, and names that term.
   *
   * @param command with a checksum
   */
  void add(ForwardedProposal request, LogEntry command, String endpoint) {
    long term = core.term();
    // Uncommitted entries of earlier terms may be replaced, also by this command.
    long before = log.term(log.lastIndex()) == term ? log.lastIndex() : core.commitIndex();
    forwards.add(new Forward(request, command.payloadCrc(), endpoint, term, before + 1));
  }

  /** The commit index may have risen. Call before the entries are applied and leave the memory. */
  void committed() {
    long fromIndex = Math.max(seenCommitIndex + 1, log.firstIndex());
    seenCommitIndex = core.commitIndex();
    if (settledTerm == core.term() || fromIndex > seenCommitIndex) {
      return;
    }
    skipOtherCommands(fromIndex, seenCommitIndex);
    forwards.forEach(this::returnIfLost);
    if (log.term(seenCommitIndex) == core.term()) {
      settledTerm = core.term();
    }
  }

  /** Raises the lowest index of each command that is not among these committed entries. */
  private void skipOtherCommands(long fromIndex, long toIndex) {
    Map<Integer, Long> lastIndexByChecksum = new HashMap<>();
    long endIndex = fromIndex;
    for (LogEntry entry :
        log.cachedEntries(fromIndex, toIndex, MAX_COMPARED_BYTES, MAX_COMPARED_ENTRIES)) {
      if (entry.term() == core.term()) {
        break;
      }
      int checksum = LogEntry.checked(entry.type(), entry.payload()).payloadCrc();
      lastIndexByChecksum.put(checksum, endIndex++);
    }
    for (Forward forward : forwards) {
      if (forward.lowestIndex >= fromIndex
          && forward.lowestIndex > lastIndexByChecksum.getOrDefault(forward.checksum, 0L)) {
        forward.lowestIndex = Math.max(forward.lowestIndex, endIndex);
      }
    }
  }

  /** A later term may also begin below the lowest index, where it has replaced entries. */
  private void returnIfLost(Forward forward) {
    if (log.term(Math.min(forward.lowestIndex, core.commitIndex())) > forward.term) {
      forward.request.neverCommitted();
    }
  }

  /** Fails the requests that wait in vain; returns whether others are left. */
  boolean expire(long nowNanos) {
    for (Forward forward : forwards) {
      if (forward.request.hasLostConnection()
          && (mayBeCommitted(forward)
              || leaderIsBack(forward)
              || !forward.request.isAwaited(nowNanos))) {
        forward.request.giveUp();
      } else if (!forward.request.isAwaited(nowNanos)) {
        forward.request.timeOut(); // the leader counts its timeout from the arrival
      }
    }
    forwards.removeIf(forward -> forward.request.hasEnded());
    return !forwards.isEmpty();
  }

  private boolean mayBeCommitted(Forward forward) {
    return forward.lowestIndex <= seenCommitIndex;
  }

  /** Then no later term is to be expected. */
  private boolean leaderIsBack(Forward forward) {
    return core.term() == forward.term && isConnected.test(forward.endpoint);
  }

  /** Fails the requests that only this class would end. The others still get their response. */
  void stop() {
    for (Forward forward : forwards) {
      if (forward.request.hasLostConnection()) {
        forward.request.giveUp();
      }
    }
  }
}
