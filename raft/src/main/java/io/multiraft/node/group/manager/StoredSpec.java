package io.multiraft.node.group.manager;

import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.storage.CustomLogStorages;
import io.multiraft.node.log.RecoveredState;
import io.multiraft.node.log.record.LifecycleRecord.GroupCreated;
import io.multiraft.node.raft.ConfigCodec;
import java.nio.ByteBuffer;

/** A group's {@link GroupSpec} as the node's log keeps it, in the group's creation record. */
final class StoredSpec {
  private StoredSpec() {}

  /** The spec of a group on disk. */
  static GroupSpec of(RecoveredState.Group recovered) {
    return of(recovered.creation(), recovered.ownerUid());
  }

  static GroupSpec of(GroupCreated made, String ownerUid) {
    return new GroupSpec(
        made.groupId(),
        ownerUid,
        made.name(),
        made.namespace(),
        made.deletionPolicy(),
        CustomLogStorages.mode(made),
        made.selfServerId(),
        ConfigCodec.decodeConfig(ByteBuffer.wrap(made.members())).servers());
  }

  /** The creation record of a group's member on this node. */
  static GroupCreated toRecord(GroupSpec spec, int serverId, CustomLogStorages customLogs) {
    return new GroupCreated(
        spec.groupId(),
        spec.uid(),
        spec.name(),
        spec.namespace(),
        spec.deletionPolicy(),
        customLogs.recordedMode(spec),
        serverId,
        spec.encodedMembers());
  }
}
