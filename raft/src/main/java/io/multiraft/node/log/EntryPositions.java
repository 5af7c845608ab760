package io.multiraft.node.log;

import java.util.Arrays;

/**
 * A number for each entry of a log, by its index. Kept in small pages, so that neither appending
 * nor compacting copies the numbers of a long log.
 */
final class EntryPositions {
  private static final int PAGE_BITS = 5;
  private static final int PAGE_ENTRIES = 1 << PAGE_BITS;
  private static final long[][] NONE = {};

  private long[][] pages = NONE;
  private long firstPage;
  private int count;

  /** The last of the pages, which nearly every call is about. */
  private long[] last;

  /** The number that was set for this index. */
  long get(long index) {
    return page(index)[slot(index)];
  }

  /** Sets the number of an index that has one, of the next one, or of any if there is none. */
  void set(long index, long position) {
    if (count == 0) {
      firstPage = index >> PAGE_BITS;
    }
    if (pageNumber(index) == count) {
      addPage();
    }
    page(index)[slot(index)] = position;
  }

  /** Frees the pages that only have indices before this one. */
  void compact(long index) {
    int dropped = count == 0 ? 0 : Math.min(count, pageNumber(index));
    if (dropped == count) {
      clear();
    } else if (dropped > 0) {
      pages = Arrays.copyOfRange(pages, dropped, count);
      firstPage += dropped;
      count -= dropped;
    }
  }

  /** Reads the places of this index and the next, if they are in the last page. */
  long prefetch(long index) {
    return last == null ? 0 : last[slot(index)] + last[slot(index + 1)];
  }

  void clear() {
    pages = NONE;
    last = null;
    count = 0;
  }

  private void addPage() {
    if (count == pages.length) {
      pages = Arrays.copyOf(pages, Math.max(1, 2 * count));
    }
    last = new long[PAGE_ENTRIES];
    pages[count++] = last;
  }

  private long[] page(long index) {
    int number = pageNumber(index);
    return number == count - 1 ? last : pages[number];
  }

  private int pageNumber(long index) {
    return Math.toIntExact((index >> PAGE_BITS) - firstPage);
  }

  private static int slot(long index) {
    return (int) index & (PAGE_ENTRIES - 1);
  }
}
