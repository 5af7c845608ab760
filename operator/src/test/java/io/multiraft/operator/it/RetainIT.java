package io.multiraft.operator.it;

import static io.multiraft.operator.it.World.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.crds.ClusterTls;
import io.multiraft.crds.Condition;
import io.multiraft.crds.Member;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupSpec.DeletionPolicy;
import io.multiraft.crds.RetainedGroup;
import io.multiraft.operator.kubernetes.SecretStore;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Groups are kept when their RaftGroup goes, and come back with a new one, by a real API server.
 */
class RetainIT {
  @Test
  void aKeptGroupIsClosedListedAndAdopted() throws Exception {
    run(Faults.none(), "no fault");
  }

  @Test
  void convergesAfterDeathsAtEachKindOfCall() throws Exception {
    Kills.atEachKind(6, RetainIT::run);
  }

  @Test
  @Tag("long")
  void convergesAfterDeathAtAnyChangeOfTheGroup() throws Exception {
    List<String> calls = run(Faults.none(), "no fault");
    Set<String> known = new HashSet<>();
    IntStream changes =
        IntStream.rangeClosed(1, calls.size())
            .filter(call -> calls.get(call - 1).matches("node owner .*|.*/raftgroups/.*"))
            .filter(call -> known.add(calls.get(call - 1)));
    Kills.atCalls(calls, changes, RetainIT::run);
  }

  /**
   * A group that was made to be deleted and is now to be kept loses its RaftGroup and gets another
   * one; returns what a second operator, which meets the faults, called.
   */
  private static List<String> run(Faults faults, String what) throws Exception {
    try (World world = new World().orphanGrace(Duration.ofSeconds(1))) {
      String uid = make(world, DeletionPolicy.Delete);
      int id = world.group("team-a").getStatus().groupId();
      world.stopOperator();
      world.patchSpec(RaftGroup.class, "team-a", "{\"deletionPolicy\":\"Retain\"}");
      world.deleteGroup("team-a");
      world.startOperator(faults);
      soon().alias(what).until(() -> world.reviveWhenDead() && world.group("team-a") == null);
      soon()
          .alias(what)
          .until(
              () ->
                  world.reviveWhenDead()
                      && owners(world, id).equals(Set.of("retained:" + uid))
                      && kept(world)
                          .equals(
                              List.of(new RetainedGroup(id, uid, "team-a", world.namespace()))));
      world.adoptGroup("team-a", id, uid);
      soon()
          .alias(what)
          .until(() -> world.reviveWhenDead() && world.isReady("team-a") && kept(world).isEmpty());
      assertThat(world.group("team-a").getStatus().groupId()).isEqualTo(id);
      assertThat(owners(world, id)).containsExactly(world.group("team-a").getMetadata().getUid());
      assertThat(world.fleet().distinctBootstraps()).as("%s: nothing is made", what).hasSize(1);
      return faults.calls();
    }
  }

  @Test
  void closesTheGroupOnNodesThatReturn() throws Exception {
    try (World world =
        new World().removalTimeout(Duration.ofSeconds(2)).orphanGrace(Duration.ofSeconds(1))) {
      String uid = make(world, DeletionPolicy.Delete);
      int id = world.group("team-a").getStatus().groupId();
      world.patchSpec(RaftGroup.class, "team-a", "{\"deletionPolicy\":\"Retain\"}");
      world.deletePod(2);
      world.deleteGroup("team-a");
      soon().until(() -> world.group("team-a") == null);
      world.runPod(2);
      soon()
          .until(
              () -> {
                world.nudgeCluster();
                return owners(world, id).equals(Set.of("retained:" + uid));
              });
      assertThat(world.fleet().node(2).groupIds()).as("it is not an orphan").contains(id);
    }
  }

  @Test
  void whatAKeptGroupHasLostIsReplacedOnceItIsAdopted() throws Exception {
    try (World world = new World()) {
      adoptAfterLoss(world, 2);
      soon().until(() -> world.isReady("team-a"));
      assertThat(world.group("team-a").getStatus().members()).hasSize(3);
      assertThat(world.fleet().distinctBootstraps()).as("nothing is made anew").hasSize(1);
    }
  }

  @Test
  void anAdoptedGroupWithoutAMajorityGoesOnWhenSomebodySaysSo() throws Exception {
    try (World world = new World()) {
      adoptAfterLoss(world, 1, 2);
      recoverWithoutLostMembers(world);
    }
  }

