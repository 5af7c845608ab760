package io.multiraft.operator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.group.calls.NodeCalls;
import io.multiraft.operator.group.calls.RestoreCalls;
import io.multiraft.operator.group.model.GroupAssessment;
import io.multiraft.operator.group.model.MemberState;
import io.multiraft.operator.group.placement.ReplicaCounts;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.observe.Views;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The group began with server 1; server 2 has joined as a learner since. What the nodes show
 * changes during a reconcile, as it does when an operator has just started.
 */
class MemberPhaseTest {
  private static final String GROUP =
      """
      metadata: {namespace: default, name: team-a, uid: u}
      spec: {clusterRef: {name: demo}}
      status:
        groupId: 7
        bootstrapMembers: [{serverId: 1, nodeId: 1, incarnation: i1, address: a1, node: demo-0}]
        members: [{serverId: 1, node: demo-0}]
      """;

  private static final String REPLICA =
      """
      {"groupId": 7, "uid": "u", "state": "RUNNING", "serverId": %d, "role": "%s",
       "members": [{"serverId": 1, "nodeId": 1, "incarnation": "i1", "address": "a1"},
                   {"serverId": 2, "nodeId": 2, "incarnation": "i2", "address": "a2",
                    "learner": true}]}""";

  private final NodeObserver withoutNodes = Views.observer(null, "token");
  private final NodeCalls calls =
      new NodeCalls(null, (cluster, pod) -> Optional.empty(), group -> {});
  private final RestoreCalls restores =
      new RestoreCalls(null, null, null, group -> {}, System::nanoTime);

  @AfterEach
  void close() {
    calls.close();
    restores.close();
    withoutNodes.close();
  }

  @Test
  void firstMembersDoNotLookCurrentIfNodesAnswerMeanwhile() {
    GroupContext.Members members = observe(List.of(), answeringNodes());

    assertThat(members.voters())
        .extracting(GroupAssessment.Member::state)
        .containsExactly(new MemberState.Unreachable());
    assertThat(members.learners()).isEmpty();
  }

  @Test
  void membersAndTheirStatesAgreeIfNodesGoMeanwhile() {
    GroupContext.Members members = observe(answeringNodes(), List.of());

    assertThat(members.voters())
        .extracting(GroupAssessment.Member::state)
        .containsExactly(new MemberState.Present(replica(1, "LEADER")));
    assertThat(members.learners())
        .extracting(GroupAssessment.Member::state)
        .containsExactly(new MemberState.Present(replica(2, "FOLLOWER")));
  }

  private GroupContext.Members observe(List<NodeView> atFirst, List<NodeView> later) {
    AtomicReference<List<NodeView>> views = new AtomicReference<>(atFirst);
    MemberPhase phase =
        new MemberPhase(
            cluster -> views.getAndSet(later),
            new AdoptStep(withoutNodes, null, null),
            new FirstMembersStep(withoutNodes, calls, restores),
            null,
            null,
            new ReplicaCounts());
    RaftGroup group = Serialization.unmarshal(GROUP, RaftGroup.class);
    GroupContext context = new GroupContext(group, group, null);
    phase.observe(context);
    return context.members;
  }

  private static List<NodeView> answeringNodes() {
    return List.of(
        Views.synced(1, List.of(replica(1, "LEADER"))),
        Views.synced(2, List.of(replica(2, "FOLLOWER"))));
  }

  private static GroupDocument replica(int serverId, String role) {
    return Serialization.unmarshal(REPLICA.formatted(serverId, role), GroupDocument.class);
  }
}
