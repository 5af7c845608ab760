package io.multiraft.node.raft.core;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse;
import io.multiraft.node.raft.core.RaftMessage.NoAnswer;
import java.util.List;

/** Appends the leader's entries to a follower's log (Raft, figure 2; wire protocol, 8.1). */
final class FollowerLog {
  private final RaftState state;
  private final RaftLog log;

  /** The highest committed index in an answer of the leader of this term. */
  private long answeredTerm;

  private long answeredIndex;

  FollowerLog(RaftState state) {
    this.state = state;
    this.log = state.log();
  }

  /** Whether the request is valid. */
  static boolean isWellFormed(AppendRequest request) {
    if (request.prevLogIndex() < 0 || request.commitIndex() < 0) {
      return false;
    }
    long term = request.prevLogTerm();
    List<LogEntry> entries = request.entries();
    for (int i = 0; i < entries.size(); i++) {
      LogEntry entry = entries.get(i);
      if (entry.term() < term || entry.term() > request.term()) {
        return false;
      }
      term = entry.term();
    }
    return true;
  }

  /**
   * Whether the request conflicts with entries known to be committed. Then a leader of a later term
   * has committed them and the sender is deposed, although neither knows that term yet.
   */
  boolean isFromDeposedLeader(AppendRequest request) {
    if (!state.hasUnconfirmedCommits()) {
      return false;
    }
    long index = request.prevLogIndex();
    if (matches(index, request.prevLogTerm())) {
      int known = countKnown(index, request.entries());
      if (known == request.entries().size()) {
        return false;
      }
      index += 1 + known;
    } else if (request.prevLogTerm() == 0) {
      return false; // a NuRaft server that has compacted the entry with the term
    }
    return state.isUnconfirmedCommit(index);
  }

  /** Appends entries of the leader of this term and answers. */
  void append(int leaderServerId, AppendRequest request) {
    long prevIndex = request.prevLogIndex();
    if (!matches(prevIndex, request.prevLogTerm())) {
      state.send(
          leaderServerId,
          new AppendResponse(
              request.correlation(), state.term(), false, hint(leaderServerId, prevIndex)));
      return;
    }
    List<LogEntry> entries = request.entries();
    int known = countKnown(prevIndex, entries);
    if (known < entries.size()) {
      long firstIndex = prevIndex + 1 + known;
      List<LogEntry> unknown = known == 0 ? entries : entries.subList(known, entries.size());
      List<ClusterConfig> configs;
      try {
        configs = Configurations.configsIn(firstIndex, unknown);
      } catch (IllegalArgumentException e) {
        state.outbox().sendNow(leaderServerId, new NoAnswer(request.correlation()));
        return;
      }
      state.append(firstIndex, unknown, configs);
    }
    long coveredIndex = prevIndex + entries.size();
    long answered = answeredTerm == state.term() ? answeredIndex : 0;
    long leaderCommit = Math.max(request.commitIndex(), answered);
    long commitIndex = Math.min(leaderCommit, coveredIndex);
    state.commitFromLeader(commitIndex);
    state.acknowledge(leaderServerId, request.correlation(), coveredIndex);
  }

  /**
   * The leader of this term has answered a forwarded command or a read with this committed index.
   * The entries may arrive later, on another connection. Returns whether the commit index was
   * raised.
   */
  boolean answered(long index) {
    answeredIndex = answeredTerm == state.term() ? Math.max(answeredIndex, index) : index;
    answeredTerm = state.term();
    long known = Math.min(index, log.lastIndex());
    // Entries of an earlier term may differ from the leader's.
    if (known <= state.commitIndex() || log.term(known) != state.term()) {
      return false;
    }
    state.commitFromLeader(known);
    return true;
  }

  private boolean matches(long index, long term) {
    // Compacted entries are committed, so every leader has the same.
    if (index < log.firstIndex() - 1 || index == 0) {
      return true;
    }
    return index <= log.lastIndex() && log.term(index) == term;
  }

  /** Returns how many of the entries are in the log already. */
  private int countKnown(long prevIndex, List<LogEntry> entries) {
    int known = 0;
    while (known < entries.size()) {
      long index = prevIndex + 1 + known;
      boolean compacted = index < log.firstIndex() - 1; // that one's term is known
      boolean same = index <= log.lastIndex() && log.term(index) == entries.get(known).term();
      if (!compacted && !same) {
        break;
      }
      known++;
    }
    return known;
  }

  /**
   * Returns the next index for the leader to try: the end of a log that is too short, otherwise the
   * first entry of the conflicting term, so that the leader skips the whole term. A NuRaft leader
   * always gets the end of the log, and goes back one entry if it knew that.
   */
  private long hint(int leaderServerId, long prevIndex) {
    if (prevIndex > log.lastIndex() || state.membership().isNuRaftServer(leaderServerId)) {
      return log.lastIndex() + 1;
    }
    long first = prevIndex;
    long otherTerm = log.term(prevIndex);
    while (first - 1 > state.commitIndex() && log.term(first - 1) == otherTerm) {
      first--;
    }
    return first;
  }
}
