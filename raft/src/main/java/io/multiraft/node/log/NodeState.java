package io.multiraft.node.log;

import io.multiraft.node.log.record.GroupIdSet;
import io.multiraft.node.log.record.HousekeepingRecord.RemovedGroups;
import io.multiraft.node.log.record.LifecycleRecord.GroupFailed;
import io.multiraft.node.log.record.LifecycleRecord.GroupRemoved;
import io.multiraft.node.log.record.LifecycleRecord.MemberRemoved;
import io.multiraft.node.log.record.LifecycleRecord.PeerSeen;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Removed and failed groups, and the peers seen. Used by one thread at a time. */
final class NodeState {
  /** Keeps a record far below {@link io.multiraft.node.log.record.HousekeepingCodec#MAX_BYTES}. */
  private static final int MAX_CHUNKS_PER_RECORD = 1000;

  private final GroupIdSet removedGroups = new GroupIdSet();
  private final Map<Integer, MemberRemoved> removedMembers = new TreeMap<>();
  private final Map<Integer, GroupFailed> failedGroups = new TreeMap<>();
  private final Map<UUID, PeerSeen> peers = new HashMap<>();
  private int highestGroupIdSeen = RecoveredState.NO_GROUP;

  GroupIdSet removedGroups() {
    return removedGroups;
  }

  Map<Integer, MemberRemoved> removedMembers() {
    return removedMembers;
  }

  Map<Integer, GroupFailed> failedGroups() {
    return failedGroups;
  }

  Map<UUID, PeerSeen> peers() {
    return peers;
  }

  int highestGroupIdSeen() {
    return highestGroupIdSeen;
  }

  void seen(int groupId) {
    highestGroupIdSeen = Math.max(highestGroupIdSeen, groupId);
  }

  /** A member was created: it replaces a removed or failed one. */
  void memberCreated(int groupId) {
    seen(groupId);
    removedMembers.remove(groupId);
    failedGroups.remove(groupId);
  }

  void removed(GroupRemoved removed) {
    seen(removed.groupId());
    removedMembers.remove(removed.groupId());
    failedGroups.remove(removed.groupId());
    removedGroups.add(removed.groupId());
  }

  void removed(RemovedGroups removed) {
    highestGroupIdSeen = Math.max(highestGroupIdSeen, removed.highestGroupIdSeen());
    removedGroups.addAll(removed.ids());
  }

  void removed(MemberRemoved removed) {
    seen(removed.groupId());
    failedGroups.remove(removed.groupId());
    removedMembers.merge(
        removed.groupId(),
        removed,
        (old, next) -> old.highestServerId() > next.highestServerId() ? old : next);
  }

  void failed(GroupFailed failed) {
    seen(failed.groupId());
    failedGroups.putIfAbsent(failed.groupId(), failed);
  }

  void seen(PeerSeen peer) {
    peers.merge(peer.incarnation(), peer, (old, next) -> old.isNewerThan(next) ? old : next);
  }

  /**
   * Whether a group's records are void: it was removed or has failed, and was not created again.
   */
  boolean isGone(int groupId) {
    return removedGroups.contains(groupId)
        || removedMembers.containsKey(groupId)
        || failedGroups.containsKey(groupId);
  }

  /** The whole state, to be written again in a newer segment. */
  List<StagedWrite> toRecords() {
    List<StagedWrite> records = new ArrayList<>();
    int chunk = 0;
    do {
      GroupIdSet part = removedGroups.part(chunk, MAX_CHUNKS_PER_RECORD);
      records.add(StagedWrite.Housekeeping.of(new RemovedGroups(highestGroupIdSeen, part)));
      chunk += MAX_CHUNKS_PER_RECORD;
    } while (chunk < removedGroups.chunkCount());
    removedMembers.values().forEach(removed -> records.add(StagedWrite.Lifecycle.of(removed)));
    failedGroups.values().forEach(failed -> records.add(StagedWrite.Lifecycle.of(failed)));
    peers.values().forEach(peer -> records.add(StagedWrite.Lifecycle.of(peer)));
    return records;
  }
}
