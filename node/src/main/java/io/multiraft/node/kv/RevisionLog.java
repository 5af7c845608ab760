package io.multiraft.node.kv;

import io.etcd.jetcd.api.KeyValue;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The changes that watches read, in order, at least from the compacted revision on.
 *
 * <p>One writer, many readers without a lock. Changes are in chunks, so that old ones can be freed;
 * a revision is never split between two chunks. A slot is written before the size of its chunk
 * includes it, and never changes afterwards.
 */
final class RevisionLog {
  private static final int CHUNK_CHANGES = 512;
  private static final int FIRST_CHANGES = 4;

  /** Receives changes one after another. */
  interface Visitor {
    /** Returns whether to continue. */
    boolean accept(KeyValue change);
  }

  private static final class Chunk {
    // The array is replaced before the size grows, so readers must read the size first.
    private volatile KeyValue[] changes = new KeyValue[FIRST_CHANGES];
    private volatile int size;

    /** For each change, see {@link KeyHistory#obsoleteBytes}. Writer only. */
    private int[] obsoleteBytes = new int[FIRST_CHANGES];

    /**
     * The changes beyond {@link #CHUNK_CHANGES}, which have one revision; null if there are none.
     */
    private SortedRuns overflow;

    void add(KeyValue change, int obsolete) {
      int index = size;
      if (index == changes.length) {
        changes = Arrays.copyOf(changes, index * 2);
        obsoleteBytes = Arrays.copyOf(obsoleteBytes, index * 2);
      }
      obsoleteBytes[index] = obsolete;
      changes[index] = change;
      if (index >= CHUNK_CHANGES) {
        overflow = overflow == null ? new SortedRuns() : overflow;
        overflow.add(changes, index);
      }
      size = index + 1;
    }

    Chunk copyFrom(int index) {
      Chunk rest = new Chunk();
      for (int i = index; i < size; i++) {
        rest.add(changes[i], obsoleteBytes[i]);
      }
      return rest;
    }

    KeyValue last() {
      return changes[size - 1];
    }
  }

  private final ConcurrentNavigableMap<Long, Chunk> chunks = new ConcurrentSkipListMap<>();
  private Chunk newest;

  /**
   * Appends a change, whose revision must not be lower than the last one. Writer only.
   *
   * @param previous the key's previous version, or null
   */
  void append(KeyValue previous, KeyValue change) {
    int obsolete = Math.toIntExact(KeyHistory.obsoleteBytes(previous, change));
    long revision = change.getModRevision();
    boolean full =
        newest != null
            && newest.size >= CHUNK_CHANGES
            && newest.last().getModRevision() != revision;
    if (newest == null || full) {
      newest = new Chunk();
      newest.add(change, obsolete);
      chunks.put(revision, newest);
    } else {
      newest.add(change, obsolete);
    }
  }

  /**
   * Visits the changes between two revisions, both included. Some may be missing if {@code from}
   * was removed, so the caller must check this afterwards.
   *
   * @param to a published revision
   * @param keys changes of other keys may be left out
   */
  void forEach(long from, long to, KeySet keys, Visitor visitor) {
    long next = from;
    for (Chunk chunk : chunksFrom(from)) {
      int size = chunk.size;
      KeyValue[] changes = chunk.changes;
      for (int i = firstAtOrAbove(changes, size, next); i < Math.min(size, CHUNK_CHANGES); i++) {
        if (changes[i].getModRevision() > to || !visitor.accept(changes[i])) {
          return;
        }
      }
      long last = changes[size - 1].getModRevision();
      if (size > CHUNK_CHANGES && last >= next && !chunk.overflow.forEach(changes, keys, visitor)) {
        return;
      }
      // removeBelow() may leave a chunk and the copy of its rest for a moment
      next = Math.max(next, last + 1);
    }
  }

  /** What the changes between two revisions, both included, have made obsolete. Writer only. */
  long obsoleteBytes(long from, long to) {
    long sum = 0;
    for (Chunk chunk : chunksFrom(from)) {
      int end = firstAtOrAbove(chunk.changes, chunk.size, to + 1);
      for (int i = firstAtOrAbove(chunk.changes, chunk.size, from); i < end; i++) {
        sum += chunk.obsoleteBytes[i];
      }
      if (end < chunk.size) {
        break;
      }
    }
    return sum;
  }

  private Iterable<Chunk> chunksFrom(long revision) {
    Long first = chunks.floorKey(revision);
    return chunks.tailMap(first == null ? revision : first, true).values();
  }

  private static int firstAtOrAbove(KeyValue[] changes, int size, long revision) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (changes[middle].getModRevision() < revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Removes the changes below this revision. Writer only. */
  void removeBelow(long revision) {
    Map.Entry<Long, Chunk> oldest = chunks.firstEntry();
    while (oldest != null && oldest.getKey() < revision) {
      Chunk chunk = oldest.getValue();
      int kept = firstAtOrAbove(chunk.changes, chunk.size, revision);
      if (kept < chunk.size) {
        Chunk rest = chunk.copyFrom(kept);
        // insert first, so that readers find the remaining changes in one of the two chunks
        chunks.put(chunk.changes[kept].getModRevision(), rest);
        newest = newest == chunk ? rest : newest;
      } else if (newest == chunk) {
        newest = null;
      }
      chunks.remove(oldest.getKey());
      oldest = chunks.firstEntry();
    }
  }
}
