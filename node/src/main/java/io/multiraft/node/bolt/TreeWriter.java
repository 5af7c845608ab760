package io.multiraft.node.bolt;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Writes the B+ tree of a bucket from sorted entries. Each level has one unfinished page; when it
 * is full, it is written and the next level gets its first key.
 */
final class TreeWriter {
  /** bbolt panics when it rebalances the only child of a branch. */
  private static final int MIN_BRANCH_ELEMENTS = 2;

  private static final class Level {
    private final List<BoltEntry> entries = new ArrayList<>();
    private int bytes = BoltFormat.HEADER_BYTES;
    private boolean split;

    static int bytes(BoltEntry entry) {
      return BoltFormat.LEAF_ELEMENT_BYTES + entry.bytes();
    }

    void add(BoltEntry entry) {
      entries.add(entry);
      bytes += bytes(entry);
    }

    BoltEntry removeLast() {
      BoltEntry last = entries.remove(entries.size() - 1);
      bytes -= bytes(last);
      return last;
    }
  }

  private final BoltWriter.PageSink sink;
  private final int elementFlags;
  private final List<Level> levels = new ArrayList<>();
  private byte[] lastKey;

  /**
   * @param elementFlags the flags of all entries
   */
  TreeWriter(BoltWriter.PageSink sink, int elementFlags) {
    this.sink = sink;
    this.elementFlags = elementFlags;
    levels.add(new Level());
  }

  void add(BoltEntry entry) {
    if (lastKey != null && Arrays.compareUnsigned(lastKey, entry.key()) >= 0) {
      throw new IllegalStateException("keys are not in ascending order");
    }
    lastKey = entry.key();
    add(0, entry);
  }

  private void add(int height, BoltEntry entry) {
    if (height == levels.size()) {
      levels.add(new Level());
    }
    Level level = levels.get(height);
    if (level.bytes + Level.bytes(entry) > BoltWriter.PAGE_BYTES) {
      if (height == 0 && !level.entries.isEmpty()) {
        level.split = true;
        flush(height);
      } else if (level.entries.size() > MIN_BRANCH_ELEMENTS) {
        level.split = true;
        BoltEntry moved = level.removeLast(); // the new entry may be the last of its level
        flush(height);
        level.add(moved);
      }
    }
    level.add(entry);
  }

  /** Writes the page of a level, and adds it to the level above. */
  private void flush(int height) {
    byte[] firstKey = levels.get(height).entries.get(0).key();
    long page = write(height);
    add(height + 1, child(firstKey, page));
  }

  /** In a branch the page number is part of the element, so there is no value. */
  private static BoltEntry child(byte[] firstKey, long page) {
    return new BoltEntry(firstKey, 0, out -> out.putLong(page));
  }

  private long write(int height) {
    Level level = levels.get(height);
    long page = sink.reserve(level.bytes);
    if (!sink.isCounting()) {
      sink.write(height == 0 ? leaf(page, level) : branch(page, level));
    }
    level.entries.clear();
    level.bytes = BoltFormat.HEADER_BYTES;
    return page;
  }

  private ByteBuffer leaf(long page, Level level) {
    int count = level.entries.size();
    ByteBuffer out = BoltWriter.PageSink.header(page, BoltFormat.LEAF, count, level.bytes);
    int content = BoltFormat.HEADER_BYTES + count * BoltFormat.LEAF_ELEMENT_BYTES;
    for (BoltEntry entry : level.entries) {
      int position = content - out.position(); // counted from the element
      out.putInt(elementFlags).putInt(position);
      out.putInt(entry.key().length).putInt(entry.valueBytes());
      content += entry.bytes();
    }
    for (BoltEntry entry : level.entries) {
      int end = out.position() + entry.bytes();
      entry.value().accept(out.put(entry.key()));
      if (out.position() != end) {
        throw new IllegalStateException("a value does not have its announced length");
      }
    }
    return out;
  }

  private static ByteBuffer branch(long page, Level level) {
    int count = level.entries.size();
    ByteBuffer out = BoltWriter.PageSink.header(page, BoltFormat.BRANCH, count, level.bytes);
    int content = BoltFormat.HEADER_BYTES + count * BoltFormat.BRANCH_ELEMENT_BYTES;
    for (BoltEntry child : level.entries) {
      out.putInt(content - out.position()).putInt(child.key().length);
      child.value().accept(out);
      content += child.key().length;
    }
    level.entries.forEach(child -> out.put(child.key()));
    return out;
  }

  /** Writes the unfinished pages, and returns the root. */
  long finish() {
    int height = 0;
    while (levels.get(height).split) {
      flush(height);
      height++;
    }
    return write(height);
  }
}
