package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;

/**
 * Finds the key ranges that contain a key, in logarithmic time for each. An interval tree: a treap
 * by first key, whose entries know the last end below them. Not thread-safe.
 *
 * @param <T> what belongs to a range
 */
public final class RangeIndex<T> {
  /** A range in the index. */
  public static final class Entry<T> {
    private final ByteString from;

    /** Exclusive; null if the range has no end. */
    private final ByteString to;

    private final T value;

    /** Orders ranges with the same first key. */
    private final long number;

    private final int priority = ThreadLocalRandom.current().nextInt();
    private Entry<T> left;
    private Entry<T> right;

    /** The last end of this entry and those below it. */
    private ByteString lastTo;

    private Entry(KeyRange range, T value, long number) {
      this.from = range.from();
      this.to = range.to().orElse(null);
      this.value = value;
      this.number = number;
      this.lastTo = to;
    }

    private boolean isBefore(Entry<T> other) {
      int order = KeyRange.compare(from, other.from);
      return order < 0 || (order == 0 && number < other.number);
    }

    private Entry<T> with(Entry<T> newLeft, Entry<T> newRight) {
      left = newLeft;
      right = newRight;
      lastTo = later(later(to, left), right);
      return this;
    }

    private static ByteString later(ByteString end, Entry<?> tree) {
      return end != null && tree != null && isBeforeEnd(end, tree.lastTo) ? tree.lastTo : end;
    }
  }

  private Entry<T> root;
  private long added;

  /** Adds a range, which may be in the index already. */
  public Entry<T> add(KeyRange range, T value) {
    Entry<T> entry = new Entry<>(range, value, added++);
    root = insert(root, entry);
    return entry;
  }

  /** Removes a range, if it is still in the index. */
  public void remove(Entry<T> entry) {
    root = without(root, entry);
  }

  /**
   * Visits what belongs to the ranges that contain the key, until the visitor returns false.
   *
   * @return false if the visitor did
   */
  public boolean forEachAt(ByteString key, Predicate<T> visitor) {
    return visit(root, key, visitor);
  }

  private boolean visit(Entry<T> tree, ByteString key, Predicate<T> visitor) {
    if (tree == null || !isBeforeEnd(key, tree.lastTo)) {
      return true;
    }
    if (!visit(tree.left, key, visitor)) {
      return false;
    }
    if (KeyRange.compare(key, tree.from) < 0) {
      return true;
    }
    return (!isBeforeEnd(key, tree.to) || visitor.test(tree.value))
        && visit(tree.right, key, visitor);
  }

  private static boolean isBeforeEnd(ByteString key, ByteString end) {
    return end == null || KeyRange.compare(key, end) < 0;
  }

  private Entry<T> insert(Entry<T> tree, Entry<T> entry) {
    if (tree == null) {
      return entry;
    }
    if (entry.isBefore(tree)) {
      Entry<T> left = insert(tree.left, entry);
      return left.priority > tree.priority
          ? left.with(left.left, tree.with(left.right, tree.right))
          : tree.with(left, tree.right);
    }
    Entry<T> right = insert(tree.right, entry);
    return right.priority > tree.priority
        ? right.with(tree.with(tree.left, right.left), right.right)
        : tree.with(tree.left, right);
  }

  private Entry<T> without(Entry<T> tree, Entry<T> entry) {
    if (tree == null) {
      return null;
    }
    if (tree.number == entry.number) {
      Entry<T> rest = join(tree.left, tree.right);
      tree.with(null, null); // its owner may keep it
      return rest;
    }
    return entry.isBefore(tree)
        ? tree.with(without(tree.left, entry), tree.right)
        : tree.with(tree.left, without(tree.right, entry));
  }

  private Entry<T> join(Entry<T> first, Entry<T> second) {
    if (first == null || second == null) {
      return first == null ? second : first;
    }
    return first.priority > second.priority
        ? first.with(first.left, join(first.right, second))
        : second.with(join(first, second.left), second.right);
  }
}
