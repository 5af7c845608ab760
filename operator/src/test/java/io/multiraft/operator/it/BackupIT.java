package io.multiraft.operator.it;

import static io.multiraft.operator.it.World.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.multiraft.crds.BackupRef;
import io.multiraft.crds.ClusterRef;
import io.multiraft.crds.GroupRef;
import io.multiraft.crds.RaftBackup;
import io.multiraft.crds.RaftBackupSpec;
import io.multiraft.crds.RaftBackupStatus;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupSpec;
import io.multiraft.crds.RestoreSource;
import io.multiraft.crds.S3Target;
import io.multiraft.crds.StoredBackup;
import io.multiraft.operator.admin.AdminClient;
import io.multiraft.operator.admin.NodeAddress;
import io.multiraft.operator.fake.FakeFleet;
import io.multiraft.operator.fake.FakeNode;
import io.multiraft.operator.fake.FakeS3;
import io.multiraft.operator.group.calls.AddGroupRequests;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.status.Reason;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and groups that begin with them, by a real API server. */
class BackupIT {
  @TempDir Path volume;

  static void backUp(World world, String name, String group, S3Target s3) {
    RaftBackup backup = new RaftBackup();
    backup.setMetadata(
        new ObjectMetaBuilder().withNamespace(world.namespace()).withName(name).build());
    backup.setSpec(new RaftBackupSpec(new GroupRef(group), null, null, null, s3));
    world.client().resource(backup).create();
  }

  private static void restore(World world, String name, String backup) {
    restore(world, name, new RestoreSource(null, null, new BackupRef(backup)));
  }

  private static void restore(World world, String name, RestoreSource source) {
    RaftGroup group = new RaftGroup();
    group.setMetadata(
        new ObjectMetaBuilder().withNamespace(world.namespace()).withName(name).build());
    group.setSpec(
        new RaftGroupSpec(
            new ClusterRef("demo", null),
            3,
            null,
            null,
            null,
            null,
            null,
            false,
            null,
            source,
            null));
    world.client().resource(group).create();
  }

  private static void awaitReason(World world, String group, Reason reason) {
    soon()
        .until(
            () ->
                world
                    .condition(group, "Ready")
                    .filter(one -> one.reason().equals(reason.text()))
                    .isPresent());
  }

  private static void deleteGroup(World world, String name) {
    world.deleteGroup(name);
    soon().until(() -> world.group(name) == null);
  }

  private static void deleteBackup(World world, String name) {
    world
        .client()
        .resources(RaftBackup.class)
        .inNamespace(world.namespace())
        .withName(name)
        .delete();
  }

