package io.multiraft.node.raft.core;

import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import java.util.List;

/**
 * Builds and sends a leader's appends for one follower. Has no fields, since each object of a group
 * is one more to load from memory.
 */
final class Appends {
  private Appends() {}

  /**
   * Sends missing entries to a follower, up to its window. Followers mostly lack the same entries,
   * and then get the same request: correlations only have to rise for each of them.
   *
   * @param others the last request for another follower in this round, null if there was none
   * @return the last request of this round
   */
  static AppendRequest sendEntries(RaftState state, Progress peer, AppendRequest others) {
    long lastIndex = state.log().lastIndex();
    long firstIndex = state.log().firstIndex();
    if (peer.canSkipSnapshot(firstIndex)) {
      peer.snapshotSent(peer.matchIndex());
    } else if (!peer.isInSnapshot() && peer.nextIndex() < firstIndex) {
      peer.needsSnapshot(state.nowNanos());
    }
    if (peer.wantsSnapshot(state.nowNanos()) && isLive(state, peer) && !peer.isRemoved()) {
      peer.snapshotRequested();
      state.outbox().wantSnapshot(peer.serverId());
    }
    LoadedEntries loaded = peer.takeLoaded();
    AppendRequest sent = null;
    long catchUpBytes = 0;
    // Send a probe even without entries: an idle group has none for a new member.
    while ((peer.nextIndex() <= lastIndex || peer.isMatchUnknown())
        && peer.canSendEntries(state.config(), state.nowNanos())) {
      long prevIndex = peer.nextIndex() - 1;
      boolean isLoaded =
          loaded != null
              && loaded.contains(peer.nextIndex())
              && (loaded.fitsReservation() || takesEntries(state, peer, catchUpBytes));
      AppendRequest next =
          isLoaded
              ? request(
                  state,
                  prevIndex,
                  loaded.from(
                      peer.nextIndex(),
                      batchBytes(state, peer),
                      state.config().limits().maxAppendEntries()))
              : nextRequest(state, peer, sent == null ? others : null, catchUpBytes);
      if (next == null) {
        break;
      }
      sent = next;
      catchUpBytes += CatchUpLimit.bytesOf(sent);
      List<LogEntry> entries = sent.entries();
      long bytes = 0;
      for (int i = 0; i < entries.size(); i++) {
        bytes += entries.get(i).payload().length;
      }
      long coveredIndex = prevIndex + entries.size();
      state.send(peer.serverId(), sent);
      peer.sentEntries(
          sent.correlation(),
          prevIndex,
          coveredIndex,
          bytes,
          state.commitIndex(),
          state.nowNanos());
    }
    return sent == null ? others : sent;
  }

  /**
   * Returns a request with cached entries, or a probe; null if the follower has to wait.
   *
   * @param others a request for another follower that may be used again, or null
   * @param sentBytes room that requests of this round will take
   */
  private static AppendRequest nextRequest(
      RaftState state, Progress peer, AppendRequest others, long sentBytes) {
    long prevIndex = peer.nextIndex() - 1;
    long lastIndex = state.log().lastIndex();
    if (prevIndex < lastIndex && takesEntries(state, peer, sentBytes)) {
      if (others != null
          && others.prevLogIndex() == prevIndex
          && !others.entries().isEmpty()
          && !peer.limitsBatchBytes()) {
        return others;
      }
      List<LogEntry> cached =
          state
              .log()
              .cachedEntries(
                  peer.nextIndex(),
                  lastIndex,
                  batchBytes(state, peer),
                  state.config().limits().maxAppendEntries());
      if (!cached.isEmpty()) {
        return request(state, prevIndex, cached);
      }
      if (!peer.isMatchUnknown()) {
        CatchUp.load(state, peer, sentBytes);
      }
    }
    return peer.isMatchUnknown() ? request(state, prevIndex, List.of()) : null;
  }

  /**
   * Whether to read and send the follower's next entries now. A silent one would get the same with
   * each probe; it answers a heartbeat first.
   *
   * @param sentBytes room that requests of this round will take
   */
  static boolean takesEntries(RaftState state, Progress peer, long sentBytes) {
    if ((!peer.isStreaming() || peer.hasEntriesInFlight()) && !isLive(state, peer)) {
      return false;
    }
    return peer.nextIndex() > state.commitIndex() || CatchUp.hasRoom(state, peer, sentBytes);
  }

  /** The previous entry is one that the follower has, so it can answer at once. */
  static void sendHeartbeat(RaftState state, Progress peer) {
    sendHeartbeat(state, peer, peer.matchIndex());
  }

  /**
   * Commits entries that the follower has not acknowledged, so that its watches do not wait for its
   * disk. It answers once they are durable.
   */
  static void sendEarlyCommit(RaftState state, Progress peer) {
    sendHeartbeat(state, peer, Math.min(state.commitIndex(), peer.nextIndex() - 1));
  }

  private static void sendHeartbeat(RaftState state, Progress peer, long index) {
    boolean compacted = index < state.log().firstIndex() - 1;
    AppendRequest heartbeat = request(state, compacted ? 0 : index, List.of());
    state.send(peer.serverId(), heartbeat);
    peer.sentHeartbeat(
        heartbeat.correlation(),
        index,
        state.commitIndex(),
        state.nowNanos(),
        state.config().limits().maxInFlightMessages());
  }

  private static long batchBytes(RaftState state, Progress peer) {
    return peer.batchBytes(state.config().limits().maxAppendBytes());
  }

  private static AppendRequest request(RaftState state, long prevIndex, List<LogEntry> entries) {
    return new AppendRequest(
        state.outbox().takeCorrelation(),
        state.term(),
        state.log().term(prevIndex),
        prevIndex,
        state.commitIndex(),
        entries);
  }

  /** Whether the follower answered within the last election timeout. */
  static boolean isLive(RaftState state, Progress peer) {
    return !state.isDue(peer.aliveNanos() + state.config().electionTimeoutNanos());
  }
}
