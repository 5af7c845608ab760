package io.multiraft.operator.group.placement;

import io.multiraft.operator.observe.ClusterKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/**
 * Counts the members planned on each node. A plan counts from the moment it is made, before nodes
 * or the informer's cache show it. Members of groups that are kept without a RaftGroup count too.
 */
public final class ReplicaCounts {
  private record Planned(ClusterKey cluster, List<Integer> nodeIds) {}

  private final Map<String, Planned> byGroupUid = new HashMap<>();
  private final Map<ClusterKey, Map<Integer, Integer>> counts = new HashMap<>();
  private final Map<ClusterKey, Map<Integer, Integer>> retained = new HashMap<>();

  /** Sets the nodes of a group's members. */
  public synchronized void put(ClusterKey cluster, String groupUid, List<Integer> nodeIds) {
    Planned planned = new Planned(cluster, List.copyOf(nodeIds));
    Planned before = byGroupUid.put(groupUid, planned);
    if (planned.equals(before)) {
      return;
    }
    add(before, -1);
    add(planned, 1);
  }

  /** Sets how many members of groups without a RaftGroup each node has, by node id. */
  public synchronized void setRetained(ClusterKey cluster, Map<Integer, Integer> members) {
    if (members.isEmpty()) {
      retained.remove(cluster);
    } else {
      retained.put(cluster, Map.copyOf(members));
    }
  }

  /**
   * Chooses nodes by the counts of this moment, and counts what was chosen before anybody else
   * chooses: groups that are planned at the same time do not all take the same nodes.
   *
   * @param choice given how many members a node has, without this group's
   */
  public synchronized Placement.Plan place(
      ClusterKey cluster, String groupUid, Function<IntUnaryOperator, Placement.Plan> choice) {
    remove(groupUid);
    Placement.Plan plan = choice.apply(nodeId -> replicas(cluster, nodeId));
    if (plan instanceof Placement.Plan.Placed placed) {
      put(cluster, groupUid, placed.members().stream().map(Placement.Member::nodeId).toList());
    }
    return plan;
  }

  public synchronized void remove(String groupUid) {
    add(byGroupUid.remove(groupUid), -1);
  }

  public synchronized int replicas(ClusterKey cluster, int nodeId) {
    return counts.getOrDefault(cluster, Map.of()).getOrDefault(nodeId, 0)
        + retained.getOrDefault(cluster, Map.of()).getOrDefault(nodeId, 0);
  }

  private void add(Planned planned, int change) {
    if (planned != null) {
      Map<Integer, Integer> cluster =
          counts.computeIfAbsent(planned.cluster(), key -> new HashMap<>());
      planned.nodeIds().forEach(nodeId -> cluster.merge(nodeId, change, Integer::sum));
    }
  }
}
