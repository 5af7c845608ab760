package io.multiraft.plugin;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/** Writes a file that gets its name only once it is complete and on disk. */
final class OutputFile {
  /** Writes the content to an empty file. */
  interface Content {
    void writeTo(Path file) throws IOException;
  }

  private OutputFile() {}

  /** Whether the path is free or a regular file, not a directory, link or device. */
  static boolean isReplaceable(Path target) {
    return !Files.exists(target, NOFOLLOW_LINKS) || Files.isRegularFile(target, NOFOLLOW_LINKS);
  }

  /** Creates or replaces the target. After a failure, it is as it was before. */
  static void replace(Path target, Content content) throws IOException {
    Path unfinished =
        Files.createFile(
            target.resolveSibling(target.getFileName() + "." + UUID.randomUUID() + ".part"));
    unfinished.toFile().deleteOnExit(); // for Ctrl-C
    try {
      try (FileChannel file = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
        content.writeTo(unfinished);
        file.force(true);
      }
      Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(unfinished);
    }
    syncDirectory(target.toAbsolutePath().getParent());
  }

  /** Without this, a power cut could undo the rename. */
  private static void syncDirectory(Path directory) {
    try (FileChannel entries = FileChannel.open(directory, StandardOpenOption.READ)) {
      entries.force(true);
    } catch (IOException unsupported) {
      // Windows and some network file systems cannot sync a directory.
    }
  }
}
