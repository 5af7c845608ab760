package io.multiraft.node.raft.core;

/**
 * The unanswered appends and heartbeats to one follower, by their position in the order in which
 * they were sent. Extends its rows, since each object of a group is one more to load from memory.
 */
final class InFlightRequests extends LongRows {
  private static final int CORRELATION = 0;
  private static final int PREVIOUS_INDEX = 1;

  /** The last index that a request covers. */
  private static final int LAST_INDEX = 2;

  private static final int BYTES = 3;
  private static final int SENT_NANOS = 4;

  /** In place of the bytes. */
  private static final long HEARTBEAT = -1;

  private int appends;
  private long bytes;

  InFlightRequests() {
    super(SENT_NANOS + 1);
  }

  /** Returns the number of requests with entries, and of probes. */
  int appends() {
    return appends;
  }

  /** Returns the payload bytes of all. */
  long bytes() {
    return bytes;
  }

  /** Returns the payload bytes of the requests that begin at or before this entry. */
  long bytesUpTo(long index) {
    long sum = 0;
    for (int i = 0; i < size(); i++) {
      if (!isHeartbeat(i) && previousIndex(i) < index) {
        sum += get(i, BYTES);
      }
    }
    return sum;
  }

  void addAppend(long correlation, long prevIndex, long lastIndex, long payloadBytes, long now) {
    addRow(correlation, prevIndex, lastIndex, payloadBytes, now);
    appends++;
    bytes += payloadBytes;
  }

  /**
   * Of too many heartbeats, those in the middle are forgotten: a slow follower answers the oldest
   * next, and one that was cut off the latest.
   */
  void addHeartbeat(long correlation, long index, long now, int maxHeartbeats) {
    if (size() - appends >= maxHeartbeats) {
      removeHeartbeat(maxHeartbeats / 2);
    }
    addRow(correlation, index, index, HEARTBEAT, now);
  }

  private void addRow(long correlation, long prevIndex, long lastIndex, long rowBytes, long now) {
    int added = add();
    set(added, CORRELATION, correlation);
    set(added, PREVIOUS_INDEX, prevIndex);
    set(added, LAST_INDEX, lastIndex);
    set(added, BYTES, rowBytes);
    set(added, SENT_NANOS, now);
  }

  /** Returns the position of a request, -1 if there is none. */
  int find(long correlation) {
    for (int i = 0; i < size(); i++) {
      if (correlation(i) == correlation) {
        return i;
      }
    }
    return -1;
  }

  /** Returns the position of the oldest request that is no heartbeat, -1 if there is none. */
  int oldestAppend() {
    return firstAppendFrom(Long.MIN_VALUE);
  }

  /** The same among the requests with this correlation or a later one. */
  int firstAppendFrom(long correlation) {
    for (int i = 0; i < size(); i++) {
      if (!isHeartbeat(i) && correlation(i) >= correlation) {
        return i;
      }
    }
    return -1;
  }

  /** Ignores heartbeats that cover entries after the index: their answers wait for a sync. */
  boolean hasHeartbeatAfter(long nanos, long matchIndex) {
    for (int i = size() - 1; i >= 0; i--) {
      if (isHeartbeat(i) && previousIndex(i) <= matchIndex) {
        return sentNanos(i) - nanos > 0;
      }
    }
    return false;
  }

  long correlation(int position) {
    return get(position, CORRELATION);
  }

  long previousIndex(int position) {
    return get(position, PREVIOUS_INDEX);
  }

  long sentNanos(int position) {
    return get(position, SENT_NANOS);
  }

  boolean isHeartbeat(int position) {
    return get(position, BYTES) == HEARTBEAT;
  }

  boolean hasEntries(int position) {
    return get(position, LAST_INDEX) > previousIndex(position);
  }

  @Override
  void remove(int position) {
    if (!isHeartbeat(position)) {
      appends--;
      bytes -= get(position, BYTES);
    }
    super.remove(position);
  }

  /** Removes the requests before this one that go no further than the index. */
  void removeCovered(long correlation, long matchIndex) {
    for (int i = 0; i < size(); ) {
      if (correlation(i) < correlation && get(i, LAST_INDEX) <= matchIndex) {
        remove(i);
      } else {
        i++;
      }
    }
  }

  void removeAppendsFrom(int position) {
    for (int i = position; i < size(); ) {
      if (isHeartbeat(i)) {
        i++;
      } else {
        remove(i);
      }
    }
  }

  /** Removes the heartbeats of this age; returns whether an append is as old. */
  boolean expire(long now, long maxAgeNanos) {
    boolean hasOldAppend = false;
    for (int i = 0; i < size() && now - sentNanos(i) >= maxAgeNanos; ) {
      if (isHeartbeat(i)) {
        remove(i);
      } else {
        hasOldAppend = true;
        i++;
      }
    }
    return hasOldAppend;
  }

  /** Removes a heartbeat by its number among them; 0 is the oldest. */
  private void removeHeartbeat(int number) {
    int seen = 0;
    for (int i = 0; i < size(); i++) {
      if (isHeartbeat(i) && seen++ == number) {
        remove(i);
        return;
      }
    }
  }
}
