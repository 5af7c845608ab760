package io.multiraft.node.log;

import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.core.Prefetched;

/**
 * The entries of a group's log: their terms, their positions, and which of them are configurations.
 * Owned by the thread that owns the log.
 */
final class EntryIndex {
  @Prefetched private final TermRuns terms = new TermRuns();
  private final IndexList configIndices = new IndexList();

  @Prefetched(afterSync = true)
  private final EntryPositions positions = new EntryPositions();

  private long firstIndex = 1;
  private long previousTerm;
  private long lastIndex;

  /** The first entry; {@link #lastIndex} plus one if there is none. */
  long firstIndex() {
    return firstIndex;
  }

  long lastIndex() {
    return lastIndex;
  }

  /** The term of the entry before the first one. */
  long previousTerm() {
    return previousTerm;
  }

  /** The term of an entry, or of the one before the first; 0 for any other index. */
  long term(long index) {
    if (index == firstIndex - 1) {
      return previousTerm;
    }
    return index < firstIndex || index > lastIndex ? 0 : terms.term(index);
  }

  /** The configurations among the entries from {@code fromIndex} to {@code toIndex}. */
  long[] configIndices(long fromIndex, long toIndex) {
    return configIndices.range(fromIndex, toIndex);
  }

  /** The position that was last set for this entry. */
  long position(long index) {
    return positions.get(index);
  }

  /** See {@link MemberLog#prefetchTail}. */
  long prefetchTail() {
    return positions.prefetch(lastIndex);
  }

  void setPosition(long index, long position) {
    positions.set(index, position);
  }

  /** Adds an entry after the last one. */
  void append(long term, byte type, long position) {
    lastIndex++;
    positions.set(lastIndex, position);
    terms.append(lastIndex, term);
    if (type == EntryType.CONF) {
      configIndices.append(lastIndex);
    }
  }

  /** Removes this entry and all after it. */
  void truncate(long index) {
    if (index <= lastIndex) {
      terms.truncate(index);
      configIndices.truncate(index);
      lastIndex = index - 1;
    }
  }

  /**
   * Removes the entries before this one.
   *
   * @param termBefore the term of the last removed entry
   */
  void compact(long keepFromIndex, long termBefore) {
    previousTerm = termBefore;
    if (keepFromIndex > firstIndex) {
      positions.compact(keepFromIndex);
      firstIndex = keepFromIndex;
      configIndices.compact(firstIndex);
      terms.compact(firstIndex);
    }
  }

  /** Removes all entries; the next one will have this index. */
  void reset(long index, long termBefore) {
    terms.truncate(firstIndex);
    configIndices.truncate(firstIndex);
    positions.clear();
    firstIndex = index;
    previousTerm = termBefore;
    lastIndex = index - 1;
  }
}
