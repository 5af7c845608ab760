package io.multiraft.node.runtime;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.group.manager.GroupHost;
import io.multiraft.node.log.NodeLog;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Health of a node. It is alive if it has not failed and no event loop and no disk sync hangs. It
 * becomes ready once every group that it had at startup has caught up, has failed or has no leader,
 * and stays ready until shutdown.
 */
final class NodeMonitoring implements Probes {
  private static final long MAX_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(20);
  private static final long STARTUP_CATCH_UP_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final GroupHost groups;
  private final NodeLog log;
  private final Supplier<Optional<String>> failure;
  private final Set<Integer> catchingUp = new HashSet<>();
  private final long startedNanos = System.nanoTime();
  private boolean shuttingDown;

  /**
   * @param failure returns why the node has stopped serving, empty if it has not
   */
  NodeMonitoring(GroupHost groups, NodeLog log, Supplier<Optional<String>> failure) {
    this.groups = groups;
    this.log = log;
    this.failure = failure;
    groups.manager().statuses().forEach(status -> catchingUp.add(status.groupId()));
    catchingUp.addAll(groups.manager().waiting());
  }

  @Override
  public Optional<String> whyNotAlive() {
    Optional<String> failed = failure.get();
    if (failed.isPresent()) {
      return failed;
    }
    long loopSilence = groups.longestLoopSilenceNanos();
    if (loopSilence > MAX_SILENCE_NANOS) {
      return Optional.of("an event loop has been blocked for " + seconds(loopSilence));
    }
    long sync = log.syncInProgressNanos();
    if (sync > MAX_SILENCE_NANOS) {
      return Optional.of("a sync of the log has been running for " + seconds(sync));
    }
    return Optional.empty();
  }

  @Override
  public synchronized Optional<String> whyNotReady() {
    if (shuttingDown) {
      return Optional.of("shutting down");
    }
    Optional<String> failed = failure.get();
    if (failed.isPresent()) {
      return failed;
    }
    if (catchingUp.isEmpty()) {
      return Optional.empty();
    }
    if (System.nanoTime() - startedNanos > STARTUP_CATCH_UP_TIMEOUT_NANOS) {
      catchingUp.clear();
      return Optional.empty();
    }
    catchingUp.removeIf(this::isSettled);
    return catchingUp.isEmpty()
        ? Optional.empty()
        : Optional.of(catchingUp.size() + " groups are catching up, or wait for addGroup");
  }

  @Override
  public synchronized boolean isBehindOthers() {
    for (Iterator<Integer> ids = catchingUp.iterator(); ids.hasNext(); ) {
      int groupId = ids.next();
      if (isSettled(groupId)) {
        ids.remove();
      } else if (hasOtherMembers(groupId)) {
        return true;
      }
    }
    return false;
  }

  private boolean hasOtherMembers(int groupId) {
    return groups.manager().status(groupId).filter(group -> group.members().size() > 1).isPresent();
  }

  /** A group waits until the program has added it with its state machine. */
  private boolean isSettled(int groupId) {
    return groups.manager().waiting(groupId).isEmpty()
        && groups.manager().status(groupId).map(this::isSettled).orElse(true);
  }

  private boolean isSettled(GroupStatus status) {
    return status.caughtUp()
        || status.state() == GroupStatus.State.FAILED
        || (status.leaderServerId().isEmpty() && hasWaitedForLeader());
  }

  /** Right after the start no group has a leader yet, which says nothing about its quorum. */
  private boolean hasWaitedForLeader() {
    return System.nanoTime() - startedNanos > TimeUnit.SECONDS.toNanos(5);
  }

  synchronized void shuttingDown() {
    shuttingDown = true;
  }

  private static String seconds(long nanos) {
    return TimeUnit.NANOSECONDS.toSeconds(nanos) + " s";
  }
}
