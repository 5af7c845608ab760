package io.multiraft.node.log.snapshot;

import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * A durable snapshot. Once open, it can be read to its end even if the snapshot is deleted.
 *
 * @param groupId the group
 * @param index index of the last entry in the snapshot
 * @param term term of that entry
 */
public record StoredSnapshot(SnapshotStore store, int groupId, long index, long term) {
  /**
   * Reads index, term and configuration from the verified header.
   *
   * @throws SnapshotDamagedException if the header is invalid
   */
  public SnapshotMeta meta() throws IOException {
    try (SnapshotReader reader = open()) {
      return reader.header().meta();
    }
  }

  /**
   * Reads the uid that the group had when the snapshot was taken.
   *
   * @throws SnapshotDamagedException if the header is invalid
   */
  public String uid() throws IOException {
    try (SnapshotReader reader = open()) {
      return reader.header().uid();
    }
  }

  /**
   * Opens the state.
   *
   * @throws SnapshotDamagedException if the header is invalid; later reads may throw it too
   */
  public SnapshotReader open() throws IOException {
    Path path = path();
    SnapshotReader reader = new SnapshotReader(path, store.files().openForRead(path));
    SnapshotHeader header = reader.header();
    if (header.groupId() != groupId
        || header.meta().index() != index
        || header.meta().term() != term) {
      reader.close();
      throw new SnapshotDamagedException(path, 0, "the header does not match the file name");
    }
    return reader;
  }

  /**
   * Reads the whole file.
   *
   * @param aborted lets the read fail once it is true
   * @throws SnapshotDamagedException if it is not what was written
   */
  public void verify(BooleanSupplier aborted) throws IOException {
    try (SnapshotReader reader = open()) {
      reader.abortWhen(aborted);
      reader.verify();
    }
  }

  /** Opens the raw file, to send it to another node. */
  public Raw openRaw() throws IOException {
    return new Raw(store.files().openForRead(path()));
  }

  /** The file, for messages. */
  public Path path() {
    return store.directory().resolve(new SnapshotName(groupId, index, term).file());
  }

  /** The bytes of the file; used by one thread at a time. */
  public static final class Raw implements Closeable {
    private final FileLayer.OpenFile file;

    Raw(FileLayer.OpenFile file) {
      this.file = file;
    }

    /** Length of the file in bytes. */
    public long fileBytes() throws IOException {
      return file.size();
    }

    /** Reads into the buffer from {@code offset}; returns the bytes read, -1 at the end. */
    public int read(ByteBuffer into, long offset) throws IOException {
      int total = 0;
      while (into.hasRemaining()) {
        int count = file.read(into, offset + total);
        if (count <= 0) {
          return total == 0 ? -1 : total;
        }
        total += count;
      }
      return total;
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
