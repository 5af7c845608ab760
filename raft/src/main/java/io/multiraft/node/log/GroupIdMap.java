package io.multiraft.node.log;

import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.Collection;
import java.util.stream.IntStream;

/**
 * A map by group id that boxes no keys. Netty's map uses only the low bits of a key, so with ids
 * such as {@code table << 16 | shard} it would compare thousands for each lookup. Not thread-safe.
 */
final class GroupIdMap<V> {
  /** For Fibonacci hashing. */
  private static final int FACTOR = 0x9e3779b9;

  /** Their product is 1. */
  private static final int INVERSE_FACTOR = 0x144cbc89;

  private final IntObjectMap<V> byKey = new IntObjectHashMap<>();

  static int key(int groupId) {
    return Integer.reverse(groupId * FACTOR);
  }

  /** Returns null if the group has no value. */
  V get(int groupId) {
    return byKey.get(key(groupId));
  }

  void put(int groupId, V value) {
    byKey.put(key(groupId), value);
  }

  void remove(int groupId) {
    byKey.remove(key(groupId));
  }

  void clear() {
    byKey.clear();
  }

  int size() {
    return byKey.size();
  }

  Collection<V> values() {
    return byKey.values();
  }

  IntStream groupIds() {
    IntStream.Builder ids = IntStream.builder();
    byKey.entries().forEach(entry -> ids.add(Integer.reverse(entry.key()) * INVERSE_FACTOR));
    return ids.build();
  }
}
