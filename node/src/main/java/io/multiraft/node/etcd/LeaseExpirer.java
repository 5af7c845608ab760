package io.multiraft.node.etcd;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftServer;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.kv.LeaseHolders;
import io.multiraft.node.raft.Role;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Revokes expired leases of the groups that this node leads. A new leader first extends all
 * existing leases, since clients could not renew them without a leader; the same happens after the
 * disk was full. Leases are revoked by a command that has no effect if they were renewed in the
 * meantime, so a deposed leader cannot revoke a lease that is still in use.
 */
final class LeaseExpirer {
  /** The group's other writes wait for a command, and get their turn before the next one. */
  static final int MAX_LEASES_PER_COMMAND = 500;

  /** Exceeded only by the keys of the last lease. */
  static final int MAX_KEYS_PER_COMMAND = 2_000;

  /** A search may look at all leases, so it is not repeated for each command. */
  private static final int MAX_BACKLOG = 100 * MAX_LEASES_PER_COMMAND;

  private static final class Term {
    final long number;
    final RaftServer server;
    volatile boolean extended;
    volatile boolean proposing;

    /** Found to be expired, and not proposed yet. */
    List<KvCommand.ExpiredLease> backlog = List.of();

    Term(long number, RaftServer server) {
      this.number = number;
      this.server = server;
    }
  }

  private final GroupResolver groups;
  private final LeaseHolders holders;
  private final long extensionMillis;
  private final Executor checkThread;
  private final Map<Integer, Term> terms = new ConcurrentHashMap<>();

  /**
   * @param checkThread the thread that calls {@link #check()}
   */
  LeaseExpirer(
      GroupResolver groups, LeaseHolders holders, long extensionMillis, Executor checkThread) {
    this.checkThread = checkThread;
    this.groups = groups;
    this.holders = holders;
    this.extensionMillis = extensionMillis;
  }

  /** Called periodically by one thread. */
  void check() {
    Set<Integer> seen = new HashSet<>();
    holders.forEach(
        (groupId, machine) -> {
          seen.add(groupId);
          check(groupId, machine);
        });
    terms.keySet().retainAll(seen);
  }

  private void check(int groupId, KeyValueStateMachine machine) {
    groups.byId(groupId).ifPresent(group -> check(groupId, group.server(), machine));
  }

  private void check(int groupId, RaftServer server, KeyValueStateMachine machine) {
    GroupStatus status = server.outline();
    if (status.role() != Role.LEADER || status.state() != GroupStatus.State.RUNNING) {
      terms.remove(groupId);
      return;
    }
    Term term = terms.get(groupId);
    if (term == null || term.number != status.term() || term.server != server) {
      term = new Term(status.term(), server);
      // leases granted in this term need no extension
      term.extended = machine.leasesSinceTerm() == status.term();
      terms.put(groupId, term);
    }
    if (term.proposing) {
      return; // the previous command is still pending; it has a timeout
    }
    if (!term.extended) {
      propose(term, new KvCommand.LeaseExtend(extensionMillis));
    } else {
      expire(groupId, term, machine);
    }
  }

  /** Goes on without a pause while more have expired, since one of them may hold a lock. */
  private void expire(int groupId, Term term, KeyValueStateMachine machine) {
    List<KvCommand.ExpiredLease> expired =
        term.backlog.isEmpty() ? machine.expiredLeases(MAX_BACKLOG) : term.backlog;
    if (expired.isEmpty()) {
      return;
    }
    int count = 0;
    long keys = 0;
    while (count < Math.min(expired.size(), MAX_LEASES_PER_COMMAND)
        && keys < MAX_KEYS_PER_COMMAND) {
      keys +=
          machine.lease(expired.get(count++).leaseId()).map(lease -> lease.keys().size()).orElse(0);
    }
    term.backlog = count < expired.size() ? expired.subList(count, expired.size()) : List.of();
    CompletableFuture<?> applied =
        propose(term, new KvCommand.LeaseExpire(expired.subList(0, count)));
    if (!term.backlog.isEmpty()) {
      Runnable next = () -> holders.find(groupId).ifPresent(now -> check(groupId, now));
      applied.thenRun(() -> checkThread.execute(next));
    }
  }

  private static CompletableFuture<?> propose(Term term, KvCommand command) {
    term.proposing = true;
    return term.server
        .append(command.encode())
        .whenComplete(
            (result, failure) -> {
              term.extended = failure == null || (term.extended && !isNoSpace(failure));
              term.proposing = false;
            });
  }

  /** With a full disk, clients cannot renew leases either. */
  private static boolean isNoSpace(Throwable failure) {
    return failure instanceof RaftException refused
        && refused.reason() == RaftException.Reason.NO_SPACE;
  }
}
