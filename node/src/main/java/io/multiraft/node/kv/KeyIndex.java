package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.List;

/** The histories of a store's keys, in {@link KeyRange#ORDER}. One writer, many readers. */
final class KeyIndex {
  /** By arrays, which compare many bytes at a time: keys often have a long prefix in common. */
  private volatile KeyTree histories = KeyTree.EMPTY;

  private int size;

  /** Returns the history of a key, or null. */
  KeyHistory find(ByteString key) {
    return histories.find(key.toByteArray());
  }

  /** Returns the history of a key; an empty one is added if it has none. Writer only. */
  KeyHistory findOrAdd(ByteString key) {
    byte[] bytes = key.toByteArray();
    KeyHistory history = histories.find(bytes);
    if (history == null) {
      history = new KeyHistory(UnsafeByteOperations.unsafeWrap(bytes));
      histories = histories.with(bytes, history);
      size++;
    }
    return history;
  }

  /** Removes a history that is in the index. Writer only. */
  void remove(KeyHistory history) {
    histories = histories.without(history.key().toByteArray());
    size--;
  }

  /** Writer only. */
  int size() {
    return size;
  }

  /** The history of one key, or of those that are in a range now; see {@link KeyRange#of}. */
  Iterable<KeyHistory> in(ByteString key, ByteString rangeEnd) {
    if (rangeEnd.isEmpty()) {
      KeyHistory only = find(key);
      return only == null ? List.of() : List.of(only);
    }
    return in(KeyRange.of(key, rangeEnd));
  }

  Iterable<KeyHistory> in(KeyRange range) {
    if (range.isEmpty()) {
      return List.of();
    }
    byte[] to = range.to().map(ByteString::toByteArray).orElse(null);
    return histories.range(range.from().toByteArray(), to);
  }

  /** The histories of all keys that there are now. */
  Iterable<KeyHistory> all() {
    return in(KeyRange.ALL);
  }
}
