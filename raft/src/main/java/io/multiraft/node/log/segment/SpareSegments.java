package io.multiraft.node.log.segment;

import io.multiraft.node.log.file.DurableFiles;
import io.multiraft.node.log.file.FileLayer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Files of purged segments, kept to be overwritten by new ones: a sync is faster if the file system
 * has nothing to allocate. They are temporary files, so a start deletes them. Thread-safe.
 */
public final class SpareSegments {
  private final FileLayer files;
  private final Path directory;
  private final Queue<Path> spares = new ConcurrentLinkedQueue<>();

  SpareSegments(FileLayer files, Path directory) {
    this.files = files;
    this.directory = directory;
  }

  public int count() {
    return spares.size();
  }

  /** Takes the file of a purged segment out of the log, and keeps up to so many bytes of it. */
  public void add(Segment purged, long maxBytes) throws IOException {
    if (isGone(purged.file())) {
      return;
    }
    Path spare =
        directory.resolve("spare-" + purged.header().sequence() + DurableFiles.TEMPORARY_SUFFIX);
    files.rename(purged.file(), spare);
    files.syncDirectory(directory); // else a crash could leave new content under the old name
    try (FileLayer.OpenFile file = files.openForWrite(spare)) {
      if (file.size() > maxBytes) {
        file.truncate(maxBytes);
      }
      // If the disk loses the new header, the old one would pass for that of a misplaced segment.
      file.write(ByteBuffer.allocate(SegmentHeader.BYTES), 0);
      file.sync();
    }
    spares.add(spare);
  }

  /** Returns a file, which then belongs to the caller. */
  Optional<Path> take() throws IOException {
    Path spare = spares.poll();
    while (spare != null && isGone(spare)) {
      spare = spares.poll();
    }
    return Optional.ofNullable(spare);
  }

  public void deleteAll() throws IOException {
    for (Optional<Path> spare = take(); spare.isPresent(); spare = take()) {
      files.delete(spare.get());
    }
  }

  /** Somebody who is short of space may have deleted it. */
  private boolean isGone(Path file) throws IOException {
    return !files.exists(file);
  }
}
