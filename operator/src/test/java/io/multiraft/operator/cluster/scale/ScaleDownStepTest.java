package io.multiraft.operator.cluster.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.cluster.Settings;
import io.multiraft.operator.cluster.model.NoRaftGroups;
import io.multiraft.operator.fake.FakeApiServer;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.Views;
import io.multiraft.operator.status.EventRecorder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** From four nodes to three, after demo-3 (node 4) died while the operator watched it. */
class ScaleDownStepTest {
  private static final RaftCluster CLUSTER =
      Serialization.unmarshal(
          """
          apiVersion: multiraft.io/v1alpha1
          kind: RaftCluster
          metadata: {namespace: default, name: demo, uid: u}
          spec: {replicas: 3, discardedGroups: [{groupId: 9, uid: u9}]}
          status: {leavingNodes: [demo-3]}
          """,
          RaftCluster.class);

  @Test
  void removesADeadNodeWhoseMembersWereReplaced() throws Exception {
    GroupDocument last = group(7, "u7", "FOLLOWER", 1, 1, 2, 4);
    assertThat(advance(last, group(7, "u7", "LEADER", 9, 1, 2, 3)).replicas()).isEqualTo(3);
    assertThat(advance(last, group(7, "retained:u7", "LEADER", 9, 1, 2, 3)).replicas())
        .isEqualTo(3);
  }

  @Test
  void removesADeadNodeWhoseGroupWasAdoptedAndRepaired() throws Exception {
    GroupDocument last = group(7, "retained:u7", "LEADER", 1, 1, 2, 3, 4, 5);
    assertThat(advance(last, group(7, "u8", "LEADER", 9, 1, 2, 3)).replicas()).isEqualTo(3);
  }

  @Test
  void doesNotWaitForAGroupThatIsDiscarded() throws Exception {
    GroupDocument last = group(9, "retained:u9", "LEADER", 1, 1, 2, 3, 4, 5);
    assertThat(advance(last, group(8, "u8", "LEADER", 9, 1)).replicas()).isEqualTo(3);
  }

  @Test
  void waitsWhileTheLeaderListsAMemberOnTheDeadNode() throws Exception {
    assertWaits(group(7, "u7", "FOLLOWER", 1, 1, 2, 4), group(7, "u7", "LEADER", 5, 1, 2, 3, 4));
  }

  @Test
  void waitsForAGroupThatOnlyTheDeadNodeHas() throws Exception {
    GroupDocument last = group(7, "retained:u7", "LEADER", 1, 4);
    assertWaits(last, group(8, "retained:u8", "LEADER", 9, 1));
    assertWaits(last, group(7, "another", "LEADER", 9, 1));
  }

  @Test
  void waitsWhenAnotherNodeShowsAnOlderConfigurationOrDoesNotLead() throws Exception {
    GroupDocument last = group(7, "retained:u7", "LEADER", 5, 4);
    assertWaits(last, group(7, "retained:u7", "LEADER", 1, 1));
    assertWaits(last, group(7, "retained:u7", "FOLLOWER", 9, 1, 2, 3));
  }

  private static void assertWaits(GroupDocument onDemo3, GroupDocument onDemo0) throws Exception {
    ScaleDownStep.Outcome outcome = advance(onDemo3, onDemo0);
    assertThat(outcome.replicas()).isEqualTo(4);
    assertThat(outcome.upToDate().orElseThrow().message())
        .contains("demo-3 is unreachable and has a member of ns/g");
  }

  private static ScaleDownStep.Outcome advance(GroupDocument onDemo3, GroupDocument onDemo0)
      throws Exception {
    try (FakeApiServer api = new FakeApiServer((method, body) -> "{}")) {
      return new ScaleDownStep(null, new NoRaftGroups(), new EventRecorder(api.client()))
          .advance(
              new ClusterKey("default", "demo"),
              CLUSTER,
              Settings.of("replicas: 4"),
              4,
              List.of(),
              List.of(
                  Views.synced(1, List.of(onDemo0)),
                  Views.synced(2, List.of()),
                  Views.synced(3, List.of()),
                  Views.lost(4, List.of(onDemo3))));
    }
  }

  private static GroupDocument group(
      int groupId, String uid, String role, int configurationIndex, int... nodeIds) {
    String members =
        IntStream.of(nodeIds)
            .mapToObj(id -> "{serverId: %d, nodeId: %d}".formatted(id, id))
            .collect(Collectors.joining(", "));
    return Serialization.unmarshal(
        """
        ---
        {groupId: %d, uid: '%s', namespace: ns, name: g, state: RUNNING, role: %s,
         configurationIndex: %d, members: [%s]}
        """
            .formatted(groupId, uid, role, configurationIndex, members),
        GroupDocument.class);
  }
}
