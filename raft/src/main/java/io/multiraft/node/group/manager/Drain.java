package io.multiraft.node.group.manager;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.replica.Replica;
import io.multiraft.node.raft.core.RaftConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * Keeps leaders off a node that goes on running. It hands over the leaderships that the node has
 * when the drain begins, but none that it gets later: drained nodes would pass those back and
 * forth. Thread-safe.
 */
final class Drain {
  /** A transfer that fails holds up the group's writes for an election timeout. */
  private static final int RETRY_ELECTION_TIMEOUTS = 10;

  private final GroupRegistry registry;
  private final GroupEventLoop loop;
  private final long retryNanos;
  private final TransferQueue transfers;

  /** By group id, the term of each leadership that is still to be handed over. */
  private final Map<Integer, Long> terms = new HashMap<>();

  private Future<?> retries;

  Drain(GroupRegistry registry, GroupEventLoop loop, TransferQueue transfers, RaftConfig config) {
    this.registry = registry;
    this.loop = loop;
    this.transfers = transfers;
    this.retryNanos = RETRY_ELECTION_TIMEOUTS * config.electionTimeoutNanos();
  }

  /** Begins the drain, or begins it again with the leaderships of now. */
  synchronized void begin() {
    stopRetries();
    for (Replica group : registry.running()) {
      group.setDrained(true);
      GroupStatus status = group.server().outline();
      if (Handover.leads(status)) {
        terms.put(group.groupId(), status.term());
      }
    }
    retries = loop.scheduleWithFixedDelay(retryNanos, this::transfer);
    transfer();
  }

  synchronized void end() {
    stopRetries();
    registry.running().forEach(group -> group.setDrained(false));
  }

  private synchronized void transfer() {
    terms.entrySet().removeIf(led -> !tryTransfer(registry.running(led.getKey()), led.getValue()));
    if (terms.isEmpty()) {
      stopRetries();
    }
  }

  /** Returns false if the member is gone, or no longer leads in this term. */
  private boolean tryTransfer(Replica group, long term) {
    boolean leads = group != null && group.leads(group.serverId(), term);
    if (leads) {
      transfers.add(group, term, () -> {});
    }
    return leads;
  }

  /** Starts no further transfers. */
  synchronized void stopRetries() {
    terms.clear();
    transfers.clear();
    if (retries != null) {
      retries.cancel(false);
    }
  }
}
