package io.multiraft.node.raft.core;

import io.multiraft.node.raft.core.RaftMessage.AppendRequest;

/**
 * Limits the committed entries that are on their way to followers that lack them. A node that
 * returns lacks entries of all its groups, and if each sent its whole window, they would fill the
 * memory, and most requests would expire in queues.
 */
public interface CatchUpLimit {
  /** Counted for each entry, since small ones also take time. */
  int ENTRY_OVERHEAD_BYTES = 128;

  /**
   * Returns how many more bytes may be sent to this follower; not positive if none. The leader asks
   * again after its next input, at the latest with its next heartbeat.
   */
  long roomBytes(int serverId);

  /** Returns how much room a request takes until it is answered; 0 if it has only new entries. */
  static long bytesOf(AppendRequest request) {
    if (request.prevLogIndex() >= request.commitIndex() || request.entries().isEmpty()) {
      return 0;
    }
    return request.entries().stream()
        .mapToLong(entry -> (long) entry.payload().length + ENTRY_OVERHEAD_BYTES)
        .sum();
  }
}
