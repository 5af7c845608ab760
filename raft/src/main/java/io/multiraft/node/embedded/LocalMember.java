package io.multiraft.node.embedded;

import io.multiraft.Command;
import io.multiraft.Query;
import io.multiraft.RaftGroup;
import io.multiraft.node.GroupMember;
import io.multiraft.node.RaftMember;
import io.multiraft.node.RaftServer;
import io.multiraft.node.client.typed.Scheduler;
import io.multiraft.node.client.typed.TypedGroup;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.machine.LevelRaise;
import io.multiraft.node.machine.MemberChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The member of a group on this node. There is one object for each group. */
public final class LocalMember implements GroupMember {
  private final CallbackRaftServer server;
  private final MemberChannel channel;
  private final Scheduler scheduler;
  private final RaftGroup typed;
  private final Callbacks callbacks;
  private final Function<List<RaftMember>, CompletableFuture<Void>> setMembers;

  /**
   * @param groups of this node
   * @param nodeEnded whether this node is closed or has failed
   * @param callbacks completes all futures
   * @param setMembers changes the group's members
   */
  public LocalMember(
      int groupId,
      GroupManager groups,
      BooleanSupplier nodeEnded,
      Callbacks callbacks,
      Function<List<RaftMember>, CompletableFuture<Void>> setMembers) {
    this.server = new CallbackRaftServer(groupId, groups, callbacks);
    this.channel = new MemberChannel(groupId, server::running, nodeEnded);
    this.scheduler = Scheduler.on(callbacks);
    this.typed = new TypedGroup(channel, scheduler);
    this.callbacks = callbacks;
    this.setMembers = setMembers;
  }

  @Override
  public int groupId() {
    return server.groupId();
  }

  @Override
  public <A, R> CompletableFuture<R> write(Command<A, R> command, A argument) {
    return typed.write(command, argument);
  }

  @Override
  public <A, R> CompletableFuture<R> read(Query<A, R> query, A argument) {
    return typed.read(query, argument);
  }

  @Override
  public CompletableFuture<Void> ready() {
    return typed.ready();
  }

  @Override
  public RaftGroup exactlyOnce(Duration patience) {
    return typed.exactlyOnce(patience);
  }

  @Override
  public CompletableFuture<Void> raiseLevel(int level) {
    return LevelRaise.start(channel, scheduler, level);
  }

  @Override
  public RaftServer server() {
    return server;
  }

  @Override
  public CompletableFuture<Void> setMembers(List<RaftMember> members) {
    return callbacks.completing(setMembers.apply(members));
  }

  @Override
  public String toString() {
    return server.toString();
  }
}