  /** The first member was being replaced when the second disk was lost. */
  @Test
  void anAdoptedGroupGoesOnFromTheLearnerOfAnUnfinishedRepair() throws Exception {
    try (World world = new World()) {
      String uid = make(world, DeletionPolicy.Retain);
      int id = keep(world);
      world.fleet().learnersLag(true);
      loseDisk(world, 1);
      soon().until(() -> world.fleet().changes().toString().contains("\"learner\":true"));
      loseDisk(world, 2);
      world.adoptGroup("team-a", id, uid);
      recoverWithoutLostMembers(world);
    }
  }

  private static void recoverWithoutLostMembers(World world) throws Exception {
    soon()
        .until(
            () ->
                world
                    .condition("team-a", "Healthy")
                    .filter(one -> one.reason().equals("QuorumLost"))
                    .isPresent());
    List<Integer> lost =
        world.group("team-a").getStatus().members().stream()
            .filter(member -> member.state().equals("Lost"))
            .map(Member::serverId)
            .toList();
    world.fleet().learnersLag(false);
    world.patchSpec(RaftGroup.class, "team-a", "{\"lostMembers\":" + lost + "}");
    soon().until(() -> world.isReady("team-a") && "3/3".equals(ready(world)));
  }

  private static String ready(World world) {
    return world.group("team-a").getStatus().ready();
  }

  /** Some nodes lose their disks while the group is kept. */
  private static void adoptAfterLoss(World world, int... nodes) throws Exception {
    String uid = make(world, DeletionPolicy.Retain);
    int id = keep(world);
    for (int node : nodes) {
      loseDisk(world, node);
    }
    world.adoptGroup("team-a", id, uid);
  }

  /** Deletes the RaftGroup, and returns the id of its group. */
  private static int keep(World world) {
    int id = world.group("team-a").getStatus().groupId();
    world.deleteGroup("team-a");
    soon().until(() -> world.group("team-a") == null);
    return id;
  }

  private static void loseDisk(World world, int node) throws Exception {
    world.fleet().node(node).loseDisk();
    world.runPod(node);
  }

