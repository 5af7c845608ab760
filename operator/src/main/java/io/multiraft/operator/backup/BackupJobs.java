package io.multiraft.operator.backup;

import io.multiraft.crds.RaftBackup;
import io.multiraft.crds.StoredBackup;
import io.multiraft.operator.backup.storage.BackupStorage;
import io.multiraft.operator.group.model.BackupSource;
import io.multiraft.operator.observe.Backoff;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.ClusterLimiter;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists storages and takes backups outside the reconcilers' threads: one job at a time for each
 * name of a RaftBackup. Keeps each result until a reconcile reads it. Thread-safe.
 */
final class BackupJobs implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(BackupJobs.class);
  private static final int MAX_LISTINGS = 2;

  /** And as many retries. Each holds a part of its backup in memory. */
  private static final int MAX_BACKUPS = 4;

  private static final int MAX_BACKUPS_PER_CLUSTER = 2;
  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(5));
  private static final int LONGEST_END_SECONDS = 5;

  /**
   * Why a job failed.
   *
   * @param needsSomebody a person has to act before the operator can continue; it tries all the
   *     same
   */
  record Failure(Reason reason, String message, boolean needsSomebody, int count, Instant again) {
    /**
     * Whether the failure still matters: the backup may have been postponed or cancelled since.
     *
     * @param isPaused nobody minds then who takes backups there
     */
    boolean isCurrent(Seen seen, boolean isDue, boolean isPaused) {
      return reason == Reason.PREFIX_TAKEN
          ? !isPaused
          : isDue || seen.listing().isEmpty() || reason == Reason.OLD_BACKUPS_STAY;
    }

    Finding finding(ConditionType type, boolean holds) {
      return new Finding(type, holds, reason, message);
    }
  }

  /**
   * What is known of a RaftBackup's storage.
   *
   * @param generation of the spec by which it was looked at
   * @param running whether a job is under way or waits for its turn
   * @param listing empty while the storage was not looked at
   * @param failure of the last job
   */
  record Seen(
      Long generation,
      boolean running,
      Optional<StorageListing> listing,
      Optional<Failure> failure) {
    Optional<List<StoredBackup>> backups() {
      return listing.map(StorageListing::backups);
    }

    /** The storage has to be looked at, also for whether it can be used by now. */
    boolean mustBeListed() {
      return listing.isEmpty()
          || failure.filter(last -> last.reason() == Reason.PREFIX_TAKEN).isPresent();
    }
  }

  /** A job: returns what the storage holds afterwards. */
  interface Job {
    StorageListing run() throws IOException;
  }

  /** A job that cannot be done as things are. */
  static final class Refused extends IOException {
    private static final long serialVersionUID = 1L;
    private final Reason reason;

    Refused(Reason reason, Object... arguments) {
      super(reason.sentence(arguments));
      this.reason = reason;
    }
  }

  /** The storage can be read, and somebody else takes backups there. */
  static final class PrefixInUse extends IOException {
    private static final long serialVersionUID = 1L;
    private final transient StorageListing listing;

    PrefixInUse(StorageListing listing) {
      super(Reason.PREFIX_TAKEN.sentence());
      this.listing = listing;
    }
  }

  /** The backup is stored, and older ones that nobody wants could not be deleted. */
  static final class OldBackupsNotDeleted extends IOException {
    private static final long serialVersionUID = 1L;
    private final transient List<StoredBackup> backups;
    private final transient List<String> former;

    OldBackupsNotDeleted(List<StoredBackup> backups, List<String> former, Throwable cause) {
      super(BackupSource.describe(cause), cause);
      this.backups = backups;
      this.former = former;
    }

    List<StoredBackup> backups() {
      return backups;
    }
  }

  private final Consumer<RaftBackup> onEnd;
  private final Map<String, Seen> byUid = new ConcurrentHashMap<>();

  /** The RaftBackups whose job has not started, as they were when it was queued, by uid. */
  private final Map<String, RaftBackup> queued = new ConcurrentHashMap<>();

  /** Names with a job. A RaftBackup that is created again has the storage of the deleted one. */
  private final Set<String> busyNames = ConcurrentHashMap.newKeySet();

  private final ExecutorService backups = ClusterLimiter.newPool("backup", MAX_BACKUPS);
  private final ClusterLimiter backupLimiter = new ClusterLimiter(backups, MAX_BACKUPS_PER_CLUSTER);

  /** Restores wait for listings, so these must not queue behind backups. */
  private final ExecutorService listings = ClusterLimiter.newPool("backup-listing", MAX_LISTINGS);

  /** A storage that does not answer holds a thread for minutes at each try. */
  private final ExecutorService retries = ClusterLimiter.newPool("backup-retry", MAX_BACKUPS);

  private final ClusterLimiter retryLimiter = new ClusterLimiter(retries, MAX_BACKUPS_PER_CLUSTER);

  /**
   * @param onEnd called when a job has ended, on its thread
   */
  BackupJobs(Consumer<RaftBackup> onEnd) {
    this.onEnd = onEnd;
  }

  /** What was seen by another spec is forgotten: what failed may work now, and be elsewhere. */
  Seen seen(RaftBackup backup) {
    Long generation = backup.getMetadata().getGeneration();
    Seen last = byUid.get(backup.getMetadata().getUid());
    return last != null && (last.running() || Objects.equals(last.generation(), generation))
        ? last
        : new Seen(
            generation, busyNames.contains(name(backup)), Optional.empty(), Optional.empty());
  }

  /**
   * Forgets what the storage held, unless it was listed since; it is listed by the next reconcile.
   * Returns whether one is needed.
   */
  boolean forgetListingBefore(RaftBackup backup, Instant time) {
    Seen seen = seen(backup);
    boolean isOld = seen.listing().filter(one -> one.time().isBefore(time)).isPresent();
    return isOld
        && !seen.running()
        && byUid.replace(
            backup.getMetadata().getUid(),
            seen,
            new Seen(seen.generation(), false, Optional.empty(), Optional.empty()));
  }

  /** Starts a listing, the only job of the RaftBackup until it has ended. */
  void beginListing(RaftBackup backup, Job job) {
    begin(listings, backup, job);
  }

  /** The same for a backup. It counts as running at once, and holds no thread while it waits. */
  void beginBackup(Duration delay, ClusterKey cluster, RaftBackup backup, Job job) {
    boolean hasFailed = seen(backup).failure().filter(last -> last.count() > 0).isPresent();
    ClusterLimiter limiter = hasFailed ? retryLimiter : backupLimiter;
    Executor delayed =
        CompletableFuture.delayedExecutor(
            delay.toNanos(), TimeUnit.NANOSECONDS, task -> limiter.execute(cluster, task));
    begin(delayed, backup, job);
  }

  private void begin(Executor threads, RaftBackup backup, Job job) {
    Seen before = seen(backup);
    Long generation = backup.getMetadata().getGeneration();
    String uid = backup.getMetadata().getUid();
    byUid.put(uid, new Seen(generation, true, before.listing(), before.failure()));
    busyNames.add(name(backup));
    queued.put(uid, backup);
    threads.execute(
        () -> {
          Seen after = queued.remove(uid) != null ? run(backup, job, before) : before;
          busyNames.remove(name(backup));
          byUid.replace(uid, after);
          onEnd.accept(backup);
        });
  }

  private static Seen run(RaftBackup backup, Job job, Seen before) {
    Long generation = backup.getMetadata().getGeneration();
    try {
      return new Seen(generation, false, Optional.of(job.run()), Optional.empty());
    } catch (OldBackupsNotDeleted e) {
      log.warn("{}: failed to delete old backups: {}", name(backup), e.getMessage());
      String message = Reason.OLD_BACKUPS_STAY.sentence(e.getMessage());
      Failure failure = new Failure(Reason.OLD_BACKUPS_STAY, message, false, 0, Instant.now());
      StorageListing listing = new StorageListing(Instant.now(), e.backups, e.former);
      return new Seen(generation, false, Optional.of(listing), Optional.of(failure));
    } catch (IOException | RuntimeException | Error e) {
      int count = before.failure().map(Failure::count).orElse(0) + 1;
      Instant again = Instant.now().plus(BACKOFF.after(count));
      String message = BackupSource.describe(e);
      log.warn("{}: backup failed: {}", name(backup), message);
      if (e instanceof PrefixInUse taken) {
        Failure failure = new Failure(Reason.PREFIX_TAKEN, message, true, count, again);
        return new Seen(generation, false, Optional.of(taken.listing), Optional.of(failure));
      }
      Failure failure =
          e instanceof Refused refused
              ? new Failure(refused.reason, message, true, count, again)
              : new Failure(
                  Reason.BACKUP_FAILED,
                  Reason.BACKUP_FAILED.sentence(message),
                  e instanceof BackupStorage.Unusable,
                  count,
                  again);
      return new Seen(generation, false, before.listing(), Optional.of(failure));
    }
  }

  private static String name(RaftBackup backup) {
    return backup.getMetadata().getNamespace() + "/" + backup.getMetadata().getName();
  }

  /** Forgets a deleted RaftBackup, and skips its job unless that has started. */
  void forget(RaftBackup backup) {
    queued.remove(backup.getMetadata().getUid());
    byUid.remove(backup.getMetadata().getUid());
  }

  /** Skips a job that waits with an older spec: it would ignore a pause or a higher keep. */
  void skipOutdatedJob(RaftBackup backup) {
    Long generation = backup.getMetadata().getGeneration();
    queued.computeIfPresent(
        backup.getMetadata().getUid(),
        (uid, old) -> Objects.equals(old.getMetadata().getGeneration(), generation) ? old : null);
  }

  /** Cancels running jobs and waits a moment for them to delete what they have partly stored. */
  @Override
  public void close() {
    listings.shutdownNow();
    backups.shutdownNow();
    retries.shutdownNow();
    long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(LONGEST_END_SECONDS);
    try {
      for (ExecutorService threads : List.of(backups, retries)) {
        threads.awaitTermination(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
