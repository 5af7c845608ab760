package io.multiraft.node.raft.core;

import io.multiraft.node.raft.LogEntry;
import java.util.List;

/** How much a leader sends and reads for a follower that lags, see {@link CatchUpLimit}. */
final class CatchUp {
  /** A follower that lacks no more gets them at once: a quorum or a transfer may wait for it. */
  private static final int FEW_ENTRIES = 16;

  /** The room that a read takes for each entry, in addition to twice the size of earlier ones. */
  private static final int READ_BYTES_PER_ENTRY = 1 << 10;

  private CatchUp() {}

  /**
   * Whether a request with committed entries may be sent now.
   *
   * @param sentBytes room that requests of this round will take
   */
  static boolean hasRoom(RaftState state, Progress peer, long sentBytes) {
    return peer.hasEntriesInFlight()
        ? pipelineRoomBytes(state, peer) > sentBytes
        : state.catchUpLimit().roomBytes(peer.serverId()) > sentBytes
            || state.commitIndex() - peer.nextIndex() < FEW_ENTRIES;
  }

  /**
   * Half of the room is for followers that have nothing on its way, so that one long backlog does
   * not hold up all others.
   */
  private static long pipelineRoomBytes(RaftState state, Progress peer) {
    return state.catchUpLimit().roomBytes(peer.serverId())
        - state.config().limits().maxInFlightBytes() / 2;
  }

  /**
   * Loads as much as could be sent now, since one request at a time might not outrun new writes. A
   * short backlog takes little room, so that many groups can load at once.
   */
  static void load(RaftState state, Progress peer, long sentBytes) {
    RaftLimits limits = state.config().limits();
    long requestBytes = peer.batchBytes(limits.maxAppendBytes());
    long fitting = (pipelineRoomBytes(state, peer) - sentBytes) / requestBytes;
    long allowed = Math.min(peer.freeRequests(limits), peer.maxLoadedRequests());
    long requests = peer.isStreaming() ? Math.max(1, Math.min(fitting, allowed)) : 1;
    long missing = state.log().lastIndex() - peer.nextIndex() + 1;
    int entries = Math.toIntExact(Math.min(missing, requests * limits.maxAppendEntries()));
    long mean = peer.meanLoadedBytes();
    long expectedBytes = entries * (READ_BYTES_PER_ENTRY + 2 * mean);
    long bytes = Math.min(expectedBytes, Math.max(mean, requests * requestBytes));
    state.entryLoader().load(peer.serverId(), peer.nextIndex(), bytes, entries);
  }

  /**
   * Whether the committed entries that a follower lacks have at most so many payload bytes. Those
   * that are only on disk count like the ones last read; false before the first read.
   */
  static boolean lacksAtMost(RaftState state, Progress peer, long maxBytes) {
    long committed = state.commitIndex();
    long bytes = peer.isStreaming() ? peer.inFlightBytesUpTo(committed) : 0;
    long index = peer.isStreaming() ? peer.nextIndex() : peer.matchIndex() + 1;
    if (index <= committed) {
      List<LogEntry> cached =
          state.log().cachedEntries(index, committed, maxBytes, Integer.MAX_VALUE);
      if (cached.isEmpty()) {
        return peer.meanLoadedBytes() > 0
            && bytes + (committed - index + 1) * peer.meanLoadedBytes() <= maxBytes;
      }
      for (LogEntry entry : cached) {
        bytes += entry.payload().length;
        index++;
      }
    }
    return index > committed && bytes <= maxBytes;
  }
}
