package io.multiraft.operator.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.crds.RaftBackup;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.StoredBackup;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.admin.AdminException;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.backup.storage.BackupHistory;
import io.multiraft.operator.backup.storage.BackupName;
import io.multiraft.operator.backup.storage.BackupStorage;
import io.multiraft.operator.backup.storage.StorageFactory;
import io.multiraft.operator.backup.storage.VerifiedBackup;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.model.Origin;
import io.multiraft.operator.kubernetes.ObjectLookup;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeAccess;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.status.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Copies a backup from a node to its storage, reads it back to verify it, and deletes backups
 * beyond the number to keep. Blocks.
 */
public final class BackupRun {
  private static final Duration LONGEST = Duration.ofHours(1);

  /** Each may take minutes to fail. */
  private static final int MAX_ASKED_MEMBERS = 3;

  private final KubernetesClient client;
  private final NodeAccess access;
  private final StorageFactory storages;
  private final BiPredicate<String, String> isAwaited;
  private final StartupWait startup = new StartupWait(System::nanoTime);

  BackupRun(
      KubernetesClient client,
      NodeAccess access,
      StorageFactory storages,
      BiPredicate<String, String> isAwaited) {
    this.client = client;
    this.access = access;
    this.storages = storages;
    this.isAwaited = isAwaited;
  }

  /** The backups in the storage. */
  StorageListing list(RaftBackup backup) throws IOException {
    try (BackupStorage storage = storages.open(backup)) {
      StorageListing found = list(storage);
      if (storage.isInUse()) {
        throw new BackupJobs.PrefixInUse(found);
      }
      return found;
    }
  }

  private static StorageListing list(BackupStorage storage) throws IOException {
    Instant begun = Instant.now();
    List<StoredBackup> found = storage.list();
    List<String> former =
        BackupHistory.read(storage).map(history -> history.formerAmong(found)).orElse(List.of());
    return new StorageListing(begun, found, former);
  }

  /** Takes a backup now; returns the backups in the storage afterwards. */
  StorageListing backUp(RaftBackup backup) throws IOException {
    Instant time = Schedule.timeOfBackup(Instant.now());
    try (BackupStorage storage = storages.open(backup)) {
      RaftGroup group =
          group(backup)
              .orElseThrow(
                  () ->
                      new BackupJobs.Refused(
                          Reason.GROUP_NOT_FOUND, backup.getSpec().groupRef().name()));
      if (storage.isInUse()) {
        throw new BackupJobs.PrefixInUse(list(storage));
      }
      storage.claim();
      return add(
          storage,
          group.getMetadata().getUid(),
          Origin.continuesBackupsOf(group, backup.getMetadata().getName()),
          backup.getSpec().keep(),
          name -> isAwaited.test(backup.getMetadata().getNamespace(), name),
          () -> copy(group, storage, time));
    }
  }

  private void copy(RaftGroup group, BackupStorage storage, Instant time) throws IOException {
    storeWithin(LONGEST, storage, time, ask(group));
  }

  static void storeWithin(
      Duration limit, BackupStorage storage, Instant time, AdminApi.OpenBackup open)
      throws IOException {
    CompletableFuture<Void> sent = new CompletableFuture<>();
    sent.orTimeout(limit.toMinutes(), TimeUnit.MINUTES).exceptionally(late -> end(open));
    try {
      store(storage, time, open);
    } catch (IOException e) {
      if (sent.isCompletedExceptionally()) {
        throw new IOException(
            "the backup was not stored within %d minutes; the node or the storage is too slow"
                .formatted(limit.toMinutes()),
            e);
      }
      throw e;
    } finally {
      sent.complete(null);
    }
  }

  /** Stores one backup. */
  interface Copy {
    void run() throws IOException;
  }

  /**
   * Adds a backup and deletes old ones. That it does not continue the data of those before is
   * written before it is there, and that it does afterwards: so the newest backup is never taken
   * for more than it is.
   *
   * @param uid of the group
   * @param continues whether the group began with one of these backups
   */
  static StorageListing add(
      BackupStorage storage,
      String uid,
      boolean continues,
      int keep,
      Predicate<String> isAwaited,
      Copy copy)
      throws IOException {
    Optional<BackupHistory> before = BackupHistory.read(storage);
    BackupHistory history =
        continues ? new BackupHistory(uid, List.of()) : BackupHistory.next(before, storage, uid);
    boolean isNews = before.filter(history::equals).isEmpty();
    if (isNews && !continues) {
      history.write(storage);
    }
    copy.run();
    if (isNews && continues) {
      history.write(storage);
    }
    Instant listed = Instant.now();
    try {
      List<StoredBackup> kept = deleteOld(storage, keep, uid, isAwaited);
      return new StorageListing(listed, kept, history.formerAmong(kept));
    } catch (BackupJobs.OldBackupsNotDeleted e) {
      throw new BackupJobs.OldBackupsNotDeleted(
          e.backups(), history.formerAmong(e.backups()), e.getCause());
    }
  }

