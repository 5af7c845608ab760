package io.multiraft.node.log;

import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.log.record.EntryCodec;
import io.multiraft.node.log.record.HousekeepingRecord.Compaction;
import io.multiraft.node.log.record.HousekeepingRecord.GroupState;
import io.multiraft.node.log.record.HousekeepingRecord.TailRewritten;
import io.multiraft.node.log.record.LifecycleRecord;
import io.multiraft.node.log.segment.Segments;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.LogRead;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The log of one group, a part of the node's log. Owned by the thread that drives the group's core,
 * which is also the executor of every {@link Batch} that it is added to. Appended entries can be
 * read immediately; until they are durable they are read from memory.
 */
public final class GroupLog implements MemberLog {
  private final int groupId;
  private final Segments segments;

  @Prefetched(afterSync = true)
  private final EntryCache cache;

  /** The position of an entry is its log offset, or until it is durable {@code ~appendId}. */
  @Prefetched(afterSync = true)
  private final EntryIndex entryIndex = new EntryIndex();

  /** Null if nothing is staged. Mostly there is nothing else, and no list has to be loaded. */
  private StagedWrite lastStaged;

  /** What was staged before it; null if there is nothing. */
  private List<StagedWrite> earlierStaged;

  private SnapshotMeta snapshot;
  private long nextAppendId;
  private volatile long oldestReadOffset;
  private HardState hardState = HardState.INITIAL;
  private boolean hardStateStaged;
  private boolean keepsApplied;

  GroupLog(int groupId, Segments segments, EntryCache cache) {
    this.groupId = groupId;
    this.segments = segments;
    this.cache = cache;
  }

  public int groupId() {
    return groupId;
  }

  /** The last hard state that was staged or recovered. */
  public HardState hardState() {
    return hardState;
  }

  /**
   * Stages the hard state for the next batch; a later one replaces it.
   *
   * @throws IllegalStateException if the term or commit index decreases, or the vote changes within
   *     its term
   */
  @Override
  public void stage(HardState next) {
    boolean voteKept =
        next.term() > hardState.term()
            || hardState.votedFor() == HardState.NO_VOTE
            || next.votedFor() == hardState.votedFor();
    if (next.term() < hardState.term()
        || next.commitIndex() < hardState.commitIndex()
        || !voteKept) {
      throw new IllegalStateException(
          "group %d: hard state cannot change from %s to %s".formatted(groupId, hardState, next));
    }
    hardState = next;
    hardStateStaged = true;
  }

  /** The newest snapshot that is known to be durable. */
  public Optional<SnapshotMeta> snapshot() {
    return Optional.ofNullable(snapshot);
  }

  /**
   * Removes the entries before {@code keepFromIndex}, and stages this. Called when the snapshot
   * that replaces them is durable.
   *
   * @param keepFromIndex the first entry to keep; at most the snapshot's index plus one, and less
   *     to keep entries for slow followers
   * @param newest the newest durable snapshot
   */
  @Override
  public void compact(long keepFromIndex, SnapshotMeta newest) {
    long snapshotIndex = snapshot == null ? 0 : snapshot.index();
    if (keepFromIndex < firstIndex()
        || keepFromIndex > lastIndex() + 1
        || keepFromIndex > newest.index() + 1
        || newest.index() < snapshotIndex) {
      throw new IllegalStateException(
          "group %d with entries %d to %d and snapshot %d: cannot compact to %d with snapshot %d"
              .formatted(
                  groupId,
                  firstIndex(),
                  lastIndex(),
                  snapshotIndex,
                  keepFromIndex,
                  newest.index()));
    }
    if (keepFromIndex == firstIndex() && newest.index() == snapshotIndex) {
      return;
    }
    long termBefore = term(keepFromIndex - 1);
    addStaged(
        StagedWrite.Housekeeping.of(
            new Compaction(groupId, false, keepFromIndex, termBefore, newest)));
    snapshot = newest;
    dropBefore(keepFromIndex, termBefore);
  }

