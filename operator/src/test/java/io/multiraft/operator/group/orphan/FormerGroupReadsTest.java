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
import io.multiraft.operator.group.calls.OwnerCalls;
import io.multiraft.operator.group.deletion.DeletedGroups;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.PodTarget;
import io.multiraft.operator.observe.Views;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How often the API server is asked whether former groups are without a RaftGroup after all. */
class FormerGroupReadsTest {
  private static final ClusterKey DEMO = new ClusterKey("default", "demo");
  private static final RaftCluster CLUSTER =
      Serialization.unmarshal(
          "metadata: {namespace: default, name: demo}\nspec: {replicas: 3}", RaftCluster.class);
  private static final int MORE_THAN_A_SWEEP_READS = 201;

  private final FakeFleet fleet = new FakeFleet("demo", "secret");
  private final ExecutorService executor = Executors.newCachedThreadPool();
  private final AdminClient client = new AdminClient(executor, new ObjectMapper(), () -> true);
  private final NodeObserver observer = Views.observer(client, "secret");
  private final OwnerCalls owners = new OwnerCalls(client, cluster -> "secret", name -> {});
  private final DeletedGroups deleted =
      new DeletedGroups(client, cluster -> "secret", cluster -> {}, System::nanoTime);

  private void observe() {
    List<PodTarget> targets = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      FakeNode node = fleet.node(i);
      targets.add(new PodTarget("demo-" + i, new NodeAddress(node.host(), node.port())));
    }
    observer.track(DEMO, targets);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> observer.views(DEMO).stream().allMatch(view -> view.isSynced()));
  }

  @AfterEach
  void stop() {
    observer.close();
    fleet.close();
    executor.shutdownNow();
  }

  @Test
  void readsTheFormerGroupOfTheSameNameOnce() throws Exception {
    for (int i = 0; i < 3; i++) {
      fleet.start(i).plant(7, "former", "default", "team-a", "Delete");
    }
    observe();
    RaftGroup group =
        Serialization.unmarshal(
            "metadata: {namespace: default, name: team-a, uid: new}\nspec: {clusterRef: {name: demo}}",
            RaftGroup.class);
    try (FakeApiServer api = new FakeApiServer((method, body) -> Serialization.asJson(group))) {
      FormerOwners former =
          new FormerOwners(api.client(), observer, owners, deleted, System::nanoTime);
      assertThat(former.mustWait(group)).isTrue();
      await().atMost(Duration.ofMinutes(1)).until(() -> !former.mustWait(group));
      assertThat(api.asked()).hasSize(1);
    }
  }

  @Test
  void groupsOfNamespacesThatAreNotLookedAfterDoNotHoldUpTheOthers() throws Exception {
    FakeNode node = fleet.start(0);
    fleet.start(1);
    fleet.start(2);
    for (int id = 1; id <= MORE_THAN_A_SWEEP_READS; id++) {
      node.plant(id, "u" + id, "elsewhere", "g-" + id, "Delete");
    }
    node.plant(MORE_THAN_A_SWEEP_READS + 1, "own", "default", "team-a", "Delete");
    observe();
    GroupIndex index = new GroupIndex();
    index.open(new CachedGroups(List.of()), id -> Optional.of(CLUSTER));
    try (FakeApiServer api =
        FakeApiServer.with(
            address -> address.contains("/elsewhere/") ? FakeApiServer.FORBIDDEN : null)) {
      OrphanedGroups orphans =
          new OrphanedGroups(
              observer,
              null,
              new FormerOwners(api.client(), observer, owners, deleted, System::nanoTime),
              RetainedMembersTest.withoutCommands(observer, index),
              new FormerGroups(name -> {}),
              index,
              Duration.ofHours(1),
              System::nanoTime);
      orphans.sweep(DEMO, true);
      assertThat(api.asked()).as("one for each namespace").hasSize(2);
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> node.owners().get(MORE_THAN_A_SWEEP_READS + 1).equals("retained:orphaned:own"));
    }
  }
}
