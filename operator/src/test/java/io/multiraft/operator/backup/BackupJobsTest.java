package io.multiraft.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.multiraft.crds.RaftBackup;
import io.multiraft.crds.StoredBackup;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.backup.storage.BackupStorage;
import io.multiraft.operator.backup.storage.VolumeStorage;
import io.multiraft.operator.fake.FakeFleet;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupJobsTest {
  private static final int PATIENCE_SECONDS = 30;

  private final CountDownLatch threeEnded = new CountDownLatch(3);
  private static final ClusterKey CLUSTER = new ClusterKey("default", "demo");

  /** Keys that may not delete are common where backups are to be safe from everybody. */
  @Test
  void aStoredBackupCountsAlthoughOldOnesCannotBeDeleted(@TempDir Path volume) throws Exception {
    BackupStorage storage =
        new NeverDeleting(new VolumeStorage(volume, "default", "nightly"), true);
    for (int day = 0; day < 3; day++) {
      byte[] content = FakeFleet.backup();
      BackupRun.store(
          storage,
          Instant.parse("2026-12-17T03:00:00Z").plus(Duration.ofDays(day)),
          new AdminApi.OpenBackup(content.length, new ByteArrayInputStream(content)));
    }
    BackupJobs.Seen seen =
        seenAfter(
            () ->
                new StorageListing(
                    Instant.now(),
                    BackupRun.deleteOld(storage, 2, "u1", name -> false),
                    List.of()));
    assertThat(seen.backups().orElseThrow()).isEqualTo(storage.list()).hasSize(3);
    assertThat(seen.failure())
        .hasValueSatisfying(
            failure -> {
              assertThat(failure.reason()).isEqualTo(Reason.OLD_BACKUPS_STAY);
              assertThat(failure.message()).contains("AccessDenied");
            });
  }

  /** The key may only write: that it may not delete either is not the news. */
  @Test
  void reportsAnUnreadableBackupThatCannotBeDeleted(@TempDir Path volume) throws Exception {
    BackupStorage storage =
        new NeverDeleting(new VolumeStorage(volume, "default", "nightly"), false);
    byte[] content = FakeFleet.backup();
    AdminApi.OpenBackup open =
        new AdminApi.OpenBackup(content.length, new ByteArrayInputStream(content));
    assertThatThrownBy(() -> BackupRun.store(storage, Instant.now(), open))
        .hasMessageContaining("Forbidden");
  }

  @Test
  void aBackupThatTakesTooLongSaysSo(@TempDir Path volume) {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    InputStream hanging =
        new InputStream() {
          @Override
          public int read() throws IOException {
            return read(new byte[1], 0, 1);
          }

          @Override
          public int read(byte[] into, int offset, int length) throws IOException {
            closed.join();
            throw new IOException("closed"); // as Java's HTTP client does
          }

          @Override
          public void close() {
            closed.complete(null);
          }
        };
    BackupStorage storage = new VolumeStorage(volume, "default", "nightly");
    AdminApi.OpenBackup open = new AdminApi.OpenBackup(496, hanging);
    assertThatThrownBy(() -> BackupRun.storeWithin(Duration.ZERO, storage, Instant.now(), open))
        .hasMessageContaining("not stored within 0 minutes");
  }

  private record NeverDeleting(BackupStorage storage, boolean mayRead) implements BackupStorage {
    @Override
    public List<StoredBackup> list() throws IOException {
      return storage.list();
    }

    @Override
    public boolean isInUse() throws IOException {
      return storage.isInUse();
    }

    @Override
    public void claim() throws IOException {
      storage.claim();
    }

    @Override
    public byte[] head(String name, int bytes) throws IOException {
      return storage.head(name, bytes);
    }

    @Override
    public Optional<byte[]> note(String name, int maxBytes) throws IOException {
      return storage.note(name, maxBytes);
    }

    @Override
    public void put(String name, InputStream content, long bytes) throws IOException {
      storage.put(name, content, bytes);
    }

    @Override
    public InputStream open(String name) throws IOException {
      if (!mayRead) {
        throw new IOException("Forbidden");
      }
      return storage.open(name);
    }

    @Override
    public void delete(String name) throws IOException {
      throw new IOException("AccessDenied");
    }

    @Override
    public void close() {
      storage.close();
    }
  }

  /** A class that is not in the image, say: the RaftBackup must not wait for ever. */
  @Test
  void anErrorIsReportedLikeAnException() throws Exception {
    BackupJobs.Seen seen =
        seenAfter(
            () -> {
              throw new NoClassDefFoundError("codec");
            });
    assertThat(seen.failure())
        .hasValueSatisfying(
            failure -> {
              assertThat(failure.reason()).isEqualTo(Reason.BACKUP_FAILED);
              assertThat(failure.message()).contains("codec");
            });
  }

  @Test
  void aFailureOfTheVolumeNamesItsCause() throws Exception {
    BackupJobs.Job denied =
        () -> {
          throw new AccessDeniedException("/backups/default");
        };
    assertThat(seenAfter(denied).failure().orElseThrow().message())
        .endsWith("/backups/default: permission denied.");
  }

  /** A group waits for a backup that somebody copies there. */
  @Test
  void aStorageIsListedAgainOnceItsListIsTooOld() throws Exception {
    RaftBackup backup = resource("once", "a");
    CompletableFuture<RaftBackup> ended = new CompletableFuture<>();
    Instant listed = Instant.parse("2026-12-17T03:00:00Z");
    try (BackupJobs jobs = new BackupJobs(ended::complete)) {
      assertThat(jobs.forgetListingBefore(backup, listed)).as("it never was").isFalse();
      jobs.beginListing(backup, () -> new StorageListing(listed, List.of(), List.of()));
      ended.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
      assertThat(jobs.forgetListingBefore(backup, listed)).isFalse();
      assertThat(jobs.seen(backup).mustBeListed()).isFalse();
      assertThat(jobs.forgetListingBefore(backup, listed.plusMillis(1))).isTrue();
      assertThat(jobs.seen(backup).mustBeListed()).isTrue();
    }
  }

  /** On a volume, both would write to one temporary file. */
  @Test
  void aRecreatedResourceWaitsForTheJobOfTheDeletedOne() throws Exception {
    RaftBackup recreated = resource("once", "b");
    CompletableFuture<StorageListing> result = new CompletableFuture<>();
    CompletableFuture<RaftBackup> ended = new CompletableFuture<>();
    try (BackupJobs jobs = new BackupJobs(ended::complete)) {
      jobs.beginListing(resource("once", "a"), result::join);

      assertThat(jobs.seen(recreated).running()).isTrue();
      assertThat(jobs.seen(resource("other", "c")).running()).isFalse();

      result.complete(new StorageListing(Instant.now(), List.of(), List.of()));
      ended.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
      assertThat(jobs.seen(recreated).running()).isFalse();
      assertThat(jobs.seen(recreated).mustBeListed()).isTrue();
    }
  }

  /** Its backup would count for a new RaftBackup of that name, whatever group that names. */
  @Test
  void theWaitingJobOfADeletedResourceIsSkipped() throws Exception {
    RaftBackup deleted = resource("once", "a");
    try (BackupJobs jobs = new BackupJobs(backup -> threeEnded.countDown())) {
      assertThat(runsAfterWaiting(jobs, deleted, () -> jobs.forget(deleted))).isFalse();
      assertThat(jobs.seen(resource("once", "d")).running()).isFalse();
    }
  }

  /** It would delete backups although the user has paused it, or raised keep. */
  @ParameterizedTest
  @CsvSource({"1, true", "2, false"})
  void aWaitingJobRunsOnlyWithTheCurrentSpec(long generation, boolean runs) throws Exception {
    RaftBackup queued = resource("nightly", "a");
    queued.getMetadata().setGeneration(1L);
    RaftBackup current = resource("nightly", "a");
    current.getMetadata().setGeneration(generation);
    try (BackupJobs jobs = new BackupJobs(backup -> threeEnded.countDown())) {
      assertThat(runsAfterWaiting(jobs, queued, () -> jobs.skipOutdatedJob(current)))
          .isEqualTo(runs);
      assertThat(jobs.seen(current).running()).isFalse();
      assertThat(jobs.seen(current).mustBeListed()).isEqualTo(!runs);
    }
  }

  /** Queues a listing behind two that take all threads; returns whether it has run after them. */
  private boolean runsAfterWaiting(BackupJobs jobs, RaftBackup backup, Runnable meanwhile)
      throws InterruptedException {
    CompletableFuture<StorageListing> result = new CompletableFuture<>();
    AtomicBoolean ran = new AtomicBoolean();
    jobs.beginListing(resource("slow", "b"), result::join);
    jobs.beginListing(resource("slower", "c"), result::join);
    jobs.beginListing(
        backup,
        () -> {
          ran.set(true);
          return result.join();
        });
    meanwhile.run();
    result.complete(new StorageListing(Instant.now(), List.of(), List.of()));
    assertThat(threeEnded.await(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
    return ran.get();
  }

  private static RaftBackup resource(String name, String uid) {
    RaftBackup backup = new RaftBackup();
    backup.setMetadata(new ObjectMetaBuilder().withName(name).withUid(uid).build());
    return backup;
  }

  private static BackupJobs.Seen seenAfter(BackupJobs.Job job) throws Exception {
    RaftBackup backup = resource("once", "a");
    CompletableFuture<RaftBackup> ended = new CompletableFuture<>();
    try (BackupJobs jobs = new BackupJobs(ended::complete)) {
      jobs.beginListing(backup, job);
      assertThat(ended.get(PATIENCE_SECONDS, TimeUnit.SECONDS)).isSameAs(backup);
      assertThat(jobs.seen(backup).running()).isFalse();
      return jobs.seen(backup);
    }
  }

  @Test
  void listingsDoNotWaitForBackups() {
    RaftBackup listed = resource("once", "a");
    StorageListing empty = new StorageListing(Instant.now(), List.of(), List.of());
    CompletableFuture<StorageListing> result = new CompletableFuture<>();
    CompletableFuture<RaftBackup> ended = new CompletableFuture<>();
    try (BackupJobs jobs = new BackupJobs(ended::complete)) {
      jobs.beginBackup(Duration.ZERO, CLUSTER, resource("slow", "b"), result::join);
      jobs.beginBackup(Duration.ZERO, CLUSTER, resource("slower", "c"), result::join);
      jobs.beginListing(listed, () -> empty);
      assertThat(ended).succeedsWithin(Duration.ofSeconds(PATIENCE_SECONDS)).isSameAs(listed);
      result.complete(empty);
    }
  }

  @Test
  void othersDoNotWaitForBackupsThatKeepFailing() throws Exception {
    StorageListing empty = new StorageListing(Instant.now(), List.of(), List.of());
    CompletableFuture<StorageListing> hanging = new CompletableFuture<>();
    BlockingQueue<RaftBackup> ended = new LinkedBlockingQueue<>();
    try (BackupJobs jobs = new BackupJobs(ended::add)) {
      for (RaftBackup dead : List.of(resource("dead", "b"), resource("gone", "c"))) {
        jobs.beginBackup(
            Duration.ZERO,
            CLUSTER,
            dead,
            () -> {
              throw new IOException("timed out");
            });
        assertThat(ended.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isSameAs(dead);
        jobs.beginBackup(Duration.ZERO, CLUSTER, dead, hanging::join);
      }
      RaftBackup healthy = resource("once", "a");
      jobs.beginBackup(Duration.ZERO, CLUSTER, healthy, () -> empty);
      assertThat(ended.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isSameAs(healthy);
      jobs.beginListing(
          healthy,
          () -> {
            throw new IOException("no Secret yet");
          });
      assertThat(ended.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isSameAs(healthy);
      jobs.beginListing(healthy, () -> empty);
      assertThat(ended.poll(PATIENCE_SECONDS, TimeUnit.SECONDS))
          .as("a restore may wait for this one")
          .isSameAs(healthy);
      hanging.complete(empty);
    }
  }

  @Test
  void hangingBackupsDoNotHoldUpAnotherCluster() {
    StorageListing empty = new StorageListing(Instant.now(), List.of(), List.of());
    CompletableFuture<StorageListing> hanging = new CompletableFuture<>();
    CompletableFuture<RaftBackup> ended = new CompletableFuture<>();
    try (BackupJobs jobs = new BackupJobs(ended::complete)) {
      for (int i = 0; i < 10; i++) {
        jobs.beginBackup(Duration.ZERO, CLUSTER, resource("hangs-" + i, "h" + i), hanging::join);
      }
      RaftBackup healthy = resource("once", "a");
      jobs.beginBackup(Duration.ZERO, new ClusterKey("default", "other"), healthy, () -> empty);
      assertThat(ended).succeedsWithin(Duration.ofSeconds(PATIENCE_SECONDS)).isSameAs(healthy);
      hanging.complete(empty);
    }
  }
}
