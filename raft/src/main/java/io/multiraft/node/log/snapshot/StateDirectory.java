package io.multiraft.node.log.snapshot;

import io.multiraft.node.log.file.DurableFiles;
import io.multiraft.node.log.file.FileLayer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.zip.CRC32C;

/**
 * Where a group's state machine keeps its state on disk (docs/storage.md). One state machine uses
 * it at a time; the next one waits until it is released. Only {@link #acquire} and {@link #release}
 * may be called on an event loop, the others block.
 */
public final class StateDirectory {
  private static final String POSITION = "position";
  private static final String DATA = "data";
  private static final long MAGIC = 0x5441_5453_5446_524dL; // "MRFTSTAT" as little-endian bytes
  private static final int POSITION_BYTES = 28;

  /**
   * What the state contains for sure, even after a loss of power.
   *
   * @param index it has all entries up to this one
   * @param commandIndex the last command that was applied to it, 0 for none since it was restored
   */
  public record Position(long index, long commandIndex) {
    /** An empty state. */
    public static final Position BEGINNING = new Position(0, 0);
  }

  private final FileLayer files;
  private final Path directory;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private boolean used;

  StateDirectory(FileLayer files, Path directory) {
    this.files = files;
    this.directory = directory;
  }

  /**
   * Runs {@code user}, which must be short, once nobody else uses the directory: now, or on the
   * thread that releases it.
   */
  public void acquire(Runnable user) {
    synchronized (this) {
      if (used) {
        waiting.add(user);
        return;
      }
      used = true;
    }
    user.run();
  }

  /** Lets the next one use the directory. */
  public void release() {
    Runnable next;
    synchronized (this) {
      next = waiting.poll();
      if (next == null) {
        used = false;
        notifyAll();
        return;
      }
    }
    next.run();
  }

  /** Waits until nobody uses the directory; returns false if somebody still does. */
  synchronized boolean awaitReleased(long deadlineNanos) throws InterruptedException {
    while (used) {
      long leftMillis = (deadlineNanos - System.nanoTime()) / 1_000_000;
      if (leftMillis <= 0) {
        return false;
      }
      wait(leftMillis);
    }
    return true;
  }

  /** The state machine's own directory. */
  public Path data() {
    return directory.resolve(DATA);
  }

  /** Whether the state machine's own directory, which must exist, has no files. */
  public boolean isDataEmpty() throws IOException {
    return files.list(data()).isEmpty();
  }

  /**
   * Reads how far the state goes; empty if there is none, or only a part of one that a crash has
   * left.
   *
   * @throws SnapshotDamagedException if the record is damaged
   */
  public Optional<Position> position() throws IOException {
    files.createDirectories(directory);
    List<String> names = files.list(directory);
    if (!names.contains(POSITION) || !names.contains(DATA)) {
      return Optional.empty();
    }
    Path file = directory.resolve(POSITION);
    ByteBuffer in = ByteBuffer.allocate(POSITION_BYTES + 1).order(ByteOrder.LITTLE_ENDIAN);
    try (FileLayer.OpenFile open = files.openForRead(file)) {
      int read = 0;
      while (in.hasRemaining() && read >= 0) {
        read = open.read(in, in.position());
      }
    }
    in.flip();
    if (in.remaining() != POSITION_BYTES
        || in.getLong(0) != MAGIC
        || in.getInt(POSITION_BYTES - Integer.BYTES) != checksum(in)) {
      throw new SnapshotDamagedException(file, 0, "not a position of a state on disk");
    }
    return Optional.of(new Position(in.getLong(8), in.getLong(16)));
  }

  /** Records how far the state goes, durably. Everything up to there must be durable. */
  public void record(Position position) throws IOException {
    ByteBuffer out = ByteBuffer.allocate(POSITION_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    out.putLong(MAGIC).putLong(position.index()).putLong(position.commandIndex());
    out.putInt(checksum(out)).flip();
    DurableFiles.replace(files, directory, POSITION, out);
  }

  private static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), 0, POSITION_BYTES - Integer.BYTES);
    return (int) crc.getValue();
  }

  /**
   * Deletes the present state and creates an empty directory for a new one. That is void until its
   * position is recorded.
   */
  public void clear() throws IOException {
    files.createDirectories(directory);
    List<String> names = files.list(directory);
    if (names.contains(POSITION)) {
      files.delete(directory.resolve(POSITION));
      files.syncDirectory(directory); // first, so that a crash cannot leave half a state
    }
    if (names.contains(DATA)) {
      files.deleteDirectory(data());
      files.syncDirectory(directory);
    }
    files.createDirectories(data());
  }
}
