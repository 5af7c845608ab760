package io.multiraft.node.group.apply;

import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.LogRead;
import io.multiraft.node.raft.core.RaftLog;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A log backed by a list; appending needs a mutable one.
 *
 * @param all the entries from index 1 on, including compacted ones
 * @param cached whether they are in memory
 */
public record ListLog(Supplier<List<LogEntry>> all, LongSupplier first, BooleanSupplier cached)
    implements RaftLog {
  public ListLog(Supplier<List<LogEntry>> all, LongSupplier first) {
    this(all, first, () -> true);
  }

  /** A log that starts at index 1. */
  public ListLog(Supplier<List<LogEntry>> all) {
    this(all, () -> 1);
  }

  @Override
  public long firstIndex() {
    return first.getAsLong();
  }

  @Override
  public long lastIndex() {
    return all.get().size();
  }

  @Override
  public long term(long index) {
    return index < 1 || index > lastIndex() ? 0 : all.get().get((int) index - 1).term();
  }

  @Override
  public List<LogEntry> entries(long fromIndex, long toIndex, long maxBytes, int maxEntries) {
    if (fromIndex < firstIndex()) {
      throw new IllegalArgumentException("entry " + fromIndex + " is cut off");
    }
    long to = Math.min(toIndex, fromIndex + maxEntries - 1);
    return all.get().subList((int) fromIndex - 1, (int) to);
  }

  @Override
  public List<LogEntry> cachedEntries(long fromIndex, long toIndex, long maxBytes, int maxEntries) {
    return cached.getAsBoolean() ? entries(fromIndex, toIndex, maxBytes, maxEntries) : List.of();
  }

  @Override
  public LogRead prepareRead(long fromIndex, long toIndex, long maxBytes, int maxEntries) {
    return new LogRead() {
      @Override
      public List<LogEntry> readWhile(BooleanSupplier condition) {
        return entries(fromIndex, toIndex, maxBytes, maxEntries);
      }

      @Override
      public boolean isStale() {
        return fromIndex < firstIndex();
      }
    };
  }

  @Override
  public void append(long firstIndex, List<LogEntry> entries) {
    List<LogEntry> kept = all.get();
    kept.subList((int) firstIndex - 1, kept.size()).clear();
    kept.addAll(entries);
  }

  @Override
  public void reset(SnapshotMeta snapshot) {
    throw new UnsupportedOperationException();
  }
}
