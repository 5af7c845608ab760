package io.multiraft.node.embedded;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.RaftServer;
import io.multiraft.node.StateMachine;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.raft.MembershipChange;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The member of a group that runs on a node, for as long as the group exists there. Its futures
 * complete on the program's executor.
 */
final class CallbackRaftServer implements RaftServer {
  private final int groupId;
  private final GroupManager groups;
  private final Callbacks callbacks;

  CallbackRaftServer(int groupId, GroupManager groups, Callbacks callbacks) {
    this.groupId = groupId;
    this.groups = groups;
    this.callbacks = callbacks;
  }

  /** The node may replace the running member, for example when it recovers from a lost quorum. */
  RaftServer running() {
    return groups
        .byId(groupId)
        .orElseThrow(
            () ->
                new RaftException(
                    Reason.STOPPED, "group " + groupId + " is not running on this node"));
  }

  private <T> CompletableFuture<T> call(Function<RaftServer, CompletableFuture<T>> request) {
    RaftServer running;
    try {
      running = running();
    } catch (RaftException e) {
      return CompletableFuture.failedFuture(e);
    }
    return callbacks.completing(request.apply(running));
  }

  @Override
  public int groupId() {
    return groupId;
  }

  @Override
  public CompletableFuture<byte[]> append(byte[] command) {
    return call(server -> server.append(command));
  }

  @Override
  public boolean hasRoom() {
    return running().hasRoom();
  }

  @Override
  public CompletableFuture<List<byte[]>> appendBatch(List<byte[]> commands) {
    return call(server -> server.appendBatch(commands));
  }

  @Override
  public <T> CompletableFuture<T> read(Function<? super StateMachine, ? extends T> query) {
    return call(server -> server.read(query));
  }

  @Override
  public CompletableFuture<Void> readBarrier() {
    return call(RaftServer::readBarrier);
  }

  @Override
  public CompletableFuture<Integer> transferLeadership(OptionalInt targetServerId) {
    return call(server -> server.transferLeadership(targetServerId));
  }

  @Override
  public CompletableFuture<Long> changeMembership(
      long expectedConfigurationIndex, MembershipChange change) {
    return call(server -> server.changeMembership(expectedConfigurationIndex, change));
  }

  @Override
  public CompletableFuture<Long> snapshot() {
    return call(RaftServer::snapshot);
  }

  @Override
  public StateMachine stateMachine() {
    return running().stateMachine();
  }

  @Override
  public StateMachine restoredStateMachine() {
    return running().restoredStateMachine();
  }

  @Override
  public GroupStatus outline() {
    return running().outline();
  }

  /** Returns the status also of a member that has failed and does not run. */
  @Override
  public GroupStatus status() {
    return groups.status(groupId).orElseGet(() -> running().status());
  }

  @Override
  public long lagEntries() {
    return running().lagEntries();
  }

  @Override
  public String toString() {
    return "group " + groupId;
  }
}
