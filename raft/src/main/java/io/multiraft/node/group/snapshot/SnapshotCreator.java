package io.multiraft.node.group.snapshot;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.StateMachine;
import io.multiraft.node.group.apply.AppliedPosition;
import io.multiraft.node.group.apply.Applier;
import io.multiraft.node.group.apply.SnapshotCallback;
import io.multiraft.node.group.loop.AsyncSemaphore;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.group.storage.CustomLogStorage;
import io.multiraft.node.raft.core.Prefetched;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the snapshots of a group: decides when, waits for a permit of the node, has the state
 * machine capture its state, writes it outside the loop, and compacts the log once the file is
 * durable. A state machine on disk is only synced, unless somebody needs a snapshot. Used on the
 * group's event loop.
 */
public final class SnapshotCreator implements SnapshotCallback {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotCreator.class);

  /** A snapshot that the log asks for takes a share of a permit for each so many bytes. */
  private static final int SHARE_BYTES = 512 << 10;

  /**
   * Shares of a permit for a sync that the log asks for. More groups then pause at once, which
   * helps the log keep its bound.
   */
  private static final int LOG_SYNC_SHARES = AsyncSemaphore.SHARES / 8;

  /**
   * After a write has failed, followers wait so many times as long as it took. One that does not
   * fit fills the disk, and meanwhile all groups refuse writes.
   */
  private static final int PAUSE_FACTOR = 10;

  private static final long MAX_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** A caller that waits for a snapshot with at least everything applied when it called. */
  private record Caller(CompletableFuture<Long> done, long atLeastIndex) {
    void fail(Reason reason, String why) {
      done.completeExceptionally(new RaftException(reason, why));
    }
  }

  private final ReplicaHandle group;
  private final Applier applier;
  private final DurableSnapshots saved;
  private final LaggingFollowers laggingFollowers;
  private final SnapshotResources context;
  private final Consumer<Runnable> loop;
  private final Runnable scheduleExpiry;
  private final LogCompactor compactor;
  private final SnapshotFiles files;
  @Prefetched private final List<Caller> callers = new ArrayList<>();

  /** Followers that wait for a snapshot, by server id. */
  @Prefetched private final Set<Integer> waitingFollowers = new HashSet<>(0);

  private long bytesSince;

  // After a failure, the next attempt waits for this index, or for so many more bytes.
  private long notBeforeIndex;
  private long retryAfterBytes;

  private long pausedUntilNanos;

  /** Size of the last snapshot written or restored here, as far as it delays the next one. */
  private long lastSnapshotBytes;

  /** How far the state machine on disk was synced since it was opened or restored. */
  private long syncedIndex;

  /** Whether the state machine on disk is being synced, without a snapshot. */
  private boolean syncing;

  /**
   * Of the snapshot or sync in progress, else null. Released early if the state machine is stuck.
   */
  private Permit permit;

  /** Whether the state machine is capturing its state, and since when. */
  private boolean awaitingState;

  private long awaitingSinceNanos;

  /** Whether the newest snapshot cannot be read or sent, and is to be taken again. */
  private boolean replacing;

  private boolean stopped;

  /**
   * @param loop runs actions on the group's event loop
   * @param scheduleExpiry schedules calls of {@link #expire}
   */
  public SnapshotCreator(
      ReplicaHandle group,
      Applier applier,
      DurableSnapshots saved,
      LaggingFollowers laggingFollowers,
      SnapshotResources context,
      Consumer<Runnable> loop,
      Runnable scheduleExpiry) {
    this.group = group;
    this.applier = applier;
    this.saved = saved;
    this.laggingFollowers = laggingFollowers;
    this.context = context;
    this.loop = loop;
    this.scheduleExpiry = scheduleExpiry;
    this.compactor = new LogCompactor(group, laggingFollowers, context.config());
    this.files = new SnapshotFiles(group, context, loop);
    this.pausedUntilNanos = nanoTime();
  }

  private long nanoTime() {
    return context.pools().nanoTime().getAsLong();
  }

  private boolean isPaused() {
    return nanoTime() - pausedUntilNanos < 0;
  }

  /** Counts applied commands, and takes a snapshot if one is due. */
  public void applied(long payloadBytes) {
    bytesSince += payloadBytes;
    retryAfterBytes -= payloadBytes;
    if (retryAfterBytes <= 0) {
      notBeforeIndex = 0;
    }
    beginIfDue();
  }

  /** The state machine has the durable state, and applies the commands after it anew. */
  public void restored() {
    syncedIndex = 0;
    bytesSince = 0;
    updateDistance();
    beginIfDue();
  }

  /** Callers may still wait for a state machine that is being restored. */
  private void beginIfDue() {
    long index = applier.appliedIndex();
    boolean awaited =
        !callers.isEmpty()
            && index >= saved.index()
            && callers.stream().anyMatch(caller -> caller.atLeastIndex() <= index);
    boolean far =
        SnapshotDistance.isReached(
            context.config(), index - saved.index(), bytesSince, lastSnapshotBytes);
    if (awaited
        || !waitingFollowers.isEmpty()
        || (far && index > saved.index() && index >= notBeforeIndex)) {
      begin();
    }
  }

  /** Takes a snapshot now, unless the newest one is current; completes with its index. */
  public void request(CompletableFuture<Long> done) {
    if (stopped) {
      done.completeExceptionally(new RaftException(Reason.STOPPED, group + " has stopped"));
    } else {
      callers.add(new Caller(done, Math.max(applier.appliedIndex(), saved.index())));
      begin();
    }
  }

  /**
   * Compacts the entries up to this one, after a snapshot if necessary, even if followers still
   * need them: they keep the node's log from shrinking.
   */
  public void compact(long lastIndex) {
    compactor.require(lastIndex);
    long savedIndex = recoverableIndex();
    compactRequired(savedIndex); // also if another snapshot fails, as on a full disk
    if (savedIndex < lastIndex) {
      beginForLog();
    }
  }

  /**
   * Takes the snapshot or sync that {@link #compact} will need for this entry. Not after a recent
   * failure.
   */
  public void prepareCompaction(long lastIndex) {
    if (recoverableIndex() < lastIndex
        && applier.appliedIndex() >= Math.max(lastIndex, notBeforeIndex)) {
      beginForLog();
    }
  }

  /** How far the state can be recovered without the log. */
  private long recoverableIndex() {
    return Math.max(syncedIndex, intactSnapshotIndex());
  }

  private long intactSnapshotIndex() {
    return replacing ? 0 : saved.intactSnapshotIndex();
  }

  /** Thousands of groups are asked, and on a busy event loop a permit is held for long. */
  private void beginForLog() {
    long expectedBytes = saved.lastFileBytes() + bytesSince;
    begin((int) Math.min(AsyncSemaphore.SHARES, 1 + expectedBytes / SHARE_BYTES), LOG_SYNC_SHARES);
  }

  private void compactRequired(long durableIndex) {
    long lastIndex = Math.min(durableIndex, applier.appliedIndex());
    saved.newestMeta().ifPresent(meta -> compactor.compactRequired(meta, lastIndex));
    deleteUselessSnapshots();
  }

  /** The newest snapshot after which the log continues, unless it is being replaced. */
  Optional<SnapshotMeta> snapshotToSend() {
    return replacing && permit != null ? Optional.empty() : saved.newestSnapshot();
  }

  /** Takes a snapshot for a follower, after which the log continues. The follower asks again. */
  void takeFor(int serverId) {
    if (!isPaused()) {
      waitingFollowers.add(serverId);
      begin();
    }
  }

  /** If this unreadable snapshot is the newest, takes a new one, even at the same index. */
  void replace(SnapshotMeta meta) {
    if (isReplaceable(meta)) {
      LOG.warn(
          "{}: snapshot at index {} is damaged or unreadable; taking a new one",
          group,
          meta.index());
      replaceNewest();
    }
  }

  /** The same for an intact snapshot from before the group got its present uid. */
  void replaceOfFormerOwner(SnapshotMeta meta) {
    if (isReplaceable(meta)) {
      replaceNewest();
    }
  }

  private boolean isReplaceable(SnapshotMeta meta) {
    return !stopped && saved.newestSnapshot().filter(meta::equals).isPresent();
  }

  private void replaceNewest() {
    replacing = true;
    if (!isPaused()) {
      begin();
    }
  }

  /**
   * Whether the state at this index is worth saving. One that is rebuilt after a loss is not, until
   * it has reached the lost one: the log records no earlier state.
   */
  private boolean isNewer(long index) {
    return index >= saved.index() && index > (syncing ? recoverableIndex() : intactSnapshotIndex());
  }

  private void begin() {
    begin(AsyncSemaphore.SHARES, AsyncSemaphore.SHARES);
  }

  private void begin(int snapshotShares, int syncShares) {
    boolean onlySync =
        applier.isOnDisk()
            && callers.isEmpty()
            && waitingFollowers.isEmpty()
            && (!replacing || isPaused());
    boolean overtakes =
        permit != null && syncing && (!onlySync || permit.waitsForMoreThan(syncShares));
    if (overtakes && permit.tryCancel()) { // thousands may be ahead of it
      permit = null;
    }
    if (permit == null && !stopped) {
      syncing = onlySync;
      permit = new Permit(syncing ? context.syncing() : context.taking(), loop::accept);
      permit.acquire("", syncing ? syncShares : snapshotShares, this::granted);
    }
  }

  private void granted() {
    if (stopped) {
      permit.release();
    } else {
      capture();
    }
  }

  /** Has the state machine capture or sync its state, if that is newer than the durable one. */
  private void capture() {
    if (isNewer(applier.appliedIndex())) {
      awaitingState = true;
      awaitingSinceNanos = nanoTime();
      scheduleExpiry.run();
      if (syncing) {
        applier.sync(this);
      } else {
        applier.snapshot(this);
      }
    } else {
      if (!syncing) {
        // Without this snapshot, there may be no quorum that can commit.
        applier.commitStateOnDisk();
      }
      compactRequired(recoverableIndex());
      waitingFollowers.clear(); // they ask again
      saved
          .newestSnapshot()
          .filter(newest -> !syncing && callers.stream().anyMatch(this::isServed))
          .ifPresentOrElse(this::verify, this::finish);
    }
  }

  /**
   * Callers get a snapshot that may be months old. If its file has been damaged since, every backup
   * of a group without writes would be.
   */
  private void verify(SnapshotMeta newest) {
    files.verify(
        saved.file(newest),
        permit,
        this::finish,
        failure -> {
          LOG.info("Failed to verify snapshot of {}: {}", group, failure.toString());
          replace(newest);
          finish();
        });
  }

  /**
   * Releases the permit of a stuck state machine to other groups and fails its callers. Its state
   * is still used if it arrives later. Returns whether a snapshot is still awaited.
   */
  public boolean expire(long nowNanos) {
    if (awaitingState && nowNanos - awaitingSinceNanos > WorkerPools.STUCK_NANOS) {
      failCallers(Reason.UNKNOWN_OUTCOME, "the state machine of %s is stuck".formatted(group));
      permit.release();
    }
    return files.expire(nowNanos) || awaitingState;
  }

  @Override
  public void onSynced(AppliedPosition point) {
    awaitingState = false;
    if (!stopped && isNewer(point.index())) {
      long entries = point.index() - saved.index();
      long bytes = bytesSince;
      bytesSince = 0;
      syncedIndex = point.index();
      saved.synced(meta(point));
      compactor.compact(meta(point), entries, bytes, saved.lastFileBytes());
      deleteUselessSnapshots();
      replacing &= saved.newestSnapshot().isPresent(); // else nobody needs it any more
      group.refreshStatus();
    }
    finish();
  }

  /** A state machine on disk needs none to start from. */
  private void deleteUselessSnapshots() {
    if (applier.isOnDisk() && saved.hasUseless()) {
      files.deleteBefore(group.log().firstIndex() - 1);
    }
  }

  private static SnapshotMeta meta(AppliedPosition point) {
    return new SnapshotMeta(point.index(), point.term(), point.config());
  }

  @Override
  public void onSnapshot(AppliedPosition point, StateMachine.Snapshot snapshot) {
    awaitingState = false;
    if (!isNewer(point.index())) { // a newer one was received from the leader meanwhile
      snapshot.close();
      finish();
      return;
    }
    trackWaitingFollowers(point.index());
    if (permit.isHeld()) {
      write(meta(point), snapshot);
    } else {
      permit.acquire("", AsyncSemaphore.SHARES, () -> write(meta(point), snapshot));
    }
  }

  /** The followers that wait will get the snapshot at this index, and need the log after it. */
  private void trackWaitingFollowers(long index) {
    waitingFollowers.forEach(serverId -> laggingFollowers.track(serverId, index));
    waitingFollowers.clear();
  }

  private void write(SnapshotMeta meta, StateMachine.Snapshot snapshot) {
    long bytes = bytesSince;
    bytesSince = 0;
    long beganNanos = nanoTime();
    scheduleExpiry.run();
    files.write(
        meta,
        snapshot,
        permit,
        fileBytes -> written(meta, bytes, fileBytes),
        failure -> writeFailed(meta, bytes, beganNanos, failure));
  }

  private void writeFailed(SnapshotMeta meta, long bytes, long beganNanos, Throwable failure) {
    long now = nanoTime();
    pausedUntilNanos = now + Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * (now - beganNanos));
    bytesSince += bytes;
    onSnapshotFailed(
        "failed to write the snapshot at index %d: %s".formatted(meta.index(), failure));
  }

  /**
   * A state on disk is synced at a cost that does not depend on its size; a custom log is in
   * memory.
   */
  private void updateDistance() {
    boolean mayGrow = !applier.isOnDisk() && !(group.log() instanceof CustomLogStorage);
    lastSnapshotBytes = mayGrow ? saved.lastFileBytes() : 0;
  }

  private void written(SnapshotMeta meta, long bytes, long fileBytes) {
    saved.written(fileBytes);
    updateDistance();
    if (!stopped && isNewer(meta.index())) {
      replacing = false;
      long entries = meta.index() - saved.index();
      saved.add(meta);
      trackWaitingFollowers(meta.index()); // they asked during the write
      compactor.compact(meta, entries, bytes, fileBytes);
      LOG.info(
          "Saved snapshot of {} at index {}; log starts at {}",
          group,
          meta.index(),
          group.log().firstIndex());
      group.refreshStatus();
    }
    finish();
  }

  @Override
  public void onSnapshotFailed(String why) {
    awaitingState = false;
    waitingFollowers.clear();
    LOG.warn("Failed to take snapshot of {}; retrying later: {}", group, why);
    notBeforeIndex = applier.appliedIndex() + Math.max(1, context.config().distanceEntries() / 4);
    retryAfterBytes =
        Math.max(1, Math.max(context.config().distanceBytes(), lastSnapshotBytes) / 4);
    failCallers(Reason.UNKNOWN_OUTCOME, why);
    finish();
  }

  private void finish() {
    permit.release();
    permit = null;
    for (Caller caller : List.copyOf(callers)) {
      if (isServed(caller)) {
        callers.remove(caller);
        caller.done().complete(saved.snapshotIndex());
      }
    }
    beginIfDue(); // the next one may be due already
  }

  private boolean isServed(Caller caller) {
    return caller.atLeastIndex() <= intactSnapshotIndex();
  }

  private void failCallers(Reason reason, String why) {
    List<Caller> failed = List.copyOf(callers);
    callers.clear();
    failed.forEach(caller -> caller.fail(reason, why));
  }

  public void stop() {
    stopped = true;
    files.stop();
    saved.stop();
    failCallers(Reason.STOPPED, group + " has stopped");
  }
}
