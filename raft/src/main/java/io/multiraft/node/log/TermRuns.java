package io.multiraft.node.log;

import java.util.Arrays;

/** The terms of a log's entries as runs of equal terms, which are few even in a long log. */
final class TermRuns {
  private static final long[] NONE = {};

  private long[] firstIndices = NONE;
  private long[] terms = NONE;
  private int count;

  /** A copy of the last run, which nearly every call is about; no index if there is none. */
  private long lastFirstIndex = Long.MAX_VALUE;

  private long lastTerm;

  /** The entries from {@code index} on have this term. */
  void append(long index, long term) {
    if (count > 0 && lastTerm == term) {
      return;
    }
    if (count == terms.length) {
      int capacity = Math.max(1, count * 2);
      firstIndices = Arrays.copyOf(firstIndices, capacity);
      terms = Arrays.copyOf(terms, capacity);
    }
    firstIndices[count] = index;
    terms[count] = term;
    count++;
    copyLastRun();
  }

  /** Removes the entries from {@code index} on. */
  void truncate(long index) {
    while (count > 0 && firstIndices[count - 1] >= index) {
      count--;
    }
    copyLastRun();
  }

  /** Removes the entries before {@code index}. */
  void compact(long index) {
    int first = Math.max(0, run(index));
    if (first > 0) {
      firstIndices = Arrays.copyOfRange(firstIndices, first, count);
      terms = Arrays.copyOfRange(terms, first, count);
      count -= first;
    }
  }

  /** The term of an entry that was appended. */
  long term(long index) {
    return index >= lastFirstIndex ? lastTerm : terms[run(index)];
  }

  private void copyLastRun() {
    lastFirstIndex = count == 0 ? Long.MAX_VALUE : firstIndices[count - 1];
    lastTerm = count == 0 ? 0 : terms[count - 1];
  }

  private int run(long index) {
    int found = Arrays.binarySearch(firstIndices, 0, count, index);
    return found >= 0 ? found : -found - 2;
  }
}
