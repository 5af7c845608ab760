package io.multiraft.node.kv;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * A B+ tree of histories by key. Adding or removing one copies the nodes on its path and shares the
 * others, so readers need no lock. Only the {@link Count} of a node is replaced in place.
 */
final class KeyTree {
  /**
   * So many keys below a node exist from a revision on. Readers of older ones must look at its
   * entries.
   */
  record Count(int keys, long sinceRevision) {
    static final Count NONE = new Count(0, 0);

    Count plus(int more, long revision) {
      return new Count(keys + more, Math.max(sinceRevision, revision));
    }
  }

  static final int MAX_ENTRIES = 32;

  /** Except in the root. Less than half, so that a split is not followed by a merge at once. */
  static final int MIN_ENTRIES = MAX_ENTRIES / 4;

  private static final int TYPICAL_ENTRIES = (MIN_ENTRIES + MAX_ENTRIES) / 2;

  static final KeyTree EMPTY = new KeyTree(0, new byte[0][], new Object[0], Count.NONE);

  /** Levels below this node; 0 for a leaf. */
  private final int height;

  /** Ascending. In a branch, the first key of each child. */
  private final byte[][] keys;

  /** For each key, its history in a leaf, and its child in a branch. */
  private final Object[] values;

  private volatile Count count;

  private KeyTree(int height, byte[][] keys, Object[] values, Count count) {
    this.height = height;
    this.keys = keys;
    this.values = values;
    this.count = count;
  }

  /**
   * Builds a tree from ascending keys and their histories, without a search. Keeps the keys'
   * arrays. The keys that exist must do so at all readable revisions.
   */
  static KeyTree ofSorted(List<byte[]> keys, List<KeyHistory> histories) {
    KeyTree root =
        new KeyTree(0, keys.toArray(byte[][]::new), histories.toArray(), Count.NONE).recounted();
    while (root.size() > MAX_ENTRIES) {
      root = root.split(1 + root.size() / TYPICAL_ENTRIES);
    }
    return root;
  }

  int height() {
    return height;
  }

  Count count() {
    return count;
  }

  /** Counts a key of this tree as created (1) or deleted (-1), before the revision is published. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes it
  void addToCount(byte[] key, int difference, long revision) {
    count = count.plus(difference, revision);
    if (height > 0) {
      child(childIndex(key)).addToCount(key, difference, revision);
    }
  }

  /** Returns the history of a key, or null. */
  KeyHistory find(byte[] key) {
    KeyTree node = this;
    while (node.height > 0) {
      node = node.child(node.childIndex(key));
    }
    int index = node.search(key);
    return index < 0 ? null : node.history(index);
  }

  /** Returns a tree with a new key and its empty history. Keeps the array. */
  KeyTree with(byte[] key, KeyHistory history) {
    KeyTree root = insert(key, history);
    return root.size() > MAX_ENTRIES ? root.asChildren() : root;
  }

  /** Returns a tree without one of its keys, whose history is empty. */
  KeyTree without(byte[] key) {
    KeyTree root = remove(key);
    return root.height > 0 && root.size() == 1 ? root.child(0) : root;
  }

  /**
   * The histories from a key on, in order.
   *
   * @param to exclusive, and not before {@code from}; null if the range has no end
   */
  Iterable<KeyHistory> range(byte[] from, byte[] to) {
    return () -> new Cursor(this, from, to);
  }

  /** About how many histories {@link #range} has. Visits two children of a node at most. */
  long estimateSize(byte[] from, byte[] to) {
    if (height == 0) {
      return (long) (to == null ? size() : countBefore(to)) - countBefore(from);
    }
    int first = childIndex(from);
    int last = to == null ? size() - 1 : childIndex(to);
    long inFirst = child(first).estimateSize(from, to);
    if (first == last) {
      return inFirst;
    }
    long between = (last - first - 1) * (long) Math.pow(TYPICAL_ENTRIES, height);
    return inFirst + between + child(last).estimateSize(from, to);
  }

  /** The result may have too many entries. */
  private KeyTree insert(byte[] key, KeyHistory history) {
    if (height == 0) {
      return splice(
          countBefore(key),
          0,
          new KeyTree(0, new byte[][] {key}, new Object[] {history}, Count.NONE));
    }
    int index = childIndex(key);
    return withChild(index, child(index).insert(key, history));
  }

  /** The result may have too few entries. */
  private KeyTree remove(byte[] key) {
    if (height == 0) {
      return splice(search(key), 1, EMPTY);
    }
    int index = childIndex(key);
    KeyTree rest = child(index).remove(key);
    if (rest.size() >= MIN_ENTRIES) {
      return withChild(index, rest);
    }
    return index == 0
        ? splice(0, 2, rest.concat(child(1)).asChildren())
        : splice(index - 1, 2, child(index - 1).concat(rest).asChildren());
  }