  @Test
  void keptGroupsMoveOffANodeThatLeaves() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(4);
      // so many that it would take minutes unless each frees its slot for the next
      List<String> names = IntStream.range(0, 96).mapToObj(number -> "g-" + number).toList();
      names.forEach(name -> world.createGroup(name, 3, false, DeletionPolicy.Retain));
      soon().until(() -> names.stream().allMatch(world::isReady));
      assertThat(world.fleet().node(3).groupIds()).isNotEmpty();
      names.forEach(world::deleteGroup);
      soon().until(() -> kept(world).size() == names.size());
      world.patchSpec(RaftCluster.class, "demo", "{\"replicas\":3}");
      soon().until(() -> world.playPods() && world.statefulSet().getSpec().getReplicas() == 3);
      for (RetainedGroup group : kept(world)) {
        assertThat(holders(world, group.groupId())).containsExactly(0, 1, 2);
      }
    }
  }

  @Test
  void replacesLostMembersOfRetainedGroups() throws Exception {
    try (World world = new World()) {
      make(world, DeletionPolicy.Retain);
      int id = world.group("team-a").getStatus().groupId();
      world.deleteGroup("team-a");
      soon().until(() -> world.group("team-a") == null);
      world.fleet().node(0).loseDisk();
      world.runPod(0);
      soon()
          .until(
              () -> {
                world.nudgeCluster();
                return holders(world, id).equals(List.of(0, 1, 2));
              });
    }
  }

  @Test
  void replacesAMemberThatFailedBeforeTheGroupWasRetained() throws Exception {
    try (World world = new World()) {
      String uid = make(world, DeletionPolicy.Retain);
      int id = world.group("team-a").getStatus().groupId();
      world.stopOperator();
      world.fleet().node(2).fail(id);
      world.deleteGroup("team-a");
      world.startOperator();
      soon()
          .until(
              () -> {
                world.nudgeCluster();
                return owners(world, id).equals(Set.of("retained:" + uid));
              });
    }
  }

  @Test
  void replacesAMemberThatFailedBeforeTheGroupWasAdopted() throws Exception {
    try (World world = new World()) {
      String uid = make(world, DeletionPolicy.Retain);
      int id = keep(world);
      world.stopOperator();
      world.fleet().node(2).fail(id);
      world.adoptGroup("team-a", id, uid);
      world.startOperator();
      soon().until(() -> world.isReady("team-a") && "3/3".equals(ready(world)));
      assertThat(owners(world, id)).containsExactly(world.group("team-a").getMetadata().getUid());
      soon().until(() -> kept(world).isEmpty());
    }
  }

  @Test
  void replacesAMemberOnAnOldDisk() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(4);
      world.createGroup("team-a", 3, false, DeletionPolicy.Retain);
      soon().until(() -> world.isReady("team-a"));
      int leader = Integer.parseInt(world.group("team-a").getStatus().leader().substring(5));
      int id = keep(world);
      int old = holders(world, id).stream().filter(one -> one != leader).findFirst().orElseThrow();
      world.fleet().node(leader).refuse(world.fleet().node(old));
      soon()
          .until(
              () -> {
                world.passTime(Duration.ofMinutes(10));
                world.nudgeCluster();
                return !holders(world, id).contains(old);
              });
      assertThat(holders(world, id)).hasSize(3);
    }
  }

  @Test
  void discardsAGroupThatHasLostItsName() throws Exception {
    try (World world = new World()) {
      make(world, DeletionPolicy.Retain);
      int id = keep(world);
      world.stopOperator();
      IntStream.range(0, 3).forEach(node -> world.fleet().node(node).damageCreation(id));
      world.patchSpec(
          RaftCluster.class,
          "demo",
          "{\"discardedGroups\":[{\"groupId\":%d,\"uid\":\"unknown\"}]}".formatted(id));
      world.startOperator();
      soon().until(() -> holders(world, id).isEmpty());
    }
  }

  @Test
  void replacesMemberOnNodeThatDiedBeforeTheGroupWasRetained() throws Exception {
    try (World world = new World().removalTimeout(Duration.ofSeconds(1))) {
      world.startOperator();
      world.startCluster(4);
      world.createGroup("team-a", 3, false, DeletionPolicy.Retain);
      soon().until(() -> world.isReady("team-a"));
      int id = world.group("team-a").getStatus().groupId();
      int dead = holders(world, id).get(2);
      world.fleet().node(dead).stop(); // its pod stays, as on a machine without power
      world.deleteGroup("team-a");
      soon().until(() -> world.group("team-a") == null);

      soon()
          .until(
              () -> {
                world.passTime(Duration.ofMinutes(10));
                world.nudgeCluster();
                return holders(world, id).size() == 4;
              });
    }
  }

  @Test
  void aNodeThatMissedAnAdoptionGetsTheUidOfTheRetainedGroup() throws Exception {
    try (World world = new World().removalTimeout(Duration.ofSeconds(1))) {
      RetainedGroup group = retainAgainWithoutNode2(world);
      world.runPod(2);
      awaitOwner(world, group.groupId(), "retained:" + group.uid());
      soon().until(() -> kept(world).equals(List.of(group)));
      loseDisk(world, 1);
      awaitOwner(world, group.groupId(), "retained:" + group.uid());
    }
  }

  @Test
  void aNodeThatMissedAnAdoptionGetsTheUidOfTheNextOne() throws Exception {
    try (World world = new World().removalTimeout(Duration.ofSeconds(1))) {
      RetainedGroup group = retainAgainWithoutNode2(world);
      String uid = adopt(world, group.groupId(), group.uid());
      world.runPod(2);
      awaitOwner(world, group.groupId(), uid);
      soon().until(() -> "3/3".equals(ready(world)) && kept(world).isEmpty());
    }
  }

  @Test
  void aNodeThatMissedTheRetentionTooGetsTheUidOfTheAdoption() throws Exception {
    try (World world = new World().removalTimeout(Duration.ofSeconds(1))) {
      String first = make(world, DeletionPolicy.Retain);
      world.deletePod(2);
      int id = keep(world);
      adopt(world, id, first);
      world.patchSpec(RaftGroup.class, "team-a", "{\"deletionPolicy\":\"Retain\"}");
      String second = world.group("team-a").getMetadata().getUid();
      keep(world);
      String third = adopt(world, id, second);
      world.runPod(2);
      awaitOwner(world, id, third);
    }
  }

  /** Such a node returns with the group open under the former uid, and gets the new data. */
  @Test
  void adoptionRevokesFormerCertificatesOnlyIfANodeMissedTheRetention() throws Exception {
    try (World world =
        new World().tls(ClusterTls.Mode.Operator).removalTimeout(Duration.ofSeconds(1))) {
      String first = make(world, DeletionPolicy.Retain);
      int id = keep(world);
      soon().until(() -> owners(world, id).equals(Set.of("retained:" + first)));
      world.adoptGroup("team-a", id, first);
      soon().until(() -> world.isReady("team-a"));
      String second = world.group("team-a").getMetadata().getUid();

      world.patchSpec(RaftGroup.class, "team-a", "{\"deletionPolicy\":\"Retain\"}");
      world.deletePod(2);
      keep(world);
      String third = adopt(world, id, second);

      assertThat(SecretStore.text(world.secret("demo-nodes-tls"), "client-certificates"))
          .contains(second)
          .doesNotContain(first, third);
    }
  }

  @Test
  void aNodeThatMissedAnAdoptionAndTheDeletionListsWhatItHas() throws Exception {
    try (World world = new World().removalTimeout(Duration.ofSeconds(1))) {
      String uid = make(world, DeletionPolicy.Retain);
      int id = keep(world);
      world.deletePod(2);
      adopt(world, id, uid);
      world.patchSpec(RaftGroup.class, "team-a", "{\"deletionPolicy\":\"Delete\"}");
      keep(world);
      soon().until(() -> kept(world).isEmpty());
      world.runPod(2);
      soon().until(() -> !kept(world).isEmpty());
      assertThat(kept(world)).extracting(RetainedGroup::uid).containsExactly(uid);
      world.patchSpec(
          RaftCluster.class,
          "demo",
          "{\"discardedGroups\":[{\"groupId\":%d,\"uid\":\"%s\"}]}".formatted(id, uid));
      soon().until(() -> holders(world, id).isEmpty());
    }
  }

  /** A retained group is adopted and retained again while the node is away. */
  private static RetainedGroup retainAgainWithoutNode2(World world) throws Exception {
    String first = make(world, DeletionPolicy.Retain);
    int id = keep(world);
    world.deletePod(2);
    String second = adopt(world, id, first);
    world.patchSpec(RaftGroup.class, "team-a", "{\"deletionPolicy\":\"Retain\"}");
    keep(world);
    return new RetainedGroup(id, second, "team-a", world.namespace());
  }

  /** Adopts the group while one node is away, and returns the uid of the new RaftGroup. */
  private static String adopt(World world, int id, String uid) {
    world.adoptGroup("team-a", id, uid);
    soon().until(() -> world.group("team-a").getStatus() != null && "2/3".equals(ready(world)));
    return world.group("team-a").getMetadata().getUid();
  }

  private static void awaitOwner(World world, int id, String uid) {
    soon().untilAsserted(() -> assertThat(owners(world, id)).containsExactly(uid));
  }

  @Test
  void refusesToAdoptMissingOrRenamedGroups() throws Exception {
    try (World world = new World()) {
      String uid = make(world, DeletionPolicy.Retain);
      int id = world.group("team-a").getStatus().groupId();
      world.deleteGroup("team-a");
      soon().until(() -> world.group("team-a") == null);
      world.adoptGroup("other", id, uid);
      awaitReason(world, "other", "AdoptRefused");
      world.adoptGroup("nobody", id + 1, uid);
      awaitReason(world, "nobody", "AdoptNotFound");
      assertThat(owners(world, id)).containsExactly("retained:" + uid);
    }
  }

  private static void awaitReason(World world, String group, String reason) {
    soon()
        .until(
            () ->
                world
                    .condition(group, "Ready")
                    .map(Condition::reason)
                    .filter(reason::equals)
                    .isPresent());
  }

  /** Returns the group's uid. */
  private static String make(World world, DeletionPolicy policy) throws Exception {
    world.startOperator();
    world.startCluster(3);
    world.createGroup("team-a", 3, false, policy);
    soon().until(() -> world.isReady("team-a"));
    return world.group("team-a").getMetadata().getUid();
  }

  private static List<RetainedGroup> kept(World world) {
    return world.cluster().getStatus().retainedGroups();
  }

  private static List<Integer> holders(World world, int id) {
    return IntStream.range(0, 4)
        .filter(one -> world.fleet().node(one) != null)
        .filter(one -> world.fleet().node(one).groupIds().contains(id))
        .boxed()
        .toList();
  }

  private static Set<String> owners(World world, int id) {
    Set<String> owners = new HashSet<>();
    IntStream.range(0, 3).forEach(one -> owners.add(world.fleet().node(one).owners().get(id)));
    return owners;
  }
}
