package io.multiraft.operator.group.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.MemberDocument;
import io.multiraft.operator.admin.ProgressDocument;
import io.multiraft.operator.cluster.model.Topology;
import io.multiraft.operator.group.CachedGroups;
import io.multiraft.operator.group.id.GroupIdCheck;
import io.multiraft.operator.group.id.GroupIds;
import io.multiraft.operator.group.membership.MemberBalancer;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.observe.Views;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three nodes, of which node 3 has restarted and leads nothing. */
class LeaderBalanceStepTest {
  private static final RaftCluster DEMO =
      Serialization.unmarshal(
          "metadata: {namespace: default, name: demo}\nspec: {replicas: 3}", RaftCluster.class);
  private static final List<Integer> NODES = List.of(1, 2, 3);
  private static final List<MemberDocument> MEMBERS =
      NODES.stream().map(id -> new MemberDocument(id, id, "i" + id, "a", false, 1)).toList();
  private static final List<ProgressDocument> CAUGHT_UP =
      NODES.stream().map(id -> new ProgressDocument(id, true, true)).toList();

  private final List<RaftGroup> groups = new ArrayList<>();
  private final List<NodeView> views =
      NODES.stream().map(id -> Views.synced(id, List.of())).toList();

  /** The new leaders that were asked for, by group id. */
  private final Map<Integer, Integer> transfers = new HashMap<>();

  private long nanos;
  private final LeaderBalanceStep step = step();

  private LeaderBalanceStep step() {
    AdminApi api =
        (AdminApi)
            Proxy.newProxyInstance(
                AdminApi.class.getClassLoader(),
                new Class<?>[] {AdminApi.class},
                (proxy, method, arguments) -> {
                  transfers.put((Integer) arguments[2], (Integer) arguments[4]);
                  return CompletableFuture.completedFuture(null);
                });
    GroupIds.Store marks =
        new GroupIds.Store() {
          @Override
          public Optional<GroupIds.Mark> read(ClusterKey key) {
            return Optional.of(new GroupIds.Mark("u", "1", 100_000));
          }

          @Override
          public boolean raise(ClusterKey key, GroupIds.Mark read, long newHighWater) {
            throw new AssertionError("no ids are given out here");
          }
        };
    GroupIndex index = new GroupIndex();
    index.open(new CachedGroups(groups), id -> Optional.of(DEMO));
    return new LeaderBalanceStep(
        api,
        key -> views,
        key -> "token",
        index,
        new RaftGroupsOnNodes(
            index, new GroupIdCheck(new GroupIds(marks, 1), key -> views, index), null),
        new MemberBalancer(index, new Topology(cluster -> {}), name -> {}, () -> nanos),
        Duration.ofSeconds(30),
        () -> nanos);
  }

  private void addGroups(int count) {
    for (int i = 0; i < count; i++) {
      addGroup("members: [{serverId: 1, node: demo-0}]");
    }
  }

  private void addBootstrappingGroup() {
    addGroup("bootstrapMembers: [{serverId: 1, nodeId: 1, incarnation: i1, address: a}]");
  }

  private void addGroup(String status) {
    int id = groups.size() + 1;
    groups.add(
        Serialization.unmarshal(
            """
        metadata: {namespace: default, name: g%1$d, uid: u%1$d, creationTimestamp: "2026-01-01T00:00:00Z"}
        spec: {clusterRef: {name: demo}}
        status: {groupId: %1$d, %2$s}
        """
                .formatted(id, status),
            RaftGroup.class));
    show(id, 1 + id % 2, 1);
  }

  private void show(int id, int leader, int term) {
    for (int node : NODES) {
      Views.show(
          views.get(node - 1),
          new GroupDocument(
              id,
              "u" + id,
              "g" + id,
              "default",
              "Delete",
              "RUNNING",
              node,
              node == leader ? "LEADER" : "FOLLOWER",
              term,
              leader,
              leader,
              true,
              1,
              3,
              MEMBERS,
              CAUGHT_UP,
              null,
              null,
              null,
              null,
              null));
    }
  }

  /** One a second; the nodes show all earlier transfers. */
  private void rounds(int count) {
    for (int i = 0; i < count; i++) {
      transfers.forEach((id, leader) -> show(id, leader, 2));
      step.balance(DEMO, true);
      nanos += Duration.ofSeconds(1).toNanos();
    }
  }

  @ParameterizedTest
  @CsvSource({"30, 4", "1000, 10", "3400, 32"})
  void batchGrowsWithTheNumberOfGroups(int count, int batch) {
    addGroups(count);
    rounds(30);
    assertThat(transfers).as("not calm for long enough").isEmpty();
    rounds(1);
    assertThat(transfers).hasSize(batch);
    step.balance(DEMO, true);
    assertThat(transfers).as("the nodes do not show the first batch yet").hasSize(batch);
    rounds(1);
    assertThat(transfers).hasSize(2 * batch);
  }

  @Test
  void newGroupsPostponeBalancingForALimitedTime() {
    addBootstrappingGroup();
    addGroups(29);
    rounds(140);
    assertThat(transfers).isEmpty();
    rounds(20);
    assertThat(transfers).hasSize(10).doesNotContainKey(1);

    addGroups(30);
    rounds(120);
    assertThat(transfers).as("postponed again after balancing has finished").hasSize(10);
    rounds(40);
    assertThat(transfers).hasSize(20);
  }

  @Test
  void balancesWhileAGroupIsCreatedEveryTwentySeconds() {
    addGroups(30);
    for (int i = 0; i < 9; i++) {
      addBootstrappingGroup();
      rounds(1);
      groups.remove(groups.size() - 1);
      addGroups(1); // the same group, now ready
      rounds(19);
    }
    assertThat(transfers).hasSize(12);
  }

  @Test
  void movesNothingToANodeWithAnOldDisk() {
    addGroups(30);
    Views.refuse(views.get(0), views.get(2));
    rounds(40);
    assertThat(transfers).isEmpty();
  }

  @Test
  void movesNothingToANodeWhoseDiskIsNearlyFull() {
    addGroups(30);
    Views.fillDisk(views.get(2));
    rounds(40);
    assertThat(transfers).isEmpty();
  }
}
