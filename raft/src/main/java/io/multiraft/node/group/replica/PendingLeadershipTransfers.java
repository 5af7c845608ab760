package io.multiraft.node.group.replica;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.core.RaftCore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Callers that wait for a leadership transfer to end. Used on the group's event loop. */
final class PendingLeadershipTransfers {
  private record Waiting(CompletableFuture<Integer> done, int formerLeader, long deadlineNanos) {}

  private final List<Waiting> waiting = new ArrayList<>();

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  void begin(
      RaftCore core, int target, CompletableFuture<Integer> done, long now, long timeoutNanos) {
    failIfRefused(core); // the core forgets that with the next transfer
    int leader = core.leaderServerId();
    int underWay = core.transferTarget();
    if (underWay != Role.NO_LEADER && (target == 0 || target == underWay)) {
      // Do not restart it: a second target would receive a TimeoutNow as well.
      waiting.add(new Waiting(done, leader, now + timeoutNanos));
    } else if (underWay != Role.NO_LEADER) {
      fail(
          done, Reason.NOT_LEADER, "leadership is already being transferred to server " + underWay);
    } else if (leader == Role.NO_LEADER) {
      fail(done, Reason.NO_LEADER, "the group has no known leader");
    } else if (target == leader) {
      done.complete(leader);
    } else if (!core.transferLeadership(target, now)) {
      fail(done, Reason.NOT_LEADER, "no member can take over leadership now");
    } else {
      waiting.add(new Waiting(done, leader, now + timeoutNanos));
    }
  }

  /** Completes transfers after a leader change, and fails those that have timed out. */
  void check(RaftCore core, long nowNanos) {
    failIfRefused(core);
    waiting.removeIf(
        transfer -> {
          int leader = core.leaderServerId();
          if (leader != Role.NO_LEADER && leader != transfer.formerLeader()) {
            transfer.done().complete(leader);
            return true;
          }
          if (transfer.deadlineNanos() - nowNanos < 0) {
            fail(transfer.done(), Reason.NO_LEADER, "the leader did not change in time");
            return true;
          }
          return false;
        });
  }

  private void failIfRefused(RaftCore core) {
    if (!waiting.isEmpty() && core.isTransferRefused()) {
      Exception cause = new TransferRefusedException();
      failAll(new RaftException(Reason.NOT_LEADER, cause.getMessage(), cause));
    }
  }

  void stop(String why) {
    failAll(new RaftException(Reason.STOPPED, why));
  }

  private void failAll(RaftException failure) {
    waiting.forEach(transfer -> transfer.done().completeExceptionally(failure));
    waiting.clear();
  }

  private static void fail(CompletableFuture<Integer> done, Reason reason, String message) {
    done.completeExceptionally(new RaftException(reason, message));
  }
}
