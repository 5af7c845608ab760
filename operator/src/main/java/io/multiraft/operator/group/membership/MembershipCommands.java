package io.multiraft.operator.group.membership;

import io.multiraft.operator.admin.AddGroupRequest;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.LogEnd;
import io.multiraft.operator.admin.MemberChange;
import io.multiraft.operator.admin.MemberDocument;
import io.multiraft.operator.group.calls.GroupChangeCalls;
import io.multiraft.operator.group.membership.MembershipPlanner.Step;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.GroupOwnership;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeView;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Carries out membership steps, each by a call to the leader or to the node concerned. Thread-safe.
 */
public final class MembershipCommands {
  private final AdminApi api;
  private final Function<ClusterKey, String> token;
  private final GroupChangeCalls calls;

  private final JoinRefusals refusals = new JoinRefusals();

  public MembershipCommands(
      AdminApi api, Function<ClusterKey, String> token, GroupChangeCalls calls) {
    this.api = api;
    this.token = token;
    this.calls = calls;
  }

  /** A call, the node that gets it, and its description for people. */
  private record Order(int nodeId, String what, Function<NodeView, CompletableFuture<?>> call) {}

  /**
   * Starts the step's call.
   *
   * @param leader the group as its leader shows it
   * @return when to look again if it could not be started
   */
  Optional<Duration> start(
      Step step, ClusterKey cluster, GroupDocument leader, List<NodeView> views) {
    return order(step, cluster, leader, views)
        .flatMap(
            order ->
                view(cluster, order.nodeId(), views)
                    .map(
                        to ->
                            calls.start(
                                cluster,
                                new GroupName(leader.namespace(), leader.name()),
                                to.podName() + " " + order.what(),
                                () -> order.call().apply(to))))
        .filter(wait -> !wait.isZero());
  }

  private Optional<Order> order(
      Step step, ClusterKey cluster, GroupDocument leader, List<NodeView> views) {
    String key = token.apply(cluster);
    int id = leader.groupId();
    String uid = leader.uid();
    long configuration = leader.configurationIndex();
    if (step instanceof Step.Join join) {
      return Optional.of(
          new Order(
              join.nodeId(), "creates a member", to -> join(leader, join.serverId(), to, key)));
    } else if (step instanceof Step.Clean clean) {
      return Optional.of(
          new Order(
              clean.nodeId(),
              "deletes the remains of member " + clean.serverId(),
              to ->
                  api.deleteReplica(
                      to.address(),
                      key,
                      id,
                      GroupOwnership.uidOnNode(to.group(id), leader),
                      clean.serverId())));
    } else if (step instanceof Step.Add add) {
      return view(cluster, add.nodeId(), views)
          .map(joiner -> MemberChange.add(uid, configuration, member(joiner, add.serverId())))
          .map(
              change ->
                  ofLeader(
                      leader,
                      "adds the member on",
                      add.nodeId(),
                      " as a learner",
                      cluster,
                      to -> api.changeMembers(to.address(), key, id, change)));
    } else if (step instanceof Step.Promote promote) {
      MemberChange change = MemberChange.promote(uid, configuration, promote.serverId());
      return Optional.of(
          ofLeader(
              leader,
              "promotes the learner on",
              promote.nodeId(),
              " to voter",
              cluster,
              to -> api.changeMembers(to.address(), key, id, change)));
    } else if (step instanceof Step.Transfer transfer) {
      return Optional.of(
          ofLeader(
              leader,
              "transfers leadership to",
              transfer.nodeId(),
              "",
              cluster,
              to -> api.transferLeader(to.address(), key, id, uid, transfer.serverId())));
    } else if (step instanceof Step.Remove remove) {
      return Optional.of(
          ofLeader(
              leader,
              "removes the member on",
              remove.nodeId(),
              "",
              cluster,
              to ->
                  api.removeMember(to.address(), key, id, remove.serverId(), uid, configuration)));
    } else if (step instanceof Step.Done
        || step instanceof Step.Wait
        || step instanceof Step.CatchUp
        || step instanceof Step.NoSpare) {
      return Optional.empty();
    }
    throw new IllegalArgumentException("no call for step " + step);
  }

  /**
   * Unsafe recovery: makes the survivor with the longest log the only member. Without a leader no
   * log grows, so a repeated call makes the same choice.
   *
   * @param survivors what is left of the group, as their nodes show it
   */
  Optional<Duration> recover(
      Map<String, GroupDocument> survivors, ClusterKey cluster, List<NodeView> views, String what) {
    String key = token.apply(cluster);
    GroupDocument any = survivors.values().iterator().next();
    Map<String, NodeView> nodes = new TreeMap<>();
    views.stream()
        .filter(view -> survivors.containsKey(view.podName()))
        .forEach(view -> nodes.put(view.podName(), view));
    Supplier<CompletableFuture<?>> call =
        () -> {
          Map<String, CompletableFuture<LogEnd>> ends = new TreeMap<>();
          nodes.forEach(
              (pod, node) -> ends.put(pod, api.logEnd(node.address(), key, any.groupId())));
          return CompletableFuture.allOf(ends.values().toArray(CompletableFuture[]::new))
              .thenCompose(
                  all -> {
                    String longest =
                        Collections.max(
                            ends.keySet(), Comparator.comparing(pod -> ends.get(pod).join()));
                    GroupDocument member = survivors.get(longest);
                    return api.recoverFrom(
                        nodes.get(longest).address(),
                        key,
                        any.groupId(),
                        any.uid(),
                        member.serverId(),
                        member.configurationIndex());
                  });
        };
    return Optional.of(calls.start(cluster, new GroupName(any.namespace(), any.name()), what, call))
        .filter(wait -> !wait.isZero());
  }

  private static Order ofLeader(
      GroupDocument leader,
      String verb,
      int nodeId,
      String rest,
      ClusterKey cluster,
      Function<NodeView, CompletableFuture<?>> call) {
    return new Order(
        leader.leaderNodeId(), verb + " " + Names.podName(cluster, nodeId) + rest, call);
  }

  private CompletableFuture<?> join(GroupDocument leader, int serverId, NodeView to, String key) {
    return api.putGroup(to.address(), key, AddGroupRequest.join(leader, serverId))
        .whenComplete(
            (done, failure) -> refusals.note(leader.uid(), to.podName(), serverId, failure));
  }

  /** What nodes refused. */
  JoinRefusals refusals() {
    return refusals;
  }

  private static Optional<NodeView> view(ClusterKey cluster, int nodeId, List<NodeView> views) {
    String pod = Names.podName(cluster, nodeId);
    return views.stream().filter(one -> one.podName().equals(pod)).findFirst();
  }

  private static MemberDocument member(NodeView node, int serverId) {
    NodeView.Identity identity = node.identity().orElseThrow();
    return new MemberDocument(
        serverId, identity.nodeId(), identity.incarnation(), identity.address(), null, null);
  }

  /** Forgets a deleted group. */
  void forget(GroupName group, String uid) {
    calls.forget(group);
    refusals.forget(uid);
  }
}
