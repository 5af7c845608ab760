package io.multiraft.operator.group;

import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.group.model.GroupMembers;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.model.LostMembers;
import io.multiraft.operator.group.model.ObservedReplica;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import java.util.List;
import java.util.Optional;

/** The node that leads a group, and the group as that node shows it. */
record LeaderView(NodeView node, GroupDocument group) {
  /** Empty while no node that is known completely leads the group. */
  static Optional<LeaderView> find(NodeObserver observer, RaftGroup group, GroupPlan plan) {
    String uid = group.getMetadata().getUid();
    ClusterKey cluster = GroupPlan.cluster(group);
    List<NodeView> views = observer.views(cluster);
    return GroupMembers.of(
            ObservedReplica.of(views, plan.groupId()), uid, LostMembers.of(group).own())
        .leader()
        .flatMap(
            leader ->
                views.stream()
                    .filter(
                        node ->
                            node.podName().equals(Names.podName(cluster, leader.leaderNodeId())))
                    .map(node -> new LeaderView(node, leader))
                    .findFirst());
  }
}
