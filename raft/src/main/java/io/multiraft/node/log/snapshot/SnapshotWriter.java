package io.multiraft.node.log.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Objects;

/**
 * Writes one snapshot. {@link #commit} makes it the group's newest; without that, {@link #close}
 * deletes the file. Used by one thread, not an event loop.
 */
public final class SnapshotWriter extends OutputStream {
  private static final int FIRST_BUFFER_BYTES = 512;
  private static final int MAX_CHUNK_BYTES =
      SnapshotChunk.HEADER_BYTES + SnapshotChunk.MAX_DATA_BYTES;

  private final SnapshotStore store;
  private final SnapshotName name;
  private final SnapshotStore.PendingFile pendingFile;
  private final int headerCrc;

  /** Grows to a whole chunk: most of thousands of groups have less data. */
  private ByteBuffer chunk = allocate(FIRST_BUFFER_BYTES);

  private long position;
  private long dataBytes;
  private boolean finished;

  /** Fails every later call, too: a {@link java.io.PrintWriter} swallows it. */
  private IOException failure;

  SnapshotWriter(
      SnapshotStore store,
      SnapshotName name,
      SnapshotHeader header,
      SnapshotStore.PendingFile pendingFile)
      throws IOException {
    this.store = store;
    this.name = name;
    this.pendingFile = pendingFile;
    ByteBuffer bytes = header.encode();
    headerCrc = bytes.getInt(bytes.limit() - 4);
    put(bytes);
    chunk.position(SnapshotChunk.HEADER_BYTES);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] from, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, from.length);
    requireNoFailure();
    int done = 0;
    while (done < length) {
      if (!chunk.hasRemaining()) {
        makeRoom(length - done);
      }
      int count = Math.min(chunk.remaining(), length - done);
      chunk.put(from, offset + done, count);
      done += count;
    }
  }

  private void makeRoom(int wantedBytes) throws IOException {
    if (chunk.capacity() == MAX_CHUNK_BYTES) {
      writeChunk();
    } else {
      long bytes = chunk.capacity() + Math.max(3L * chunk.capacity(), wantedBytes);
      chunk = allocate((int) Math.min(MAX_CHUNK_BYTES, bytes)).put(chunk.flip());
    }
  }

  private static ByteBuffer allocate(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Length of the file so far. */
  public long fileBytes() {
    return position;
  }

  /**
   * Makes the file durable, and the group's newest snapshot.
   *
   * @throws IOException if this failed; the file is then deleted
   */
  public StoredSnapshot commit() throws IOException {
    if (finished) {
      throw new IllegalStateException("this snapshot is already committed or closed");
    }
    requireNoFailure();
    if (chunk.position() > SnapshotChunk.HEADER_BYTES) {
      writeChunk();
    }
    chunk.putLong(dataBytes);
    writeChunk(0);
    finished = true;
    return store.publish(name, pendingFile);
  }

  @Override
  public void close() throws IOException {
    if (!finished) {
      finished = true;
      pendingFile.discard();
    }
  }

  private void writeChunk() throws IOException {
    int length = chunk.position() - SnapshotChunk.HEADER_BYTES;
    dataBytes += length;
    writeChunk(length);
  }

  private void writeChunk(int length) throws IOException {
    chunk.flip();
    ByteBuffer data =
        chunk.slice(SnapshotChunk.HEADER_BYTES, chunk.remaining() - SnapshotChunk.HEADER_BYTES);
    chunk.putInt(0, length);
    chunk.putInt(4, SnapshotChunk.checksum(headerCrc, position, length, data));
    put(chunk);
    chunk.clear().position(SnapshotChunk.HEADER_BYTES);
  }

  private void put(ByteBuffer bytes) throws IOException {
    int count = bytes.remaining();
    try {
      pendingFile.write(bytes, position);
    } catch (IOException e) {
      failure = e;
      throw e;
    }
    position += count;
  }

  /** Throws if a write to the file has failed. */
  public void requireNoFailure() throws IOException {
    if (failure != null) {
      throw new IOException(failure.getMessage(), failure); // one cannot suppress itself
    }
  }
}
