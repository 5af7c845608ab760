package io.multiraft.node.log;

import io.multiraft.node.log.segment.EntryReader;
import io.multiraft.node.log.segment.Segments;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.LogRead;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Reads entries of a group from the segments, by a copy of their log offsets. */
final class SegmentRead implements LogRead {
  private final int groupId;
  private final Segments segments;
  private final EntryIndex entryIndex;
  private final long fromIndex;
  private final long[] offsets;
  private final List<LogEntry> cached;
  private final long maxBytes;
  private final int count;
  private final long lastTerm;

  /**
   * @param offsets of at least one entry
   * @param cached the entries after those. They may be evicted during the read, and a follower
   *     would then never reach the cache
   */
  SegmentRead(
      int groupId,
      Segments segments,
      EntryIndex entryIndex,
      long fromIndex,
      long[] offsets,
      List<LogEntry> cached,
      long maxBytes) {
    this.groupId = groupId;
    this.segments = segments;
    this.entryIndex = entryIndex;
    this.fromIndex = fromIndex;
    this.offsets = offsets;
    this.cached = cached;
    this.maxBytes = maxBytes;
    count = offsets.length + cached.size();
    lastTerm = entryIndex.term(fromIndex + count - 1);
  }

  @Override
  public List<LogEntry> readWhile(BooleanSupplier condition) {
    List<LogEntry> entries = new ArrayList<>();
    long bytes = 0;
    try (EntryReader disk = new EntryReader(segments)) {
      do {
        int i = entries.size();
        LogEntry entry =
            i < offsets.length
                ? disk.read(groupId, fromIndex + i, offsets[i])
                : cached.get(i - offsets.length);
        bytes += entry.payload().length;
        if (bytes <= maxBytes || entries.isEmpty()) {
          entries.add(entry);
        }
      } while (entries.size() < count && bytes <= maxBytes && condition.getAsBoolean());
    }
    return entries;
  }

  /**
   * The first entry keeps all later segments, and the term of the last vouches for all before it.
   */
  @Override
  public boolean isStale() {
    return fromIndex < entryIndex.firstIndex()
        || entryIndex.term(fromIndex + count - 1) != lastTerm
        || entryIndex.position(fromIndex) != offsets[0];
  }
}
