package io.multiraft.operator.group.orphan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.admin.AdminClient;
import io.multiraft.operator.admin.NodeAddress;
import io.multiraft.operator.cluster.model.Topology;
import io.multiraft.operator.fake.FakeFleet;
import io.multiraft.operator.fake.FakeNode;
import io.multiraft.operator.group.CachedGroups;
import io.multiraft.operator.group.calls.GroupChangeCalls;
import io.multiraft.operator.group.membership.DesiredMembership;
import io.multiraft.operator.group.membership.MemberBalancer;
import io.multiraft.operator.group.membership.MembershipCommands;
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
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three nodes that have nothing but group 7, which is kept without a RaftGroup. */
class RetainedOnlyNodesTest {
  private static final ClusterKey DEMO = new ClusterKey("default", "demo");
  private static final Duration REPLACE_AFTER = Duration.ofMinutes(10);
  private static final RaftCluster CLUSTER =
      Serialization.unmarshal(
          "metadata: {namespace: default, name: demo}\nspec: {replaceAfterSeconds: 600}",
          RaftCluster.class);

  private final AtomicLong nanos = new AtomicLong();
  private final ExecutorService executor = Executors.newCachedThreadPool();
  private final AdminClient client = new AdminClient(executor, new ObjectMapper(), () -> true);
  private final FakeFleet fleet = new FakeFleet("demo", "secret");
  private final NodeObserver observer = Views.observer(client, "secret");
  private final GroupIndex index = new GroupIndex();
  private final Topology topology = new Topology(cluster -> {});
  private final ReplicaCounts counts = new ReplicaCounts();
  private final MembershipStep step =
      new MembershipStep(
          observer,
          new MembershipCommands(
              client, key -> "secret", new GroupChangeCalls(name -> {}, nanos::get)),
          counts,
          topology,
          new MemberBalancer(index, topology, name -> {}, nanos::get),
          name -> {},
          nanos::get);

  @BeforeEach
  void start() throws IOException {
    index.open(new CachedGroups(List.of()), id -> Optional.of(CLUSTER));
    List<FakeNode> nodes = List.of(fleet.start(0), fleet.start(1), fleet.start(2));
    nodes.forEach(node -> node.plant(7, "retained:u", "default", "team-a", "Retain", nodes));
    sweepWithPods(3);
  }

  @AfterEach
  void stop() {
    observer.close();
    fleet.close();
    executor.shutdownNow();
  }

  @Test
  void anOutageDoesNotCountFromAnEarlierOne() {
    sweepWithPods(2);
    sweepWithPods(3);
    nanos.addAndGet(REPLACE_AFTER.toNanos());
    sweepWithPods(2);
    assertThat(reasons()).isEmpty();
    nanos.addAndGet(REPLACE_AFTER.toNanos());
    sweepWithPods(2);
    assertThat(reasons()).contains(Reason.NO_SPARE_NODE);
  }

  @Test
  void retainedMembersCountAsLoad() {
    counts.put(DEMO, "other", List.of(1));
    assertThat(load()).containsExactly(2, 1, 1);
    sweepWithPods(2);
    assertThat(load()).containsExactly(2, 1, 0);
    step.forget(DEMO);
    assertThat(load()).containsExactly(1, 0, 0);
  }

  private void sweepWithPods(int pods) {
    observer.track(DEMO, IntStream.range(0, pods).mapToObj(this::pod).toList());
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> observer.views(DEMO).stream().allMatch(NodeView::isSynced));
    new RetainedMembers(observer, index, step).moveMembers(DEMO, Set.of());
  }

  private PodTarget pod(int ordinal) {
    FakeNode node = fleet.node(ordinal);
    return new PodTarget("demo-" + ordinal, new NodeAddress(node.host(), node.port()));
  }

  private List<Reason> reasons() {
    GroupMembers members =
        GroupMembers.of(ObservedReplica.of(observer.views(DEMO), 7), "retained:u");
    DesiredMembership kept = DesiredMembership.kept(DEMO, members.leader().orElseThrow());
    return step.advance(kept, CLUSTER, members).findings().stream().map(Finding::reason).toList();
  }

  private List<Integer> load() {
    return IntStream.rangeClosed(1, 3).mapToObj(nodeId -> counts.replicas(DEMO, nodeId)).toList();
  }
}
