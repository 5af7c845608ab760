package io.multiraft.operator.it;

import static io.multiraft.operator.it.World.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.multiraft.crds.Condition;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroupSpec.DeletionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Claims are enlarged with the spec, by a real API server that refuses what it would refuse. */
class VolumeIT {
  private static final int NODES = 3;

  @Test
  void claimsGrowWithTheSpecAndThoseOfNewNodesToo() throws Exception {
    try (World world = new World()) {
      start(world, true);
      grow(world);
      soon().until(() -> requested(world, 0).equals(new Quantity("2Gi")));
      soon().until(() -> isReason(world, "GrowingVolumes"));
      for (int ordinal = 0; ordinal < NODES; ordinal++) {
        assertThat(requested(world, ordinal)).isEqualTo(new Quantity("2Gi"));
        hasCapacity(world, ordinal, "2Gi");
      }
      soon().until(() -> isReason(world, "Current"));
      world.patchSpec(RaftCluster.class, "demo", "{\"replicas\":4}");
      soon().until(() -> world.playPods() && world.pod(3) != null);
      makeClaim(world, 3, true);
      soon().until(() -> requested(world, 3).equals(new Quantity("2Gi")));
    }
  }

  @Test
  void smallerClaimsOfAnEarlierClusterGrowToo() throws Exception {
    try (World world = new World()) {
      for (int ordinal = 0; ordinal < NODES; ordinal++) {
        makeClaim(world, ordinal, true, "500Mi");
      }
      world.startOperator();
      world.createCluster(NODES);
      world.patchSpec(RaftCluster.class, "demo", "{\"storage\":{\"size\":\"1Gi\"}}");
      for (int ordinal = 0; ordinal < NODES; ordinal++) {
        int each = ordinal;
        soon().until(() -> requested(world, each).equals(new Quantity("1Gi")));
      }
    }
  }

