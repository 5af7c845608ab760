package io.multiraft.node.faults;

import io.multiraft.node.log.file.FileLayer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Files in memory, with a simulated page cache. After a power cut, any unsynced 512-byte sector of
 * a file may or may not be on the disk, and any unsynced change of a directory may or may not have
 * happened.
 */
public final class SimulatedFiles implements FileLayer {
  private static final int SECTOR_BYTES = 512;

  private final Map<Path, Directory> directories = new HashMap<>();
  private long operations;
  private long cutAt = Long.MAX_VALUE;
  private boolean cutAfterEffect;
  private boolean off;
  private String failingSync;
  private boolean full;
  private long usableBytes = Long.MAX_VALUE / 2;
  private boolean locked;
  private Consumer<Path> onOpen = file -> {};

  /** Thrown by every operation after the power cut. */
  public static final class PowerCut extends IOException {
    private static final long serialVersionUID = 1;

    PowerCut() {
      super("power cut");
    }
  }

  private static final class Directory {
    private final TreeMap<String, Content> names = new TreeMap<>();
    private TreeMap<String, Content> durableNames = new TreeMap<>();
    private final List<Map<String, Content>> unsynced = new ArrayList<>();
    private boolean deleted;
    private long changesLeft = Long.MAX_VALUE;

    void sync() {
      durableNames = new TreeMap<>(names);
      unsynced.clear();
    }

    void change(Map<String, Content> change) {
      apply(names, change);
      unsynced.add(change);
    }

    private static void apply(Map<String, Content> names, Map<String, Content> change) {
      change.forEach(
          (name, content) -> {
            if (content == null) {
              names.remove(name);
            } else {
              names.put(name, content);
            }
          });
    }
  }

  private static final class Content {
    private byte[] bytes = {};
    private byte[] durableBytes = {};
    private final BitSet dirtySectors = new BitSet();
  }

  /** Cuts the power at a later operation, counted from 1, before or after its effect. */
  public synchronized void cutAt(long operation, boolean afterEffect) {
    cutAt = operations + operation;
    cutAfterEffect = afterEffect;
  }

  public synchronized boolean isOff() {
    return off;
  }

  /** Cuts the power now. */
  public synchronized void powerOff() {
    off = true;
  }

  /** Every later sync fails with this message. */
  public synchronized void failSyncs(String message) {
    failingSync = message;
  }

  /** Every later write fails because the disk is full. */
  public synchronized void fill() {
    full = true;
  }

  /** Changes and syncs of a directory fail from a later one on, counted from 1. */
  public synchronized void failChanges(Path path, long change) {
    directory(path).changesLeft = change - 1;
  }

  /** Ends {@link #failChanges}. */
  public synchronized void repair(Path path) {
    directory(path).changesLeft = Long.MAX_VALUE;
  }

  /** Sets the free space to report. */
  public synchronized void usableBytes(long bytes) {
    usableBytes = bytes;
  }

  /** Whether writes or syncs fail until the disk is repaired. */
  public synchronized boolean isBroken() {
    return full || failingSync != null;
  }

  /** The files in a directory, sorted. */
  public synchronized List<Path> filesIn(Path path) {
    return directory(path).names.keySet().stream().map(path::resolve).toList();
  }

  /** Cuts the power and returns the files that survive. */
  public synchronized SimulatedFiles afterPowerCut(RandomGenerator random) {
    off = true;
    SimulatedFiles after = new SimulatedFiles();
    Map<Content, Content> survivors = new HashMap<>();
    double nameChance = chance(random);
    directories.forEach(
        (path, directory) -> {
          TreeMap<String, Content> names = new TreeMap<>(directory.durableNames);
          for (Map<String, Content> change : directory.unsynced) {
            if (random.nextDouble() < nameChance) {
              Directory.apply(names, change);
            }
          }
          Directory copy = new Directory();
          names.forEach(
              (name, content) ->
                  copy.names.put(
                      name, survivors.computeIfAbsent(content, key -> survivor(key, random))));
          copy.durableNames = new TreeMap<>(copy.names);
          copy.deleted = directory.deleted;
          after.directories.put(path, copy);
        });
    after.bringBackDirectories();
    return after;
  }

  /** The deletion of a directory may be lost with the power, and any of its files with it. */
  private void bringBackDirectories() {
    directories.forEach(
        (path, directory) ->
            directory.deleted =
                directory.deleted && !directory(path.getParent()).names.containsKey(name(path)));
  }

