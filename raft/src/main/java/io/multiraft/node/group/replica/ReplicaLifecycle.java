package io.multiraft.node.group.replica;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.log.Batch;
import io.multiraft.node.log.GroupLog;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.ResultCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * Starts and ends a replica. It ends when it is stopped, fails, or is replaced by one that is the
 * only member of its group; then it sends and writes nothing more. Public methods may be called
 * from any thread, the others on the group's event loop.
 */
public final class ReplicaLifecycle {
  private final ReplicaHandle group;
  private final RaftCore core;
  private final GroupEventLoop loop;
  private final ReplicaExecutor executor;
  private final AppliedState state;
  private final ReplicaRequests requests;
  private final BiConsumer<String, ResultCode> stopParts;
  private final LongConsumer updateStatus;

  private Optional<String> failure = Optional.empty();
  private ResultCode stopCode = ResultCode.UNKNOWN_GROUP;
  private boolean logReleased;

  /**
   * @param requests refused with another code when a failed replica is stopped
   * @param stopParts called once, on the loop, with the reason for pending calls and the code for
   *     requests
   * @param updateStatus publishes a failure; takes the time
   */
  ReplicaLifecycle(
      ReplicaHandle group,
      RaftCore core,
      GroupEventLoop loop,
      ReplicaExecutor executor,
      AppliedState state,
      ReplicaRequests requests,
      BiConsumer<String, ResultCode> stopParts,
      LongConsumer updateStatus) {
    this.group = group;
    this.core = core;
    this.loop = loop;
    this.executor = executor;
    this.state = state;
    this.requests = requests;
    this.stopParts = stopParts;
    this.updateStatus = updateStatus;
  }

  /** Why the replica has failed; empty if it has not. */
  Optional<String> failure() {
    return failure;
  }

  /** Whether the replica, which is ending, has neither failed nor been removed. */
  boolean stopsWithNode() {
    return failure.isEmpty() && stopCode.equals(ResultCode.UNKNOWN_GROUP);
  }

  /** Whether another replica may own the log now. A failed replica keeps its log. */
  boolean hasReleasedLog() {
    return logReleased;
  }

  /**
   * Starts the replica; called once.
   *
   * @param founding whether it is one of the group's first members
   */
  public void start(boolean founding) {
    loop.add(group);
    loop.execute(
        group,
        () -> {
          state.start(founding);
          loop.markDirty(group);
        });
  }

  /**
   * Stops the replica.
   *
   * @param code refuses pending and later requests
   */
  public CompletableFuture<Void> stop(ResultCode code) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    loop.execute(
        group,
        () -> {
          stopCode = code;
          logReleased = true;
          try {
            end("removed or stopped");
          } finally {
            done.complete(null);
          }
        });
    return done;
  }

  /**
   * What {@link #becomeSoleMember} has staged.
   *
   * @param commitIndex what the replica knew to be committed before
   */
  public record SoleMember(Batch batch, long commitIndex) {}

  /**
   * Stops the replica and stages a configuration with it as the only member. A new {@link Replica}
   * continues with the log once the batch is durable.
   */
  public CompletableFuture<SoleMember> becomeSoleMember() {
    CompletableFuture<SoleMember> staged = new CompletableFuture<>();
    loop.execute(
        group,
        () -> {
          if (executor.isStopped() || !(group.log() instanceof GroupLog shared)) {
            staged.completeExceptionally(new RaftException(Reason.STOPPED, group + " has stopped"));
            return;
          }
          logReleased = true;
          end("restarting as the only member");
          SoleMemberEntry.stage(shared, core.configToRecover(), group.serverId());
          staged.complete(
              new SoleMember(new Batch(loop.eventLoop()).add(shared), core.commitIndex()));
        });
    return staged;
  }

  /** Frees the memory of the log after the replica was removed. */
  public void closeLog() {
    loop.execute(group, group.log()::close);
  }

  /** The whole node has failed, which is logged once for all replicas. */
  public void nodeFailed(String why) {
    loop.execute(
        group,
        () -> {
          if (!executor.isStopped()) {
            fail(why);
          }
        });
  }

  /** Stops the replica for a reason that its status shows from now on. */
  void fail(String why) {
    failure = Optional.of(why);
    end(why);
    updateStatus.accept(loop.nanoTime());
  }

  private void end(String why) {
    if (executor.isStopped()) {
      requests.stop(stopCode);
    } else {
      executor.stop();
      stopParts.accept(group + " has stopped: " + why, stopCode);
    }
  }
}
