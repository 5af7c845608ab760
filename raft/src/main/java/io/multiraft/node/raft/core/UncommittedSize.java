package io.multiraft.node.raft.core;

import io.multiraft.node.raft.LogEntry;

/** Size of a leader's uncommitted proposals. */
final class UncommittedSize {
  /** So that empty entries are limited as well. */
  private static final long ENTRY_OVERHEAD_BYTES = 32;

  private static final int LAST_INDEX = 0;
  private static final int BYTES = 1;

  @Prefetched private final LongRows proposals = new LongRows(2);
  private long bytes;

  static long of(LogEntry entry) {
    return ENTRY_OVERHEAD_BYTES + entry.payload().length;
  }

  /** Whether a proposal of this size fits; one is always allowed. */
  boolean hasRoom(long moreBytes, long maxBytes) {
    return proposals.size() == 0 || bytes + moreBytes <= maxBytes;
  }

  long bytes() {
    return bytes;
  }

  void add(long lastIndex, long proposedBytes) {
    int added = proposals.add();
    proposals.set(added, LAST_INDEX, lastIndex);
    proposals.set(added, BYTES, proposedBytes);
    bytes += proposedBytes;
  }

  void committed(long commitIndex) {
    int done = 0;
    while (done < proposals.size() && proposals.get(done, LAST_INDEX) <= commitIndex) {
      bytes -= proposals.get(done++, BYTES);
    }
    proposals.removeFirst(done);
  }
}
