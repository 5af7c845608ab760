package io.multiraft.node;

import io.multiraft.node.group.replica.BatchResult;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.ServerConfig;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * This node's member of a group.
 *
 * <p>Thread-safe; no method blocks. Futures fail with {@link RaftException}. They complete on
 * threads of the node, so continuations must be short.
 */
public interface RaftServer {
  /** Returns the group's id. */
  int groupId();

  /**
   * Replicates a command and completes with the state machine's result once it is applied. Works on
   * any member; followers forward commands to the leader.
   *
   * @param command not copied, so do not modify them afterwards
   */
  CompletableFuture<byte[]> append(byte[] command);

  /**
   * Whether the group can take another command soon, as far as this member knows. If not, further
   * ones wait and may fail as OVERLOADED.
   */
  default boolean hasRoom() {
    return true;
  }

  /**
   * Replicates several commands as separate entries, in order unless the leader changes, tries to
   * hand over, or is unreachable for a moment. Only writes through other members can come in
   * between, and not if this member leads; {@link UrgentCommands} always can. This is not a
   * transaction: after a failure, some of them may have been written.
   *
   * @param commands not copied, so do not modify them afterwards
   * @return the results in the order of the commands. If any command has an unknown outcome, fails
   *     with UNKNOWN_OUTCOME; any other reason means that at least one was not written
   */
  default CompletableFuture<List<byte[]>> appendBatch(List<byte[]> commands) {
    return BatchResult.of(commands.stream().map(this::append).toList());
  }

  /**
   * Reads from the local state machine after a {@link #readBarrier}, so the read is linearizable.
   *
   * @param query runs concurrently with the state machine, so it may only read what is safe to read
   *     while entries are applied
   */
  default <T> CompletableFuture<T> read(Function<? super StateMachine, ? extends T> query) {
    return readBarrier().thenApply(done -> query.apply(restoredStateMachine()));
  }

  /**
   * Completes when the local state machine has applied everything that was committed at the time of
   * the call (ReadIndex). Reads after that are linearizable.
   */
  CompletableFuture<Void> readBarrier();

  /**
   * Transfers leadership and completes when the new leader is elected. A member whose node is
   * stopping refuses to take over.
   *
   * @param targetServerId the new leader, or empty for the most suitable follower
   * @return the new leader's server id
   */
  CompletableFuture<Integer> transferLeadership(OptionalInt targetServerId);

  /**
   * Changes one member and completes with the index of the new configuration once it is committed.
   * If the change is already in effect, completes with the index of the current one. Call this on
   * the leader.
   *
   * <p>Fails with {@link MembershipException} if the change is refused, and with {@link
   * RaftException} and reason UNKNOWN_OUTCOME if it was started but may not have been committed.
   *
   * @param expectedConfigurationIndex the {@link GroupStatus#configurationIndex} that the change is
   *     based on
   */
  CompletableFuture<Long> changeMembership(
      long expectedConfigurationIndex, MembershipChange change);

  /** Adds a learner; see {@link #changeMembership}. Promote it once it has caught up. */
  default CompletableFuture<Long> addMember(long expectedConfigurationIndex, ServerConfig server) {
    return changeMembership(
        expectedConfigurationIndex, new MembershipChange.AddLearner(server.asLearner()));
  }

  /** Makes a learner a voter; see {@link #changeMembership}. */
  default CompletableFuture<Long> promoteMember(long expectedConfigurationIndex, int serverId) {
    return changeMembership(expectedConfigurationIndex, new MembershipChange.Promote(serverId));
  }

  /** Removes a member; see {@link #changeMembership}. */
  default CompletableFuture<Long> removeMember(long expectedConfigurationIndex, int serverId) {
    return changeMembership(expectedConfigurationIndex, new MembershipChange.Remove(serverId));
  }

  /**
   * Takes a snapshot and completes with its index, or 0 if nothing was applied yet. It contains at
   * least everything that was applied on this member at the time of the call. If the newest
   * snapshot has that already, it is verified, and taken again only if it is damaged.
   */
  CompletableFuture<Long> snapshot();

  /**
   * Returns the current state machine, even while it is being restored after a start or a failure.
   * Do not keep the reference, since the object may be replaced.
   */
  StateMachine stateMachine();

  /**
   * Returns the state machine for reading; linearizable after a {@link #readBarrier}. Unlike in
   * {@link #read}, it may be closed during use.
   *
   * @throws RaftException with reason STOPPED while it is being restored; try another member
   */
  StateMachine restoredStateMachine();

  /**
   * Returns the status with 0 for all log indexes. Costs nothing, so it can be used for each
   * request.
   */
  GroupStatus outline();

  /** Returns a recent status; cheap. */
  GroupStatus status();

  /**
   * Returns how many committed entries this member has not applied, as far as it knows. A node's
   * members also count those that they have yet to receive; the default uses {@link #status}.
   */
  default long lagEntries() {
    GroupStatus status = status();
    return Math.max(0, status.commitIndex() - status.appliedIndex());
  }
}
