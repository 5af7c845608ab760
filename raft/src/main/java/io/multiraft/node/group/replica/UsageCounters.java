package io.multiraft.node.group.replica;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.group.loop.GroupEventLoop;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * What a replica has done since it was started. Entries that are applied again, after a restart or
 * an exception of the state machine, do not count.
 *
 * <p>The fields for writes are plain: only the group's event loop writes them, and other threads
 * may read values that are a moment old.
 */
public final class UsageCounters {
  private final LongAdder reads = new LongAdder();
  private final GroupEventLoop loop;
  private volatile long lastActivityNanos;
  private long countedIndex;
  private long writes;
  private long writtenBytes;

  /**
   * @param recoveredIndex the last entry in the log at the start
   */
  UsageCounters(long recoveredIndex, GroupEventLoop loop) {
    this.loop = loop;
    lastActivityNanos = loop.coarseNanoTime();
    countedIndex = recoveredIndex;
  }

  /** Counts commands that the state machine has applied. On the group's event loop. */
  void applied(List<CommittedEntry> commands) {
    for (int i = 0; i < commands.size(); i++) {
      CommittedEntry command = commands.get(i);
      if (command.index() > countedIndex) {
        countedIndex = command.index();
        recordActivity();
        writes++;
        writtenBytes += command.payload().length;
      }
    }
  }

  /** Counts a read of the state machine. Any thread. */
  void read() {
    recordActivity();
    reads.increment();
  }

  private void recordActivity() {
    long now = loop.coarseNanoTime();
    if (lastActivityNanos != now) { // one write for each heartbeat interval
      lastActivityNanos = now;
    }
  }

  /** Time since the last write or read, or else the start, to a heartbeat interval. Any thread. */
  public long idleMillis() {
    long last = lastActivityNanos; // first, so that it is not after the clock
    return TimeUnit.NANOSECONDS.toMillis(loop.coarseNanoTime() - last);
  }

  /** Number of commands applied. Any thread. */
  public long writes() {
    return writes;
  }

  /** Total size of these commands. Any thread. */
  public long writtenBytes() {
    return writtenBytes;
  }

  /** Number of reads answered by this replica. Any thread. */
  public long reads() {
    return reads.sum();
  }
}
