package io.multiraft.node.group.snapshot;

import io.multiraft.node.StateMachine;
import io.multiraft.node.group.apply.AppliedPosition;
import io.multiraft.node.group.apply.StateSource;
import io.multiraft.node.log.snapshot.SnapshotReader;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.log.snapshot.StateDirectory;
import io.multiraft.node.log.snapshot.StoredSnapshot;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.ConfigCodec;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.RaftLog;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable state of a group: its snapshots, and how far a state machine on disk has synced. If a
 * snapshot is damaged, an older one is used, provided that the log reaches back that far. Used on
 * the group's event loop, except {@link #restore}.
 */
public final class DurableSnapshots implements StateSource {
  private static final Logger LOG = LoggerFactory.getLogger(DurableSnapshots.class);

  private final int groupId;
  private final SnapshotStore store;
  private final RaftLog log;
  private final AppliedPosition beginning;
  private final Set<Long> damagedIndices = ConcurrentHashMap.newKeySet();

  /** Where the durable state ends. Only a state machine on disk has one without a snapshot. */
  private Optional<SnapshotMeta> newest;

  /** The index of {@link #newest}, which each applied batch asks for; 0 if there is none. */
  private long newestIndex;

  private Optional<SnapshotMeta> newestFile;
  private volatile long lastFileBytes;
  private volatile boolean stopped;

  /**
   * @param newest result of {@link #find}
   */
  public DurableSnapshots(
      int groupId,
      SnapshotStore store,
      RaftLog log,
      AppliedPosition beginning,
      Optional<SnapshotMeta> newest) {
    this.groupId = groupId;
    this.store = store;
    this.log = log;
    this.beginning = beginning;
    this.newest = newest;
    this.newestIndex = newest.map(SnapshotMeta::index).orElse(0L);
    this.newestFile = newest.filter(this::hasFile);
  }

  private boolean hasFile(SnapshotMeta meta) {
    return store.all(groupId).stream()
        .anyMatch(stored -> stored.index() == meta.index() && stored.term() == meta.term());
  }

  /**
   * Finds the newest snapshot when a group starts. After a crash there may be a newer file than the
   * log knows of.
   *
   * @param logged the newest snapshot recorded in the log
   */
  public static Optional<SnapshotMeta> find(
      SnapshotStore store, int groupId, Optional<SnapshotMeta> logged) {
    long loggedIndex = logged.map(SnapshotMeta::index).orElse(0L);
    for (StoredSnapshot stored : store.all(groupId)) {
      if (stored.index() > loggedIndex) {
        try {
          return Optional.of(stored.meta());
        } catch (IOException e) {
          LOG.warn("Skipping damaged snapshot of group {}: {}", groupId, e.toString());
        }
      }
    }
    return logged;
  }

  /** Where the durable state ends. */
  public Optional<SnapshotMeta> newestMeta() {
    return newest;
  }

  /** Index of the last entry in the durable state, 0 if there is none. */
  public long index() {
    return newestIndex;
  }

  /** Index of the newest snapshot; 0 if there is none, or it is known to be damaged. */
  long intactSnapshotIndex() {
    return damagedIndices.contains(snapshotIndex()) ? 0 : snapshotIndex();
  }

  /** Size of the snapshot that was last written or restored; 0 if there was none. */
  long lastFileBytes() {
    return lastFileBytes;
  }

  /** A snapshot of this size was written. */
  void written(long fileBytes) {
    lastFileBytes = fileBytes;
  }

  /** Adds a durable snapshot. */
  public void add(SnapshotMeta meta) {
    damagedIndices.remove(meta.index()); // it has replaced that file
    if (meta.index() >= index()) {
      setNewest(meta);
    }
    if (meta.index() >= snapshotIndex()) {
      newestFile = Optional.of(meta);
    }
  }

  /** A state machine on disk is durable up to there. */
  void synced(SnapshotMeta meta) {
    setNewest(meta);
  }

  private void setNewest(SnapshotMeta meta) {
    newest = Optional.of(meta);
    newestIndex = meta.index();
  }

