package io.multiraft.node.group.replica;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.RaftServer;
import io.multiraft.node.StateMachine;
import io.multiraft.node.group.loop.ReplicaExecutor;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.raft.MembershipChange;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The replica as the embedding program calls it, from any thread. Each call moves to the group's
 * event loop and completes when the group has answered or the call times out.
 */
public final class LocalRaftServer implements RaftServer {
  private final ReplicaHandle group;
  private final ReplicaExecutor executor;
  private final ReplicaContext context;
  private final Proposer proposer;
  private final PendingCalls calls;
  private final AppliedState state;
  private final ReplicaStatus status;
  private final Supplier<CompletableFuture<Long>> snapshot;

  /**
   * @param snapshot takes a snapshot; completes with the index of the newest one
   */
  LocalRaftServer(
      ReplicaHandle group,
      ReplicaExecutor executor,
      ReplicaContext context,
      Proposer proposer,
      PendingCalls calls,
      AppliedState state,
      ReplicaStatus status,
      Supplier<CompletableFuture<Long>> snapshot) {
    this.group = group;
    this.executor = executor;
    this.context = context;
    this.proposer = proposer;
    this.calls = calls;
    this.state = state;
    this.status = status;
    this.snapshot = snapshot;
  }

  private long deadlineNanos() {
    return executor.nanoTime() + context.limits().requestTimeoutNanos();
  }

  @Override
  public int groupId() {
    return group.groupId();
  }

  @Override
  public StateMachine stateMachine() {
    return state.applier().machine();
  }

  @Override
  public StateMachine restoredStateMachine() {
    StateMachine machine = state.applier().restoredMachine();
    state.usage().read();
    return machine;
  }

  @Override
  public GroupStatus outline() {
    return status.outline();
  }

  @Override
  public GroupStatus status() {
    return status.status();
  }

  /** What this member has done since it was started. */
  public UsageCounters usage() {
    return state.usage();
  }

  @Override
  public long lagEntries() {
    return status.lag();
  }

  @Override
  public CompletableFuture<byte[]> append(byte[] command) {
    return proposer.submit(command, deadlineNanos());
  }

  @Override
  public CompletableFuture<List<byte[]>> appendBatch(List<byte[]> commands) {
    return BatchResult.of(proposer.submitAll(commands, deadlineNanos()));
  }

  @Override
  public boolean hasRoom() {
    return proposer.hasRoom();
  }

  @Override
  public CompletableFuture<Void> readBarrier() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    long deadlineNanos = deadlineNanos();
    executor.call(() -> calls.read(done, deadlineNanos), done::completeExceptionally);
    return done;
  }

  @Override
  public <T> CompletableFuture<T> read(Function<? super StateMachine, ? extends T> query) {
    CompletableFuture<Void> start = new CompletableFuture<>();
    // Attached first, so that the worker runs it.
    CompletableFuture<T> result =
        start.thenApply(
            done -> {
              state.usage().read();
              return state.applier().read(query);
            });
    long deadlineNanos = deadlineNanos();
    executor.call(() -> calls.query(start, deadlineNanos), start::completeExceptionally);
    return result;
  }

  @Override
  public CompletableFuture<Integer> transferLeadership(OptionalInt targetServerId) {
    Objects.requireNonNull(
        targetServerId, "targetServerId"); // on the loop it would fail the member
    CompletableFuture<Integer> done = new CompletableFuture<>();
    long timeoutNanos = 3 * context.limits().raft().electionTimeoutNanos();
    executor.call(
        () -> calls.transferLeadership(targetServerId, done, executor.nanoTime(), timeoutNanos),
        done::completeExceptionally);
    return done;
  }

  @Override
  public CompletableFuture<Long> changeMembership(
      long expectedConfigurationIndex, MembershipChange change) {
    Objects.requireNonNull(change, "change");
    CompletableFuture<Long> done = new CompletableFuture<>();
    long deadlineNanos = deadlineNanos();
    executor.call(
        () ->
            calls.changeMembership(
                expectedConfigurationIndex, change, done, executor.nanoTime(), deadlineNanos),
        done::completeExceptionally);
    return done;
  }

  @Override
  public CompletableFuture<Long> snapshot() {
    return snapshot.get();
  }

  @Override
  public String toString() {
    return group.toString();
  }
}
