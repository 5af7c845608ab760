package io.multiraft.operator.group.calls;

import io.multiraft.operator.admin.AddGroupRequest;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.observe.ClusterKey;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Adds groups to nodes and removes them, with one {@link NodeQueue} for each node. Callers never
 * wait: the answer triggers another reconcile of the group. Thread-safe.
 */
public final class NodeCalls implements AutoCloseable {
  private record Node(ClusterKey cluster, String podName) {}

  private final AdminApi api;
  private final BiFunction<ClusterKey, String, Optional<NodeQueue.Access>> access;
  private final Consumer<GroupName> onAnswer;
  private final Map<Node, NodeQueue> queues = new HashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("node-calls", true));

  /**
   * @param access where a pod's node answers, asked before each call
   * @param onAnswer called when a call about the group got its final answer
   */
  public NodeCalls(
      AdminApi api,
      BiFunction<ClusterKey, String, Optional<NodeQueue.Access>> access,
      Consumer<GroupName> onAnswer) {
    this.api = api;
    this.access = access;
    this.onAnswer = onAnswer;
  }

  public void add(ClusterKey cluster, String podName, AddGroupRequest request) {
    queue(cluster, podName).add(request);
  }

  public void remove(ClusterKey cluster, String podName, int groupId, GroupName group, String uid) {
    queue(cluster, podName).remove(groupId, group, uid);
  }

  public Optional<NodeQueue.Answer> additionAnswer(
      ClusterKey cluster, String podName, int groupId) {
    return queue(cluster, podName).additionAnswer(groupId);
  }

  public Optional<NodeQueue.Answer> removalAnswer(ClusterKey cluster, String podName, int groupId) {
    return queue(cluster, podName).removalAnswer(groupId);
  }

  public void forget(ClusterKey cluster, int groupId) {
    queues(cluster).forEach(queue -> queue.forget(groupId));
  }

  /**
   * The cluster is gone: nobody answers there any more, and what was refused may be taken again.
   */
  public synchronized void forget(ClusterKey cluster) {
    queues(cluster).forEach(NodeQueue::forgetAll);
    queues.keySet().removeIf(node -> node.cluster().equals(cluster));
  }

  /** The cluster's nodes may be reachable again: whatever waits is sent now. */
  public void resume(ClusterKey cluster) {
    queues(cluster).forEach(NodeQueue::resume);
  }

  private synchronized List<NodeQueue> queues(ClusterKey cluster) {
    return queues.entrySet().stream()
        .filter(entry -> entry.getKey().cluster().equals(cluster))
        .map(Map.Entry::getValue)
        .toList();
  }

  private synchronized NodeQueue queue(ClusterKey cluster, String podName) {
    return queues.computeIfAbsent(
        new Node(cluster, podName),
        key ->
            new NodeQueue(
                cluster, podName, api, () -> access.apply(cluster, podName), timer, onAnswer));
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
