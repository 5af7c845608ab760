package io.multiraft.node.log.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The real file system. A sync is {@code fdatasync}. */
public final class NioFileLayer implements FileLayer {
  /**
   * Lock files held by this process. They must not be opened again: closing any descriptor of a
   * file releases the process's locks on it.
   */
  private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

  @Override
  public void createDirectories(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null) {
      createDirectories(parent);
    }
    try {
      Files.createDirectory(directory);
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(directory)) {
        throw e;
      }
      // Another node of this machine was faster; its entry must be durable for this one, too.
    }
    if (parent != null) {
      syncDirectory(parent);
    }
  }

  @Override
  public List<String> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
    }
  }

  @Override
  public boolean exists(Path path) throws IOException {
    try {
      Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      return true;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  @Override
  public OpenFile create(Path file) throws IOException {
    return open(
        file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  @Override
  public OpenFile openForRead(Path file) throws IOException {
    return open(file, StandardOpenOption.READ);
  }

  @Override
  public OpenFile openForWrite(Path file) throws IOException {
    return open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void delete(Path file) throws IOException {
    Files.delete(file);
  }

  @Override
  public void deleteDirectory(Path directory) throws IOException {
    List<Path> deepestFirst;
    try (Stream<Path> all = Files.walk(directory)) {
      deepestFirst = all.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : deepestFirst) {
      Files.delete(path);
    }
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  @Override
  public long usableBytes(Path directory) throws IOException {
    long bytes = directory.toFile().getUsableSpace();
    // 0 may also be an error. A FileStore tells which, but reads the table of all mounts first.
    return bytes > 0 ? bytes : Files.getFileStore(directory).getUsableSpace();
  }

  @Override
  public long totalBytes(Path directory) {
    return directory.toFile().getTotalSpace();
  }

  /** Checks {@link #LOCKED} before it opens the file. */
  @Override
  public Closeable lock(Path file) throws IOException {
    Path key = file.toAbsolutePath().getParent().toRealPath().resolve(file.getFileName());
    if (!LOCKED.add(key)) {
      throw new IOException(
          "this process already uses " + file.getParent() + " (lock file " + file + ")");
    }
    try {
      FileChannel channel = lockedChannel(file);
      return () -> {
        channel.close();
        LOCKED.remove(key);
      };
    } catch (IOException | RuntimeException e) {
      LOCKED.remove(key);
      throw e;
    }
  }

  private static FileChannel lockedChannel(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (channel.tryLock() != null) {
        return channel;
      }
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
    channel.close();
    throw new IOException("another process uses " + file.getParent() + " (lock file " + file + ")");
  }

  private static OpenFile open(Path file, OpenOption... options) throws IOException {
    return new NioFile(file, FileChannel.open(file, options));
  }

  private record NioFile(Path path, FileChannel channel) implements OpenFile {
    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
      try {
        return channel.read(into, position);
      } catch (ClosedChannelException e) {
        throw e;
      } catch (IOException e) { // the JDK says no more than "Input/output error"
        throw new IOException(
            "cannot read %s at offset %d: %s".formatted(path, position, e.getMessage()), e);
      }
    }

    @Override
    public void write(ByteBuffer from, long position) throws IOException {
      long at = position;
      try {
        while (from.hasRemaining()) {
          at += channel.write(from, at);
        }
      } catch (IOException e) {
        throw withPath("write", e);
      }
    }

    @Override
    public void truncate(long size) throws IOException {
      channel.truncate(size);
    }

    @Override
    public void sync() throws IOException {
      try {
        channel.force(false);
      } catch (IOException e) {
        throw withPath("sync", e);
      }
    }

    /** The JDK says no more than "No space left on device". */
    private IOException withPath(String action, IOException e) {
      return e instanceof ClosedChannelException
          ? e
          : new IOException("cannot %s %s: %s".formatted(action, path, e.getMessage()), e);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
