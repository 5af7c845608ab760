package io.multiraft.node.raft.core;

import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftMessage.JoinRequest;
import io.multiraft.node.raft.core.RaftMessage.LeaveRequest;
import io.multiraft.node.raft.core.RaftMessage.NuRaftRequest;
import io.multiraft.node.raft.core.RaftMessage.NuRaftResponse;
import io.multiraft.node.raft.core.RaftMessage.OutOfLogRequest;
import io.multiraft.node.raft.core.RaftMessage.PriorityRequest;
import io.multiraft.node.raft.core.RaftMessage.ReconnectRequest;
import io.multiraft.node.raft.core.RaftMessage.SyncLogRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Handles requests that only NuRaft servers send (wire protocol, sections 5.7 and 9). Unlike
 * NuRaft, it never lowers a term or forgets a vote (section 12.6).
 */
final class NuRaftMessages {
  private final RaftState state;
  private final RoleTransitions roles;

  /** Whether this server was started to join a cluster, and waits for its leader. */
  private final boolean isJoining;

  NuRaftMessages(RaftState state, RoleTransitions roles) {
    this.state = state;
    this.roles = roles;
    isJoining = state.isJoining();
  }

  void step(int fromServerId, NuRaftRequest request) {
    if (request instanceof JoinRequest join) {
      handleJoin(fromServerId, join);
    } else if (request instanceof SyncLogRequest sync) {
      handleSyncLog(fromServerId, sync);
    } else if (request instanceof LeaveRequest) {
      Configurations membership = state.membership();
      boolean changing = membership.latest().logIndex() != membership.inForce().logIndex();
      answer(fromServerId, request, !changing, nextIndex());
    } else if (request instanceof PriorityRequest change) {
      boolean known = state.membership().changePriority(change.serverId(), change.priority());
      state.send(
          fromServerId,
          new NuRaftResponse(
              request.correlation(), request.term(), known, known ? nextIndex() : 0));
    } else if (request instanceof ReconnectRequest) {
      boolean leads = roles.leadership() != null;
      answer(fromServerId, request, leads, leads ? nextIndex() : 0);
    } else if (request instanceof OutOfLogRequest) {
      handleOutOfLog(fromServerId, request);
    } else if (request instanceof RaftMessage.PingRequest) {
      answer(fromServerId, request, false, 0);
    } else {
      throw new IllegalArgumentException("no handler for message " + request);
    }
  }

  private long nextIndex() {
    return state.log().lastIndex() + 1;
  }

  private void answer(int toServerId, NuRaftRequest request, boolean accepted, long nextIndex) {
    state.send(
        toServerId, new NuRaftResponse(request.correlation(), state.term(), accepted, nextIndex));
  }

  /** Wire protocol, section 9.1, step 2. A member of another cluster refuses. */
  private void handleJoin(int leaderServerId, JoinRequest request) {
    long termBefore = state.term();
    boolean accepted = isJoining && roles.leadership() == null && isSameCluster(request.config());
    if (accepted
        && request.term() >= termBefore
        && roles.isCredibleLeader(leaderServerId, request.term())) {
      roles.followLeader(leaderServerId, request.term());
    }
    state.send(
        leaderServerId,
        new NuRaftResponse(
            request.correlation(), termBefore, accepted, accepted ? state.commitIndex() + 1 : 0));
  }

  /** Whether this server knows no other members, or the same ones. */
  private boolean isSameCluster(ClusterConfig sent) {
    ClusterConfig own = state.membership().inForce();
    return own.servers().size() <= 1 || others(own).equals(others(sent));
  }

  private Set<List<Object>> others(ClusterConfig config) {
    Set<List<Object>> others = new HashSet<>();
    for (ServerConfig server : config.servers()) {
      if (server.serverId() != state.selfServerId()) {
        others.add(List.of(server.serverId(), server.endpoint()));
      }
    }
    return others;
  }

  /** Wire protocol, section 9.1, step 3. The entries of such a request are committed. */
  private void handleSyncLog(int leaderServerId, SyncLogRequest request) {
    boolean isFromLeader =
        request.term() >= state.term()
            && roles.isCredibleLeader(leaderServerId, request.term())
            && roles.leadership() == null;
    if (!state.isCatchingUp() || !isFromLeader) {
      answer(leaderServerId, request, false, nextIndex());
      return;
    }
    roles.followLeader(leaderServerId, request.term());
    long commitIndex = state.commitIndex();
    if (request.prevLogIndex() < 0 || request.prevLogIndex() > commitIndex) {
      // Entries after the commit index may be another leader's.
      answer(leaderServerId, request, false, commitIndex + 1);
      return;
    }
    long lastIndex = request.prevLogIndex() + request.entries().size();
    if (request.entries().isEmpty()
        || (lastIndex > commitIndex && !appendCommitted(request, lastIndex))) {
      // Ask for no more packs: the leader then makes this server a member and replicates the
      // missing entries as usual.
      answer(leaderServerId, request, true, Math.max(request.commitIndex(), commitIndex) + 1);
      return;
    }
    long covered = Math.max(lastIndex, commitIndex);
    state.sendWhenDurable(
        leaderServerId,
        new NuRaftResponse(request.correlation(), state.term(), true, covered + 1),
        covered);
  }

  /** Appends committed entries. Returns false if they are invalid. */
  private boolean appendCommitted(SyncLogRequest request, long lastIndex) {
    long firstIndex = state.commitIndex() + 1;
    int known = (int) (firstIndex - 1 - request.prevLogIndex());
    List<LogEntry> entries = request.entries().subList(known, request.entries().size());
    long term = state.log().term(firstIndex - 1);
    for (LogEntry entry : entries) {
      if (entry.term() < term || entry.term() > request.term()) {
        return false;
      }
      term = entry.term();
    }
    List<ClusterConfig> configs;
    try {
      configs = Configurations.configsIn(firstIndex, entries);
    } catch (IllegalArgumentException e) {
      return false;
    }
    state.append(firstIndex, entries, configs);
    state.commitFromLeader(lastIndex);
    return true;
  }

  /** This leader cannot send the missing entries, but its request still counts as a heartbeat. */
  private void handleOutOfLog(int leaderServerId, NuRaftRequest request) {
    boolean isLeader =
        request.term() >= state.term()
            && roles.leadership() == null
            && roles.isCredibleLeader(leaderServerId, request.term());
    if (isLeader) {
      roles.followLeader(leaderServerId, request.term());
    }
    answer(leaderServerId, request, isLeader, nextIndex());
  }
}
