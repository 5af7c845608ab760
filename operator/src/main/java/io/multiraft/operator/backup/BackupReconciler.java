package io.multiraft.operator.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.multiraft.crds.RaftBackup;
import io.multiraft.crds.RaftBackupStatus;
import io.multiraft.crds.StoredBackup;
import io.multiraft.operator.kubernetes.ResourceLifecycle;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Conditions;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.status.Reason;
import io.multiraft.operator.status.StatusWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Lists the storage of a RaftBackup once, takes a backup when one is due, and writes the status.
 * Nothing here waits for a node or a storage: {@link BackupJobs} does, and triggers the next
 * reconcile. After a restart of the operator the storage has the truth.
 */
@ControllerConfiguration(name = "raftbackup")
public final class BackupReconciler implements Reconciler<RaftBackup> {
  private static final Duration AFTER_CONFLICT = Duration.ofMillis(200);

  /** A clock that was set, or a very long wait, is noticed by then. */
  private static final Duration LONGEST_WAIT = Duration.ofHours(1);

  /** How soon a missing group is looked for again. */
  private static final Duration GROUP_AGAIN = Duration.ofSeconds(10);

  /** Twice as many as can be asked to be kept; a storage that was used before may hold more. */
  private static final int MAX_SHOWN = 200;

  private static final RaftBackupStatus NOTHING =
      new RaftBackupStatus(null, null, null, null, null);

  private final BackupRun taking;
  private final BackupJobs jobs = new BackupJobs(this::ended);
  private final StatusWriter<RaftBackupStatus, RaftBackup> writer;
  private final EventRecorder events;
  private final SimpleInboundEventSource<RaftBackup> ends = new SimpleInboundEventSource<>("jobs");
  private IndexerResourceCache<RaftBackup> all;
  private ResourceLifecycle<RaftBackup> lifecycle;
  private volatile boolean isCacheFilled;

  BackupReconciler(KubernetesClient client, BackupRun taking, EventRecorder events) {
    this.taking = taking;
    this.writer = new StatusWriter<>(client, RaftBackup::new);
    this.events = events;
  }

  @Override
  public List<EventSource<?, RaftBackup>> prepareEventSources(
      EventSourceContext<RaftBackup> context) {
    all = context.getPrimaryCache();
    lifecycle = new ResourceLifecycle<>(all::get, writer::forgetIfShown, this::forget);
    return List.of(lifecycle, ends);
  }

  private void forget(RaftBackup backup) {
    jobs.forget(backup);
    writer.forget(backup);
  }

  /** As it was a moment ago; empty, too, until the first RaftBackup was looked at. */
  Optional<RaftBackup> cached(ResourceID id) {
    return isCacheFilled ? all.get(id) : Optional.empty();
  }

  /** Has the storage listed again, unless that was done since, or is being done. */
  void listAgain(RaftBackup backup, Instant since) {
    if (jobs.forgetListingBefore(backup, since)) {
      ended(backup);
    }
  }

  private void ended(RaftBackup backup) {
    ends.propagateEvent(ResourceID.fromResource(backup));
  }

  void close() {
    jobs.close();
  }

  @Override
  public UpdateControl<RaftBackup> reconcile(RaftBackup cached, Context<RaftBackup> context)
      throws InterruptedException {
    isCacheFilled = true;
    return lifecycle.reconcile(cached, this::advance);
  }

  private UpdateControl<RaftBackup> advance(RaftBackup cached) {
    RaftBackup backup = writer.freshest(cached);
    jobs.skipOutdatedJob(backup);
    BackupJobs.Seen seen = jobs.seen(backup);
    Instant now = Instant.now();
    boolean mayBegin =
        !seen.running() && seen.failure().filter(last -> now.isBefore(last.again())).isEmpty();
    if (mayBegin && seen.mustBeListed()) {
      jobs.beginListing(backup, () -> taking.list(backup));
      return UpdateControl.noUpdate();
    }
    if (seen.running() && seen.listing().isEmpty()) {
      return UpdateControl.noUpdate(); // nothing is known yet; the end of the job brings it back
    }
    Optional<Instant> next;
    try {
      next = Schedule.next(backup, seen.backups().orElse(List.of()), now);
    } catch (IllegalArgumentException e) {
      String message = Reason.BAD_SCHEDULE.sentence(backup.getSpec().schedule(), e.getMessage());
      Instant again = now.plus(LONGEST_WAIT);
      return write(
          backup,
          seen,
          Optional.empty(),
          Optional.of(new BackupJobs.Failure(Reason.BAD_SCHEDULE, message, true, 1, again)));
    }
    boolean isDue = next.filter(time -> !time.isAfter(now)).isPresent();
    if (mayBegin && isDue && !backup.getSpec().paused()) {
      jobs.beginBackup(
          Schedule.delay(next.get(), now),
          taking.cluster(backup),
          backup,
          () -> taking.backUp(backup));
      seen = jobs.seen(backup);
    }
    BackupJobs.Seen latest = seen;
    return write(
        backup,
        latest,
        next,
        latest.failure().filter(last -> last.isCurrent(latest, isDue, backup.getSpec().paused())));
  }

