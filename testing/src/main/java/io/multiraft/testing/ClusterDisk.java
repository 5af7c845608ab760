package io.multiraft.testing;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.NioFileLayer;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The disk of a node: in memory, but for state machines that keep their state on disk. Those write
 * real files, of which a copy is taken whenever they have been synced. Thread-safe.
 */
final class ClusterDisk implements FileLayer {
  private static final String STATES = "state";
  private static final String POSITION = "position";

  /** Too little for writes and snapshots, but a follower still takes its leader's entries. */
  private static final long NEARLY_FULL_BYTES = 48 << 20;

  private static final long EMPTY_BYTES = 1L << 40;
  private static final int MAX_COPIES = 100;

  private final FileLayer real = new NioFileLayer();
  private final Path directory;
  private final Path copies;
  private volatile SimulatedFiles memory = new SimulatedFiles();
  private volatile boolean full;
  private long syncMillis;
  private boolean off;

  /**
   * @param directory for temporary files
   */
  ClusterDisk(Path directory) {
    this.directory = directory.resolve("data");
    this.copies = directory.resolve("synced");
  }

  /** The node's data directory. */
  Path data() {
    return directory;
  }

  /** Also affects the syncs that have begun. */
  synchronized void slow(Duration sync) {
    syncMillis = sync.toMillis();
    notifyAll();
  }

  private synchronized void awaitSync() throws InterruptedException {
    long startNanos = System.nanoTime();
    long spentMillis = 0;
    while (!off && spentMillis < syncMillis) {
      wait(syncMillis - spentMillis);
      spentMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }
  }

  private synchronized void setOff(boolean off) {
    this.off = off;
    notifyAll();
  }

  void fill(boolean on) {
    full = on;
  }

  boolean isFull() {
    return full;
  }

  /** Nothing reaches the disk any more. */
  void powerOff() {
    memory.powerOff();
    setOff(true);
  }

  /** The node has ended; of what was not synced, some is lost. */
  void losePower() throws IOException {
    memory = memory.afterPowerCut(new SplittableRandom());
    setOff(false);
    Path states = directory.resolve(STATES);
    if (Files.exists(states)) {
      real.deleteDirectory(states);
      Files.createDirectories(states);
    }
    if (Files.exists(copies)) {
      copy(copies, states);
    }
  }

  /** Whether state machines write there themselves. */
  private boolean isReal(Path path) {
    return path.startsWith(directory.resolve(STATES));
  }

  private FileLayer layer(Path path) {
    return isReal(path) ? real : memory;
  }

  private Path copyOf(Path path) {
    return copies.resolve(directory.resolve(STATES).relativize(path));
  }

  private static void copy(Path from, Path to) throws IOException {
    for (Path path : paths(from)) {
      Path target = to.resolve(from.relativize(path).toString());
      if (Files.isDirectory(path)) {
        Files.createDirectories(target);
      } else {
        Files.copy(path, target, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private void deleteCopy(Path path) throws IOException {
    if (Files.exists(copyOf(path))) {
      real.deleteDirectory(copyOf(path));
    }
  }

  @Override
  public void createDirectories(Path path) throws IOException {
    layer(path).createDirectories(path);
  }

  @Override
  public List<String> list(Path path) throws IOException {
    return layer(path).list(path);
  }

  @Override
  public boolean exists(Path path) throws IOException {
    return layer(path).exists(path);
  }

  @Override
  public OpenFile create(Path file) throws IOException {
    return new SlowFile(layer(file).create(file));
  }

  @Override
  public OpenFile openForRead(Path file) throws IOException {
    return layer(file).openForRead(file);
  }

  @Override
  public OpenFile openForWrite(Path file) throws IOException {
    return new SlowFile(layer(file).openForWrite(file));
  }

  /** The last step after a state machine was synced is a new record of its position. */
  @Override
  public void rename(Path from, Path to) throws IOException {
    layer(to).rename(from, to);
    if (isReal(to) && to.endsWith(POSITION)) {
      copyState(to.getParent());
    }
  }

  /** A database may replace files in the background, so the copy is repeated if it has. */
  private void copyState(Path state) throws IOException {
    for (int attempt = 0; attempt < MAX_COPIES; attempt++) {
      deleteCopy(state);
      try {
        Set<Path> before = paths(state);
        copy(state, copyOf(state));
        if (paths(state).equals(before)) {
          return;
        }
      } catch (NoSuchFileException e) {
        continue;
      }
    }
    throw new IOException("the files in " + state + " changed during each copy");
  }

  private static Set<Path> paths(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.collect(Collectors.toCollection(TreeSet::new));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  @Override
  public void delete(Path file) throws IOException {
    layer(file).delete(file);
    if (isReal(file) && file.endsWith(POSITION)) {
      deleteCopy(file.getParent());
    }
  }

  @Override
  public void deleteDirectory(Path path) throws IOException {
    layer(path).deleteDirectory(path);
    if (isReal(path)) {
      deleteCopy(path);
    }
  }

  @Override
  public void syncDirectory(Path path) throws IOException {
    layer(path).syncDirectory(path);
  }

  @Override
  public long usableBytes(Path path) {
    return full ? NEARLY_FULL_BYTES : EMPTY_BYTES;
  }

  @Override
  public long totalBytes(Path path) {
    return EMPTY_BYTES;
  }

  @Override
  public Closeable lock(Path file) throws IOException {
    return memory.lock(file);
  }

  private final class SlowFile implements OpenFile {
    private final OpenFile file;

    SlowFile(OpenFile file) {
      this.file = file;
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
      return file.read(into, position);
    }

    @Override
    public void write(ByteBuffer from, long position) throws IOException {
      file.write(from, position);
    }

    @Override
    public void truncate(long size) throws IOException {
      file.truncate(size);
    }

    @Override
    public void sync() throws IOException {
      try {
        awaitSync();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      file.sync();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
