package io.multiraft.operator.group.orphan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.AdminClient;
import io.multiraft.operator.admin.NodeAddress;
import io.multiraft.operator.fake.FakeApiServer;
import io.multiraft.operator.fake.FakeFleet;
import io.multiraft.operator.fake.FakeNode;
import io.multiraft.operator.group.CachedGroups;
import io.multiraft.operator.group.id.GroupIdCheck;
import io.multiraft.operator.group.id.GroupIds;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.PodTarget;
import io.multiraft.operator.observe.Views;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node has something under group id 7 and cannot read any more whose it is. */
class NamelessGroupTest {
  private static final ClusterKey DEMO = new ClusterKey("default", "demo");
  private static final RaftCluster CLUSTER =
      Serialization.unmarshal(
          """
          metadata: {namespace: default, name: demo}
          spec: {replicas: 1}
          status: {groupIdHighWater: 100}
          """,
          RaftCluster.class);
  private static final RaftGroup GROUP =
      Serialization.unmarshal(
          """
          metadata: {namespace: default, name: team-a, uid: u, creationTimestamp: "2026-12-21T10:00:00Z"}
          spec: {clusterRef: {name: demo}}
          status: {groupId: 7}
          """,
          RaftGroup.class);

  private final FakeFleet fleet = new FakeFleet("demo", "secret");
  private final ExecutorService executor = Executors.newCachedThreadPool();
  private final ObjectMapper json = new ObjectMapper();
  private final GroupIndex index = new GroupIndex();
  private final NodeObserver observer =
      Views.observer(new AdminClient(executor, json, () -> true), "secret");

  @BeforeEach
  void start() throws Exception {
    FakeNode node = fleet.start(0);
    node.plant(7, "u", "default", "team-a", "Delete");
    node.damageCreation(7);
    observer.track(
        DEMO, List.of(new PodTarget("demo-0", new NodeAddress(node.host(), node.port()))));
    await().atMost(Duration.ofMinutes(1)).until(() -> observer.view(DEMO, "demo-0").isSynced());
  }

  @AfterEach
  void stop() {
    observer.close();
    fleet.close();
    executor.shutdownNow();
  }

  private void open(List<RaftGroup> groups) {
    index.open(new CachedGroups(groups), id -> Optional.of(CLUSTER));
  }

  private List<String> sweep() throws Exception {
    try (FakeApiServer api = new FakeApiServer((method, body) -> null)) {
      OrphanedGroups orphans =
          new OrphanedGroups(
              observer,
              null,
              new FormerOwners(api.client(), observer, null, null, System::nanoTime),
              RetainedMembersTest.withoutCommands(observer, index),
              new FormerGroups(name -> {}),
              index,
              Duration.ZERO,
              System::nanoTime);
      List<String> found = orphans.sweep(DEMO, true);
      assertThat(api.asked()).isEmpty();
      return found;
    }
  }

  @Test
  void reportsAndKeepsOrphans() throws Exception {
    open(List.of());
    assertThat(sweep())
        .containsExactly("a damaged group that is retained (id 7, uid unknown, on demo-0)");
  }

  @Test
  void leavesGroupsWithARaftGroupToIt() throws Exception {
    open(List.of(GROUP));
    assertThat(sweep()).isEmpty();
    assertThat(
            new GroupIdCheck(new GroupIds(null, 1), observer::views, index)
                .objection(GROUP, GroupPlan.of(GROUP).orElseThrow()))
        .isEmpty();
  }
}
