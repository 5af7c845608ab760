package io.multiraft.node.log.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * The file operations that the log needs. {@link NioFileLayer} is the real implementation; tests
 * simulate the loss of data that was not synced. Each file is used by one thread at a time.
 */
public interface FileLayer {
  /** Creates the directory and its missing parents, durably. */
  void createDirectories(Path directory) throws IOException;

  /** Names (not paths) of the files in a directory, sorted. */
  List<String> list(Path directory) throws IOException;

  /** Whether there is such a file or directory. Throws if that cannot be found out. */
  boolean exists(Path path) throws IOException;

  /** Creates a new, empty file for reading and writing; fails if it exists. */
  OpenFile create(Path file) throws IOException;

  /** Opens an existing file for reading. */
  OpenFile openForRead(Path file) throws IOException;

  /** Opens an existing file for reading and writing. */
  OpenFile openForWrite(Path file) throws IOException;

  /**
   * Renames atomically, replacing {@code to} if it exists. Durable after {@link #syncDirectory}.
   */
  void rename(Path from, Path to) throws IOException;

  /** Deletes a file. Durable after {@link #syncDirectory}. */
  void delete(Path file) throws IOException;

  /**
   * Deletes a directory with everything in it. Durable after {@link #syncDirectory} of its parent;
   * a crash before that may leave any part of it.
   */
  void deleteDirectory(Path directory) throws IOException;

  /** Makes creations, renames and deletions in the directory durable. */
  void syncDirectory(Path directory) throws IOException;

  /** Free space of the directory's file system that this process can use, in bytes. */
  long usableBytes(Path directory) throws IOException;

  /** Size of the directory's file system in bytes; 0 if unknown. */
  long totalBytes(Path directory);

  /**
   * Takes an exclusive lock, which the operating system releases when the process exits.
   *
   * @throws IOException if another process, or this one, holds it
   */
  Closeable lock(Path file) throws IOException;

  /** An open file with positional access. */
  interface OpenFile extends Closeable {
    /** Length in bytes. */
    long size() throws IOException;

    /** Reads into the buffer from {@code position}; returns the bytes read, -1 at the end. */
    int read(ByteBuffer into, long position) throws IOException;

    /** Writes all remaining bytes of the buffer at {@code position}. */
    void write(ByteBuffer from, long position) throws IOException;

    /** Truncates the file to {@code size} bytes. */
    void truncate(long size) throws IOException;

    /** Makes the content durable, and the length as far as it is needed to read it. */
    void sync() throws IOException;
  }
}