  private UpdateControl<RaftBackup> write(
      RaftBackup backup,
      BackupJobs.Seen seen,
      Optional<Instant> next,
      Optional<BackupJobs.Failure> failure) {
    RaftBackupStatus before = backup.getStatus() == null ? NOTHING : backup.getStatus();
    List<StoredBackup> backups =
        seen.backups().orElse(before.backups()).stream().limit(MAX_SHOWN).toList();
    Long generation = backup.getMetadata().getGeneration();
    Optional<Instant> planned = next.filter(due -> !backup.getSpec().paused());
    boolean hasGroup = !isByScheduleOnly(backup) || taking.hasGroup(backup);
    RaftBackupStatus after =
        new RaftBackupStatus(
            generation,
            backups.isEmpty() ? null : backups.get(0),
            planned.map(Instant::toString).orElse(null),
            backups,
            Conditions.merge(
                before.conditions(),
                new BackupAssessment(
                        backup, backups, next.isPresent(), hasGroup, seen.running(), failure)
                    .findings(),
                generation,
                Instant.now()),
            seen.listing().map(listing -> listing.time().toString()).orElse(null),
            seen.listing().map(StorageListing::former).orElse(before.formerBackups()));
    if (!after.equals(before)) {
      if (writer.write(backup, after).isEmpty()) {
        return UpdateControl.<RaftBackup>noUpdate().rescheduleAfter(AFTER_CONFLICT);
      }
      tell(backup, before, after, failure);
    }
    Optional<Instant> again =
        seen.running() || (backup.getSpec().paused() && seen.listing().isPresent())
            ? Optional.empty() // the end of the job, or a change of the spec, brings it back
            : failure
                .filter(
                    last -> last.reason() != Reason.OLD_BACKUPS_STAY) // the next backup sees to it
                .map(BackupJobs.Failure::again)
                .or(() -> planned);
    Duration wait = until(again);
    return UpdateControl.<RaftBackup>noUpdate()
        .rescheduleAfter(hasGroup || wait.compareTo(GROUP_AGAIN) < 0 ? wait : GROUP_AGAIN);
  }

  /** Whether nobody else would notice that the group is missing until a backup is due. */
  private static boolean isByScheduleOnly(RaftBackup backup) {
    return backup.getSpec().schedule() != null && !backup.getSpec().paused();
  }

  private static Duration until(Optional<Instant> time) {
    Instant now = Instant.now();
    Instant latest = now.plus(LONGEST_WAIT);
    Duration wait = Duration.between(now, time.filter(latest::isAfter).orElse(latest));
    return wait.compareTo(AFTER_CONFLICT) < 0 ? AFTER_CONFLICT : wait;
  }

  /** One event for each backup, and one for the first failure in a row. */
  private void tell(
      RaftBackup backup,
      RaftBackupStatus before,
      RaftBackupStatus after,
      Optional<BackupJobs.Failure> failure) {
    StoredBackup last = after.last();
    boolean looked = before.observedGeneration() != null;
    if (last != null && looked && !last.equals(before.last())) {
      events.normal(
          backup,
          "BackupStored",
          "%s is stored: revision %d, %d bytes."
              .formatted(last.name(), last.revision(), last.sizeBytes()));
    }
    if (failure.isPresent()
        && !Conditions.find(before.conditions(), ConditionType.HEALTHY)
            .filter(old -> old.reason().equals(failure.get().reason().text()))
            .isPresent()) {
      events.warning(backup, failure.get().reason().text(), failure.get().message());
    }
  }
}