  private static void createKeys(World world) {
    world
        .client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace(world.namespace())
                .withName("storage")
                .endMetadata()
                .addToStringData("accessKeyId", FakeS3.KEY_ID)
                .addToStringData("secretAccessKey", "secret")
                .build())
        .create();
  }

  static StoredBackup awaitLast(World world, String name) {
    return soon()
        .until(
            () -> {
              RaftBackup found =
                  world
                      .client()
                      .resources(RaftBackup.class)
                      .inNamespace(world.namespace())
                      .withName(name)
                      .get();
              return found.getStatus() == null ? null : found.getStatus().last();
            },
            last -> last != null);
  }

  @Test
  void takesBackupFromAnyMemberThatCanWriteIt() throws Exception {
    try (World world = new World().backupVolume(volume)) {
      world.startOperator();
      world.startCluster(3);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));

      for (int able = 0; able < 3; able++) {
        for (int ordinal = 0; ordinal < 3; ordinal++) {
          world.fleet().node(ordinal).refuseBackups(ordinal != able);
        }
        backUp(world, "from-" + able, "team-a", null);
        assertThat(awaitLast(world, "from-" + able).revision()).isEqualTo(4);
      }
    }
  }

  @Test
  void takesNoBackupFromAnOldDisk() throws Exception {
    try (World world = new World().backupVolume(volume)) {
      world.startOperator();
      world.startCluster(2);
      world.createGroup("team-a", 1, false, RaftGroupSpec.DeletionPolicy.Delete);
      soon().until(() -> world.isReady("team-a"));
      int voter = Integer.parseInt(world.group("team-a").getStatus().leader().substring(5));
      world.fleet().node(1 - voter).refuse(world.fleet().node(voter));
      soon()
          .until(
              () -> world.condition("team-a", "Healthy").orElseThrow().reason().equals("OldDisk"));

      backUp(world, "once", "team-a", null);

      Resource<RaftBackup> backup =
          world
              .client()
              .resources(RaftBackup.class)
              .inNamespace(world.namespace())
              .withName("once");
      RaftBackupStatus status =
          soon()
              .until(
                  () -> backup.get().getStatus(),
                  now ->
                      now != null
                          && (now.last() != null
                              || now.conditions()
                                  .toString()
                                  .contains("no member of the group is serving")));
      assertThat(status.last()).isNull();
    }
  }

  @Test
  void aGroupBeginsWithTheBackupOfOneThatIsGone() throws Exception {
    try (World world = new World().backupVolume(volume)) {
      world.startOperator();
      world.startCluster(3);
      restore(world, "copy", "once"); // before there is anything to begin with
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      soon()
          .until(
              () ->
                  world
                      .condition("copy", "Ready")
                      .filter(one -> one.reason().equals("BackupNotFound"))
                      .isPresent());
      backUp(world, "once", "team-a", null);
      StoredBackup last = awaitLast(world, "once");
      assertThat(last.revision()).isEqualTo(4);
      assertThat(volume.resolve(world.namespace()).resolve("once").resolve(last.name()))
          .hasBinaryContent(FakeFleet.backup());
      soon()
          .untilAsserted(
              () ->
                  assertThat(world.eventsAbout("once"))
                      .extracting(Event::getReason)
                      .contains("BackupStored"));

      world.deleteGroup("team-a");
      soon().until(() -> world.isReady("copy"));
      assertThat(world.group("copy").getStatus().restoredFrom()).isEqualTo(last.name());
      assertThat(world.fleet().requests("RESTORE")).as("one member begins with it").isEqualTo(1);
    }
  }

  @Test
  void keepsTheBackupThatARestoreWaitsFor() throws Exception {
    try (World world = new World().backupVolume(volume)) {
      Path directory = Files.createDirectories(volume.resolve(world.namespace()).resolve("once"));
      for (int day = 1; day <= 7; day++) {
        Files.write(
            directory.resolve("2026110%dT030000Z-r4.backup".formatted(day)), FakeFleet.backup());
      }
      String oldest = "20261101T030000Z-r4.backup";
      world.startOperator();
      world.startCluster(3);
      world.createGroup("team-a");
      restore(world, "copy", new RestoreSource(null, oldest, new BackupRef("once")));
      world.patchSpec(RaftGroup.class, "copy", "{\"paused\":true}");
      awaitReason(world, "copy", Reason.PAUSED);

      backUp(world, "once", "team-a", null);
      awaitConditions(world, "once", "Ready True BackupStored");
      assertThat(directory.resolve(oldest)).exists();

      world.patchSpec(RaftGroup.class, "copy", "{\"paused\":false}");
      soon().until(() -> world.isReady("copy"));
    }
  }

  @Test
  void forgetsFailuresOfBackupsNoLongerDue() throws Exception {
    try (World world = new World().backupVolume(volume)) {
      world.startOperator();
      backUp(world, "nightly", "nobody", null);
      awaitConditions(
          world, "nightly", "Available False NoBackupYet", "Healthy False GroupNotFound");
      world.patchSpec(RaftBackup.class, "nightly", "{\"schedule\":\"0 0 31 2 *\"}");
      awaitConditions(world, "nightly", "Ready False BadSchedule", "Stalled True BadSchedule");
      world.patchSpec(RaftBackup.class, "nightly", "{\"schedule\":\"0 0 29 2 *\"}");
      awaitConditions(world, "nightly", "Ready False GroupNotFound", "Healthy True NoProblems");
      world.createGroup("nobody");
      awaitConditions(world, "nightly", "Ready True StorageReady", "Available False NoBackupYet");
    }
  }

  private static void awaitConditions(World world, String name, String... expected) {
    soon()
        .untilAsserted(
            () -> {
              RaftBackup found =
                  world
                      .client()
                      .resources(RaftBackup.class)
                      .inNamespace(world.namespace())
                      .withName(name)
                      .get();
              assertThat(found.getStatus()).isNotNull();
              assertThat(found.getStatus().conditions())
                  .extracting(one -> one.type() + " " + one.status() + " " + one.reason())
                  .contains(expected);
            });
  }

  /** Last month's is not what whoever applies it again has asked for. */
  @Test
  void takesABackupAgainWhenItsResourceIsRecreated() throws Exception {
    try (World world = new World().backupVolume(volume)) {
      Path directory = volume.resolve(world.namespace()).resolve("once");
      Files.createDirectories(directory);
      Files.write(directory.resolve("20261101T030000Z-r4.backup"), FakeFleet.backup());
      world.startOperator();
      world.startCluster(3);
      backUp(world, "once", "team-a", null);
      awaitConditions(world, "once", "Ready False GroupNotFound", "Available True BackupStored");
      world.createGroup("team-a");
      awaitConditions(world, "once", "Ready True BackupStored");
      assertThat(awaitLast(world, "once").time()).isGreaterThan("2026-11-01T03:00:00Z");
    }
  }

  /** Resources and backups are dated in whole seconds, and a script is faster than that. */
  @Test
  void takesABackupAgainWhenItsResourceIsRecreatedAtOnce() throws Exception {
    try (World world = new World().backupVolume(volume)) {
      world.startOperator();
      world.startCluster(3);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));

      for (int taken = 1; taken <= 5; taken++) {
        backUp(world, "once", "team-a", null);
        awaitConditions(world, "once", "Ready True BackupStored");
        assertThat(world.fleet().requests("BACKUP")).isEqualTo(taken);
        deleteBackup(world, "once");
      }
    }
  }

  @Test
  void findsBackupsInObjectStorageAfterARestart() throws Exception {
    try (World world = new World();
        FakeS3 s3 = new FakeS3()) {
      S3Target target =
          new S3Target(s3.endpoint().toString(), FakeS3.BUCKET, "old/place", null, "storage");
      world.startOperator();
      world.startCluster(3);
      world.createGroup("team-a");
      backUp(world, "first", "team-a", target);
      soon().until(() -> !world.eventsAbout("first").isEmpty());
      assertThat(world.eventsAbout("first").get(0).getMessage())
          .contains("Secret storage does not exist");
      createKeys(world);
      StoredBackup last = awaitLast(world, "first");
      assertThat(s3.objects())
          .containsOnlyKeys(
              "old/place/" + last.name(), "old/place/owner.json", "old/place/history.json");

      world.stopOperator();
      world.deleteGroup("team-a");
      backUp(world, "second", "team-a", target);
      restore(world, "copy", "second");
      Faults faults = Faults.answerLost("node restore ");
      world.startOperator(faults);
      soon().until(() -> world.reviveWhenDead() && world.isReady("copy"));
      assertThat(faults.isDead()).isTrue();
      assertThat(awaitLast(world, "second")).isEqualTo(last);
    }
  }

  /** As after an outage of the API server, which ends the operator. */
  @Test
  void aBackupThatIsDueAtTheOperatorsStartWaitsForTheNodes() throws Exception {
    try (World world = new World().backupVolume(volume)) {
      world.startOperator();
      world.startCluster(3);
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      world.stopOperator();
      backUp(world, "once", "team-a", null);
      var backup =
          world
              .client()
              .resources(RaftBackup.class)
              .inNamespace(world.namespace())
              .withName("once");

      CompletableFuture<Void> mayConnect = new CompletableFuture<>();
      world.startOperator(Faults.holding("/secrets/demo-token", mayConnect));
      soon().until(() -> backup.get().getStatus() != null);
      mayConnect.complete(null);

      awaitLast(world, "once");
      assertThat(world.eventsAbout("once")).noneMatch(event -> event.getType().equals("Warning"));
    }
  }

  /** The same manifest is applied again after each loss. */
  @Test
  void aGroupStartsFromWhatIsAvailable() throws Exception {
    try (World world = new World();
        FakeS3 s3 = new FakeS3()) {
      S3Target target =
          new S3Target(s3.endpoint().toString(), FakeS3.BUCKET, null, null, "storage");
      RestoreSource available = new RestoreSource(null, null, new BackupRef("nightly"), true, null);
      world.startOperator();
      world.startCluster(3);
      restore(world, "team-a", available);
      awaitReason(world, "team-a", Reason.BACKUPS_UNKNOWN); // there is no RaftBackup
      backUp(world, "nightly", "team-a", target);
      awaitConditions(world, "nightly", "Healthy False BackupFailed"); // it has no keys
      awaitReason(world, "team-a", Reason.BACKUPS_UNKNOWN);
      assertThat(world.group("team-a").getStatus().groupId()).isNull();
      createKeys(world);
      soon().until(() -> world.isReady("team-a"));
      assertThat(world.group("team-a").getStatus().restoredFrom()).isEqualTo("none");
      assertThat(world.fleet().requests("RESTORE")).isZero();
      StoredBackup last = awaitLast(world, "nightly");

      deleteGroup(world, "team-a");
      restore(world, "team-a", available);
      soon().until(() -> world.isReady("team-a"));
      assertThat(world.group("team-a").getStatus().restoredFrom()).isEqualTo(last.name());

      // Somebody forgets what it is to start from, and the empty group is backed up, too.
      deleteGroup(world, "team-a");
      world.createGroup("team-a");
      soon().until(() -> world.isReady("team-a"));
      deleteBackup(world, "nightly");
      backUp(world, "nightly", "team-a", target);
      awaitConditions(world, "nightly", "Ready True BackupStored");
      deleteGroup(world, "team-a");
      restore(world, "team-a", available);
      awaitReason(world, "team-a", Reason.UNRELATED_BACKUPS);
      StoredBackup ofEmpty = awaitLast(world, "nightly");
      assertThat(ofEmpty).isNotEqualTo(last);
      s3.objects().remove(world.namespace() + "/nightly/" + ofEmpty.name());
      world.patchSpec(RaftBackup.class, "nightly", "{\"keep\":8}"); // lists it at once
      soon().until(() -> world.isReady("team-a"));
      assertThat(world.group("team-a").getStatus().restoredFrom()).isEqualTo(last.name());
    }
  }

  /** Nothing is on the nodes until then, and nothing else makes the group's first member. */
  @Test
  void aGroupWaitsForItsUpload() throws Exception {
    try (World world = new World()) {
      world.startOperator();
      world.startCluster(3);
      restore(world, "team-a", new RestoreSource(null, null, null, null, true));
      awaitReason(world, "team-a", Reason.WAITING_FOR_UPLOAD);
      world.letLook();
      for (int ordinal = 0; ordinal < 3; ordinal++) {
        assertThat(world.fleet().node(ordinal).groupIds()).isEmpty();
      }
      upload(world, world.group("team-a"));
      soon().until(() -> world.isReady("team-a"));
      assertThat(world.fleet().requests("RESTORE")).isEqualTo(1);
    }
  }

  @Test
  void dataThatArrivesAfterADeletionWithRetainMakesNoGroup() throws Exception {
    try (World world = new World()) {
      RaftGroup group = waitingForUploadWithRetain(world);
      deleteGroup(world, "team-a");
      assertThatThrownBy(() -> upload(world, group)).hasMessageContaining("was removed here");
    }
  }

  @Test
  void aRestoreWhoseDataHasArrivedIsRetainedWithAllItsMembers() throws Exception {
    try (World world = new World()) {
      RaftGroup group = waitingForUploadWithRetain(world);
      world.stopOperator();
      upload(world, group);
      world.deleteGroup("team-a");
      world.startOperator();
      soon().until(() -> world.group("team-a") == null);
      for (int ordinal = 0; ordinal < 3; ordinal++) {
        assertThat(world.fleet().node(ordinal).owners().values())
            .containsExactly("retained:" + group.getMetadata().getUid());
      }
    }
  }

  private static RaftGroup waitingForUploadWithRetain(World world) throws Exception {
    world.startOperator();
    world.startCluster(3);
    restore(world, "team-a", new RestoreSource(null, null, null, null, true));
    world.patchSpec(RaftGroup.class, "team-a", "{\"deletionPolicy\":\"Retain\"}");
    awaitReason(world, "team-a", Reason.WAITING_FOR_UPLOAD);
    return world.group("team-a");
  }

  private static void upload(World world, RaftGroup group) throws Exception {
    GroupPlan plan = GroupPlan.of(group).orElseThrow();
    FakeNode first = world.fleet().node(plan.members().get(0).nodeId() - 1);
    new AdminClient(ForkJoinPool.commonPool(), new ObjectMapper(), () -> true)
        .restore(
            new NodeAddress(first.host(), first.port()),
            token(world),
            AddGroupRequests.bootstrap(group, plan),
            new ByteArrayInputStream(FakeFleet.backup()))
        .join();
  }

  private static String token(World world) {
    return new String(
        Base64.getDecoder().decode(world.tokenSecret().getData().get("token")),
        StandardCharsets.UTF_8);
  }
}
