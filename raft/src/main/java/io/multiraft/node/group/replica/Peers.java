package io.multiraft.node.group.replica;

import io.multiraft.node.group.nuraft.NuRaftForwarding;
import io.multiraft.node.group.quiesce.NodeHealth;
import io.multiraft.node.group.quiesce.NodeLiveness;
import io.multiraft.node.log.MemberLog;
import io.multiraft.node.port.shared.PeerConnections;

/**
 * How the groups of a node reach the other nodes, and their state.
 *
 * @param connections for messages between members
 * @param forwarding connections for commands forwarded to NuRaft leaders
 * @param watched liveness of the other nodes, for quiescent groups
 * @param health whether this node may lead
 * @param catchUp what is on its way to followers that lag
 */
public record Peers(
    PeerConnections connections,
    NuRaftForwarding forwarding,
    NodeLiveness watched,
    NodeHealth health,
    CatchUpWindows catchUp) {

  /** The same with the health of the member that has this log; mostly this very object. */
  Peers forMember(MemberLog log) {
    NodeHealth own = health.forMember(log);
    return own.equals(health) ? this : new Peers(connections, forwarding, watched, own, catchUp);
  }
}
