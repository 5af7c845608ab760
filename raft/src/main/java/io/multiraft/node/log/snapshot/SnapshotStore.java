package io.multiraft.node.log.snapshot;

import io.multiraft.node.log.file.Deletion;
import io.multiraft.node.log.file.DurableFiles;
import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.NoSpaceException;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The snapshots of all groups of a node, and the directories of state machines that keep their
 * state on disk. Keeps the newest two snapshots of each group. A file does not depend on the node
 * that wrote it, so it is sent to other nodes as it is. Thread-safe; only {@link #newest}, {@link
 * #all}, {@link #hasStrayFiles} and {@link #stateDirectory} may be called on an event loop, the
 * others block.
 */
public final class SnapshotStore {
  static final String DIRECTORY_NAME = NodeIdentity.SNAPSHOTS_DIRECTORY;

  private static final int KEPT_SNAPSHOTS = 2;
  private static final long SPACE_CHECK_BYTES = 1 << 20;

  /** A sync of the log may have to wait until the disk has written this much of a snapshot. */
  static final int MAX_UNSYNCED_BYTES = 4 << 20;

  private final FileLayer files;
  private final Path directory;
  private final long reserveBytes;
  private final StateDirectories states;

  /** By group id, newest first. Lists are replaced, never changed, and read without the lock. */
  private final Map<Integer, List<SnapshotName>> byGroup = new ConcurrentHashMap<>();

  private final Map<SnapshotName, PendingFile> pending = new HashMap<>();

  /**
   * Files that {@link #byGroup} lacks but the next start may find: their new name or their deletion
   * is not synced yet, or has failed.
   */
  private final Set<SnapshotName> stray = ConcurrentHashMap.newKeySet();

  private volatile Deletion onNoSpace = () -> {};

  private SnapshotStore(FileLayer files, Path dataDirectory, long reserveBytes) {
    this.files = files;
    this.directory = dataDirectory.resolve(DIRECTORY_NAME);
    this.reserveBytes = reserveBytes;
    this.states = new StateDirectories(files, dataDirectory);
  }

  /**
   * Opens the snapshots in a node's data directory, and deletes incomplete ones.
   *
   * @param files the file layer
   * @param dataDirectory the node's data directory, the one its identity was opened in
   * @param reserveBytes free space that no snapshot may use
   */
  public static SnapshotStore open(FileLayer files, Path dataDirectory, long reserveBytes)
      throws IOException {
    SnapshotStore store = new SnapshotStore(files, dataDirectory, reserveBytes);
    files.createDirectories(store.directory);
    store.load();
    return store;
  }

  /** Sets what is tried before a snapshot is refused for lack of space. */
  public void onNoSpace(Deletion deletion) {
    onNoSpace = deletion;
  }

  private void load() throws IOException {
    DurableFiles.deleteLeftovers(files, directory);
    for (String file : files.list(directory)) {
      SnapshotName.parse(file).ifPresent(this::add);
    }
    for (int groupId : List.copyOf(byGroup.keySet())) {
      deleteOld(groupId);
    }
    files.syncDirectory(directory); // a process that was killed may not have synced a new name
  }

  FileLayer files() {
    return files;
  }

  Path directory() {
    return directory;
  }

  /** The newest snapshot of a group. */
  public Optional<StoredSnapshot> newest(int groupId) {
    return all(groupId).stream().findFirst();
  }

  /** The snapshots of a group, the newest first. */
  public List<StoredSnapshot> all(int groupId) {
    return byGroup.getOrDefault(groupId, List.of()).stream()
        .map(name -> new StoredSnapshot(this, name.groupId(), name.index(), name.term()))
        .toList();
  }

  /**
   * Whether an I/O error has left snapshots of the group. A new member would take them for its own
   * at the next start, so {@link #delete} must succeed first.
   */
  public boolean hasStrayFiles(int groupId) {
    return stray.stream().anyMatch(name -> name.groupId() == groupId);
  }

  /** Where the group's state machine keeps its state, if it does so on disk. */
  public StateDirectory stateDirectory(int groupId) {
    return states.of(groupId);
  }

  /**
   * Waits until all state machines that keep their state on disk are closed; returns false if the
   * time is over before.
   */
  public boolean awaitStatesClosed(long timeoutNanos) throws InterruptedException {
    return states.awaitClosed(timeoutNanos);
  }

  /**
   * Starts to write a snapshot of a group on this node.
   *
   * @throws IllegalStateException if the same snapshot is being written or received
   * @throws NoSpaceException if too little disk space is free; later writes may throw it too
   */
  public SnapshotWriter write(int groupId, String uid, SnapshotMeta meta) throws IOException {
    SnapshotName name = new SnapshotName(groupId, meta.index(), meta.term());
    PendingFile pendingFile = createPending(name, DurableFiles.TEMPORARY_SUFFIX);
    try {
      return new SnapshotWriter(this, name, new SnapshotHeader(groupId, uid, meta), pendingFile);
    } catch (IOException | RuntimeException e) {
      pendingFile.discard();
      throw e;
    }
  }

  /**
   * Starts to receive another node's snapshot of a group.
   *
   * @param fileBytes length of the file according to that node
   * @throws IllegalStateException if the same snapshot is being written or received
   * @throws NoSpaceException if too little disk space is free; appending may throw it too
   */
  public PartialSnapshot receive(int groupId, String uid, long index, long term, long fileBytes)
      throws IOException {
    requireSpace(fileBytes);
    SnapshotName name = new SnapshotName(groupId, index, term);
    return new PartialSnapshot(this, name, uid, createPending(name, DurableFiles.PART_SUFFIX));
  }

  /**
   * Starts to receive a backup, from which a new group is created. The backup may be of another
   * group; it is read and aborted, never committed.
   *
   * @throws IllegalStateException if a backup is being received for this group
   * @throws NoSpaceException if too little disk space is free; appending may throw it too
   */
  public PartialSnapshot receiveBackup(int groupId) throws IOException {
    SnapshotName name = new SnapshotName(groupId, 0, 0);
    return new PartialSnapshot(this, name, "", createPending(name, DurableFiles.PART_SUFFIX));
  }

  /** Deletes the group's snapshots that end before this entry. */
  public void deleteBefore(int groupId, long index) throws IOException {
    synchronized (this) {
      List<SnapshotName> names = byGroup.getOrDefault(groupId, List.of());
      List<SnapshotName> old = names.stream().filter(name -> name.index() < index).toList();
      if (old.isEmpty()) {
        return;
      }
      for (SnapshotName name : old) {
        deleteFile(name);
      }
      byGroup.put(groupId, names.stream().filter(name -> name.index() >= index).toList());
    }
    files.syncDirectory(directory);
  }

  /**
   * Deletes all snapshots of a group that was removed, or is about to be created again, and its
   * state on disk. Snapshots being written or received can no longer be committed.
   */
  public void delete(int groupId) throws IOException {
    states.delete(groupId);
    deleteAfter(groupId, Long.MIN_VALUE);
  }

  /** Deletes the group's snapshots that end after this entry, also those not committed yet. */
  public void deleteAfter(int groupId, long index) throws IOException {
    List<SnapshotName> deleted;
    synchronized (this) {
      pending.values().stream()
          .filter(file -> file.name.groupId() == groupId && file.name.index() > index)
          .forEach(file -> file.cancelled = true);
      List<SnapshotName> names = byGroup.getOrDefault(groupId, List.of());
      List<SnapshotName> kept = names.stream().filter(name -> name.index() <= index).toList();
      byGroup.compute(groupId, (id, before) -> kept.isEmpty() ? null : kept);
      names.stream().filter(name -> name.index() > index).forEach(stray::add);
      deleted =
          stray.stream().filter(name -> name.groupId() == groupId && name.index() > index).toList();
      if (deleted.isEmpty()) {
        return;
      }
      for (SnapshotName name : deleted) {
        deleteFile(name);
      }
    }
    files.syncDirectory(directory);
    deleted.forEach(stray::remove);
  }

  /**
   * Deletes what is stored for all other groups: a crash may have left that of a removed group.
   * Called before any group starts.
   */
  public void retain(Collection<Integer> groupIds) throws IOException {
    states.retain(groupIds);
    Set<Integer> kept = new HashSet<>(groupIds);
    for (int groupId : byGroup.keySet()) {
      if (!kept.contains(groupId)) {
        delete(groupId);
      }
    }
  }

  StoredSnapshot publish(SnapshotName name, PendingFile pendingFile) throws IOException {
    try {
      pendingFile.sync();
      synchronized (this) {
        if (pendingFile.cancelled) {
          throw new IOException(
              "cannot commit snapshot " + name.baseName() + ": the group was removed or recovered");
        }
        stray.add(name);
        files.rename(pendingFile.path, directory.resolve(name.file()));
        pendingFile.renamed = true;
      }
      files.syncDirectory(directory);
      pendingFile.file.close();
    } catch (IOException e) {
      pendingFile.discard();
      throw e;
    }
    synchronized (this) {
      pendingFile.release();
      if (!pendingFile.cancelled) { // else it is deleted as a stray file
        add(name);
        stray.remove(name);
        deleteOld(name.groupId()); // without a sync: after a crash, open() deletes it again
      }
    }
    return new StoredSnapshot(this, name.groupId(), name.index(), name.term());
  }

  private synchronized void add(SnapshotName name) {
    List<SnapshotName> names = new ArrayList<>(byGroup.getOrDefault(name.groupId(), List.of()));
    names.remove(name);
    names.add(name);
    names.sort(SnapshotName.NEWEST_FIRST);
    byGroup.put(name.groupId(), List.copyOf(names));
  }

  private synchronized void deleteOld(int groupId) throws IOException {
    List<SnapshotName> names = byGroup.get(groupId);
    if (names.size() <= KEPT_SNAPSHOTS) {
      return;
    }
    for (SnapshotName old : names.subList(KEPT_SNAPSHOTS, names.size())) {
      deleteFile(old);
    }
    byGroup.put(groupId, List.copyOf(names.subList(0, KEPT_SNAPSHOTS)));
  }

  private void deleteFile(SnapshotName name) throws IOException {
    try {
      files.delete(directory.resolve(name.file()));
    } catch (NoSuchFileException e) {
      // A lost file must not make every later snapshot of its group fail.
    }
  }

  private synchronized PendingFile createPending(SnapshotName name, String suffix)
      throws IOException {
    if (pending.containsKey(name)) {
      throw new IllegalStateException(
          "snapshot " + name.baseName() + " is already being written or received");
    }
    requireSpace(0);
    Path path = directory.resolve(name.baseName() + suffix);
    if (files.exists(path)) { // its deletion has failed
      files.delete(path);
    }
    PendingFile pendingFile = new PendingFile(name, path, files.create(path));
    pending.put(name, pendingFile);
    return pendingFile;
  }

  private boolean hasSpace(long bytes) throws IOException {
    return files.usableBytes(directory) - reserveBytes >= bytes;
  }

  private void requireSpace(long bytes) throws IOException {
    if (hasSpace(bytes)) {
      return;
    }
    onNoSpace.run();
    if (!hasSpace(bytes)) {
      throw new NoSpaceException(
          // Only constant numbers: a status shows this message, and should not change at each try.
          "not enough disk space for a snapshot: %d bytes are reserved for the log"
              .formatted(reserveBytes));
    }
  }

  /** A snapshot file that is being written or received under a temporary name. */
  final class PendingFile {
    private final SnapshotName name;
    private final Path path;
    private final FileLayer.OpenFile file;
    private long uncheckedBytes;
    private long unsyncedBytes;
    private boolean syncFailed;
    private boolean cancelled;
    private boolean renamed;

    private PendingFile(SnapshotName name, Path path, FileLayer.OpenFile file) {
      this.name = name;
      this.path = path;
      this.file = file;
    }

    Path path() {
      return path;
    }

    void write(ByteBuffer bytes, long position) throws IOException {
      uncheckedBytes += bytes.remaining();
      if (uncheckedBytes >= SPACE_CHECK_BYTES) {
        requireSpace(uncheckedBytes);
        uncheckedBytes = 0;
      }
      unsyncedBytes += bytes.remaining();
      file.write(bytes, position);
      if (unsyncedBytes >= MAX_UNSYNCED_BYTES) {
        sync();
      }
    }

    /** After a failure the kernel may have dropped the data, and would report success next time. */
    private void sync() throws IOException {
      if (syncFailed) {
        throw new IOException("an earlier sync of " + path + " failed");
      }
      try {
        file.sync();
      } catch (IOException e) {
        syncFailed = true;
        throw e;
      }
      unsyncedBytes = 0;
    }

    SnapshotReader reader() throws IOException {
      return new SnapshotReader(path, openForRead());
    }

    FileLayer.OpenFile openForRead() throws IOException {
      return files.openForRead(path);
    }

    void discard() throws IOException {
      try {
        file.close();
        if (!renamed) {
          files.delete(path);
        }
      } finally {
        release(); // last, or this could delete the file of the next attempt
      }
    }

    private void release() {
      synchronized (SnapshotStore.this) {
        pending.remove(name);
      }
    }
  }
}
