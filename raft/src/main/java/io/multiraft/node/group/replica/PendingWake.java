package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.quiesce.GroupQuiescence;
import io.multiraft.node.group.quiesce.PeerLiveness;
import io.multiraft.node.raft.core.RaftCore;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tells a quiescent leader that nodes have returned, once it is its turn to wake. If thousands woke
 * at once, their heartbeats would delay the requests of clients and the nodes' catching up. Used on
 * the group's event loop.
 */
final class PendingWake {
  private final ReplicaHandle group;
  private final RaftCore core;
  private final GroupEventLoop loop;
  private final GroupQuiescence quiescence;

  /** With whether each has restarted. */
  private final Map<PeerLiveness, Boolean> nodes = new LinkedHashMap<>(2);

  PendingWake(ReplicaHandle group, RaftCore core, GroupEventLoop loop, GroupQuiescence quiescence) {
    this.group = group;
    this.core = core;
    this.loop = loop;
    this.quiescence = quiescence;
  }

  void add(PeerLiveness node, boolean restarted) {
    nodes.merge(node, restarted, Boolean::logicalOr);
    if (loop.wakeLimiter().tryStart(group, this::tell)) {
      tell();
    }
  }

  /**
   * Follows the core after a turn: a group that has woken anyway does not wait, and one that is
   * quiescent again makes room for the next.
   *
   * @return whether everything is done
   */
  boolean update() {
    if (nodes.isEmpty() ? core.isQuiescent() : !core.isQuiescent()) {
      tell();
      stop();
      return true;
    }
    return false;
  }

  private void tell() {
    if (!nodes.isEmpty()) {
      nodes.forEach((node, restarted) -> quiescence.nodeChanged(node, restarted, loop.nanoTime()));
      nodes.clear();
      group.refreshStatus(); // a turn follows even if the group sleeps on
    }
  }

  void stop() {
    nodes.clear();
    loop.wakeLimiter().finish(group);
  }
}
