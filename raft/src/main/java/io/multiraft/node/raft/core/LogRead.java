package io.multiraft.node.raft.core;

import io.multiraft.node.raft.LogEntry;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** A read of entries from disk, which another thread carries out while the log goes on. */
public interface LogRead {
  /** How long one group may keep a thread that others wait for. */
  long SLICE_NANOS = 20_000_000;

  /** Reads the first entry, and further ones while the condition holds. Any thread; blocks. */
  List<LogEntry> readWhile(BooleanSupplier condition);

  /** Reads the first entry, and further ones for about {@link #SLICE_NANOS}. Any thread; blocks. */
  default List<LogEntry> readSlice(LongSupplier clock) {
    long startNanos = clock.getAsLong();
    return readWhile(() -> clock.getAsLong() - startNanos < SLICE_NANOS);
  }

  /**
   * Whether entries of this read have been compacted, truncated or rewritten since it was prepared.
   * Their file may then be gone, so a failure is no sign of damage. On the log's thread.
   */
  boolean isStale();
}
