package io.multiraft.operator.group.orphan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.admin.AdminClient;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.NodeAddress;
import io.multiraft.operator.fake.FakeApiServer;
import io.multiraft.operator.fake.FakeFleet;
import io.multiraft.operator.fake.FakeNode;
import io.multiraft.operator.group.CachedGroups;
import io.multiraft.operator.group.calls.NodeCalls;
import io.multiraft.operator.group.membership.DesiredMembership;
import io.multiraft.operator.group.membership.MembershipStep;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.group.model.GroupMembers;
import io.multiraft.operator.group.model.ObservedReplica;
import io.multiraft.operator.group.placement.ReplicaCounts;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.observe.PodTarget;
import io.multiraft.operator.observe.Views;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Group 7 is kept without a RaftGroup. */
class RetainedMembersTest {
  private static final ClusterKey DEMO = new ClusterKey("default", "demo");

  private static RaftCluster cluster(String spec, String status) {
    return Serialization.unmarshal(
        "metadata: {namespace: default, name: demo}\nspec: %s\nstatus: %s".formatted(spec, status),
        RaftCluster.class);
  }

  /** Fails when it changes members. */
  static RetainedMembers withoutCommands(NodeObserver observer, GroupIndex index) {
    return new RetainedMembers(
        observer,
        index,
        new MembershipStep(
            observer, null, new ReplicaCounts(), null, null, name -> {}, System::nanoTime));
  }

  private static GroupDocument replica(int serverId) {
    return Serialization.unmarshal(
        """
        groupId: 7
        uid: "retained:u"
        serverId: %d
        role: %s
        state: RUNNING
        members:
        - {serverId: 1, nodeId: 1}
        - {serverId: 2, nodeId: 2, learner: true}
        - {serverId: 3, nodeId: 3, learner: true}
        """
            .formatted(serverId, serverId == 1 ? "LEADER" : "FOLLOWER"),
        GroupDocument.class);
  }

  @Test
  void learnersStay() {
    DesiredMembership kept = DesiredMembership.kept(DEMO, replica(1));
    assertThat(kept.voters()).isEqualTo(1);
    assertThat(kept.learners()).isEqualTo(2);
    List<NodeView> views =
        IntStream.rangeClosed(1, 3)
            .mapToObj(nodeId -> Views.synced(nodeId, List.of(replica(nodeId))))
            .toList();
    assertThat(
            RetainedMembers.isAtRest(
                cluster("{replicas: 3}", "{}"), ObservedReplica.of(views, 7), Set.of()))
        .isTrue();
  }

  /** Its node is to be left, which would give it a member elsewhere. */
  @Test
  void aGroupThatIsDiscardedGetsNoNewMember() throws Exception {
    RaftCluster cluster =
        cluster(
            "{replicas: 0, discardedGroups: [{groupId: 7, uid: u}]}", "{leavingNodes: [demo-0]}");
    GroupIndex index = new GroupIndex();
    index.open(new CachedGroups(List.of()), id -> Optional.of(cluster));
    ExecutorService executor = Executors.newCachedThreadPool();
    AdminClient client = new AdminClient(executor, new ObjectMapper(), () -> true);
    try (FakeFleet fleet = new FakeFleet("demo", "secret");
        NodeObserver observer = Views.observer(client, "secret");
        NodeCalls calls = new NodeCalls(client, (key, pod) -> Optional.empty(), name -> {});
        FakeApiServer api = new FakeApiServer((method, body) -> null)) {
      FakeNode node = fleet.start(0);
      node.plant(7, "retained:u", "default", "team-a", "Retain");
      observer.track(
          DEMO, List.of(new PodTarget("demo-0", new NodeAddress(node.host(), node.port()))));
      await().atMost(Duration.ofMinutes(1)).until(() -> hasLeader(observer));
      new OrphanedGroups(
              observer,
              calls,
              new FormerOwners(api.client(), observer, null, null, System::nanoTime),
              withoutCommands(observer, index),
              new FormerGroups(name -> {}),
              index,
              Duration.ZERO,
              System::nanoTime)
          .sweep(DEMO, true);
      assertThat(api.asked()).as("whether it has a RaftGroup").hasSize(1);
    } finally {
      executor.shutdownNow();
    }
  }

  private static boolean hasLeader(NodeObserver observer) {
    return GroupMembers.of(ObservedReplica.of(observer.views(DEMO), 7), "retained:u")
        .leader()
        .isPresent();
  }

  /** The failed member still has the uid of a group that is kept. */
  @Test
  void anAdoptedGroupIsLeftToItsRaftGroup() throws Exception {
    GroupIndex index = new GroupIndex();
    index.open(new CachedGroups(List.of()), id -> Optional.of(cluster("{replicas: 2}", "{}")));
    ExecutorService executor = Executors.newCachedThreadPool();
    try (FakeFleet fleet = new FakeFleet("demo", "secret");
        NodeObserver observer =
            Views.observer(new AdminClient(executor, new ObjectMapper(), () -> true), "secret")) {
      fleet.start(0).plant(7, "adopted", "default", "team-a", "Retain");
      fleet.start(1).plant(7, "retained:u", "default", "team-a", "Retain");
      fleet.node(1).fail(7);
      observer.track(
          DEMO,
          IntStream.range(0, 2)
              .mapToObj(
                  at ->
                      new PodTarget(
                          "demo-" + at,
                          new NodeAddress(fleet.node(at).host(), fleet.node(at).port())))
              .toList());
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> observer.views(DEMO).stream().allMatch(NodeView::isSynced));
      RetainedMembers members = withoutCommands(observer, index);
      assertThatCode(() -> members.moveMembers(DEMO, Set.of())).doesNotThrowAnyException();
    } finally {
      executor.shutdownNow();
    }
  }
}
