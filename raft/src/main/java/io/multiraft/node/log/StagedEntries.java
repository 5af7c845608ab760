package io.multiraft.node.log;

import io.multiraft.node.log.record.EncodedBatch;
import io.multiraft.node.log.record.EntryCodec;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.HardState;
import java.util.List;

/** Entries as they were appended, and the hard state that nearly every append is followed by. */
final class StagedEntries implements StagedWrite {
  private final GroupLog log;

  /** A copy: the log is not in the processor's caches when the batch is encoded and written. */
  private final int groupId;

  private final long firstIndex;
  private final long firstAppendId;
  private final List<LogEntry> entries;
  private final boolean rewritesTail;

  /** Of their records. Counted while the entries are in the processor's caches. */
  private final int entryBytes;

  /** Null if none follows. */
  private HardState hardState;

  /**
   * @param firstAppendId distinguishes this append from later ones at the same indices
   * @param rewritesTail whether these are all entries of the group, written again
   */
  StagedEntries(
      GroupLog log,
      long firstIndex,
      long firstAppendId,
      List<LogEntry> entries,
      boolean rewritesTail) {
    this.log = log;
    this.groupId = log.groupId();
    this.firstIndex = firstIndex;
    this.firstAppendId = firstAppendId;
    this.entries = entries;
    this.rewritesTail = rewritesTail;
    this.entryBytes = bytesOf(entries);
  }

  /** Writes this hard state after the entries. Before the batch is submitted. */
  void followedBy(HardState next) {
    hardState = next;
  }

  GroupLog log() {
    return log;
  }

  int groupId() {
    return groupId;
  }

  long firstIndex() {
    return firstIndex;
  }

  long firstAppendId() {
    return firstAppendId;
  }

  List<LogEntry> entries() {
    return entries;
  }

  boolean rewritesTail() {
    return rewritesTail;
  }

  @Override
  public long recordBytes() {
    return (long) entryBytes + hardStateBytes();
  }

  private static int bytesOf(List<LogEntry> entries) {
    long bytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      bytes += EntryCodec.entryBytes(entries.get(i));
    }
    return Math.toIntExact(bytes);
  }

  private int hardStateBytes() {
    return hardState == null ? 0 : EntryCodec.HARD_STATE_BYTES;
  }

  @Override
  public long copiedBytes() {
    long bytes = hardStateBytes();
    for (int i = 0; i < entries.size(); i++) {
      LogEntry entry = entries.get(i);
      bytes +=
          EncodedBatch.isReferenced(entry)
              ? EntryCodec.ENTRY_HEADER_BYTES
              : EntryCodec.entryBytes(entry);
    }
    return bytes;
  }

  @Override
  public void encode(EncodedBatch.Builder body) {
    for (int i = 0; i < entries.size(); i++) {
      body.putEntry(groupId, firstIndex + i, entries.get(i));
    }
    if (hardState != null) {
      GroupHardState.encode(body, groupId, hardState);
    }
  }

  @Override
  public void applyTo(LogState state, long blockOffset, long logOffset) {
    state.applyEntries(groupId, firstIndex + entries.size() - 1, entryBytes);
    GroupLogState group = rewritesTail ? state.groups().get(groupId) : null;
    if (group != null) {
      group.entriesRewritten(log::oldestReadOffset, logOffset);
    }
    if (hardState != null) {
      state.applyHardState(groupId, hardState);
    }
  }
}
