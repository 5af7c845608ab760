package io.multiraft.node.log.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Replaces files atomically and durably. */
public final class DurableFiles {
  /** Of a file that is being received. */
  public static final String PART_SUFFIX = ".part";

  public static final String TEMPORARY_SUFFIX = ".tmp";

  private DurableFiles() {}

  /** Writes a temporary file, syncs it, renames it to {@code name}, and syncs the directory. */
  public static void replace(FileLayer files, Path directory, String name, ByteBuffer content)
      throws IOException {
    try (FileLayer.OpenFile file = createTemporary(files, directory, name)) {
      file.write(content, 0);
      file.sync();
    }
    publish(files, directory, name);
  }

  /** Creates the temporary file for {@code name}, after deleting one left by a crash. */
  public static FileLayer.OpenFile createTemporary(FileLayer files, Path directory, String name)
      throws IOException {
    String temporary = name + TEMPORARY_SUFFIX;
    if (files.exists(directory.resolve(temporary))) {
      files.delete(directory.resolve(temporary));
    }
    return files.create(directory.resolve(temporary));
  }

  /** Makes an existing file the temporary file for {@code name}, with its content. */
  public static FileLayer.OpenFile reuseAsTemporary(FileLayer files, Path file, String name)
      throws IOException {
    Path temporary = file.resolveSibling(name + TEMPORARY_SUFFIX);
    files.rename(file, temporary);
    return files.openForWrite(temporary);
  }

  /** Replaces {@code name} with its synced temporary file, durably. */
  public static void publish(FileLayer files, Path directory, String name) throws IOException {
    files.rename(directory.resolve(name + TEMPORARY_SUFFIX), directory.resolve(name));
    files.syncDirectory(directory);
  }

  /** Deletes temporary and partly received files left by a crash. */
  public static void deleteLeftovers(FileLayer files, Path directory) throws IOException {
    boolean deleted = false;
    for (String name : files.list(directory)) {
      if (name.endsWith(TEMPORARY_SUFFIX) || name.endsWith(PART_SUFFIX)) {
        files.delete(directory.resolve(name));
        deleted = true;
      }
    }
    if (deleted) {
      files.syncDirectory(directory);
    }
  }
}
