package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;

/**
 * Finds keys among the changes of a large revision, so that not each watch has to scan them. Such a
 * revision deletes ranges or the keys of a lease, so it has long runs of ascending keys. Read only
 * after the revision is published.
 */
final class SortedRuns {
  /** A search for a range takes less time than a scan of this many changes. */
  private static final int CHANGES_PER_SEARCH = 64;

  private static final Comparator<KeyValue> BY_KEY =
      Comparator.comparing(KeyValue::getKey, KeyRange.ORDER);

  /** The indexes at which a run starts. */
  private final BitSet starts = new BitSet();

  private int end;

  /** Adds the next change of the revision, which has this index. */
  void add(KeyValue[] changes, int index) {
    if (starts.isEmpty() || BY_KEY.compare(changes[index - 1], changes[index]) >= 0) {
      starts.set(index);
    }
    end = index + 1;
  }

  /** Visits at least the changes of these keys, in order; returns false if the visitor did. */
  boolean forEach(KeyValue[] changes, KeySet keys, RevisionLog.Visitor visitor) {
    BitSet found = new BitSet();
    int start = starts.nextSetBit(0);
    while (start >= 0) {
      int next = starts.nextSetBit(start + 1);
      search(changes, start, next < 0 ? end : next, keys, found);
      start = next;
    }
    return found.stream().allMatch(index -> visitor.accept(changes[index]));
  }

  private static void search(KeyValue[] changes, int from, int to, KeySet keys, BitSet found) {
    int searchesLeft = (to - from) / CHANGES_PER_SEARCH;
    for (KeyRange range : keys.ranges()) {
      if (searchesLeft-- == 0) {
        found.set(from, to);
        return;
      }
      int first = firstAtOrAbove(changes, from, to, range.from());
      found.set(first, range.to().map(key -> firstAtOrAbove(changes, first, to, key)).orElse(to));
    }
  }

  private static int firstAtOrAbove(KeyValue[] changes, int from, int to, ByteString key) {
    int index =
        Arrays.binarySearch(changes, from, to, KeyValue.newBuilder().setKey(key).build(), BY_KEY);
    return index < 0 ? -index - 1 : index;
  }
}
