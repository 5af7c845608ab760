package io.multiraft.node.log;

import io.multiraft.node.log.record.HousekeepingRecord.Compaction;
import io.multiraft.node.log.record.HousekeepingRecord.GroupState;
import io.multiraft.node.log.record.LifecycleRecord.GroupCreated;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The state of a group on this node according to the records written so far. */
final class GroupLogState {
  private final GroupCreated creation;
  private String ownerUid;

  // The hard state. Keeping the object of each write would be work for the garbage collector.
  private long term;
  private int votedFor = HardState.NO_VOTE;
  private long commitIndex;

  private long firstIndex = 1;
  private long previousTerm;
  private long lastIndex;
  private SnapshotMeta snapshot;

  /** Where the block with the last record of the whole state, without the entries, starts. */
  private long stateOffset;

  /** The first entry that this record refers to. */
  private long stateFirstIndex = 1;

  /** Where all entries were last written again, and from where on their log reads them. */
  private long rewrittenOffset;

  private LongSupplier oldestReadOffset;

  /** The group needs no new snapshot to release the log before this offset. */
  private long releasableOffset;

  /** The newest segment with entries of the group, and which they are. */
  private SegmentContents segment;

  private SegmentContents.Entries entriesInSegment;

  /** {@link LogState} has noted the group in this period, and for this segment. */
  private long notedPeriod = -1;

  private SegmentContents notedSegment;

  GroupLogState(GroupCreated creation, long stateOffset) {
    this.creation = creation;
    this.ownerUid = creation.uid();
    this.stateOffset = stateOffset;
  }

  GroupLogState(GroupState state, long stateOffset) {
    this(state.creation(), stateOffset);
    ownerUid = state.ownerUid();
    setHardState(state.hardState());
    firstIndex = state.firstIndex();
    previousTerm = state.previousTerm();
    lastIndex = state.lastIndex();
    snapshot = state.snapshot().orElse(null);
    stateFirstIndex = firstIndex;
  }

  GroupCreated creation() {
    return creation;
  }

  String ownerUid() {
    return ownerUid;
  }

  long stateOffset() {
    return stateOffset;
  }

  /** Index of the newest snapshot; 0 if there is none. */
  long snapshotIndex() {
    return snapshot == null ? 0 : snapshot.index();
  }

  long releasableOffset() {
    return releasableOffset;
  }

  void setReleasableOffset(long offset) {
    releasableOffset = offset;
  }

  GroupState toRecord() {
    return new GroupState(
        creation,
        ownerUid,
        new HardState(term, votedFor, commitIndex),
        firstIndex,
        previousTerm,
        lastIndex,
        Optional.ofNullable(snapshot));
  }

  void restated(long offset) {
    stateOffset = offset;
    stateFirstIndex = firstIndex;
  }

  /** Whether the last record of the state refers to this entry or an earlier one. */
  boolean stateRefersTo(long index) {
    return index >= stateFirstIndex;
  }

  void setOwner(String uid) {
    ownerUid = uid;
  }

  /** Entries were written to this segment, the newest one. */
  void entriesWritten(SegmentContents newest, long upToIndex, long bytes) {
    if (segment != newest) {
      segment = newest;
      entriesInSegment = newest.entriesOf(creation.groupId());
    }
    entriesInSegment.add(upToIndex, bytes);
    lastIndex = upToIndex;
  }

  /** Returns whether the group has not been noted in this period. */
  boolean isFirstIn(long period) {
    boolean first = notedPeriod != period;
    notedPeriod = period;
    return first;
  }

  /** Returns whether the group has not been noted for this segment, the newest one. */
  boolean isFirstIn(SegmentContents newest) {
    if (notedSegment == newest) {
      return false;
    }
    notedSegment = newest;
    return true;
  }

  void setHardState(HardState next) {
    term = next.term();
    votedFor = next.votedFor();
    commitIndex = next.commitIndex();
  }

  void compacted(Compaction compaction) {
    firstIndex = compaction.firstIndex();
    previousTerm = compaction.previousTerm();
    snapshot = compaction.newest();
    if (compaction.replacesLog()) {
      lastIndex = firstIndex - 1;
    }
  }

  void tailRewritten() {
    lastIndex = firstIndex - 1;
  }

  void entriesRewritten(LongSupplier oldestRead, long offset) {
    oldestReadOffset = oldestRead;
    rewrittenOffset = offset;
  }

  /** Whether any entry up to {@code maxIndex} is still read from before {@code offset}. */
  boolean needsEntries(long maxIndex, long offset) {
    if (maxIndex < firstIndex || lastIndex < firstIndex) { // compacted or truncated
      return false;
    }
    return oldestReadOffset == null
        || rewrittenOffset < offset
        || oldestReadOffset.getAsLong() < rewrittenOffset;
  }
}