  /** Kills the process and returns its files, including everything unsynced. */
  public synchronized SimulatedFiles afterKill() {
    off = true;
    return copy();
  }

  /** A copy with the same unsynced changes. */
  public synchronized SimulatedFiles copy() {
    SimulatedFiles after = new SimulatedFiles();
    Map<Content, Content> survivors = new HashMap<>();
    directories.forEach(
        (path, directory) -> {
          Directory copy = new Directory();
          directory.names.forEach(
              (name, content) -> copy.names.put(name, same(content, survivors)));
          directory.durableNames.forEach(
              (name, content) -> copy.durableNames.put(name, same(content, survivors)));
          for (Map<String, Content> change : directory.unsynced) {
            Map<String, Content> sameChange = new HashMap<>();
            change.forEach((name, content) -> sameChange.put(name, same(content, survivors)));
            copy.unsynced.add(sameChange);
          }
          copy.deleted = directory.deleted;
          after.directories.put(path, copy);
        });
    return after;
  }

  private static Content same(Content content, Map<Content, Content> survivors) {
    return content == null
        ? null
        : survivors.computeIfAbsent(
            content,
            key -> {
              Content same = new Content();
              same.bytes = key.bytes.clone();
              same.durableBytes = key.durableBytes.clone();
              same.dirtySectors.or(key.dirtySectors);
              return same;
            });
  }

  /** A copy in which the current content is durable. */
  public SimulatedFiles copyAsDurable() {
    SimulatedFiles copy = new SimulatedFiles();
    directories.forEach(
        (path, directory) -> {
          Directory same = new Directory();
          directory.names.forEach(
              (name, content) -> {
                Content sameContent = new Content();
                sameContent.bytes = content.bytes.clone();
                sameContent.durableBytes = sameContent.bytes.clone();
                same.names.put(name, sameContent);
              });
          same.durableNames = new TreeMap<>(same.names);
          same.deleted = directory.deleted;
          copy.directories.put(path, same);
        });
    return copy;
  }

  /** The bytes of a file. Tests change them to simulate damage. */
  public byte[] bytes(Path file) {
    return content(file).bytes;
  }

  public void setBytes(Path file, byte[] bytes) {
    Content content = content(file);
    content.bytes = bytes;
    content.durableBytes = bytes.clone();
  }

  private static double chance(RandomGenerator random) {
    double[] chances = {0, 0.5, 0.9, 1};
    return chances[random.nextInt(chances.length)];
  }

  private static Content survivor(Content content, RandomGenerator random) {
    Content survivor = new Content();
    boolean newSize = random.nextBoolean();
    int size = newSize ? content.bytes.length : content.durableBytes.length;
    byte[] bytes = Arrays.copyOf(content.durableBytes, size);
    double sectorChance = chance(random);
    content.dirtySectors.stream()
        .forEach(
            sector -> {
              int start = sector * SECTOR_BYTES;
              int end = Math.min(start + SECTOR_BYTES, Math.min(size, content.bytes.length));
              if (end > start && random.nextDouble() < sectorChance) {
                System.arraycopy(content.bytes, start, bytes, start, end - start);
              }
            });
    survivor.bytes = bytes;
    survivor.durableBytes = bytes.clone();
    return survivor;
  }

  private interface Effect {
    void run() throws IOException;
  }

  private synchronized void change(Effect effect) throws IOException {
    checkPower();
    operations++;
    if (operations < cutAt) {
      effect.run();
      return;
    }
    off = true;
    if (cutAfterEffect) {
      effect.run();
    }
    throw new PowerCut();
  }

  private void checkPower() throws PowerCut {
    if (off) {
      throw new PowerCut();
    }
  }

  private Directory directory(Path path) {
    return directories.get(path);
  }

  private Directory changing(Path path) throws IOException {
    if (directory(path).changesLeft-- <= 0) {
      throw new IOException("Input/output error");
    }
    return directory(path);
  }

  private Content content(Path file) {
    return directory(file.getParent()).names.get(file.getFileName().toString());
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }

