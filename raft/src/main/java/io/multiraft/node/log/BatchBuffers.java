package io.multiraft.node.log;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The arrays that batches are encoded into. A few are used again and again, since new ones would
 * add a copy of every entry to the garbage. Thread-safe.
 */
final class BatchBuffers {
  static final int SHARED_BYTES = 256 << 10;
  static final int MAX_SHARED = 8;

  private final Deque<byte[]> free = new ArrayDeque<>();
  private int shared;

  /** Returns an array of at least this size, with any content. */
  byte[] take(int bytes) {
    byte[] buffer = bytes <= SHARED_BYTES ? takeShared() : null;
    return buffer != null ? buffer : new byte[bytes];
  }

  private synchronized byte[] takeShared() {
    if (free.isEmpty() && shared < MAX_SHARED) {
      shared++;
      return new byte[SHARED_BYTES];
    }
    return free.pollLast(); // the most likely to be in the processor's caches
  }

  /** Takes back an array of {@link #take} that nobody reads any more. */
  synchronized void release(byte[] buffer) {
    if (buffer.length == SHARED_BYTES && free.size() < shared) {
      free.addLast(buffer);
    }
  }
}
