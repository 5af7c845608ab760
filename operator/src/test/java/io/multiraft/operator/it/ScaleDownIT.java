package io.multiraft.operator.it;

import static io.multiraft.operator.it.World.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.multiraft.crds.Condition;
import io.multiraft.crds.Member;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupSpec.DeletionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fewer nodes: members move first, then pods go, by a real API server. */
class ScaleDownIT {
  @Test
  void removesDeadNodeWhoseGroupWasDeletedAfterItDied() throws Exception {
    try (World world = new World().removalTimeout(Duration.ofSeconds(1))) {
      world.startOperator();
      world.startCluster(4);
      world.createGroup("team-a");
      world.createGroup("team-b");
      soon().until(() -> world.isReady("team-a") && world.isReady("team-b"));
      assertThat(world.fleet().node(3).groupIds()).isNotEmpty();
      world.fleet().node(3).stop(); // its pod stays, as on a machine without power
      world.deleteGroup("team-a");
      world.deleteGroup("team-b");
      soon().until(() -> world.group("team-a") == null && world.group("team-b") == null);

      world.patchSpec(RaftCluster.class, "demo", "{\"replicas\":3}");

      soon().until(() -> world.statefulSet().getSpec().getReplicas() == 3);
    }
  }

  private static final Set<String> STAY = Set.of("demo-0", "demo-1", "demo-2");

  @Test
  void membersMoveAwayBeforeTheirPodsGo() throws Exception {
    try (World world = new World()) {
      start(world, 5, 8);
      world.createGroup("single", 1, false, DeletionPolicy.Delete);
      soon().until(() -> world.isReady("single"));
      scale(world, 3);
      soon().until(() -> world.playPods() && isSettled(world, 3));
      for (String group : groups(8)) {
        soon().alias(group).until(() -> nodes(world, group).equals(STAY) && world.isReady(group));
      }
      soon().until(() -> STAY.containsAll(nodes(world, "single")));
      assertThat(world.eventsAbout("demo").stream().map(event -> event.getReason()))
          .contains("ScalingDown", "RemovingNodes");
      scale(world, 4);
      soon().until(() -> world.playPods() && isSettled(world, 4));
      assertThat(world.fleet().node(3).groupIds()).as("nothing came back").isEmpty();
    }
  }

  @Test
  void aMemberWaitsWithoutAWarningForANodeThatRestarts() throws Exception {
    try (World world = new World()) {
      start(world, 4, 2);
      String group =
          groups(2).stream().filter(one -> nodes(world, one).contains("demo-3")).findAny().get();
      int spare =
          IntStream.range(0, 3)
              .filter(one -> !nodes(world, group).contains("demo-" + one))
              .findAny()
              .getAsInt();
      world.fleet().node(spare).stop();
      scale(world, 3);
      soon().until(() -> whyNotUpToDate(world, group).isPresent());
      assertThat(whyNotUpToDate(world, group)).contains("ChangingMembers");

      world.runPod(spare);
      soon().until(() -> world.playPods() && isSettled(world, 3));
    }
  }

  private static Optional<String> whyNotUpToDate(World world, String group) {
    return world
        .condition(group, "UpToDate")
        .filter(one -> one.status() == Condition.Status.False)
        .map(Condition::reason);
  }

  /** More groups than may move, or write their status, at once. */
  @Test
  void waitingGroupsGetTheirTurn() throws Exception {
    try (World world = new World()) {
      start(world, 4, 80);
      scale(world, 3);
      soon().until(() -> world.playPods() && isSettled(world, 3));
      soon()
          .until(
              () ->
                  groups(80).stream()
                      .allMatch(name -> nodes(world, name).equals(STAY) && world.isReady(name)));
      world.deletePod(2);
      soon().until(() -> groups(80).stream().noneMatch(world::isReady));
    }
  }

  /** Its first members stay in its status, also those on nodes that there are no more. */
  @Test
  void aNodeThatLeftIsNotWaitedForWhenAGroupIsDeleted() throws Exception {
    try (World world = new World().removalTimeout(Duration.ofHours(1))) {
      start(world, 4, 2);
      assertThat(groups(2).stream().flatMap(group -> nodes(world, group).stream()))
          .contains("demo-3");
      scale(world, 3);
      soon().until(() -> world.playPods() && isSettled(world, 3));
      world.patchSpec(RaftGroup.class, "g-1", "{\"deletionPolicy\":\"Retain\"}");
      groups(2).forEach(world::deleteGroup);
      soon().until(() -> groups(2).stream().allMatch(group -> world.group(group) == null));
    }
  }

  @Test
  void nothingBeginsWhileAGroupNeedsTheNodes() throws Exception {
    try (World world = new World()) {
      start(world, 5, 1);
      world.createGroup("five", 5, false, DeletionPolicy.Delete);
      soon().until(() -> world.isReady("five"));
      scale(world, 3);
      soon().until(() -> world.playPods() && isBlockedBy(world, "/five."));
      assertThat(world.cluster().getStatus().leavingNodes()).isEmpty();
      assertThat(world.fleet().requests("DRAIN")).isZero();
      scale(world, 5);
      soon().until(() -> world.playPods() && isSettled(world, 5));
      scale(world, 3);
      soon().until(() -> world.playPods() && isBlockedBy(world, "/five."));
      world.patchSpec(RaftGroup.class, "five", "{\"voters\":3}");
      soon().until(() -> world.playPods() && isSettled(world, 3));
      soon().until(() -> nodes(world, "five").equals(STAY));
    }
  }