  /**
   * Stages all entries again, so that the segments with their old copies can be deleted. Called
   * when the log asks for it ({@link PinnedSegment}).
   *
   * @param oldest the first entries of the log, as far as they were read from disk
   * @return false if nothing was staged, because the others are not all cached
   */
  public boolean rewriteTail(List<LogEntry> oldest) {
    if (firstIndex() > lastIndex()) {
      return true;
    }
    List<LogEntry> all = new ArrayList<>(oldest);
    all.addAll(cache.get(firstIndex() + oldest.size(), lastIndex(), Long.MAX_VALUE));
    if (firstIndex() + all.size() <= lastIndex()) {
      return false;
    }
    addStaged(
        StagedWrite.Housekeeping.of(
            new TailRewritten(groupId, firstIndex(), entryIndex.previousTerm())));
    addStaged(new StagedEntries(this, firstIndex(), nextAppendId, all, true));
    truncate(firstIndex());
    appendUnsynced(all);
    return true;
  }

  /** Suspends {@link #evictApplied}, or resumes it. The bounds of the cache still hold. */
  public void keepApplied(boolean keep) {
    keepsApplied = keep;
  }

  /** All entries are read from this log offset on. Any thread. */
  long oldestReadOffset() {
    return oldestReadOffset;
  }

  /** Whether there is something to add to a batch. */
  @Override
  public boolean hasStaged() {
    return hardStateStaged || lastStaged != null;
  }

  @Override
  public boolean persistStaged(Batch turn, Runnable durable) {
    turn.add(this);
    return true;
  }

  @Override
  public long firstIndex() {
    return entryIndex.firstIndex();
  }

  @Override
  public long lastIndex() {
    return entryIndex.lastIndex();
  }

  @Override
  public long term(long index) {
    return entryIndex.term(index);
  }

  /**
   * {@inheritDoc}
   *
   * @throws LogDamagedException if an entry on disk is not what was written
   * @throws java.io.UncheckedIOException if a segment cannot be read
   */
  @Override
  public List<LogEntry> entries(long fromIndex, long toIndex, long maxBytes, int maxEntries) {
    List<LogEntry> cached = cachedEntries(fromIndex, toIndex, maxBytes, maxEntries);
    return cached.isEmpty()
        ? prepareRead(fromIndex, toIndex, maxBytes, maxEntries).readWhile(() -> true)
        : cached;
  }

  @Override
  public LogRead prepareRead(long fromIndex, long toIndex, long maxBytes, int maxEntries) {
    checkRange(fromIndex, toIndex, maxEntries);
    long lastIndex = Math.min(toIndex, fromIndex + maxEntries - 1);
    long cachedFrom = Math.min(cache.oldestIndex(), lastIndex + 1);
    long[] offsets = LongStream.range(fromIndex, cachedFrom).map(entryIndex::position).toArray();
    List<LogEntry> cached =
        cachedFrom > lastIndex
            ? List.of()
            : cachedEntries(cachedFrom, lastIndex, maxBytes, maxEntries);
    return new SegmentRead(groupId, segments, entryIndex, fromIndex, offsets, cached, maxBytes);
  }

  private void checkRange(long fromIndex, long toIndex, int maxEntries) {
    if (fromIndex < firstIndex()
        || toIndex > lastIndex()
        || fromIndex > toIndex
        || maxEntries < 1) {
      throw new IllegalArgumentException(
          "cannot read entries %d to %d, at most %d: the log has %d to %d"
              .formatted(fromIndex, toIndex, maxEntries, firstIndex(), lastIndex()));
    }
  }

  @Override
  public List<LogEntry> cachedEntries(long fromIndex, long toIndex, long maxBytes, int maxEntries) {
    checkRange(fromIndex, toIndex, maxEntries);
    return cache.get(fromIndex, Math.min(toIndex, fromIndex + maxEntries - 1), maxBytes);
  }

  @Override
  public long[] configIndices(long fromIndex, long toIndex) {
    return entryIndex.configIndices(fromIndex, toIndex);
  }

