package io.multiraft.node.log.segment;

import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.SegmentName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The current segments by log offset. Changed by the writer, read by any thread. */
public final class Segments {
  private final FileLayer files;
  private final Path directory;
  private final SpareSegments spares;
  private final ConcurrentSkipListMap<Long, Segment> byBaseOffset = new ConcurrentSkipListMap<>();

  public Segments(FileLayer files, Path directory) {
    this.files = files;
    this.directory = directory;
    this.spares = new SpareSegments(files, directory);
  }

  public FileLayer files() {
    return files;
  }

  public Path directory() {
    return directory;
  }

  public SpareSegments spares() {
    return spares;
  }

  public void add(Segment segment) {
    byBaseOffset.put(segment.header().baseOffset(), segment);
  }

  public void remove(Segment segment) {
    byBaseOffset.remove(segment.header().baseOffset(), segment);
  }

  /**
   * Deletes the files of all segments before this one, including invalid ones. Each deletion is
   * durable before the next one, so a crash never leaves a gap.
   */
  public void deleteBefore(long sequence) throws IOException {
    for (String name : files.list(directory)) {
      if (SegmentName.sequence(name).orElse(Long.MAX_VALUE) < sequence) {
        files.delete(directory.resolve(name));
        files.syncDirectory(directory);
      }
    }
  }

  /** The segment that contains this log offset. */
  public Segment at(long logOffset) {
    Map.Entry<Long, Segment> found = byBaseOffset.floorEntry(logOffset);
    if (found == null) {
      throw new IllegalArgumentException("no segment contains log offset " + logOffset);
    }
    return found.getValue();
  }

  /** All segments, oldest first. */
  public List<Segment> inOrder() {
    return List.copyOf(byBaseOffset.values());
  }

  public int count() {
    return byBaseOffset.size();
  }
}
