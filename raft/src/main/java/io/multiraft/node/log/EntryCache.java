package io.multiraft.node.log;

import io.multiraft.node.raft.LogEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * The newest entries of one group in memory. Entries that are not durable are always kept; durable
 * ones are evicted, oldest first, when the group is done with them, or when the group or the node
 * has too many bytes cached. Synchronized because {@link CacheBudget} evicts from any thread.
 */
final class EntryCache {
  /** Approximate size of an entry's objects, so that empty entries count too. */
  private static final int ENTRY_OVERHEAD_BYTES = 64;

  /** Applied entries get an eighth of the cache: a follower that is down would else fill it. */
  private static final int PART_FOR_FOLLOWERS = 8;

  private static final int INITIAL_SLOTS = 8;
  private static final LogEntry[] NONE = {};

  private final long maxBytes;
  private final CacheBudget budget;

  /** A ring buffer: entry i is in slot i modulo the length, a power of two. */
  private LogEntry[] slots = NONE;

  private long firstIndex = 1;
  private long lastIndex;
  private long lastDurableIndex;
  private long bytes;
  private long budgetedBytes;
  private boolean recentlyUsed;
  private boolean closed;

  EntryCache(long maxBytes, CacheBudget budget) {
    this.maxBytes = maxBytes;
    this.budget = budget;
  }

  /**
   * Returns the entries of a range as far as they are cached, and within {@code maxBytes} of
   * payloads unless it is only one.
   */
  synchronized List<LogEntry> get(long fromIndex, long toIndex, long maxBytes) {
    recentlyUsed = true;
    long last = Math.min(toIndex, lastIndex);
    if (fromIndex < firstIndex || fromIndex > last) {
      return List.of();
    }
    if (fromIndex == last) { // the most frequent case by far where many groups are written
      return List.of(slots[slot(last)]);
    }
    List<LogEntry> entries = new ArrayList<>((int) (last - fromIndex + 1));
    long payloadBytes = 0;
    for (long index = fromIndex; index <= last; index++) {
      LogEntry entry = slots[slot(index)];
      payloadBytes += entry.payload().length;
      if (payloadBytes > maxBytes && index > fromIndex) {
        break;
      }
      entries.add(entry);
    }
    return entries;
  }

  /** Returns the index of the oldest entry; the largest number if there is none. */
  synchronized long oldestIndex() {
    return firstIndex <= lastIndex ? firstIndex : Long.MAX_VALUE;
  }

  /** Reads the entry that is applied or evicted next. Without the lock: any result will do. */
  int prefetchOldest() {
    LogEntry[] all = slots;
    LogEntry oldest = all.length == 0 ? null : all[(int) firstIndex & (all.length - 1)];
    return oldest == null ? 0 : oldest.payload().length;
  }

  /** Removes the entries from {@code index} on. */
  synchronized void truncate(long index) {
    while (lastIndex >= index && lastIndex >= firstIndex) {
      remove(lastIndex--);
    }
    updateBudget();
    lastDurableIndex = Math.min(lastDurableIndex, index - 1);
  }

  /** Removes the entries before {@code index}. */
  synchronized void compact(long index) {
    while (firstIndex < index && firstIndex <= lastIndex) {
      remove(firstIndex++);
    }
    updateBudget();
    shrink();
  }

  /** Adds entries after the last one; the first of them has this index. */
  synchronized void append(long index, List<LogEntry> entries) {
    if (closed) {
      return;
    }
    if (firstIndex > lastIndex) {
      firstIndex = index;
      lastIndex = index - 1;
    }
    int count = (int) (index - firstIndex) + entries.size();
    if (count > slots.length) {
      grow(count);
    }
    for (int i = 0; i < entries.size(); i++) {
      LogEntry entry = entries.get(i);
      slots[slot(++lastIndex)] = entry;
      bytes += sizeBytes(entry);
    }
    updateBudget();
  }

  /** Entries up to this one are durable, so they may be evicted. */
  void markDurable(long index) {
    synchronized (this) {
      lastDurableIndex = Math.max(lastDurableIndex, index);
      evictDownTo(maxBytes, lastDurableIndex);
    }
    budget.enforce(this);
  }

  /** Evicts the durable entries that are applied, except a few that followers lack. */
  synchronized void evictApplied(long appliedIndex, long replicatedIndex) {
    long evictable = Math.min(appliedIndex, lastDurableIndex);
    compact(Math.min(evictable, replicatedIndex) + 1);
    evictDownTo(maxBytes / PART_FOR_FOLLOWERS, evictable);
  }

  /** Evicts all durable entries, unless the cache was read since the last call. */
  synchronized void evictUnlessRecentlyUsed() {
    if (!recentlyUsed) {
      evictDurable();
    }
    recentlyUsed = false;
  }

  synchronized void evictDurable() {
    evictDownTo(0, lastDurableIndex);
  }

  synchronized void close() {
    closed = true;
    slots = NONE;
    lastIndex = firstIndex - 1;
    bytes = 0;
    updateBudget();
    budget.unregister(this);
  }

  private void evictDownTo(long limitBytes, long lastEvictable) {
    while (bytes > limitBytes && firstIndex <= Math.min(lastIndex, lastEvictable)) {
      remove(firstIndex++);
    }
    updateBudget();
    shrink();
  }

  /** The smallest buffer stays: it is empty after most writes to a group that gets few. */
  private void shrink() {
    if (firstIndex > lastIndex && slots.length > INITIAL_SLOTS) {
      slots = NONE;
    }
  }

  private void remove(long index) {
    bytes -= sizeBytes(slots[slot(index)]);
    slots[slot(index)] = null;
  }

  private void grow(int count) {
    LogEntry[] old = slots;
    slots = new LogEntry[Math.max(INITIAL_SLOTS, Integer.highestOneBit(2 * count - 1))];
    for (long index = firstIndex; index <= lastIndex; index++) {
      slots[slot(index)] = old[(int) (index & (old.length - 1))];
    }
  }

  private int slot(long index) {
    return (int) (index & (slots.length - 1));
  }

  /** Once for many entries, since all event loops share the budget's counter. */
  private void updateBudget() {
    if (bytes != budgetedBytes) {
      budget.addBytes(bytes - budgetedBytes);
      budgetedBytes = bytes;
    }
  }

  private static long sizeBytes(LogEntry entry) {
    return (long) entry.payload().length + ENTRY_OVERHEAD_BYTES;
  }
}