  /** Stores what comes from a node, and sees that it can be read again. */
  public static void store(BackupStorage storage, Instant time, AdminApi.OpenBackup open)
      throws IOException {
    String name;
    try (VerifiedBackup content = new VerifiedBackup(open.content())) {
      name = new BackupName(time, content.revision()).toString();
      storage.put(name, content, open.bytes());
    }
    try (InputStream stored = new VerifiedBackup(storage.open(name))) {
      stored.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      IOException unreadable =
          new IOException("the stored backup cannot be read back: " + e.getMessage(), e);
      try {
        storage.delete(name);
      } catch (IOException stays) {
        unreadable.addSuppressed(stays);
      }
      throw unreadable;
    }
  }

  /**
   * Keeps the newest of the group, and of each former group, whose name and place it may have, the
   * last one: it may be all that is left of that. Others of former groups stay while there are not
   * enough newer ones. One with a higher revision than the next of its group stays, too: the group
   * was recovered in between, and has lost writes. Returns what is kept.
   *
   * @param isAwaited whether a restore still needs the backup of this name, which then stays
   */
  public static List<StoredBackup> deleteOld(
      BackupStorage storage, int keep, String groupUid, Predicate<String> isAwaited)
      throws IOException {
    List<StoredBackup> all = storage.list();
    if (all.size() <= keep) {
      return all;
    }
    List<StoredBackup> kept = new ArrayList<>();
    Map<String, Integer> newerByGroup = new HashMap<>();
    Map<String, Long> nextRevisionByGroup = new HashMap<>();
    try {
      for (StoredBackup one : all) {
        String uid = groupUid(storage.head(one.name(), VerifiedBackup.HEAD_BYTES));
        int newer = newerByGroup.merge(uid, 1, Integer::sum) - 1;
        Long nextRevision = nextRevisionByGroup.put(uid, one.revision());
        boolean hasLostWrites = nextRevision != null && one.revision() > nextRevision;
        if (newer < (uid.equals(groupUid) ? keep : 1)
            || kept.size() < keep
            || hasLostWrites
            || isAwaited.test(one.name())) {
          kept.add(one);
        } else {
          storage.delete(one.name());
        }
      }
    } catch (IOException e) {
      throw new BackupJobs.OldBackupsNotDeleted(storage.list(), List.of(), e);
    }
    return kept;
  }

  /** What does not say whose it is counts as of a group of its own: it must not hold others up. */
  private static String groupUid(byte[] head) {
    try {
      return VerifiedBackup.groupUid(head);
    } catch (IOException e) {
      return "";
    }
  }

  /** A node that hangs in the middle would keep the thread for ever; now it reads a broken end. */
  private static Void end(AdminApi.OpenBackup open) {
    try {
      open.content().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return null;
  }

  /** The cluster of the group to back up; one without a name if there is no group. */
  ClusterKey cluster(RaftBackup backup) {
    return group(backup)
        .map(GroupPlan::cluster)
        .orElseGet(() -> new ClusterKey(backup.getMetadata().getNamespace(), ""));
  }

  /** Whether there is a RaftGroup to back up. */
  boolean hasGroup(RaftBackup backup) {
    return group(backup).isPresent();
  }

  /** One that is being deleted is not there any more. */
  private Optional<RaftGroup> group(RaftBackup backup) {
    return ObjectLookup.find(
            client,
            RaftGroup.class,
            backup.getMetadata().getNamespace(),
            backup.getSpec().groupRef().name())
        .filter(group -> !group.isMarkedForDeletion());
  }

  private boolean isConnecting(ClusterKey cluster) {
    return !access.observer().follows(cluster)
        || access.observer().views(cluster).stream()
            .anyMatch(view -> view.contact() == NodeView.Contact.CONNECTING);
  }

  /**
   * Asks one member after the other, since the disk of one may be too full for a snapshot.
   * Followers come first: the leader has enough to do.
   */
  private AdminApi.OpenBackup ask(RaftGroup group) throws IOException {
    ClusterKey cluster = GroupPlan.cluster(group);
    Integer id = group.getStatus() == null ? null : group.getStatus().groupId();
    String uid = group.getMetadata().getUid();
    if (id != null) {
      startup.waitWhile(() -> isConnecting(cluster));
    }
    record Seat(NodeView view, GroupDocument document) {}
    List<NodeView> views = access.observer().views(cluster);
    Set<String> oldDisks = NodeView.refused(views);
    List<Seat> seats =
        views.stream()
            .filter(view -> id != null && view.isPresent() && !oldDisks.contains(view.podName()))
            .flatMap(view -> view.group(id).stream().map(found -> new Seat(view, found)))
            .filter(one -> one.document().uid().equals(uid) && one.document().isServing())
            .sorted(Comparator.comparing((Seat one) -> one.document().isLeader()))
            .limit(MAX_ASKED_MEMBERS)
            .toList();
    List<String> failures = new ArrayList<>();
    CompletionException last = null;
    for (Seat seat : seats) {
      try {
        return access
            .api()
            .backup(seat.view().address(), access.token().apply(cluster), id, uid)
            .join();
      } catch (CompletionException e) {
        failures.add(seat.view().podName() + ": " + AdminException.causeOf(e).getMessage());
        last = e;
      }
    }
    throw new IOException(
        seats.isEmpty() ? "no member of the group is serving" : String.join("; ", failures), last);
  }
}
