package io.multiraft.node.raft.core;

import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The log of one group. Appended entries can be read at once and become durable later. Used only by
 * the thread that drives the core. Indices start at 1.
 */
public interface RaftLog {
  /**
   * Returns the index of the first entry; 1 until the log is compacted. Between calls of the core,
   * the runtime may compact applied entries that are in the newest durable snapshot. It should keep
   * some for slow followers.
   */
  long firstIndex();

  /** Returns the index of the last entry, {@code firstIndex() - 1} if there is none. */
  long lastIndex();

  /**
   * Returns the term of an entry, or of the one just before {@link #firstIndex()}; 0 for all other
   * indices.
   */
  long term(long index);

  /**
   * Returns entries from {@code fromIndex} to at most {@code toIndex} (inclusive): at least one,
   * and no more than fit into {@code maxBytes} of payload and {@code maxEntries}. All must be in
   * the log. May wait for the disk.
   */
  List<LogEntry> entries(long fromIndex, long toIndex, long maxBytes, int maxEntries);

  /**
   * Like {@link #entries}, but ends before an entry that is not in memory, so it may return none.
   */
  default List<LogEntry> cachedEntries(
      long fromIndex, long toIndex, long maxBytes, int maxEntries) {
    return entries(fromIndex, toIndex, maxBytes, maxEntries);
  }

  /** Prepares to read entries of which {@link #cachedEntries} has returned none. */
  default LogRead prepareRead(long fromIndex, long toIndex, long maxBytes, int maxEntries) {
    throw new IllegalStateException("all entries are in memory");
  }

  /**
   * Returns the indices of configurations ({@link EntryType#CONF}) from {@code fromIndex} to {@code
   * toIndex} (inclusive) in rising order. All must be in the log. Override this to avoid reading
   * all entries at startup.
   */
  default long[] configIndices(long fromIndex, long toIndex) {
    return LongStream.rangeClosed(fromIndex, toIndex)
        .filter(index -> entries(index, index, 1, 1).get(0).type() == EntryType.CONF)
        .toArray();
  }

  /** Truncates the log from {@code firstIndex} on, then appends there. */
  void append(long firstIndex, List<LogEntry> entries);

  /**
   * Replaces the whole log with a durable snapshot. The log is then empty and starts at {@code
   * snapshot.index() + 1}, and {@code term(snapshot.index())} returns the snapshot's term. Like
   * appended entries, this becomes durable with the next {@link Ready}.
   */
  void reset(SnapshotMeta snapshot);
}