  /** Else these nodes would go with their members, and with their volumes. */
  @Test
  void restoresAStatefulSetThatIsScaledDownOrDeletedByHand() throws Exception {
    try (World world = new World()) {
      start(world, 5, 0);
      world.createGroup("five", 5, false, DeletionPolicy.Delete);
      soon().until(() -> world.isReady("five"));
      world.patchSpec(
          RaftCluster.class,
          "demo",
          "{\"replicas\":3,\"storage\":{\"retention\":{\"whenScaled\":\"Delete\"}}}");
      soon().until(() -> world.playPods() && isBlockedBy(world, "/five."));

      world.patchSpec(StatefulSet.class, "demo", "{\"replicas\":3}");
      soon().until(() -> world.statefulSet().getSpec().getReplicas() == 5);

      world.client().resource(world.statefulSet()).delete();
      soon().until(() -> world.statefulSet() != null);
      StatefulSetSpec again = world.statefulSet().getSpec();
      assertThat(again.getReplicas()).isEqualTo(5);
      assertThat(again.getPersistentVolumeClaimRetentionPolicy().getWhenScaled())
          .isEqualTo("Retain");
    }
  }

  /** Somebody copied a status: nothing will ever be made of it, on the node that leaves either. */
  @Test
  void groupWithADisputedIdDoesNotBlockTheCluster() throws Exception {
    try (World world = new World()) {
      start(world, 4, 1);
      world.stopOperator();
      world.createGroup("copy");
      GroupIT.writePlan(world, "copy", world.group("g-0").getStatus().groupId());
      world.startOperator();
      scale(world, 3);
      soon().until(() -> world.playPods() && isSettled(world, 3));
      soon().until(() -> nodes(world, "g-0").equals(STAY) && world.isReady("g-0"));
      soon()
          .until(
              () ->
                  world
                      .condition("copy", "Healthy")
                      .filter(one -> one.reason().equals("GroupIdDisputed"))
                      .isPresent());
    }
  }

  @Test
  void canBeTakenBackWhileUnderWay() throws Exception {
    try (World world = new World()) {
      start(world, 5, 8);
      world.fleet().learnersLag(true);
      scale(world, 3);
      soon()
          .until(
              () ->
                  world.playPods()
                      && world.fleet().requests("DRAIN") >= 2
                      && world.fleet().requests("CHANGE") > 0);
      assertThat(world.cluster().getStatus().leavingNodes()).containsExactly("demo-3", "demo-4");
      scale(world, 5);
      soon().until(() -> world.playPods() && isSettled(world, 5));
      assertThat(world.fleet().requests("UNDRAIN")).isGreaterThanOrEqualTo(2);
      soon().until(() -> groups(8).stream().allMatch(one -> nodes(world, one).size() == 3));
      soon().until(() -> membersOnDisks(world) == 24);
      world.createGroup("after", 5, false, DeletionPolicy.Delete);
      soon().until(() -> world.isReady("after"));
    }
  }

  @Test
  void convergesAfterDeathsAtEachKindOfCall() throws Exception {
    Kills.atEachKind(6, ScaleDownIT::run);
  }

  @Test
  @Tag("long")
  void convergesAfterDeathAtAnyCall() throws Exception {
    List<String> calls = run(Faults.none(), "no fault");
    Kills.atCalls(calls, IntStream.rangeClosed(1, calls.size()), ScaleDownIT::run);
  }

  /** From four nodes to three; returns what a second operator, which meets the faults, called. */
  private static List<String> run(Faults faults, String what) throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(4);
      world.playPods();
      groups(2).forEach(world::createGroup);
      soon().until(() -> groups(2).stream().allMatch(world::isReady));
      soon().until(() -> world.playPods() && isSettled(world, 4));
      world.stopOperator();
      scale(world, 3);
      world.startOperator(faults);
      soon()
          .alias(what)
          .until(() -> world.reviveWhenDead() && world.playPods() && isSettled(world, 3));
      for (String group : groups(2)) {
        soon()
            .alias(what)
            .until(
                () ->
                    world.reviveWhenDead()
                        && nodes(world, group).equals(STAY)
                        && world.isReady(group));
      }
      return faults.calls();
    }
  }

  private static void start(World world, int nodes, int groups) throws Exception {
    world.startOperator();
    world.startCluster(nodes);
    world.playPods();
    groups(groups).forEach(world::createGroup);
    soon().until(() -> groups(groups).stream().allMatch(world::isReady));
    soon().until(() -> world.playPods() && isSettled(world, nodes));
  }

  private static List<String> groups(int count) {
    return IntStream.range(0, count).mapToObj(i -> "g-" + i).toList();
  }

  private static void scale(World world, int replicas) {
    world.patchSpec(RaftCluster.class, "demo", "{\"replicas\":" + replicas + "}");
  }

  private static Set<String> nodes(World world, String group) {
    return world.group(group).getStatus().members().stream()
        .map(Member::node)
        .collect(Collectors.toSet());
  }

  private static long membersOnDisks(World world) {
    return IntStream.range(0, 5).mapToLong(one -> world.fleet().node(one).groupIds().size()).sum();
  }

  private static boolean isBlockedBy(World world, String group) {
    return world
        .clusterCondition("UpToDate")
        .filter(one -> one.reason().equals("ScaleDownBlocked"))
        .filter(one -> one.message().contains(group))
        .isPresent();
  }

  private static boolean isSettled(World world, int nodes) {
    return world.statefulSet().getSpec().getReplicas() == nodes
        && world.cluster().getStatus().replicas() == nodes
        && world.cluster().getStatus().leavingNodes().isEmpty()
        && world
            .clusterCondition("UpToDate")
            .filter(one -> one.status() == Condition.Status.True)
            .filter(
                one ->
                    Objects.equals(
                        one.observedGeneration(), world.cluster().getMetadata().getGeneration()))
            .isPresent();
  }
}
