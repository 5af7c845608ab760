package io.multiraft.node.log.snapshot;

import io.multiraft.node.log.file.FileLayer;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A snapshot file that is being received from another node. An interrupted transfer resumes at
 * {@link #receivedBytes}, unless this process restarts: partial files are deleted at a start. Used
 * by one thread at a time, not an event loop.
 */
public final class PartialSnapshot {
  private final SnapshotStore store;
  private final SnapshotName name;
  private final String uid;
  private final SnapshotStore.PendingFile pendingFile;
  private long receivedBytes;
  private boolean finished;

  PartialSnapshot(
      SnapshotStore store, SnapshotName name, String uid, SnapshotStore.PendingFile pendingFile) {
    this.store = store;
    this.name = name;
    this.uid = uid;
    this.pendingFile = pendingFile;
  }

  /** Index of the last entry in the snapshot. */
  public long index() {
    return name.index();
  }

  /** Term of that entry. */
  public long term() {
    return name.term();
  }

  /** Where the transfer continues. */
  public long receivedBytes() {
    return receivedBytes;
  }

  /**
   * Appends the next bytes. Those received before are skipped, so that a repeated message does no
   * harm.
   *
   * @return false if there is a gap: the sender must continue at {@link #receivedBytes}
   */
  public boolean append(long offset, ByteBuffer bytes) throws IOException {
    if (finished) {
      throw new IllegalStateException("the transfer of this snapshot has finished");
    }
    if (offset < 0 || offset > receivedBytes) {
      return false;
    }
    ByteBuffer fresh = bytes.duplicate();
    fresh.position((int) Math.min(fresh.limit(), fresh.position() + receivedBytes - offset));
    int count = fresh.remaining();
    if (count > 0) {
      pendingFile.write(fresh, receivedBytes);
      receivedBytes += count;
    }
    return true;
  }

  /**
   * Verifies the complete file and makes it the group's newest snapshot, durably.
   *
   * @throws SnapshotDamagedException if the file is damaged or not the announced snapshot; it is
   *     then deleted
   */
  public StoredSnapshot commit() throws IOException {
    finished = true;
    try (SnapshotReader reader = pendingFile.reader()) {
      SnapshotHeader header = reader.header();
      if (header.groupId() != name.groupId()
          || header.meta().index() != name.index()
          || header.meta().term() != name.term()) {
        throw new SnapshotDamagedException(
            pendingFile.path(), 0, "the received snapshot is not the announced one");
      }
      if (!header.uid().equals(uid)) { // no damage, so the leader must not take another
        throw new IOException(
            "the leader's snapshot has uid %s, but this member has %s; all members need the same"
                .formatted(header.uid(), uid));
      }
      reader.verify();
    } catch (IOException e) {
      pendingFile.discard();
      throw e;
    }
    return store.publish(name, pendingFile);
  }

  /**
   * Opens the received state, which is verified while it is read.
   *
   * @throws SnapshotDamagedException if the header is invalid
   */
  public SnapshotReader read() throws IOException {
    return pendingFile.reader();
  }

  /** Opens the received file as it is, whether it is a snapshot or not. */
  public FileLayer.OpenFile openRaw() throws IOException {
    return pendingFile.openForRead();
  }

  /** Deletes the partial file. */
  public void abort() throws IOException {
    if (!finished) {
      finished = true;
      pendingFile.discard();
    }
  }
}
