package io.multiraft.node.embedded;

import io.multiraft.node.RaftMember;
import io.multiraft.node.RaftServer;
import io.multiraft.node.client.GroupReport;
import io.multiraft.node.client.typed.Scheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.BiFunction;

/** The updates of members that this node makes, one for each group at most. Thread-safe. */
public final class MembershipUpdates {
  private final BiFunction<String, Integer, CompletableFuture<GroupReport>> ask;
  private final Scheduler scheduler;
  private final Map<Integer, MembershipUpdate> updates = new HashMap<>();

  /**
   * @param ask asks the node at an endpoint for its report on a group
   */
  public MembershipUpdates(BiFunction<String, Integer, CompletableFuture<GroupReport>> ask) {
    // Names the pool: with two processors, Java 17 would else start a thread for each retry.
    this(ask, Scheduler.on(ForkJoinPool.commonPool()));
  }

  MembershipUpdates(
      BiFunction<String, Integer, CompletableFuture<GroupReport>> ask, Scheduler scheduler) {
    this.ask = ask;
    this.scheduler = scheduler;
  }

  /**
   * Starts an update, which replaces one to other members. A second call for the same members joins
   * the first.
   *
   * @throws IllegalArgumentException if no group can have these members
   */
  public CompletableFuture<Void> start(RaftServer server, List<RaftMember> wanted) {
    WantedMembers.check(wanted);
    int groupId = server.groupId();
    MembershipUpdate update;
    MembershipUpdate before;
    synchronized (this) {
      before = updates.get(groupId);
      if (before != null && before.isUnderWayTo(wanted)) {
        return before.result().copy();
      }
      update =
          new MembershipUpdate(server, wanted, endpoint -> ask.apply(endpoint, groupId), scheduler);
      updates.put(groupId, update);
    }
    if (before != null) {
      before.result().cancel(false);
    }
    update.result().whenComplete((done, failure) -> forget(groupId, update));
    update.start();
    return update.result().copy();
  }

  private synchronized void forget(int groupId, MembershipUpdate update) {
    updates.remove(groupId, update);
  }
}
