package io.multiraft.node.raft.core;

/**
 * Tracks which state is durable while several Readys are being written. Entries that are truncated
 * meanwhile do not count when their Ready becomes durable.
 */
final class PersistedReadys {
  private static final int SEQUENCE = 0;
  private static final int LAST_INDEX = 1;
  private static final int TERM = 2;
  private static final int VOTED_FOR = 3;

  /** Readys that are being written, and what will be durable then. */
  @Prefetched(afterSync = true)
  private final LongRows outstanding = new LongRows(4);

  private long handedOutSequence;
  private long durableIndex;
  private long durableTerm;
  private int durableVotedFor;

  PersistedReadys(long lastIndex, HardState hardState) {
    durableIndex = lastIndex;
    durableTerm = hardState.term();
    durableVotedFor = hardState.votedFor();
  }

  /** Returns the index up to which the current log is durable. */
  long durableIndex() {
    return durableIndex;
  }

  /** Whether this term and vote are durable. */
  boolean holds(long term, int votedFor) {
    return durableTerm == term && durableVotedFor == votedFor;
  }

  /** Records a Ready that the runtime took, with the state that it persists. */
  void handedOut(long sequence, boolean mustPersist, long lastIndex, long term, int votedFor) {
    Invariant.check(
        sequence == handedOutSequence + 1,
        "Ready %d was taken after Ready %d: out of order",
        sequence,
        handedOutSequence);
    handedOutSequence = sequence;
    if (mustPersist) {
      int added = outstanding.add();
      outstanding.set(added, SEQUENCE, sequence);
      outstanding.set(added, LAST_INDEX, lastIndex);
      outstanding.set(added, TERM, term);
      outstanding.set(added, VOTED_FOR, votedFor);
    }
  }

  /** The log was truncated from {@code index} on. */
  void truncatedFrom(long index) {
    durableIndex = Math.min(durableIndex, index - 1);
    for (int i = 0; i < outstanding.size(); i++) {
      outstanding.set(i, LAST_INDEX, Math.min(outstanding.get(i, LAST_INDEX), index - 1));
    }
  }

  /** A durable snapshot that ends at {@code index} replaced the log. */
  void resetTo(long index) {
    truncatedFrom(index + 1);
    durableIndex = index;
  }

  /** A durable snapshot covers all entries up to {@code index}, whether they are durable or not. */
  void coveredTo(long index) {
    durableIndex = Math.max(durableIndex, index);
  }

  /** The Ready with this sequence and all earlier ones are durable. */
  void persisted(long sequence) {
    Invariant.check(
        sequence <= handedOutSequence,
        "Ready %d was reported durable, but the last one taken is %d",
        sequence,
        handedOutSequence);
    int done = 0;
    while (done < outstanding.size() && outstanding.get(done, SEQUENCE) <= sequence) {
      durableIndex = Math.max(durableIndex, outstanding.get(done, LAST_INDEX));
      durableTerm = outstanding.get(done, TERM);
      durableVotedFor = (int) outstanding.get(done, VOTED_FOR);
      done++;
    }
    outstanding.removeFirst(done);
  }
}
