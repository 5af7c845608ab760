package io.multiraft.operator.cluster.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftClusterStatus;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.cluster.model.NoRaftGroups;
import io.multiraft.operator.cluster.model.Nodes;
import io.multiraft.operator.cluster.model.Quorums;
import io.multiraft.operator.fake.FakeApiServer;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeView.Contact;
import io.multiraft.operator.observe.Views;
import io.multiraft.operator.status.EventRecorder;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LostVolumeStepTest {
  private static final ClusterKey DEMO = new ClusterKey("default", "demo");
  private static final RaftCluster CLUSTER =
      Serialization.unmarshal(
          """
          apiVersion: multiraft.io/v1alpha1
          kind: RaftCluster
          metadata: {namespace: default, name: demo, uid: u}
          spec: {replicas: 4, storage: {lostVolumePolicy: Replace}}
          """,
          RaftCluster.class);
  private static final PersistentVolumeClaimList CLAIMS =
      Serialization.unmarshal(
          """
          apiVersion: v1
          kind: PersistentVolumeClaimList
          items:
          - {metadata: {namespace: default, name: data-demo-0, uid: c0}, spec: {volumeName: pv-0}}
          - {metadata: {namespace: default, name: data-demo-1, uid: c1}, spec: {volumeName: pv-1}}
          """,
          PersistentVolumeClaimList.class);

  private final Set<String> refused = new HashSet<>();

  /** The group {@code ns/g1} has its only member on node 1. */
  private static final class OneAlone extends NoRaftGroups {
    @Override
    public List<String> withMemberOn(ClusterKey cluster, int nodeId) {
      return nodeId == 1 ? List.of("ns/g1 with id 1") : List.of();
    }
  }

  private static Pod ending(String name) {
    return Serialization.unmarshal(
        """
        apiVersion: v1
        kind: Pod
        metadata: {namespace: default, name: %s, uid: of-%s, deletionTimestamp: "2026-12-17T10:00:00Z"}
        spec: {nodeName: gone}
        """
            .formatted(name, name),
        Pod.class);
  }

  @Test
  void aNodeThatHasToWaitForSomebodyDoesNotHoldUpTheOthers() throws Exception {
    Quorums quorums =
        Nodes.of(4).group(2, 3, 4, 2).contact(1, Contact.LOST).contact(2, Contact.LOST).quorums();
    try (FakeApiServer api = new FakeApiServer((method, body) -> Serialization.asJson(CLAIMS))) {
      LostVolumeStep.Outcome outcome =
          lookTwice(
              api,
              CLUSTER,
              List.of("demo-0", "demo-1", "demo-2", "demo-3"),
              List.of(ending("demo-0"), ending("demo-1")),
              quorums);
      assertThat(api.asked().stream().filter(one -> one.startsWith("DELETE")))
          .satisfiesExactly(
              claim -> assertThat(claim).contains("data-demo-1"),
              pod -> assertThat(pod).contains("pods/demo-1"));
      assertThat(outcome.needsSomebody()).isTrue();
      assertThat(outcome.healthy().orElseThrow().message())
          .containsSubsequence(
              "demo-0 cannot run", "ns/g1", "demo-1 cannot run", "restarts with an empty");
    }
  }

  @Test
  void keepsTheOnlyCopyOfARetainedGroupWhenAnotherOfItsNameIsServed() throws Exception {
    RaftCluster cluster = Serialization.clone(CLUSTER);
    cluster.setStatus(
        Serialization.unmarshal(
            """
            retainedGroups:
            - {groupId: 7, uid: u7, namespace: ns, name: twice}
            - {groupId: 8, uid: u8, namespace: ns, name: twice}
            """,
            RaftClusterStatus.class));
    assertThat(whyDemo1IsKept(cluster, leader(8, "retained:u8", "{serverId: 1, nodeId: 1}")))
        .contains("ns/twice (retained) with id 7")
        .doesNotContain("id 8");
  }

  /** The former group of a name is not marked as retained at once. */
  @Test
  void keepsAVolumeThatAGroupNeedsWhenAFormerOneOfItsNameIsServed() throws Exception {
    assertThat(
            whyDemo1IsKept(
                CLUSTER,
                leader(7, "u7", "{serverId: 1, nodeId: 1}"),
                leader(8, "u8", "{serverId: 1, nodeId: 1}, {serverId: 2, nodeId: 2}")))
        .contains("ns/twice with id 8")
        .doesNotContain("id 7");
  }

  /** The only voter elects itself on an old copy of its disk, too. */
  @Test
  void keepsTheVolumeOfALearnerWhoseVoterHasAnOldDisk() throws Exception {
    refused.add("demo-0");
    assertThat(
            whyDemo1IsKept(
                CLUSTER,
                leader(
                    8, "u8", "{serverId: 1, nodeId: 1}, {serverId: 2, nodeId: 2, learner: true}")))
        .contains("ns/twice with id 8");
  }

  private static GroupDocument leader(int groupId, String uid, String members) {
    return Serialization.unmarshal(
        """
        ---
        {groupId: %d, uid: '%s', namespace: ns, name: twice, state: RUNNING, role: LEADER,
         serverId: 1, leaderServerId: 1, leaderNodeId: 1, caughtUp: true, members: [%s]}
        """
            .formatted(groupId, uid, members),
        GroupDocument.class);
  }

  /** Asserts that nothing is deleted although demo-1 is lost, and returns the message. */
  private String whyDemo1IsKept(RaftCluster cluster, GroupDocument... onDemo0) throws Exception {
    Quorums quorums =
        new Quorums(
            List.of(Views.synced(1, List.of(onDemo0)).snapshot(), Views.lost(2).snapshot()),
            refused);
    try (FakeApiServer api = new FakeApiServer((method, body) -> Serialization.asJson(CLAIMS))) {
      LostVolumeStep.Outcome outcome =
          lookTwice(api, cluster, List.of("demo-0", "demo-1"), List.of(ending("demo-1")), quorums);
      assertThat(api.asked()).noneMatch(one -> one.startsWith("DELETE"));
      return outcome.healthy().orElseThrow().message();
    }
  }

  /** Returns the outcome of the second look, an hour after the first. */
  private LostVolumeStep.Outcome lookTwice(
      FakeApiServer api,
      RaftCluster cluster,
      List<String> expected,
      List<Pod> pods,
      Quorums quorums) {
    AtomicLong now = new AtomicLong();
    LostVolumeStep step =
        new LostVolumeStep(api.client(), new OneAlone(), new EventRecorder(api.client()), now::get);
    step.replaceLost(DEMO, cluster, expected, pods, CLAIMS.getItems(), quorums);
    now.addAndGet(Duration.ofHours(1).toNanos());
    return step.replaceLost(DEMO, cluster, expected, pods, CLAIMS.getItems(), quorums);
  }
}
