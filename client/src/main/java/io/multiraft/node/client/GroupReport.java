package io.multiraft.node.client;

import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.GroupInfo;
import io.multiraft.node.wire.ResultCode;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a node reports about a group.
 *
 * @param node the node that was asked
 * @param code OK if the node has a member of the group, otherwise the reason
 * @param leads whether that member is the leader
 * @param group the member's configuration and leader; empty if there is no member
 * @param serverId the member's id in the group; empty if there is no member or it does not say
 */
public record GroupReport(
    NodeRef node, ResultCode code, boolean leads, Optional<GroupInfo> group, OptionalInt serverId) {
  /** A report without a server id. */
  public GroupReport(NodeRef node, ResultCode code, boolean leads, Optional<GroupInfo> group) {
    this(node, code, leads, group, OptionalInt.empty());
  }
}
