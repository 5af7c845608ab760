package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.KeyValue;
import java.util.ArrayList;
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

  /** Adds a version or deletion to a history that is in the index. Writer only. */
  void append(KeyHistory history, KeyValue change) {
    boolean existed = history.exists();
    history.append(change);
    if (history.exists() != existed) {
      histories.addToCount(history.key().toByteArray(), existed ? -1 : 1, change.getModRevision());
    }
  }

  /** Compacts a history that is in the index, and removes it if nothing is left. Writer only. */
  void compact(KeyHistory history, long revision) {
    history.compact(revision);
    if (history.isEmpty()) {
      histories = histories.without(history.key().toByteArray());
      size--;
    }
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
    return range.isEmpty() ? List.of() : histories.range(range.from().toByteArray(), end(range));
  }

  /** Adds one key or a range to a selection. */
  void select(ByteString key, ByteString rangeEnd, KeySelection selection) {
    if (rangeEnd.isEmpty()) {
      in(key, rangeEnd).forEach(selection::add);
      return;
    }
    KeyRange range = KeyRange.of(key, rangeEnd);
    if (!range.isEmpty()) {
      selection.add(histories, range.from().toByteArray(), end(range));
    }
  }

  /** About how many histories a range has, without visiting them. */
  long estimateSize(KeyRange range) {
    return range.isEmpty() ? 0 : histories.estimateSize(range.from().toByteArray(), end(range));
  }

  private static byte[] end(KeyRange range) {
    return range.to().map(ByteString::toByteArray).orElse(null);
  }

  /** The histories of all keys that there are now. */
  Iterable<KeyHistory> all() {
    return in(KeyRange.ALL);
  }

  /** Fills an empty index with ascending keys. */
  final class Loader {
    private final List<byte[]> keys = new ArrayList<>();
    private final List<KeyHistory> added = new ArrayList<>();

    /** Returns the empty history of the next key. */
    KeyHistory add(ByteString key) {
      byte[] bytes = key.toByteArray();
      KeyHistory history = new KeyHistory(UnsafeByteOperations.unsafeWrap(bytes));
      keys.add(bytes);
      added.add(history);
      return history;
    }

    /** Only now the index has the keys. */
    void finish() {
      histories = KeyTree.ofSorted(keys, added);
      size = keys.size();
    }
  }
}
