package io.multiraft.node.raft.core;

import io.multiraft.node.raft.LogEntry;
import java.util.List;

/**
 * Entries that an {@link EntryLoader} has read; they may fill several requests.
 *
 * @param maxBytes what was asked for, and has taken room during the read
 * @param entries as they are in the log now; none if the read was in vain
 */
public record LoadedEntries(long firstIndex, long maxBytes, List<LogEntry> entries) {
  /** False if the first entry alone is larger than the room that its read took. */
  boolean fitsReservation() {
    return entries.get(0).payload().length <= maxBytes;
  }

  boolean contains(long index) {
    return index >= firstIndex && index - firstIndex < entries.size();
  }

  /** Returns the mean size of the payloads, at least 1; 0 if there are none. */
  int meanBytes() {
    return (int)
        entries.stream().mapToInt(entry -> Math.max(1, entry.payload().length)).average().orElse(0);
  }

  /** Like {@link RaftLog#entries}. */
  List<LogEntry> from(long index, long requestBytes, int maxEntries) {
    int start = (int) (index - firstIndex);
    long bytes = entries.get(start).payload().length;
    int end = start + 1;
    for (; end < entries.size() && end - start < maxEntries; end++) {
      bytes += entries.get(end).payload().length;
      if (bytes > requestBytes) {
        break;
      }
    }
    return List.copyOf(entries.subList(start, end));
  }
}