  /** The class was misspelt, and the cluster made again with the right one. */
  @Test
  void claimsThatNeverGotAVolumeAreReplacedWhenTheClassChanged() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(NODES);
      makeUnboundClaim(world, 0, "fsat");
      makeUnboundClaim(world, 1, "fast");
      makeClaim(world, 2, true);
      world.deleteCluster();
      soon().until(() -> world.cluster() == null);
      world.createCluster(NODES, "fast");
      soon().until(() -> world.collectGarbage() && isBeingDeleted(world, 0));
      world.letLook();
      assertThat(isBeingDeleted(world, 1)).as("of the right class").isFalse();
      assertThat(isBeingDeleted(world, 2)).as("with a volume").isFalse();
    }
  }

  @Test
  void aPodWhoseClaimWasDeletedIsReportedAndNotReplaced() throws Exception {
    try (World world = new World()) {
      start(world, true);
      List<String> pods = podUids(world);
      claims(world, 2).delete();
      soon().until(() -> isReason(world, "VolumeDeleted"));
      assertThat(world.clusterCondition("Healthy").orElseThrow().message()).contains("demo-2");

      world.changeImage("other");
      soon().until(() -> world.playPods() && isReason(world, "VolumeDeleted"));
      world.playPods(); // now the StatefulSet's status has the new revision
      world.letLook();

      assertThat(world.cluster().getStatus().disruption()).isNull();
      assertThat(podUids(world)).isEqualTo(pods);
    }
  }

  private static List<String> podUids(World world) {
    return IntStream.range(0, NODES).mapToObj(at -> world.pod(at).getMetadata().getUid()).toList();
  }

  /** It goes when the finalizer does that Kubernetes protects it with. */
  private static boolean isBeingDeleted(World world, int ordinal) {
    return claims(world, ordinal).get().getMetadata().getDeletionTimestamp() != null;
  }

  private static void makeUnboundClaim(World world, int ordinal, String storageClass) {
    world
        .client()
        .resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(world.namespace())
                .withName("data-demo-" + ordinal)
                .addToLabels("multiraft.io/cluster", "demo")
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(storageClass)
                .withNewResources()
                .addToRequests("storage", new Quantity("1Gi"))
                .endResources()
                .endSpec()
                .build())
        .create();
  }

  @Test
  void claimsBelongToTheirClusterWhereTheyAreToGoWithIt() throws Exception {
    try (World world = new World()) {
      start(world, true);
      assertThat(owners(world, 0)).isEmpty();
      world.patchSpec(
          RaftCluster.class, "demo", "{\"storage\":{\"retention\":{\"whenDeleted\":\"Delete\"}}}");
      String cluster = world.cluster().getMetadata().getUid();
      for (int ordinal = 0; ordinal < NODES; ordinal++) {
        int each = ordinal;
        soon().until(() -> owners(world, each).equals(List.of(cluster)));
      }
      // Who is in trouble keeps them, and deletes the cluster to begin anew.
      world.patchSpec(
          RaftCluster.class,
          "demo",
          "{\"paused\":true,\"storage\":{\"retention\":{\"whenDeleted\":\"Retain\"}}}");
      soon().until(() -> owners(world, 0).isEmpty());
      // Whoever takes the owners away by hand does not get them back meanwhile.
      world.patchSpec(
          RaftCluster.class, "demo", "{\"storage\":{\"retention\":{\"whenDeleted\":\"Delete\"}}}");
      RaftCluster patched = world.cluster();
      soon()
          .until(
              () ->
                  patched
                      .getMetadata()
                      .getGeneration()
                      .equals(world.cluster().getStatus().observedGeneration()));
      assertThat(owners(world, 0)).isEmpty();
    }
  }

  private static List<String> owners(World world, int ordinal) {
    return claims(world, ordinal).get().getMetadata().getOwnerReferences().stream()
        .map(OwnerReference::getUid)
        .toList();
  }

  @Test
  void quotesTheStorageClassThatForbidsExpansion() throws Exception {
    try (World world = new World().forbiddenByAdmission()) {
      start(world, false);
      grow(world);
      soon().until(() -> isReason(world, "StorageSizeDiffers"));
      Condition condition = world.clusterCondition("UpToDate").orElseThrow();
      assertThat(condition.message()).contains("data-demo-0").contains("resize");
      assertThat(world.clusterCondition("Stalled")).isPresent();
      assertThat(requested(world, 0)).isEqualTo(new Quantity("1Gi"));
      assertThat(world.eventsAbout("demo"))
          .noneMatch(one -> one.getReason().equals("GrowingVolumes"));
    }
  }

  @Test
  void podsWhoseFileSystemsWaitForAStartAreReplacedOneByOneAndOnlyOnce() throws Exception {
    try (World world = new World()) {
      start(world, true);
      grow(world);
      soon().until(() -> isReason(world, "GrowingVolumes"));
      Map<Integer, String> uids = new HashMap<>();
      for (int ordinal = 0; ordinal < NODES; ordinal++) {
        uids.put(ordinal, world.pod(ordinal).getMetadata().getUid());
      }
      waitForStart(world, 1);
      soon().until(() -> world.playPods() && isReplaced(world, uids, 1));
      soon().until(() -> world.playPods() && isReason(world, "GrowingVolumes"));
      String second = world.pod(1).getMetadata().getUid();
      for (int round = 0; round < 5; round++) {
        world.nudgeCluster();
        world.playPods();
      }
      assertThat(world.pod(1).getMetadata().getUid()).as("started once").isEqualTo(second);
      assertThat(isReplaced(world, uids, 0) || isReplaced(world, uids, 2)).isFalse();
    }
  }

  @Test
  void aNodeWhoseVolumeIsGoneBeginsAgainWithAnEmptyOneWhereThatIsAllowed() throws Exception {
    try (World world = new World().onKubernetesNodes().removalTimeout(Duration.ofSeconds(1))) {
      start(world, true);
      world.createGroup("team-a");
      world.createGroup("alone", 1, false, DeletionPolicy.Delete);
      soon().until(() -> world.isReady("team-a") && world.isReady("alone"));
      int gone = world.group("alone").getStatus().bootstrapMembers().get(0).nodeId() - 1;
      // The Kubernetes node is lost: its pod is deleted, and nobody says that it has ended.
      world.fleet().node(gone).stop();
      world.client().resource(world.pod(gone)).delete();
      awaitLostVolume(world, "set spec.storage.lostVolumePolicy to Replace");

      world.patchSpec(RaftCluster.class, "demo", "{\"storage\":{\"replaceLostVolumes\":true}}");
      awaitLostVolume(
          world, "other nodes do not have a majority of " + world.namespace() + "/alone");
      assertThat(claims(world, gone).get().getMetadata().getDeletionTimestamp()).isNull();
      assertThat(world.pod(gone)).isNotNull();

      world.deleteGroup("alone");
      soon()
          .until(
              () -> {
                world.nudgeCluster();
                return world.pod(gone) == null;
              });
      assertThat(claims(world, gone).get().getMetadata().getDeletionTimestamp()).isNotNull();
      claims(world, gone)
          .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
      makeClaim(world, gone, true);
      world.fleet().node(gone).loseDisk();
      soon()
          .until(
              () ->
                  world.playPods()
                      && world.isReady("team-a")
                      && world.group("team-a").getStatus().members().stream()
                          .anyMatch(member -> member.serverId() == 4));
      soon().until(() -> isHealthy(world, "No problem is known."));
    }
  }

  /** It was restored from a snapshot: the node runs, and the others do not talk to it. */
  @Test
  void aNodeWithAnOldVolumeBeginsAgainWithAnEmptyOneWhereThatIsAllowed() throws Exception {
    try (World world = new World()) {
      start(world, true);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      int leader = Integer.parseInt(world.group("team-a").getStatus().leader().substring(5));
      int old = (leader + 1) % NODES;
      String uid = world.pod(old).getMetadata().getUid();
      world.fleet().node(leader).refuse(world.fleet().node(old));
      awaitLostVolume(world, "Bring back its newest volume");
      assertThat(isBeingDeleted(world, old)).isFalse();

      world.patchSpec(
          RaftCluster.class, "demo", "{\"storage\":{\"lostVolumePolicy\":\"Replace\"}}");
      soon()
          .until(
              () -> {
                world.passTime(Duration.ofHours(1));
                return isBeingDeleted(world, old)
                    && (world.pod(old) == null || isReplaced(world, Map.of(old, uid), old));
              });
      assertThat(isBeingDeleted(world, leader)).isFalse();
    }
  }

  /** Only the status of the cluster still tells that there was such a group. */
  @Test
  void theVolumeWithTheOnlyMemberOfAKeptGroupIsNotReplaced() throws Exception {
    try (World world = new World().onKubernetesNodes()) {
      start(world, true);
      world.createGroup("alone", 1, false, DeletionPolicy.Retain);
      soon().until(() -> world.isReady("alone"));
      int gone = world.group("alone").getStatus().bootstrapMembers().get(0).nodeId() - 1;
      world.deleteGroup("alone");
      soon().until(() -> world.group("alone") == null);
      soon().until(() -> world.cluster().getStatus().retainedGroups().size() == 1);

      makePodThatWaitsForItsVolume(world, gone);
      awaitLostVolume(world, "set spec.storage.lostVolumePolicy to Replace");
      world.stopOperator();
      world.startOperator();
      world.patchSpec(RaftCluster.class, "demo", "{\"storage\":{\"replaceLostVolumes\":true}}");
      awaitLostVolume(
          world,
          "other nodes do not have a majority of " + world.namespace() + "/alone (retained)");
      assertThat(claims(world, gone).get().getMetadata().getDeletionTimestamp()).isNull();
    }
  }

  /** Its Kubernetes node is deleted; the pod that follows is on none, and has no address. */
  private static void makePodThatWaitsForItsVolume(World world, int ordinal) {
    world
        .client()
        .resource(
            new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(world.namespace() + "-" + ordinal)
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .addToCapacity("storage", new Quantity("1Gi"))
                .withNewLocal()
                .withPath("/data")
                .endLocal()
                .withNewNodeAffinity()
                .withNewRequired()
                .addNewNodeSelectorTerm()
                .addNewMatchExpression()
                .withKey("kubernetes.io/hostname")
                .withOperator("In")
                .withValues("gone")
                .endMatchExpression()
                .endNodeSelectorTerm()
                .endRequired()
                .endNodeAffinity()
                .endSpec()
                .build())
        .create();
    Pod before = world.pod(ordinal);
    world.deletePod(ordinal);
    soon().until(() -> world.pod(ordinal) == null);
    Pod next =
        new PodBuilder(before)
            .withNewMetadata()
            .withNamespace(world.namespace())
            .withName(before.getMetadata().getName())
            .withLabels(before.getMetadata().getLabels())
            .withAnnotations(before.getMetadata().getAnnotations())
            .endMetadata()
            .editSpec()
            .withNodeName(null)
            .endSpec()
            .withStatus(null)
            .build();
    world.client().resource(next).create();
    world.setStatus(
        world.client().resource(next),
        new PodStatusBuilder()
            .withPhase("Pending")
            .addNewCondition()
            .withType("PodScheduled")
            .withStatus("False")
            .withMessage("0/2 nodes are available: 2 node(s) had volume node affinity conflict.")
            .endCondition()
            .build());
  }

  /** For hours, so that nobody could say that it was too early. */
  private static void awaitLostVolume(World world, String words) {
    soon()
        .until(
            () -> {
              world.passTime(Duration.ofHours(1));
              return isHealthy(world, words);
            });
  }

  private static boolean isHealthy(World world, String words) {
    return world
        .clusterCondition("Healthy")
        .filter(one -> one.message().contains(words))
        .isPresent();
  }

  private static boolean isReplaced(World world, Map<Integer, String> before, int ordinal) {
    Pod pod = world.pod(ordinal); // the operator may delete it at any time
    return pod != null && !pod.getMetadata().getUid().equals(before.get(ordinal));
  }

  private static void start(World world, boolean mayGrow) throws Exception {
    world.startOperator();
    world.startCluster(NODES);
    world.playPods();
    for (int ordinal = 0; ordinal < NODES; ordinal++) {
      makeClaim(world, ordinal, mayGrow);
    }
    soon().until(() -> world.playPods() && isReason(world, "Current"));
  }

  private static void grow(World world) {
    world.patchSpec(RaftCluster.class, "demo", "{\"storage\":{\"size\":\"2Gi\"}}");
  }

  /** What the StatefulSet controller, a provisioner and the binder would do. */
  private static void makeClaim(World world, int ordinal, boolean mayGrow) {
    makeClaim(world, ordinal, mayGrow, "1Gi");
  }

  private static void makeClaim(World world, int ordinal, boolean mayGrow, String size) {
    String storageClass = world.namespace() + "-class";
    if (world.client().storage().v1().storageClasses().withName(storageClass).get() == null) {
      world
          .client()
          .resource(
              new StorageClassBuilder()
                  .withNewMetadata()
                  .withName(storageClass)
                  .endMetadata()
                  .withProvisioner("example.org/disks")
                  .withAllowVolumeExpansion(mayGrow)
                  .build())
          .create();
    }
    world
        .client()
        .resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(world.namespace())
                .withName("data-demo-" + ordinal)
                .addToLabels("multiraft.io/cluster", "demo")
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(storageClass)
                .withVolumeName(world.namespace() + "-" + ordinal)
                .withNewResources()
                .addToRequests("storage", new Quantity(size))
                .endResources()
                .endSpec()
                .build())
        .create();
    hasCapacity(world, ordinal, size);
  }

  private static void hasCapacity(World world, int ordinal, String size) {
    world.setStatus(
        claims(world, ordinal),
        new PersistentVolumeClaimStatusBuilder()
            .withPhase("Bound")
            .withCapacity(Map.of("storage", new Quantity(size)))
            .build());
  }

  private static void waitForStart(World world, int ordinal) {
    // After the pod was made; a start after that is what it waits for.
    world.setStatus(
        claims(world, ordinal),
        new PersistentVolumeClaimStatusBuilder()
            .addNewCondition()
            .withType("FileSystemResizePending")
            .withStatus("True")
            .withLastTransitionTime(
                Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS).toString())
            .endCondition()
            .build());
  }

  private static io.fabric8.kubernetes.client.dsl.Resource<
          io.fabric8.kubernetes.api.model.PersistentVolumeClaim>
      claims(World world, int ordinal) {
    return world
        .client()
        .persistentVolumeClaims()
        .inNamespace(world.namespace())
        .withName("data-demo-" + ordinal);
  }

  private static Quantity requested(World world, int ordinal) {
    return claims(world, ordinal).get().getSpec().getResources().getRequests().get("storage");
  }

  private static boolean isReason(World world, String reason) {
    Optional<Condition> condition = world.clusterCondition("UpToDate");
    return condition
        .filter(one -> one.reason().equals(reason))
        .filter(
            one ->
                Objects.equals(
                    one.observedGeneration(), world.cluster().getMetadata().getGeneration()))
        .isPresent();
  }
}