  /** Shares the keys if the child still begins with the same array. */
  private KeyTree withChild(int index, KeyTree child) {
    if (child.size() > MAX_ENTRIES || child.keys[0] != keys[index]) {
      return splice(index, 1, child.asChildren());
    }
    Object[] children = values.clone();
    children[index] = child;
    return new KeyTree(height, keys, children, count);
  }

  /** Returns a branch with this node, or with its halves if it has too many entries. */
  private KeyTree asChildren() {
    return size() <= MAX_ENTRIES
        ? new KeyTree(height + 1, new byte[][] {keys[0]}, new Object[] {this}, count)
        : split(2);
  }

  /** Returns a branch with so many children, which share this node's entries evenly. */
  private KeyTree split(int parts) {
    KeyTree branch = new KeyTree(height + 1, new byte[parts][], new Object[parts], count);
    int from = 0;
    for (int index = 0; index < parts; index++) {
      int to = from + (size() - from) / (parts - index);
      branch.keys[index] = keys[from];
      branch.values[index] =
          new KeyTree(
                  height,
                  Arrays.copyOfRange(keys, from, to),
                  Arrays.copyOfRange(values, from, to),
                  count)
              .recounted();
      from = to;
    }
    return branch;
  }

  /** Counts the keys of a new node, and returns it. */
  private KeyTree recounted() {
    int existing = 0;
    for (int index = 0; index < size(); index++) {
      if (height > 0) {
        existing += child(index).count.keys();
      } else if (history(index).exists()) {
        existing++;
      }
    }
    count = new Count(existing, count.sinceRevision());
    return this;
  }

  private KeyTree concat(KeyTree right) {
    KeyTree both = splice(size(), 0, right);
    both.count = count.plus(right.count.keys(), right.count.sinceRevision());
    return both;
  }

  /**
   * Returns a copy in which so many entries from an index on are replaced by those of a node. It
   * has the same count.
   */
  private KeyTree splice(int index, int replaced, KeyTree replacement) {
    int size = size() - replaced + replacement.size();
    KeyTree copy = new KeyTree(height, new byte[size][], new Object[size], count);
    copyTo(copy, 0, 0, index);
    replacement.copyTo(copy, index, 0, replacement.size());
    copyTo(copy, index + replacement.size(), index + replaced, size());
    return copy;
  }

  /** With {@code System.arraycopy}, Java's escape analysis takes seconds for the callers. */
  private void copyTo(KeyTree target, int targetIndex, int from, int to) {
    for (int i = 0; i < to - from; i++) {
      target.keys[targetIndex + i] = keys[from + i];
      target.values[targetIndex + i] = values[from + i];
    }
  }

  int size() {
    return keys.length;
  }

  KeyHistory history(int index) {
    return (KeyHistory) values[index];
  }

  KeyTree child(int index) {
    return (KeyTree) values[index];
  }

  private int search(byte[] key) {
    return Arrays.binarySearch(keys, key, Arrays::compareUnsigned);
  }

  /** The first entry that may have this key or a later one. */
  int firstIndex(byte[] key) {
    return height == 0 ? countBefore(key) : childIndex(key);
  }

  /** How many entries begin before the key. */
  int countBefore(byte[] key) {
    int index = search(key);
    return index < 0 ? -index - 1 : index;
  }

  /** The child that has the key, or would get it. */
  private int childIndex(byte[] key) {
    int index = search(key);
    return index < 0 ? Math.max(0, -index - 2) : index;
  }

  /** Compares keys only on the paths to the two ends of its range. */
  private static final class Cursor implements Iterator<KeyHistory> {
    /** By height, the nodes on the current path, and which of their entries are left. */
    private final KeyTree[] nodes;

    private final int[] nextIndexes;
    private final KeyTree lastLeaf;
    private final int lastLeafEnd;

    Cursor(KeyTree root, byte[] from, byte[] to) {
      nodes = new KeyTree[root.height + 1];
      nextIndexes = new int[nodes.length];
      KeyTree first = root;
      KeyTree last = root;
      for (int height = root.height; height > 0; height--) {
        nodes[height] = first;
        nextIndexes[height] = first.childIndex(from);
        first = first.child(nextIndexes[height]++);
        last = last.child(to == null ? last.size() - 1 : last.childIndex(to));
      }
      nodes[0] = first;
      nextIndexes[0] = first.countBefore(from);
      lastLeaf = last;
      lastLeafEnd = to == null ? last.size() : last.countBefore(to);
    }

    @Override
    public boolean hasNext() {
      if (nodes[0] != lastLeaf) {
        advanceIfAtEnd(0);
      }
      return nodes[0] != lastLeaf || nextIndexes[0] < lastLeafEnd;
    }

    @Override
    public KeyHistory next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return nodes[0].history(nextIndexes[0]++);
    }

    private void advanceIfAtEnd(int height) {
      if (nextIndexes[height] == nodes[height].size()) {
        advanceIfAtEnd(height + 1);
        nodes[height] = nodes[height + 1].child(nextIndexes[height + 1]++);
        nextIndexes[height] = 0;
      }
    }
  }
}