  @Override
  public void append(long fromIndex, List<LogEntry> entries) {
    if (fromIndex <= hardState.commitIndex()
        || fromIndex < firstIndex()
        || fromIndex > lastIndex() + 1
        || entries.isEmpty()) {
      throw new IllegalStateException(
          "group %d: cannot append %d entries at %d: last index %d, commit index %d"
              .formatted(groupId, entries.size(), fromIndex, lastIndex(), hardState.commitIndex()));
    }
    truncate(fromIndex);
    addStaged(new StagedEntries(this, fromIndex, nextAppendId, List.copyOf(entries), false));
    appendUnsynced(entries);
  }

  private void appendUnsynced(List<LogEntry> entries) {
    cache.append(lastIndex() + 1, entries);
    for (int i = 0; i < entries.size(); i++) {
      LogEntry entry = entries.get(i);
      entryIndex.append(entry.term(), entry.type(), ~nextAppendId++);
    }
  }

  @Override
  public void reset(SnapshotMeta newest) {
    if (snapshot != null && newest.index() < snapshot.index()) {
      throw new IllegalStateException(
          "group %d: snapshot %d cannot replace the newer snapshot %d"
              .formatted(groupId, newest.index(), snapshot.index()));
    }
    addStaged(
        StagedWrite.Housekeeping.of(
            new Compaction(groupId, true, newest.index() + 1, newest.term(), newest)));
    snapshot = newest;
    resetTo(newest.index() + 1, newest.term());
  }

  @Override
  public void evictApplied(long appliedIndex, long replicatedIndex) {
    if (!keepsApplied) {
      cache.evictApplied(appliedIndex, replicatedIndex);
    }
  }

  @Override
  public long prefetchTail() {
    return hardState.commitIndex() + entryIndex.prefetchTail() + cache.prefetchOldest();
  }

  /** Frees the cache of a removed group. No entry is read after this. */
  @Override
  public void close() {
    cache.close();
  }

  void stageCreation(LifecycleRecord.GroupCreated creation) {
    addStaged(StagedWrite.Lifecycle.of(creation));
  }

  private void addStaged(StagedWrite write) {
    if (lastStaged != null) {
      earlierStaged = earlierStaged == null ? new ArrayList<>() : earlierStaged;
      earlierStaged.add(lastStaged);
    }
    lastStaged = write;
  }

  /** Moves what is staged; the hard state last, since it may refer to the entries. */
  void moveStagedTo(List<StagedWrite> batch) {
    if (earlierStaged != null) {
      batch.addAll(earlierStaged);
      earlierStaged = null;
    }
    StagedWrite last = lastStaged;
    if (last != null) {
      batch.add(last);
      lastStaged = null;
    }
    if (hardStateStaged && last instanceof StagedEntries entries) {
      entries.followedBy(hardState);
    } else if (hardStateStaged) {
      batch.add(new StagedWrite.GroupHardState(groupId, hardState));
    }
    hardStateStaged = false;
  }

  /** The entries are durable, the first one at this log offset. */
  void markDurable(StagedEntries batch, long logOffset) {
    long index = batch.firstIndex();
    long stamp = batch.firstAppendId();
    long at = logOffset;
    List<LogEntry> entries = batch.entries();
    for (int i = 0; i < entries.size(); i++) {
      if (index >= firstIndex()) { // else compacted in the meantime
        if (index > lastIndex() || entryIndex.position(index) != ~stamp) {
          break; // truncated in the meantime, with all entries after it
        }
        entryIndex.setPosition(index, at);
      }
      at += EntryCodec.entryBytes(entries.get(i));
      index++;
      stamp++;
    }
    if (index > batch.firstIndex()) { // else all of them are truncated or being rewritten
      cache.markDurable(index - 1);
    }
    if (batch.rewritesTail()) {
      oldestReadOffset = logOffset;
    }
  }

  /** Recovery read this entry. */
  void replayEntry(long index, long term, byte type, long logOffset) {
    if (index < firstIndex() || index > lastIndex() + 1) {
      throw new IllegalArgumentException(
          "entry %d of group %d does not follow entry %d".formatted(index, groupId, lastIndex()));
    }
    truncate(index);
    entryIndex.append(term, type, logOffset);
  }

