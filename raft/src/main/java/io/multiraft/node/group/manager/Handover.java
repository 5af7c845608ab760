package io.multiraft.node.group.manager;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.replica.Replica;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftConfig;

/** Hands the leaderships of a node that stops over to other nodes. Any thread. */
public final class Handover {
  private final GroupRegistry registry;
  private final TransferQueue transfers;

  Handover(GroupRegistry registry, GroupEventLoop loop, RaftConfig config) {
    this.registry = registry;
    this.transfers = new TransferQueue(loop, config);
  }

  /** How many groups that have other voters this node leads. */
  public long leaderships() {
    return registry.running().stream().filter(group -> leads(group.server().outline())).count();
  }

  /** Whether the member leads a group that has other voters. */
  static boolean leads(GroupStatus status) {
    return status.role() == Role.LEADER
        && status.members().stream().filter(ServerConfig::isVoter).count() > 1;
  }

  /**
   * Starts or continues the transfers, except those that were refused.
   *
   * @return whether there are any, or a successor does not lead yet
   */
  public boolean transferLeaderships() {
    boolean any = false;
    for (Replica group : registry.running()) {
      GroupStatus status = group.server().outline();
      if (leads(status) && !transfers.wasRefused(status)) {
        any = true;
        transfers.add(group, status.term());
      }
    }
    return transfers.expire() || any; // until it leads, a successor may need this node's vote
  }

  /** Time is running out: more transfers run at once, which delays the requests of clients. */
  public void hurry() {
    transfers.hurry();
  }
}
