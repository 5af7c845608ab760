package io.multiraft.node.group.replica;

import io.multiraft.node.MembershipException;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.MembershipResult;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Callers that wait until their membership change is committed. The core accepts one at a time, so
 * there are few. Used on the group's event loop.
 */
final class PendingMembershipChanges {
  private record Waiting(
      CompletableFuture<Long> done, MembershipResult.Started started, long deadlineNanos) {}

  private final RaftCore core;
  private final RaftLog log;
  private final List<Waiting> waiting = new ArrayList<>();

  PendingMembershipChanges(RaftCore core, RaftLog log) {
    this.core = core;
    this.log = log;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  void begin(
      long expectedConfigIndex,
      MembershipChange change,
      CompletableFuture<Long> done,
      long now,
      long deadlineNanos) {
    MembershipResult result = core.changeMembership(expectedConfigIndex, change, now);
    if (result instanceof MembershipResult.Started started) {
      waiting.add(new Waiting(done, started, deadlineNanos));
    } else if (result instanceof MembershipResult.NoChange same) {
      done.complete(same.configIndex());
    } else {
      done.completeExceptionally(new MembershipException(result));
    }
  }

  /**
   * Completes changes that are committed, and fails those that were overwritten or have timed out.
   *
   * @param settled whether the configuration in force is durable
   */
  void check(long nowNanos, boolean settled) {
    if (!waiting.isEmpty()) {
      waiting.removeIf(call -> isOver(call, nowNanos, settled));
    }
  }

  private boolean isOver(Waiting call, long nowNanos, boolean settled) {
    long index = call.started().index();
    if (settled && core.commitIndex() >= index) {
      // The entry may already be compacted, but only a later term can have replaced it.
      long term = call.started().term();
      if (log.term(index) == term || core.term() == term) {
        call.done().complete(index);
      } else if (log.firstIndex() <= index) {
        fail(call, Reason.NOT_LEADER, "leadership was lost before the change was committed");
      } else {
        fail(
            call,
            Reason.UNKNOWN_OUTCOME,
            "the change was replaced by a snapshot before its outcome was known");
      }
      return true;
    }
    if (call.deadlineNanos() - nowNanos < 0) {
      fail(call, Reason.UNKNOWN_OUTCOME, "timed out; the change may still be committed");
      return true;
    }
    return false;
  }

  void stop(String why) {
    waiting.forEach(call -> fail(call, Reason.UNKNOWN_OUTCOME, why));
    waiting.clear();
  }

  private static void fail(Waiting call, Reason reason, String message) {
    call.done().completeExceptionally(new RaftException(reason, message));
  }
}
