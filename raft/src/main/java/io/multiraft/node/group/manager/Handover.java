package io.multiraft.node.group.manager;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.group.replica.Replica;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Hands the leaderships of a node that stops over to other nodes. Any thread. */
public final class Handover {
  private final GroupRegistry registry;
  private final TransferQueue transfers;
  private final LongSupplier clock;
  private final long startNanos;
  private final long timeoutNanos;

  /** By group id, the term in which the other members refused to take over. */
  private final Map<Integer, Long> keptTerms = new ConcurrentHashMap<>();

  Handover(GroupRegistry registry, TransferQueue transfers, LongSupplier clock, long timeoutNanos) {
    this.registry = registry;
    this.transfers = transfers;
    this.clock = clock;
    this.startNanos = clock.getAsLong();
    this.timeoutNanos = timeoutNanos;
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
   * Starts or continues the transfers, except those that were refused. After half of the time more
   * run at once, which delays the requests of clients.
   *
   * @return whether to call again: time is left, and there are transfers or a successor does not
   *     lead yet
   */
  public boolean transferLeaderships() {
    long elapsedNanos = clock.getAsLong() - startNanos;
    if (elapsedNanos > timeoutNanos / 2) {
      transfers.hurry();
    }
    boolean any = false;
    for (Replica group : registry.running()) {
      GroupStatus status = group.server().outline();
      long term = status.term();
      if (leads(status) && keptTerms.getOrDefault(group.groupId(), 0L) != term) {
        any = true;
        transfers.add(group, term, () -> keptTerms.put(group.groupId(), term));
      }
    }
    boolean running = transfers.expire(); // until it leads, a successor may need this node's vote
    return (any || running) && elapsedNanos < timeoutNanos;
  }
}
