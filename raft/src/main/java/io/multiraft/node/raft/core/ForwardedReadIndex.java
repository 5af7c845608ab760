package io.multiraft.node.raft.core;

import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse;
import io.multiraft.node.raft.core.RaftMessage.ReadIndexRequest;
import io.multiraft.node.raft.core.RaftMessage.ReadIndexResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Reads of a follower that wait for a read index from the leader or, if that is a NuRaft server,
 * from a majority. One request serves many reads: those that arrive while it is unanswered share
 * the next one, which {@link ReadIndexPacer} may let leave early. A response also serves the reads
 * of earlier requests, which may be late or lost.
 */
final class ForwardedReadIndex {
  private record Asked(int serverId, long term, List<Long> readIds, long sentNanos) {}

  private final RaftState state;
  private final Map<Long, Asked> asked = new LinkedHashMap<>();
  private final ReadIndexPacer pacer = new ReadIndexPacer();
  private List<Long> gathered = new ArrayList<>();

  /** Number of reads in any state. While there are none, the collections need not be loaded. */
  private int waiting;

  /** Correlation of the latest request. */
  private long latest;

  /** In progress under a NuRaft leader, otherwise null. Later reads wait for the next query. */
  private ReadIndexQuorumQuery quorumQuery;

  ForwardedReadIndex(RaftState state) {
    this.state = state;
  }

  /** Adds a read. */
  void add(long readId) {
    if (waiting >= state.config().limits().maxPendingReads()) {
      state.outbox().answerRead(new ReadResult.Failed(readId));
    } else {
      waiting++;
      gathered.add(readId);
    }
  }

  /**
   * Requests a read index for all new reads, or again for unanswered ones, if there is a leader.
   */
  void flush() {
    checkQuorumQuery();
    if (waiting > 0 && !asked.isEmpty() && !isForLeader(asked.get(latest))) {
      failIf(request -> true); // a former leader may never answer
    }
    if (waiting == 0 || (gathered.isEmpty() && asked.isEmpty())) {
      return;
    }
    int leader = state.leaderServerId();
    boolean hasNuRaftLeader = state.membership().isNuRaftServer(leader);
    if (hasNuRaftLeader ? quorumQuery != null : isAsking() && !mayAskEarly()) {
      return;
    }
    List<Long> readIds = gathered;
    gathered = new ArrayList<>();
    if (leader == Role.NO_LEADER || leader == state.selfServerId()) {
      fail(readIds);
      return;
    }
    if (hasNuRaftLeader) {
      quorumQuery = new ReadIndexQuorumQuery(state, readIds);
      return;
    }
    pacer.sent(asked.isEmpty(), state.nowNanos());
    latest = state.outbox().takeCorrelation();
    asked.put(latest, new Asked(leader, state.term(), readIds, state.nowNanos()));
    state.send(leader, new ReadIndexRequest(latest, state.term()));
  }

  /** Whether the leader still has to answer the latest request. It may be lost, so not for long. */
  private boolean isAsking() {
    Asked last = asked.get(latest);
    return isForLeader(last) && !state.isDue(nextRequestNanos(last));
  }

  private boolean mayAskEarly() {
    return !gathered.isEmpty() && pacer.allowsAnother(state.nowNanos());
  }

  /** Whether this request, which may be null, went to the current leader in the current term. */
  private boolean isForLeader(Asked request) {
    return request != null
        && request.serverId == state.leaderServerId()
        && request.term == state.term()
        && !state.membership().isNuRaftServer(request.serverId);
  }

  private long nextRequestNanos(Asked last) {
    RaftConfig config = state.config();
    return last.sentNanos
        + (gathered.isEmpty() ? config.electionTimeoutNanos() : config.heartbeatNanos());
  }

  /** A leader that is still followed may only be slow, or far away. */
  private long deadlineNanos(Asked request) {
    return request.sentNanos + Election.PATIENCE_TIMEOUTS * state.config().electionTimeoutNanos();
  }

  /**
   * Handles the response of the server that was asked. The reads of earlier requests began before
   * this one was sent, so its read index holds for them too.
   */
  void handleResponse(int fromServerId, ReadIndexResponse response) {
    Asked answered = asked.get(response.correlation());
    if (answered == null || answered.serverId != fromServerId) {
      return;
    }
    pacer.answered(answered.sentNanos, state.nowNanos());
    Iterator<Asked> oldestFirst = asked.values().iterator();
    while (asked.containsKey(response.correlation())) {
      List<Long> readIds = oldestFirst.next().readIds;
      oldestFirst.remove();
      if (response.accepted()) {
        confirm(readIds, response.readIndex());
      } else {
        fail(readIds);
      }
    }
    forgetUnneededRequests();
  }

  /** Repeated requests have no reads of their own. */
  private void forgetUnneededRequests() {
    if (!asked.isEmpty()
        && asked.values().stream().allMatch(request -> request.readIds.isEmpty())) {
      asked.clear();
    }
  }

  /** Handles a response to an append request, which may be part of a quorum query. */
  void handleResponse(int fromServerId, AppendResponse response) {
    if (quorumQuery != null) {
      quorumQuery.handleResponse(fromServerId, response);
    }
  }

  private void checkQuorumQuery() {
    if (quorumQuery == null) {
      return;
    }
    if (quorumQuery.isExpired()) {
      fail(quorumQuery.readIds());
      quorumQuery = null;
    } else if (quorumQuery.isComplete()) {
      confirm(quorumQuery.readIds(), quorumQuery.readIndex());
      quorumQuery = null;
    }
  }

  /** Fails reads that were sent to this server. */
  void connectionLost(int serverId) {
    failIf(a -> a.serverId == serverId);
  }

  /** Fails reads that have timed out. */
  void expire() {
    if (!asked.isEmpty()) {
      failIf(a -> state.isDue(deadlineNanos(a)));
    }
  }

  boolean isEmpty() {
    return waiting == 0 || (asked.isEmpty() && quorumQuery == null);
  }

  /** Returns when the first request times out or the next one is due; one must be unanswered. */
  long firstDeadlineNanos() {
    if (asked.isEmpty()) {
      return quorumQuery.deadlineNanos();
    }
    Asked last = asked.get(latest);
    long first = deadlineNanos(asked.values().iterator().next());
    if (isForLeader(last) && nextRequestNanos(last) - first < 0) {
      first = nextRequestNanos(last);
    }
    return quorumQuery != null && quorumQuery.deadlineNanos() - first < 0
        ? quorumQuery.deadlineNanos()
        : first;
  }

  private void failIf(Predicate<Asked> condition) {
    for (Iterator<Asked> all = asked.values().iterator(); all.hasNext(); ) {
      Asked next = all.next();
      if (condition.test(next)) {
        all.remove();
        fail(next.readIds);
      }
    }
    forgetUnneededRequests();
  }

  private void confirm(List<Long> readIds, long readIndex) {
    waiting -= readIds.size();
    readIds.forEach(id -> state.outbox().answerRead(new ReadResult.Confirmed(id, readIndex)));
  }

  private void fail(List<Long> readIds) {
    waiting -= readIds.size();
    readIds.forEach(readId -> state.outbox().answerRead(new ReadResult.Failed(readId)));
  }
}