  /** Recovery read this hard state. */
  void replayHardState(HardState state) {
    if (state.term() < hardState.term() || state.commitIndex() < hardState.commitIndex()) {
      throw new IllegalArgumentException(
          "hard state of group %d goes back from %s to %s".formatted(groupId, hardState, state));
    }
    hardState = state;
  }

  /** Recovery read this compaction. */
  void replay(Compaction record) {
    long snapshotIndex = snapshot == null ? 0 : snapshot.index();
    boolean valid =
        record.newest().index() >= snapshotIndex
            && (record.replacesLog()
                || (record.firstIndex() >= firstIndex()
                    && record.firstIndex() <= lastIndex() + 1
                    && record.previousTerm() == term(record.firstIndex() - 1)));
    if (!valid) {
      throw new IllegalArgumentException(
          "group %d with entries %d to %d and snapshot %d: invalid compaction to %d, term %d, snapshot %d"
              .formatted(
                  groupId,
                  firstIndex(),
                  lastIndex(),
                  snapshotIndex,
                  record.firstIndex(),
                  record.previousTerm(),
                  record.newest().index()));
    }
    snapshot = record.newest();
    if (record.replacesLog()) {
      resetTo(record.firstIndex(), record.previousTerm());
    } else {
      dropBefore(record.firstIndex(), record.previousTerm());
    }
  }

  /** Recovery read that all entries follow again. */
  void replay(TailRewritten record) {
    if (record.firstIndex() != firstIndex() || record.previousTerm() != entryIndex.previousTerm()) {
      throw new IllegalArgumentException(
          "group %d starts at %d after term %d, not at %d after term %d"
              .formatted(
                  groupId,
                  firstIndex(),
                  entryIndex.previousTerm(),
                  record.firstIndex(),
                  record.previousTerm()));
    }
    truncate(firstIndex());
  }

  /** Whether a state that recovery read equals the state replayed so far. */
  boolean matches(GroupState state) {
    return state.hardState().equals(hardState)
        && state.firstIndex() == firstIndex()
        && state.previousTerm() == entryIndex.previousTerm()
        && state.lastIndex() == lastIndex()
        && state.snapshot().equals(snapshot());
  }

  /**
   * Recovery read an entry of a group whose earlier records are missing. Unless it follows the
   * known entries, these now start here.
   */
  void replayFragment(long index, long term, byte type, long logOffset) {
    if (index < firstIndex() || index > lastIndex() + 1) {
      resetTo(index, 0);
    }
    truncate(index);
    entryIndex.append(term, type, logOffset);
  }

  /** Recovery read that the entries of such a group start here, or later. */
  void replayFragmentStart(long index, long termBefore, boolean entriesVoid) {
    if (entriesVoid) {
      resetTo(index, termBefore);
    } else if (index > firstIndex() && index <= lastIndex() + 1) {
      dropBefore(index, termBefore);
    }
  }

  /** Restores a state that recovery read; returns false if some of its entries are missing. */
  boolean restore(GroupState state) {
    boolean empty = state.lastIndex() == state.firstIndex() - 1;
    if (empty) {
      resetTo(state.firstIndex(), state.previousTerm());
    } else if (state.lastIndex() == lastIndex() && state.firstIndex() >= firstIndex()) {
      dropBefore(state.firstIndex(), state.previousTerm());
    } else {
      return false;
    }
    hardState = state.hardState();
    snapshot = state.snapshot().orElse(null);
    return true;
  }

  private void dropBefore(long keepFromIndex, long termBefore) {
    if (keepFromIndex > firstIndex()) {
      cache.compact(keepFromIndex);
    }
    entryIndex.compact(keepFromIndex, termBefore);
  }

  private void resetTo(long index, long termBefore) {
    cache.truncate(firstIndex());
    entryIndex.reset(index, termBefore);
  }

  private void truncate(long index) {
    if (index <= lastIndex()) {
      cache.truncate(index);
      entryIndex.truncate(index);
    }
  }
}
