package io.multiraft.node.raft.core;

/** Reads entries from disk for a leader, which must not wait for that. */
public interface EntryLoader {
  /**
   * Starts to read entries that a follower lacks, unless a read for it is in progress. They are
   * passed to {@link RaftCore#entriesLoaded} later.
   */
  void load(int serverId, long fromIndex, long maxBytes, int maxEntries);
}
