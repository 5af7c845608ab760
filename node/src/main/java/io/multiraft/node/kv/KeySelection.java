package io.multiraft.node.kv;

import io.etcd.jetcd.api.KeyValue;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the first keys of a range at a revision, and counts all of them. Skips the nodes of the
 * tree that have only deleted keys, and after the limit those that know their count.
 */
final class KeySelection {
  private final long revision;
  private final long limit;
  private final boolean descending;
  private final List<KeyValue> first = new ArrayList<>();
  private long count;
  private long stepsLeft;

  KeySelection(long revision, long limit, boolean descending) {
    this(revision, limit, descending, Long.MAX_VALUE);
  }

  /**
   * @param maxSteps it gives up after visiting so many nodes and keys of ranges
   */
  KeySelection(long revision, long limit, boolean descending, long maxSteps) {
    this.stepsLeft = maxSteps;
    this.revision = revision;
    this.limit = limit;
    this.descending = descending;
  }

  /** The versions of the keys up to the limit. The caller may change the list. */
  List<KeyValue> first() {
    return first;
  }

  /** Negative if it has given up. */
  long stepsLeft() {
    return stepsLeft;
  }

  /** Of all keys. */
  long count() {
    return count;
  }

  /**
   * Adds the keys of a range.
   *
   * @param node of a tree that has all changes up to the revision
   * @param from null if the range begins before the node
   * @param to exclusive, and not before {@code from}; null if the range ends after the node
   */
  void add(KeyTree node, byte[] from, byte[] to) {
    KeyTree.Count known = node.count();
    boolean countSuffices = known.keys() == 0 || (isFull() && from == null && to == null);
    if (countSuffices && known.sinceRevision() <= revision) {
      count += known.keys();
      return;
    }
    int low = from == null ? 0 : node.firstIndex(from);
    int high = (to == null ? node.size() : node.countBefore(to)) - 1;
    for (int step = 0; step <= high - low && --stepsLeft >= 0; step++) {
      int index = descending ? high - step : low + step;
      if (node.height() == 0) {
        add(node.history(index));
      } else {
        add(node.child(index), index == low ? from : null, index == high ? to : null);
      }
    }
  }

  /** Adds a key, if it exists at the revision. */
  void add(KeyHistory history) {
    if (isFull()) {
      count += history.existsAt(revision) ? 1 : 0;
      return;
    }
    KeyValue version = history.at(revision);
    if (version != null) {
      first.add(version);
      count++;
    }
  }

  private boolean isFull() {
    return count >= limit;
  }
}
