package io.multiraft.node.port.shared;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A map by group id for what is looked up for each frame. Thread-safe. A lookup takes no lock and,
 * unlike one in the JDK's maps, allocates no key.
 *
 * @param <V> what is known of a group
 */
public final class GroupTable<V> {
  private static final int MIN_BUCKETS = 16;

  /** Never changed, so that a lookup sees a bucket as it was before or after a change. */
  private record Node<V>(int groupId, V value, Node<V> next) {}

  private volatile AtomicReferenceArray<Node<V>> buckets = new AtomicReferenceArray<>(MIN_BUCKETS);
  private int size;

  /** Returns the group's value, null if it has none. */
  public V get(int groupId) {
    AtomicReferenceArray<Node<V>> all = buckets;
    for (Node<V> node = all.get(bucket(groupId, all)); node != null; node = node.next()) {
      if (node.groupId() == groupId) {
        return node.value();
      }
    }
    return null;
  }

  /** Sets the group's value. */
  public synchronized void put(int groupId, V value) {
    if (get(groupId) == null && ++size > buckets.length() / 2) {
      grow();
    }
    int bucket = bucket(groupId, buckets);
    buckets.set(bucket, new Node<>(groupId, value, without(groupId, buckets.get(bucket))));
  }

  /** Removes the group's value; returns whether it had one. */
  public synchronized boolean remove(int groupId) {
    if (get(groupId) == null) {
      return false;
    }
    size--;
    int bucket = bucket(groupId, buckets);
    buckets.set(bucket, without(groupId, buckets.get(bucket)));
    return true;
  }

  private static <V> Node<V> without(int groupId, Node<V> first) {
    Node<V> others = null;
    for (Node<V> node = first; node != null; node = node.next()) {
      if (node.groupId() != groupId) {
        others = new Node<>(node.groupId(), node.value(), others);
      }
    }
    return others;
  }

  private void grow() {
    AtomicReferenceArray<Node<V>> larger = new AtomicReferenceArray<>(2 * buckets.length());
    for (int i = 0; i < buckets.length(); i++) {
      for (Node<V> node = buckets.get(i); node != null; node = node.next()) {
        int bucket = bucket(node.groupId(), larger);
        larger.set(bucket, new Node<>(node.groupId(), node.value(), larger.get(bucket)));
      }
    }
    buckets = larger;
  }

  /** Fibonacci hashing, which also spreads ids that are multiples of a power of two. */
  private static int bucket(int groupId, AtomicReferenceArray<?> all) {
    return (groupId * 0x9e3779b9) >>> Integer.numberOfLeadingZeros(all.length() - 1);
  }
}
