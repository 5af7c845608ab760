package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** The histories of a store's keys, in {@link KeyRange#ORDER}. One writer, many readers. */
final class KeyIndex {
  /** By arrays, which compare many bytes at a time: keys often have a long prefix in common. */
  private final ConcurrentNavigableMap<byte[], KeyHistory> histories =
      new ConcurrentSkipListMap<>(Arrays::compareUnsigned);

  /** Returns the history of a key, or null. */
  KeyHistory find(ByteString key) {
    return histories.get(key.toByteArray());
  }

  /** Returns the history of a key; an empty one is added if it has none. Writer only. */
  KeyHistory findOrAdd(ByteString key) {
    return histories.computeIfAbsent(
        key.toByteArray(), bytes -> new KeyHistory(UnsafeByteOperations.unsafeWrap(bytes)));
  }

  /** Writer only. */
  void remove(ByteString key) {
    histories.remove(key.toByteArray());
  }

  int size() {
    return histories.size();
  }

  /** The history of one key, or a view of those in a range; see {@link KeyRange#of}. */
  Collection<KeyHistory> in(ByteString key, ByteString rangeEnd) {
    if (rangeEnd.isEmpty()) {
      KeyHistory only = find(key);
      return only == null ? List.of() : List.of(only);
    }
    KeyRange range = KeyRange.of(key, rangeEnd);
    if (range.isEmpty()) {
      return List.of();
    }
    byte[] from = range.from().toByteArray();
    return range.to().isPresent()
        ? histories.subMap(from, range.to().get().toByteArray()).values()
        : histories.tailMap(from).values();
  }

  /** A view of all histories. */
  Collection<KeyHistory> all() {
    return histories.values();
  }
}