  @Override
  public synchronized void createDirectories(Path path) throws IOException {
    checkPower();
    Path parent = path.getParent();
    if (parent != null && isInKnownDirectory(parent)) {
      createDirectories(parent);
    }
    Directory holder = directories.get(parent);
    if (directories.containsKey(path) && directory(path).deleted) {
      directories.put(path, new Directory());
      holder.names.put(name(path), new Content());
      holder.sync();
      return;
    }
    directories.computeIfAbsent(path, missing -> new Directory());
    if (holder != null) {
      holder.names.putIfAbsent(name(path), new Content());
      holder.durableNames.putIfAbsent(name(path), holder.names.get(name(path)));
    }
  }

  private boolean isInKnownDirectory(Path path) {
    Path parent = path.getParent();
    return parent != null && (directories.containsKey(parent) || isInKnownDirectory(parent));
  }

  @Override
  public synchronized void deleteDirectory(Path path) throws IOException {
    for (String name : list(path)) {
      Path inside = path.resolve(name);
      if (directories.containsKey(inside)) {
        deleteDirectory(inside);
      } else {
        delete(inside);
      }
    }
    directory(path).deleted = true;
    delete(path);
  }

  @Override
  public synchronized List<String> list(Path path) throws IOException {
    checkPower();
    return List.copyOf(directory(path).names.keySet());
  }

  @Override
  public synchronized boolean exists(Path path) throws IOException {
    checkPower();
    return directory(path.getParent()) != null && content(path) != null;
  }

  @Override
  public synchronized OpenFile create(Path file) throws IOException {
    if (content(file) != null) {
      throw new IOException("exists: " + file);
    }
    Content content = new Content();
    change(() -> changing(file.getParent()).change(Map.of(name(file), content)));
    return new SimulatedFile(content);
  }

  /** Reports each existing file that is opened. */
  public synchronized void onOpen(Consumer<Path> listener) {
    onOpen = listener;
  }

  @Override
  public synchronized OpenFile openForRead(Path file) throws IOException {
    checkPower();
    onOpen.accept(file);
    if (content(file) == null) {
      throw new NoSuchFileException(file.toString());
    }
    return new SimulatedFile(content(file));
  }

  @Override
  public OpenFile openForWrite(Path file) throws IOException {
    return openForRead(file);
  }

  @Override
  public synchronized void rename(Path from, Path to) throws IOException {
    Map<String, Content> rename = new HashMap<>();
    rename.put(name(from), null);
    rename.put(name(to), content(from));
    change(() -> changing(from.getParent()).change(rename));
  }

  @Override
  public void delete(Path file) throws IOException {
    Map<String, Content> delete = new HashMap<>();
    delete.put(name(file), null);
    change(() -> changing(file.getParent()).change(delete));
  }

  @Override
  public void syncDirectory(Path path) throws IOException {
    change(() -> changing(path).sync());
  }

  @Override
  public synchronized long usableBytes(Path path) throws IOException {
    checkPower();
    return full ? 0 : usableBytes;
  }

  @Override
  public long totalBytes(Path path) {
    return Long.MAX_VALUE / 2;
  }

  @Override
  public synchronized Closeable lock(Path file) throws IOException {
    if (locked) {
      throw new IOException("locked: " + file);
    }
    locked = true;
    return () -> locked = false;
  }

  private final class SimulatedFile implements OpenFile {
    private final Content content;

    SimulatedFile(Content content) {
      this.content = content;
    }

    @Override
    public long size() throws IOException {
      checkPower();
      return content.bytes.length;
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
      synchronized (SimulatedFiles.this) {
        checkPower();
        int count = (int) Math.min(into.remaining(), content.bytes.length - position);
        if (count <= 0) {
          return -1;
        }
        into.put(content.bytes, (int) position, count);
        return count;
      }
    }

    @Override
    public void write(ByteBuffer from, long position) throws IOException {
      if (full) {
        throw new IOException("No space left on device");
      }
      change(
          () -> {
            int start = (int) position;
            int end = start + from.remaining();
            if (end > content.bytes.length) {
              content.bytes = Arrays.copyOf(content.bytes, end);
            }
            from.get(content.bytes, start, end - start);
            content.dirtySectors.set(start / SECTOR_BYTES, (end - 1) / SECTOR_BYTES + 1);
          });
    }

    @Override
    public void truncate(long size) throws IOException {
      change(() -> content.bytes = Arrays.copyOf(content.bytes, (int) size));
    }

    @Override
    public void sync() throws IOException {
      if (failingSync != null) {
        throw new IOException(failingSync);
      }
      change(
          () -> {
            content.durableBytes = content.bytes.clone();
            content.dirtySectors.clear();
          });
    }

    @Override
    public void close() {}
  }
}
