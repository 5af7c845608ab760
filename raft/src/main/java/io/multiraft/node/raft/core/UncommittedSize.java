package io.multiraft.node.raft.core;

import io.multiraft.node.raft.LogEntry;
import java.util.List;

/** Size of a leader's uncommitted proposals. */
final class UncommittedSize {
  /** So that empty entries are limited as well. */
  private static final long ENTRY_OVERHEAD_BYTES = 32;

  /** A large proposal makes room in such steps, so that more follows while its rest is sent. */
  private static final long ROW_BYTES = 64 << 10;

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

  void add(long firstIndex, List<LogEntry> entries) {
    long rowBytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      rowBytes += of(entries.get(i));
      if (rowBytes >= ROW_BYTES || i == entries.size() - 1) {
        addRow(firstIndex + i, rowBytes);
        rowBytes = 0;
      }
    }
  }

  private void addRow(long lastIndex, long proposedBytes) {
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
