package io.multiraft.operator.it;

import static io.multiraft.operator.it.World.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.multiraft.crds.Condition;
import io.multiraft.crds.Member;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupSpec;
import io.multiraft.operator.fake.FakeNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members are replaced, added and removed step by step, by a real API server. */
class MembershipIT {
  @Test
  void replacesAMemberOnTheNodeThatLostItsDisk() throws Exception {
    run(Faults.none(), "no fault");
  }

  @Test
  void convergesAfterDeathsAtEachKindOfCall() throws Exception {
    Kills.atEachKind(6, MembershipIT::run);
  }

  @Test
  @Tag("long")
  void convergesAfterDeathAtAnyCallToANode() throws Exception {
    List<String> calls = run(Faults.none(), "no fault");
    int[] steps =
        IntStream.rangeClosed(1, calls.size())
            .filter(call -> calls.get(call - 1).startsWith("node "))
            .toArray();
    assertThat(steps).as("join, add, promote, remove").hasSizeGreaterThanOrEqualTo(4);
    Kills.atCalls(calls, IntStream.of(steps), MembershipIT::run);
  }

  /** A node loses its disk; returns what a second operator, which meets the faults, called. */
  private static List<String> run(Faults faults, String what) throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      world.stopOperator();
      world.fleet().node(2).loseDisk();
      world.runPod(2);
      world.startOperator(faults);
      soon()
          .alias(what)
          .until(
              () ->
                  world.reviveWhenDead()
                      && isSettled(world, group -> serverIds(group).contains(4)));
      assertThat(serverIds(world)).as(what).hasSize(3);
      assertThat(world.fleet().changes().stream().distinct())
          .as("%s: added, promoted, and then the old one removed", what)
          .hasSize(3);
      return faults.calls();
    }
  }

  @Test
  void recoversWithoutAMajorityOnlyOnRequest() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(5);
      world.createGroup("team-a", 5, false, RaftGroupSpec.DeletionPolicy.Delete);
      soon().until(() -> world.isReady("team-a"));
      world.stopOperator(); // or it would replace the first before the third is lost
      List<Integer> lost = new ArrayList<>();
      for (int node = 0; node < 3; node++) {
        String pod = "demo-" + node;
        world.group("team-a").getStatus().members().stream()
            .filter(member -> member.node().equals(pod))
            .forEach(member -> lost.add(member.serverId()));
        world.fleet().node(node).loseDisk();
        world.runPod(node);
      }
      world.startOperator();
      soon()
          .until(
              () ->
                  world
                      .condition("team-a", "Healthy")
                      .filter(one -> one.reason().equals("QuorumLost"))
                      .isPresent());
      world.patchSpec(RaftGroup.class, "team-a", "{\"lostMembers\":" + lost.subList(0, 2) + "}");
      soon()
          .until(
              () ->
                  world
                      .condition("team-a", "UpToDate")
                      .filter(one -> one.reason().equals("LostMembersRefused"))
                      .isPresent());
      assertThat(world.fleet().requests("SURVIVE")).isZero();
      world.patchSpec(RaftGroup.class, "team-a", "{\"lostMembers\":" + lost + "}");
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 5));
      assertThat(serverIds(world)).doesNotContainAnyElementsOf(lost);
      assertThat(world.fleet().requests("SURVIVE")).isPositive();
      assertThat(world.fleet().distinctBootstraps()).as("nothing is made anew").hasSize(1);
    }
  }

  @Test
  void warnsOfMembersThatAreDeclaredLostAndRun() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      declareLost(world, List.of(1, 2));
      soon().until(() -> hasReason(world.condition("team-a", "UpToDate"), "LostMemberRuns"));
      assertThat(world.isReady("team-a")).isTrue();
    }
  }

  /** A manifest that was applied again still names members that an earlier group has lost. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"lostMembers\":[1,2]}",
        "{\"recovery\":{\"uid\":\"earlier\",\"lostMembers\":[1,2]}}"
      })
  void membersThatAnEarlierGroupLostAreNotGivenUp(String spec) throws Exception {
    try (World world = new World()) {
      world.createGroup("team-a");
      world.patchSpec(RaftGroup.class, "team-a", spec);
      world.startOperator();
      world.startCluster(3);
      soon().until(() -> world.isReady("team-a"));
      world.group("team-a").getStatus().members().stream()
          .filter(member -> member.serverId() < 3)
          .forEach(member -> world.deletePod(Integer.parseInt(member.node().substring(5))));
      soon()
          .until(
              () ->
                  world
                      .condition("team-a", "UpToDate")
                      .filter(one -> one.reason().equals("LostMembersRefused"))
                      .isPresent());
      assertThat(world.fleet().requests("SURVIVE")).isZero();

      String uid = world.group("team-a").getMetadata().getUid();
      world.patchSpec(
          RaftGroup.class,
          "team-a",
          "{\"lostMembers\":null,\"recovery\":{\"uid\":\"%s\",\"lostMembers\":[1,2]}}"
              .formatted(uid));
      soon().until(() -> world.fleet().requests("SURVIVE") > 0);
    }
  }

  /** Its volume is kept only while the status names it. */
  @Test
  void remembersWhereTheOnlyMemberMovedWhenItsNodeIsGone() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(2);
      world.createGroup("first", 1, false, RaftGroupSpec.DeletionPolicy.Delete);
      soon().until(() -> world.isReady("first"));
      world.createGroup("team-a", 1, false, RaftGroupSpec.DeletionPolicy.Delete);
      soon().until(() -> world.isReady("team-a"));
      String name = nodes(world).contains("demo-1") ? "team-a" : "first";
      assertThat(nodes(world.group(name))).containsExactly("demo-1");
      world.patchSpec(RaftCluster.class, "demo", "{\"replicas\":1}");
      soon().until(() -> nodes(world.group(name)).equals(Set.of("demo-0")) && world.isReady(name));

      world.deletePod(0);

      soon().until(() -> hasReason(world.condition(name, "Healthy"), "QuorumLost"));
      assertThat(nodes(world.group(name))).containsExactly("demo-0");
    }
  }

  @Test
  void recoversFromALearnerWhileTheOnlyVoterRunsOnAnOldDisk() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(2);
      world.createGroup("team-a", 1, false, RaftGroupSpec.DeletionPolicy.Delete);
      world.patchSpec(RaftGroup.class, "team-a", "{\"learners\":1}");
      soon().until(() -> world.isReady("team-a"));
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 2));
      int voter = Integer.parseInt(world.group("team-a").getStatus().leader().substring(5));
      world.fleet().node(1 - voter).refuse(world.fleet().node(voter));

      declareLost(world, List.of(1));

      soon().until(() -> world.fleet().requests("SURVIVE") > 0);
    }
  }

  /** The learner may have the only current copy. */
  @Test
  void deletesNoReplicaOnTheWordOfALeaderWithAnOldDisk() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(2);
      world.createGroup("team-a", 1, false, RaftGroupSpec.DeletionPolicy.Delete);
      world.patchSpec(RaftGroup.class, "team-a", "{\"learners\":1}");
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 2));
      int voter = Integer.parseInt(world.group("team-a").getStatus().leader().substring(5));
      FakeNode learner = world.fleet().node(1 - voter);
      learner.refuse(world.fleet().node(voter));
      soon().until(() -> hasReason(world.condition("team-a", "Healthy"), "OldDisk"));

      world.patchSpec(RaftGroup.class, "team-a", "{\"learners\":0}");
      soon().until(() -> nodes(world).size() == 1);
      world.letLook();

      assertThat(learner.groupIds()).isNotEmpty();
    }
  }

  /** At most 16 groups get a new member at a time. */
  @Test
  void groupThatWaitsForItsMoveIsNotUpToDate() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(4);
      List<String> groups = IntStream.range(0, 28).mapToObj(number -> "g" + number).toList();
      groups.forEach(world::createGroup);
      soon().until(() -> groups.stream().allMatch(world::isReady));
      assertThat(world.fleet().node(3).groupIds()).hasSizeGreaterThan(16);

      world.fleet().learnersLag(true);
      world.patchSpec(RaftCluster.class, "demo", "{\"replicas\":3}");

      soon()
          .until(
              () ->
                  groups.stream()
                      .flatMap(name -> world.condition(name, "UpToDate").stream())
                      .anyMatch(one -> one.message().contains("the moves of other groups")));
    }
  }

  /** A volume was restored from a snapshot: the node runs, and the others do not talk to it. */
  @Test
  void theMemberOnAnOldDiskIsReplaced() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(4);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      int id = world.group("team-a").getStatus().groupId();
      FakeNode leader =
          world
              .fleet()
              .node(Integer.parseInt(world.group("team-a").getStatus().leader().substring(5)));
      FakeNode old =
          IntStream.range(0, 4)
              .mapToObj(world.fleet()::node)
              .filter(node -> node != leader && node.groupIds().contains(id))
              .findFirst()
              .orElseThrow();
      old.lag(id, true);
      leader.refuse(old);
      String pod = "demo-" + (old.nodeId() - 1);
      soon()
          .until(
              () ->
                  world
                      .clusterCondition("Healthy")
                      .filter(one -> one.reason().equals("OldDisk") && one.message().contains(pod))
                      .isPresent());
      assertThat(nodes(world)).contains(pod);
      soon()
          .until(
              () -> {
                world.passTime(Duration.ofHours(1));
                return world.isReady("team-a") && !nodes(world).contains(pod);
              });
    }
  }

  @Test
  void newMembersAvoidNodesWhoseDiskIsNearlyFull() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(5);
      world.stopOperator();
      world.fleet().node(0).fillDisk();
      world.createGroup("team-a");
      world.startOperator();
      soon().until(() -> world.isReady("team-a"));
      assertThat(nodes(world)).doesNotContain("demo-0");

      int id = world.group("team-a").getStatus().groupId();
      String leader = world.group("team-a").getStatus().leader();
      String follower =
          nodes(world).stream().filter(pod -> !pod.equals(leader)).findFirst().orElseThrow();
      world.fleet().node(Integer.parseInt(follower.substring(5))).fail(id);
      soon().until(() -> isSettled(world, group -> serverIds(group).contains(4)));
      assertThat(nodes(world)).doesNotContain("demo-0");
    }
  }

  @Test
  void aNewMemberWhoseDiskFillsStartsOverOnAnotherNode() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(5);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      Set<String> first = nodes(world);
      List<Integer> spares =
          IntStream.range(0, 5).filter(at -> !first.contains("demo-" + at)).boxed().toList();
      String leader = world.group("team-a").getStatus().leader();
      String follower = first.stream().filter(pod -> !pod.equals(leader)).findFirst().orElseThrow();
      int id = world.group("team-a").getStatus().groupId();
      world.fleet().learnersLag(true);
      world.fleet().node(Integer.parseInt(follower.substring(5))).fail(id);
      soon().until(() -> waitsForMemberOn(world, spares.get(0)));

      world.fleet().node(spares.get(0)).fillDisk();

      soon().until(() -> waitsForMemberOn(world, spares.get(1)));
      assertThat(world.fleet().node(spares.get(0)).groupIds()).isEmpty();
      world.fleet().learnersLag(false);
      soon().until(() -> isSettled(world, group -> serverIds(group).contains(5)));
    }
  }

  private static boolean waitsForMemberOn(World world, int ordinal) {
    return world
        .condition("team-a", "UpToDate")
        .filter(one -> one.message().contains("demo-" + ordinal + " to catch up"))
        .isPresent();
  }

  /** As where a node was to leave, which was taken back. */
  @Test
  void aNodeOnWhichAMemberWasBegunAndGivenUpGetsAnother() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(4);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      int spare =
          IntStream.range(0, 4)
              .filter(at -> !nodes(world).contains("demo-" + at))
              .findAny()
              .orElseThrow();
      world.fleet().node(spare).hadMember(world.group("team-a").getStatus().groupId(), 4);
      world.patchSpec(RaftGroup.class, "team-a", "{\"learners\":1}");
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 4));
      assertThat(serverIds(world)).contains(5);
    }
  }

  @Test
  void replacesMembersOfANodeThatStaysUnreachable() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(4);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      String lost = world.group("team-a").getStatus().leader();
      world.deletePod(lost.charAt(lost.length() - 1) - '0');
      soon()
          .until(
              () ->
                  world
                      .condition("team-a", "Healthy")
                      .filter(one -> one.reason().equals("MemberUnreachable"))
                      .isPresent());
      assertThat(world.fleet().requests("JOIN")).as("it may come back").isZero();
      world.passTime(Duration.ofSeconds(595)); // this reconcile must not start the wait again
      soon().until(() -> serverIds(world).contains(4));
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 3));
      assertThat(nodes(world)).doesNotContain(lost);
    }
  }

  @Test
  void aMemberThatWasNeverMadeIsWaitedForAndThenMadeElsewhere() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      world.fleet().node(2).setDraining(true);
      world.createGroup("team-a");
      soon()
          .until(
              () ->
                  world.group("team-a").getStatus() != null
                      && "2/3".equals(world.group("team-a").getStatus().ready()));
      world.deletePod(2);
      world.breakPods(2, true);
      world.patchSpec(RaftCluster.class, "demo", "{\"replicas\":4}");
      soon().until(() -> world.playPods() && world.pod(3) != null);
      assertThat(nodes(world)).as("the first may yet be made").isEmpty();
      soon()
          .until(
              () -> {
                world.passTime(Duration.ofMinutes(10));
                return isSettled(world, group -> nodes(group).size() == 3);
              });
      assertThat(nodes(world)).containsExactlyInAnyOrder("demo-0", "demo-1", "demo-3");
      world.runPod(2);
      soon().until(() -> world.fleet().requests("CLEAN") > 0);
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 3));
      assertThat(nodes(world)).as("the late one is not needed").doesNotContain("demo-2");
    }
  }

  @Test
  void aGroupGrowsAndShrinksWithItsSpec() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(5);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      world.patchSpec(RaftGroup.class, "team-a", "{\"voters\":5}");
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 5));
      assertThat(world.group("team-a").getStatus().ready()).isEqualTo("5/5");
      world.patchSpec(RaftGroup.class, "team-a", "{\"voters\":3}");
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 3));
      assertThat(world.group("team-a").getStatus().ready()).isEqualTo("3/3");
      int id = world.group("team-a").getStatus().groupId();
      soon()
          .until(
              () ->
                  java.util.stream.IntStream.range(0, 5)
                          .filter(one -> world.fleet().node(one).groupIds().contains(id))
                          .count()
                      == 3);
    }
  }

  /** It has the fewest members, so it was asked again and again while the other had room. */
  @Test
  void skipsDrainedNodesWhileOthersAreFree() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(5);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      int drained = 0;
      while (nodes(world).contains("demo-" + drained)) {
        drained++;
      }
      world.fleet().node(drained).setDraining(true);
      world.patchSpec(RaftGroup.class, "team-a", "{\"learners\":1}");
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 4));
      assertThat(nodes(world)).doesNotContain("demo-" + drained);

      world.createGroup("team-b");
      soon().until(() -> world.isReady("team-b"));
      assertThat(world.fleet().node(drained).groupIds()).isEmpty();
      assertThat(world.group("team-b").getStatus().ready()).isEqualTo("3/3");
    }
  }

  @Test
  void saysThatANewMemberWaitsForADrainedNode() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      world.createGroup("team-a");
      world.patchSpec(RaftGroup.class, "team-a", "{\"voters\":1}");
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 1));
      int drained = nodes(world).contains("demo-2") ? 1 : 2;
      world.stopOperator(); // the next one knows of the drain from the start
      world.fleet().node(drained).setDraining(true);
      world.startOperator();
      world.patchSpec(RaftGroup.class, "team-a", "{\"voters\":3}");
      world.createGroup("team-b");
      for (String group : List.of("team-a", "team-b")) {
        soon()
            .untilAsserted(
                () ->
                    assertThat(world.condition(group, "UpToDate").map(Condition::message))
                        .get(STRING)
                        .contains("kubectl raft undrain demo-" + drained));
      }

      world.fleet().node(drained).setDraining(false);
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 3));
      soon().until(() -> world.isReady("team-b"));
    }
  }

  @Test
  void replacesAMemberThatWasRemovedByHand() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(4);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      int id = world.group("team-a").getStatus().groupId();
      int victim = nodes(world).contains("demo-2") ? 2 : 3;
      world.fleet().node(victim).removeBehindTheBack(id);
      soon().until(() -> isSettled(world, group -> serverIds(group).contains(4)));
      assertThat(nodes(world)).as("a tombstone stands there").doesNotContain("demo-" + victim);
      assertThat(world.fleet().distinctBootstraps()).hasSize(1);
    }
  }

  @Test
  void changesNothingWhilePaused() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(5);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      world.patchSpec(RaftGroup.class, "team-a", "{\"voters\":5,\"paused\":true}");
      soon()
          .until(
              () ->
                  world
                      .condition("team-a", "UpToDate")
                      .filter(one -> one.reason().equals("Paused"))
                      .isPresent());
      world.patchSpec(RaftCluster.class, "demo", "{\"replicas\":3,\"paused\":true}");
      soon()
          .until(
              () ->
                  world
                      .clusterCondition("UpToDate")
                      .filter(one -> one.reason().equals("Paused"))
                      .isPresent());
      for (int round = 0; round < 5; round++) {
        world.nudgeCluster();
        world.playPods();
      }
      assertThat(world.fleet().requests("JOIN")).isZero();
      assertThat(world.fleet().requests("DRAIN")).isZero();
      assertThat(world.statefulSet().getSpec().getReplicas()).isEqualTo(5);
      world.patchSpec(RaftCluster.class, "demo", "{\"replicas\":5,\"paused\":false}");
      world.patchSpec(RaftGroup.class, "team-a", "{\"paused\":false}");
      soon().until(() -> isSettled(world, group -> nodes(group).size() == 5));
    }
  }

  @Test
  void replacesNoMemberWhileTheClusterIsPaused() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(4);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      world.patchSpec(RaftCluster.class, "demo", "{\"paused\":true}");
      soon().until(() -> hasReason(world.clusterCondition("UpToDate"), "Paused"));
      int away = world.group("team-a").getStatus().bootstrapMembers().get(2).nodeId() - 1;
      world.fleet().node(away).loseDisk();
      world.runPod(away);

      soon().until(() -> hasReason(world.condition("team-a", "UpToDate"), "ClusterPaused"));
      assertThat(world.fleet().requests("JOIN")).isZero();

      world.patchSpec(RaftCluster.class, "demo", "{\"paused\":false}");
      soon().until(() -> world.fleet().requests("JOIN") > 0);
    }
  }

  private static void declareLost(World world, List<Integer> serverIds) {
    String uid = world.group("team-a").getMetadata().getUid();
    world.patchSpec(
        RaftGroup.class,
        "team-a",
        "{\"recovery\":{\"uid\":\"%s\",\"lostMembers\":%s}}".formatted(uid, serverIds));
  }

  private static boolean hasReason(Optional<Condition> condition, String reason) {
    return condition.filter(one -> one.reason().equals(reason)).isPresent();
  }

  @Test
  void aFailedMemberIsReplacedAndOneMoreNodeIsAskedForWhenNoneIsFree() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      int id = world.group("team-a").getStatus().groupId();
      String leader = world.group("team-a").getStatus().leader();
      int follower = "demo-2".equals(leader) ? 1 : 2;
      world.fleet().node(follower).fail(id);
      soon().until(() -> isSettled(world, group -> serverIds(group).contains(4)));
      world.patchSpec(RaftGroup.class, "team-a", "{\"voters\":5}");
      soon()
          .until(
              () ->
                  world
                      .condition("team-a", "UpToDate")
                      .filter(one -> one.reason().equals("TooFewNodes"))
                      .isPresent());
    }
  }

  @Test
  void aNodeThatLostTheRecordOfWhoseItsMemberIsGetsAnother() throws Exception {
    try (World world = new World().orphanGrace(Duration.ofSeconds(1))) {
      world.startOperator();
      world.startCluster(3);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      world.fleet().node(2).stop();
      world.fleet().node(2).damageCreation(world.group("team-a").getStatus().groupId());
      world.runPod(2);
      soon().until(() -> isSettled(world, group -> serverIds(group).contains(4)));
      assertThat(nodes(world)).containsExactlyInAnyOrder("demo-0", "demo-1", "demo-2");
    }
  }

  private static Set<Integer> serverIds(World world) {
    return serverIds(world.group("team-a"));
  }

  private static Set<Integer> serverIds(RaftGroup group) {
    return group.getStatus().members().stream().map(Member::serverId).collect(Collectors.toSet());
  }

  private static Set<String> nodes(World world) {
    return nodes(world.group("team-a"));
  }

  private static Set<String> nodes(RaftGroup group) {
    return group.getStatus().members().stream().map(Member::node).collect(Collectors.toSet());
  }

  /** Both are asked of one status: between two, it could change. */
  private static boolean isSettled(World world, Predicate<RaftGroup> andAlso) {
    RaftGroup group = world.group("team-a");
    return group.getStatus() != null
        && andAlso.test(group)
        && group.getStatus().conditions().stream()
                .filter(one -> Set.of("Ready", "UpToDate", "Healthy").contains(one.type()))
                .filter(
                    one ->
                        Objects.equals(
                            one.observedGeneration(), group.getMetadata().getGeneration()))
                .filter(one -> one.status() == io.multiraft.crds.Condition.Status.True)
                .count()
            == 3;
  }
}
