package io.multiraft.node.group.manager;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.group.replica.Replica;
import io.multiraft.node.group.replica.TransferRefusedException;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;

/** Hands the leaderships of a node over to other nodes. Any thread. */
public final class Handover {
  private final GroupRegistry registry;

  /** By group id, the term in which the other members refused to take over. */
  private final Map<Integer, Long> keptTerms = new ConcurrentHashMap<>();

  Handover(GroupRegistry registry) {
    this.registry = registry;
  }

  /** How many groups that have other voters this node leads. */
  public long leaderships() {
    return registry.running().stream().filter(group -> leads(group.server().outline())).count();
  }

  private static boolean leads(GroupStatus status) {
    return status.role() == Role.LEADER
        && status.members().stream().filter(ServerConfig::isVoter).count() > 1;
  }

  /**
   * Starts or continues the transfers, except those that were refused.
   *
   * @return whether there are any
   */
  public boolean transferLeaderships() {
    boolean any = false;
    for (Replica group : registry.running()) {
      GroupStatus status = group.server().outline();
      if (leads(status) && keptTerms.getOrDefault(status.groupId(), 0L) != status.term()) {
        any = true;
        group
            .server()
            .transferLeadership(OptionalInt.empty())
            .whenComplete((leader, failure) -> ended(status, failure));
      }
    }
    return any;
  }

  private void ended(GroupStatus before, Throwable failure) {
    if (failure != null && failure.getCause() instanceof TransferRefusedException) {
      keptTerms.put(before.groupId(), before.term());
    }
  }
}
