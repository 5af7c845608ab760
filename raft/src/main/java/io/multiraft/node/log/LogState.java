package io.multiraft.node.log;

import io.multiraft.node.log.record.HousekeepingRecord;
import io.multiraft.node.log.record.HousekeepingRecord.Compaction;
import io.multiraft.node.log.record.HousekeepingRecord.GroupIndex;
import io.multiraft.node.log.record.HousekeepingRecord.GroupState;
import io.multiraft.node.log.record.HousekeepingRecord.Purged;
import io.multiraft.node.log.record.HousekeepingRecord.RemovedGroups;
import io.multiraft.node.log.record.HousekeepingRecord.TailRewritten;
import io.multiraft.node.log.record.LifecycleRecord;
import io.multiraft.node.log.record.LifecycleRecord.GroupCreated;
import io.multiraft.node.log.record.LifecycleRecord.GroupFailed;
import io.multiraft.node.log.record.LifecycleRecord.GroupRemoved;
import io.multiraft.node.log.record.LifecycleRecord.MemberRemoved;
import io.multiraft.node.log.record.LifecycleRecord.OwnerChanged;
import io.multiraft.node.log.record.LifecycleRecord.PeerSeen;
import io.multiraft.node.raft.core.HardState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The state that results from all records in the log. Recovery builds it, then the writer applies
 * everything that it writes. It knows which groups still need which segment, and what must be
 * written again before a segment can be deleted. Used by one thread at a time.
 */
final class LogState {
  private final NodeState nodeState = new NodeState();
  private final GroupIdMap<GroupLogState> groups = new GroupIdMap<>();

  /** By base offset. */
  private final TreeMap<Long, SegmentContents> segments = new TreeMap<>();

  /** Of the segment that is being written. */
  private SegmentContents newest;

  /** By group, the bytes of its entries in all segments but the newest. */
  private final Map<Integer, Long> olderEntryBytes = new HashMap<>();

  /** A set of ids; most groups enter it again after each group index, so they are not boxed. */
  private final GroupIdMap<Boolean> unindexedGroupIds = new GroupIdMap<>();

  /** Begins with each group index, as every group has to be noted again then. */
  private long period;

  private boolean unindexedRemovedGroups;
  private long lastGroupIndexOffset;
  private Purged purged = new Purged(1, 0);
  private long releases;

  NodeState nodeState() {
    return nodeState;
  }

  GroupIdMap<GroupLogState> groups() {
    return groups;
  }

  Purged purged() {
    return purged;
  }

  /** Counts compactions and removals, after each of which an old segment may be unneeded. */
  long releases() {
    return releases;
  }

  /** Later records are in the segment with this base. */
  void startSegment(long baseOffset) {
    Map.Entry<Long, SegmentContents> last = segments.lastEntry();
    if (last == null || last.getKey() < baseOffset) {
      if (newest != null) {
        newest.entries().forEach((groupId, entries) -> addOlderBytes(groupId, entries.bytes()));
      }
      newest = new SegmentContents();
      segments.put(baseOffset, newest);
    }
  }

  SegmentContents segmentContents(long baseOffset) {
    return segments.get(baseOffset);
  }

  /** Forgets a segment other than the newest, if it is known. */
  void removeSegment(long baseOffset) {
    SegmentContents removed = segments.remove(baseOffset);
    if (removed != null) {
      removed.entries().forEach((groupId, entries) -> addOlderBytes(groupId, -entries.bytes()));
    }
  }

  /** Forgets the entries that a group has in a segment other than the newest. */
  void removeEntries(SegmentContents segment, int groupId) {
    addOlderBytes(groupId, -segment.entries().remove(groupId).bytes());
  }

  private void addOlderBytes(int groupId, long bytes) {
    if (olderEntryBytes.merge(groupId, bytes, Long::sum) == 0) {
      olderEntryBytes.remove(groupId);
    }
  }

  /** Bytes of a group's entries in all segments, headers included. */
  long entryBytes(int groupId) {
    SegmentContents.Entries entries = newest.entries().get(groupId);
    return olderEntryBytes.getOrDefault(groupId, 0L) + (entries == null ? 0 : entries.bytes());
  }

  /**
   * The base of the oldest segment, other than the newest, that the group cannot release without a
   * new snapshot. Each search resumes where the last one ended.
   */
  OptionalLong firstSegmentAfterSnapshot(GroupLogState group) {
    Map.Entry<Long, SegmentContents> segment = segments.ceilingEntry(group.releasableOffset());
    while (segment.getValue() != newest) {
      Map.Entry<Long, SegmentContents> next = segments.higherEntry(segment.getKey());
      long maxIndex = segment.getValue().maxIndex(group.creation().groupId());
      if (maxIndex > group.snapshotIndex() && group.needsEntries(maxIndex, next.getKey())) {
        return OptionalLong.of(segment.getKey());
      }
      group.setReleasableOffset(next.getKey());
      segment = next;
    }
    return OptionalLong.empty();
  }

  /** The highest index of a group's entries in the segments before this base; 0 if none. */
  long maxIndexBefore(int groupId, long baseOffset) {
    long maxIndex = 0;
    for (SegmentContents segment : segments.headMap(baseOffset).values()) {
      maxIndex = Math.max(maxIndex, segment.maxIndex(groupId));
    }
    return maxIndex;
  }

  long lastGroupIndexOffset() {
    return lastGroupIndexOffset;
  }

  /** Whether no group has records after the last group index. */
  boolean isIndexed() {
    return unindexedGroupIds.size() == 0 && !unindexedRemovedGroups;
  }

  /** The groups with records after the last group index. */
  GroupIndex groupIndex() {
    return groupIndex(lastGroupIndexOffset, unindexedRemovedGroups, unindexedGroupIds.groupIds());
  }

