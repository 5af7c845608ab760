package io.multiraft.operator.cluster.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.cluster.Settings;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.cluster.model.NoRaftGroups;
import io.multiraft.operator.cluster.node.Drains;
import io.multiraft.operator.cluster.objects.NodeStatefulSet;
import io.multiraft.operator.cluster.objects.TemplateHash;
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

  /** Or the rolling change goes on, and breaks a pod that has members. */
  @Test
  void keepsAPodThatFailsWithATemplateWhichNoOtherHas() throws Exception {
    Pod failing = notReady("demo-3", "replicas: 4", "machine");
    Pod other = notReady("demo-0", "image: old", "machine");
    assertThat(advance(List.of(other, failing)).upToDate().orElseThrow().message())
        .contains("demo-3 stays until it is ready with the new pod template");
    assertThat(advance(List.of(other, failing)).replicas()).isEqualTo(4);

    assertThat(advance(List.of(other, notReady("demo-3", "image: bad", "machine"))).replicas())
        .as("the template was corrected")
        .isEqualTo(3);
    assertThat(advance(List.of(notReady("demo-0", "replicas: 4", "machine"), failing)).replicas())
        .as("a pod that stays has it, too")
        .isEqualTo(3);
    assertThat(advance(List.of(other, notReady("demo-3", "replicas: 4", null))).replicas())
        .as("there is no room for it")
        .isEqualTo(3);
  }

  private static Pod notReady(String name, String spec, String machine) {
    ClusterSettings settings = Settings.of(spec);
    StatefulSet set = TemplateHash.annotate(NodeStatefulSet.build(settings), settings, null);
    return new PodBuilder()
        .withNewMetadataLike(set.getSpec().getTemplate().getMetadata())
        .withName(name)
        .withUid(name)
        .endMetadata()
        .withNewSpec()
        .withNodeName(machine)
        .endSpec()
        .build();
  }

  private static void assertWaits(GroupDocument onDemo3, GroupDocument onDemo0) throws Exception {
    ScaleDownStep.Outcome outcome = advance(onDemo3, onDemo0);
    assertThat(outcome.replicas()).isEqualTo(4);
    assertThat(outcome.upToDate().orElseThrow().message())
        .contains("demo-3 is unreachable and has a member of ns/g");
  }

  private static ScaleDownStep.Outcome advance(GroupDocument onDemo3, GroupDocument onDemo0)
      throws Exception {
    return advance(List.of(), List.of(onDemo3), List.of(onDemo0));
  }

  private static ScaleDownStep.Outcome advance(List<Pod> pods) throws Exception {
    return advance(pods, List.of(), List.of());
  }

  private static ScaleDownStep.Outcome advance(
      List<Pod> pods, List<GroupDocument> onDemo3, List<GroupDocument> onDemo0) throws Exception {
    try (FakeApiServer api = new FakeApiServer((method, body) -> "{}")) {
      return new ScaleDownStep(
              new Drains(null, null, null), new NoRaftGroups(), new EventRecorder(api.client()))
          .advance(
              new ClusterKey("default", "demo"),
              CLUSTER,
              Settings.of("replicas: 4"),
              4,
              pods,
              List.of(
                  Views.synced(1, onDemo0),
                  Views.synced(2, List.of()),
                  Views.synced(3, List.of()),
                  Views.lost(4, onDemo3)));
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