  /** Index of the newest snapshot, 0 for none. */
  long snapshotIndex() {
    return newestFile.map(SnapshotMeta::index).orElse(0L);
  }

  /**
   * The newest snapshot, even if it is damaged; empty if there is none after which the log
   * continues.
   */
  public Optional<SnapshotMeta> newestSnapshot() {
    return newestFile.filter(meta -> logContinuesAfter(meta.index()));
  }

  /** Whether the snapshot still has a file, and the log continues after it. */
  boolean isSendable(SnapshotMeta meta) {
    return logContinuesAfter(meta.index()) && hasFile(meta);
  }

  boolean logContinuesAfter(long index) {
    return index >= log.firstIndex() - 1;
  }

  /** File of a snapshot. */
  public StoredSnapshot file(SnapshotMeta meta) {
    return new StoredSnapshot(store, groupId, meta.index(), meta.term());
  }

  /** Whether there are snapshots after which the log does not continue. */
  boolean hasUseless() {
    return store.all(groupId).stream().anyMatch(stored -> !logContinuesAfter(stored.index()));
  }

  @Override
  public AppliedPosition beginning() {
    return beginning;
  }

  @Override
  public Optional<AppliedPosition> newest() {
    Optional<SnapshotMeta> readable =
        newest.filter(meta -> !damagedIndices.contains(meta.index()) && hasFile(meta));
    if (readable.isEmpty()
        && newest.isPresent()) { // if there is none, files are left over from a removed replica
      readable = older();
    }
    if (readable.isPresent()) {
      return readable.map(meta -> new AppliedPosition(meta.index(), meta.term(), meta.config()));
    }
    return log.firstIndex() == 1 ? Optional.of(beginning) : Optional.empty();
  }

  /**
   * Finds an older readable snapshot. Reads a few bytes on the event loop, but only if the newest
   * state is damaged or has no file.
   */
  private Optional<SnapshotMeta> older() {
    for (StoredSnapshot stored : store.all(groupId)) {
      if (!damagedIndices.contains(stored.index()) && logContinuesAfter(stored.index())) {
        try {
          return Optional.of(stored.meta());
        } catch (IOException e) {
          LOG.warn("Skipping damaged snapshot of group {}: {}", groupId, e.toString());
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public void restore(AppliedPosition point, StateMachine machine) throws IOException {
    StoredSnapshot stored = new StoredSnapshot(store, groupId, point.index(), point.term());
    try (SnapshotReader in = stored.open()) {
      in.abortWhen(() -> stopped);
      lastFileBytes = in.fileBytes();
      machine.restore(in);
      if (in.read() >= 0) {
        throw new IOException("the state machine did not read the whole snapshot");
      }
    } catch (IOException | RuntimeException e) {
      requireReadable(stored); // the state machine may have wrapped the reader's exception
      throw e;
    }
  }

  /** Aborts a restore, which would keep its thread and write to a state on disk. */
  void stop() {
    stopped = true;
  }

  private void requireReadable(StoredSnapshot stored) throws UnreadableSnapshotException {
    try {
      stored.verify(() -> stopped);
    } catch (IOException e) {
      damagedIndices.add(stored.index());
      throw new UnreadableSnapshotException(e);
    }
  }

  @Override
  public Optional<AppliedPosition> resumeAt(long index) {
    if (index < index() || index > log.lastIndex()) {
      return Optional.empty();
    }
    AppliedPosition known =
        newest
            .map(meta -> new AppliedPosition(meta.index(), meta.term(), meta.config()))
            .orElse(beginning);
    if (index == known.index()) {
      return Optional.of(known);
    }
    ClusterConfig config = known.config();
    long[] configs = log.configIndices(known.index() + 1, index);
    if (configs.length > 0) {
      long last = configs[configs.length - 1];
      LogEntry entry = log.entries(last, last, Long.MAX_VALUE, 1).get(0);
      config = ConfigCodec.decodeConfig(ByteBuffer.wrap(entry.payload())).withLogIndex(last);
    }
    return Optional.of(new AppliedPosition(index, log.term(index), config));
  }

  @Override
  public StateDirectory directory() {
    return store.stateDirectory(groupId);
  }
}
