package io.multiraft.node.group.replica;

import io.multiraft.node.group.loop.GroupAction;
import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftCore;

/** Lets a leader send entries to a follower again once their connection has room. Used once. */
final class PostponedAppends extends GroupAction {
  private final ReplicaExecutor executor;
  private final RaftCore core;
  private final PeerConnections connections;
  private final int groupId;
  private final ServerConfig peer;

  PostponedAppends(
      ReplicaExecutor executor,
      RaftCore core,
      PeerConnections connections,
      int groupId,
      ServerConfig peer) {
    this.executor = executor;
    this.core = core;
    this.connections = connections;
    this.groupId = groupId;
    this.peer = peer;
  }

  /** Begins to wait for room for this append, of which nothing is kept. On the group's loop. */
  void await(SentAppend unsent) {
    core.appendsPostponed(peer.serverId(), unsent.request.correlation());
    connections.awaitRoom(peer.endpoint(), groupId, unsent.bytes(), () -> executor.submit(this));
  }

  @Override
  protected void run() {
    if (!executor.isStopped() && core.resumeAppends(peer.serverId(), executor.stepNanos())) {
      executor.markDirty();
    } else {
      connections.declineRoom(peer.endpoint(), groupId);
    }
  }
}
