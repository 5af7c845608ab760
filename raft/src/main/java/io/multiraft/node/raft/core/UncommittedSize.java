package io.multiraft.node.raft.core;

/** Size of a leader's uncommitted proposals. */
final class UncommittedSize {
  private static final int LAST_INDEX = 0;
  private static final int BYTES = 1;

  @Prefetched private final LongRows proposals = new LongRows(2);
  private long bytes;

  /** Whether a proposal of this size fits; one is always allowed. */
  boolean hasRoom(long moreBytes, long maxBytes) {
    return proposals.size() == 0 || bytes + moreBytes <= maxBytes;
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