  /** The groups with records in this segment or a later one. */
  GroupIndex segmentGroupIndex(long baseOffset) {
    Set<Integer> groupIds = new HashSet<>();
    boolean removedGroups = false;
    for (SegmentContents segment : segments.tailMap(baseOffset).values()) {
      groupIds.addAll(segment.groupIds());
      removedGroups |= segment.hasRemovedGroups();
    }
    return groupIndex(baseOffset, removedGroups, groupIds.stream().mapToInt(Integer::intValue));
  }

  /** The base of the first segment that no group index in a later segment covers, if any. */
  Optional<Long> firstUnindexedSegment() {
    for (Map.Entry<Long, SegmentContents> segment :
        segments.headMap(segments.lastKey()).entrySet()) {
      if (!segment.getValue().isIndexed()) {
        return Optional.of(segment.getKey());
      }
    }
    return Optional.empty();
  }

  private GroupIndex groupIndex(long fromOffset, boolean removedGroups, IntStream groupIds) {
    int[] ascending = groupIds.sorted().toArray();
    return new GroupIndex(fromOffset, removedGroups, nodeState.highestGroupIdSeen(), ascending);
  }

  void applyEntries(int groupId, long lastIndex, long bytes) {
    GroupLogState group = groups.get(groupId);
    note(groupId, group);
    if (group != null) {
      group.entriesWritten(newest, lastIndex, bytes);
    } else {
      newest.entriesOf(groupId).add(lastIndex, bytes);
    }
  }

  void applyHardState(int groupId, HardState hardState) {
    GroupLogState group = groups.get(groupId);
    note(groupId, group);
    if (group != null) {
      group.setHardState(hardState);
    }
  }

  /**
   * Applies a record.
   *
   * @param blockOffset where its block starts
   */
  void apply(LifecycleRecord meta, long blockOffset) {
    meta.accept(new RecordApplier(blockOffset));
  }

  /** Like {@link #apply(LifecycleRecord, long)}. */
  void apply(HousekeepingRecord state, long blockOffset) {
    state.accept(new RecordApplier(blockOffset));
  }

  /**
   * Notes that the newest segment has records of the group.
   *
   * @param group its state, null if it is unknown
   */
  private void note(int groupId, GroupLogState group) {
    if (group == null || group.isFirstIn(newest)) {
      newest.addGroup(groupId);
    }
    if (group == null || group.isFirstIn(period)) {
      unindexedGroupIds.put(groupId, Boolean.TRUE);
    }
  }

  private void addGroupRecord(int groupId) {
    newest.addGroup(groupId);
    unindexedGroupIds.put(groupId, Boolean.TRUE);
  }

  private void removeGroup(int groupId) {
    addGroupRecord(groupId);
    newest.addNodeRecord();
    groups.remove(groupId);
    releases++;
  }

  private final class RecordApplier implements LifecycleRecord.Visitor, HousekeepingRecord.Visitor {
    private final long blockOffset;

    RecordApplier(long blockOffset) {
      this.blockOffset = blockOffset;
    }

    @Override
    public void visit(GroupCreated created) {
      addGroupRecord(created.groupId());
      if (!nodeState.removedGroups().contains(created.groupId())) {
        nodeState.memberCreated(created.groupId());
        groups.put(created.groupId(), new GroupLogState(created, blockOffset));
      }
    }

    @Override
    public void visit(GroupRemoved removed) {
      removeGroup(removed.groupId());
      nodeState.removed(removed);
    }

    @Override
    public void visit(MemberRemoved removed) {
      removeGroup(removed.groupId());
      nodeState.removed(removed);
    }

    @Override
    public void visit(GroupFailed failed) {
      removeGroup(failed.groupId());
      nodeState.failed(failed);
    }

    @Override
    public void visit(PeerSeen peer) {
      newest.addNodeRecord();
      nodeState.seen(peer);
    }

    @Override
    public void visit(OwnerChanged changed) {
      addGroupRecord(changed.groupId());
      GroupLogState group = groups.get(changed.groupId());
      if (group != null) {
        group.setOwner(changed.uid());
      }
    }

    @Override
    public void visit(Compaction compaction) {
      addGroupRecord(compaction.groupId());
      GroupLogState group = groups.get(compaction.groupId());
      if (group != null) {
        group.compacted(compaction);
      }
      releases++;
    }

    @Override
    public void visit(TailRewritten tail) {
      addGroupRecord(tail.groupId());
      GroupLogState group = groups.get(tail.groupId());
      if (group != null) {
        group.tailRewritten();
      }
    }

    @Override
    public void visit(GroupState state) {
      addGroupRecord(state.groupId());
      nodeState.seen(state.groupId());
      GroupLogState group = groups.get(state.groupId());
      if (group == null) {
        groups.put(state.groupId(), new GroupLogState(state, blockOffset));
      } else {
        group.restated(blockOffset);
      }
    }

    @Override
    public void visit(GroupIndex index) {
      long newestBase = segments.lastKey();
      long firstUnindexed = firstUnindexedSegment().orElse(newestBase);
      // An index that starts after an unindexed segment does not count: a later one has to cover
      // that segment, and with it all that follow.
      if (index.fromOffset() <= firstUnindexed) {
        segments
            .subMap(index.fromOffset(), newestBase)
            .values()
            .forEach(SegmentContents::markIndexed);
      }
      unindexedGroupIds.clear();
      period++;
      unindexedRemovedGroups = false;
      lastGroupIndexOffset = blockOffset;
    }

    @Override
    public void visit(Purged next) {
      purged = next;
    }

    @Override
    public void visit(RemovedGroups removed) {
      newest.addRemovedGroups();
      unindexedRemovedGroups = true;
      nodeState.removed(removed);
    }
  }
}
