package io.multiraft.node.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.group.manager.GroupUsage;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.raft.Role;
import java.util.List;

/** The document of {@code GET /v1/usage}: what the groups have to do on this node. */
record UsageDocument(
    int nodeId, String name, long bootNumber, long uptimeMillis, List<Group> groups) {

  /** One group; sizes only if it is a key-value store. */
  record Group(
      int groupId,
      String uid,
      String name,
      String namespace,
      boolean leader,
      long writes,
      long writtenBytes,
      long reads,
      long idleMillis,
      int watchers,
      long lag,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long sizeBytes,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long quotaBytes) {

    static Group of(GroupUsage usage) {
      GroupStatus status = usage.outline();
      KeyValueStateMachine store =
          usage.stateMachine().orElse(null) instanceof KeyValueStateMachine known ? known : null;
      return new Group(
          status.groupId(),
          status.uid(),
          status.name(),
          status.namespace(),
          status.role() == Role.LEADER,
          usage.writes(),
          usage.writtenBytes(),
          usage.reads(),
          usage.idleMillis(),
          store == null ? 0 : store.watches(),
          usage.lag(),
          store == null ? null : (Long) store.bytes(),
          store == null ? null : (Long) store.quota().maxBytes());
    }
  }

  static UsageDocument of(NodeInfo node, long uptimeMillis, List<GroupUsage> groups) {
    return new UsageDocument(
        node.self().nodeId(),
        node.name(),
        node.bootNumber(),
        uptimeMillis,
        groups.stream().map(Group::of).toList());
  }
}
