package io.multiraft.node.log.segment;

import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.file.SegmentName;
import io.multiraft.node.log.record.EntryCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** The segment files found by a start. */
public final class SegmentFiles {
  private final Path directory;
  private final List<Segment> valid = new ArrayList<>();

  /** Files with an invalid header, by sequence. */
  private final SortedMap<Long, LogDamagedException> invalid = new TreeMap<>();

  private SegmentFiles(Path directory) {
    this.directory = directory;
  }

  /**
   * Reads the headers of all segments.
   *
   * @throws LogDamagedException if a segment belongs to another node or log, or if the last one is
   *     invalid
   */
  public static SegmentFiles load(Segments segments, NodeIdentity owner) throws IOException {
    FileLayer files = segments.files();
    SegmentFiles found = new SegmentFiles(segments.directory());
    for (String name : files.list(segments.directory())) {
      OptionalLong sequence = SegmentName.sequence(name);
      if (sequence.isPresent()) {
        found.add(files, name, sequence.getAsLong(), owner);
      }
    }
    long lastValid =
        found.valid.isEmpty() ? 0 : found.valid.get(found.valid.size() - 1).header().sequence();
    if (!found.invalid.isEmpty() && found.invalid.lastKey() > lastValid) {
      // The end of the log is unknown, and with it the last acknowledged writes.
      LogDamagedException last = found.invalid.get(found.invalid.lastKey());
      throw new LogDamagedException(
          last.file(),
          last.offset(),
          last.reason()
              + "; the end of the log is unknown: restore this segment, or "
              + LogDamagedException.START_EMPTY);
    }
    return found;
  }

  public boolean isEmpty() {
    return valid.isEmpty();
  }

  /** The segments with a valid header, in order. */
  public List<Segment> valid() {
    return valid;
  }

  /** The range that is missing between a segment and the next valid one. */
  public CorruptRange missingAfter(Segment segment, long fromOffset, long toOffset) {
    long sequence = segment.header().sequence() + 1;
    return missing(sequence, directory.resolve(SegmentName.of(sequence)), fromOffset, toOffset);
  }

  public CorruptRange missing(long sequence, Path file, long fromOffset, long toOffset) {
    LogDamagedException invalidHeader = invalid.get(sequence);
    return invalidHeader == null
        ? CorruptRange.of(
            file, fromOffset, toOffset, "this segment is missing, but later ones exist")
        : new CorruptRange(fromOffset, toOffset, invalidHeader);
  }

  private void add(FileLayer files, String name, long sequence, NodeIdentity owner)
      throws IOException {
    Path file = directory.resolve(name);
    SegmentHeader header;
    try {
      header = readHeader(files, file);
    } catch (SegmentHeader.UnknownFormatException e) {
      throw new LogDamagedException(file, 0, e.getMessage());
    } catch (IllegalArgumentException e) {
      invalid.put(sequence, new LogDamagedException(file, 0, e.getMessage()));
      return;
    }
    if (header.nodeId() != owner.nodeId() || !header.incarnation().equals(owner.incarnation())) {
      throw new LogDamagedException(
          file,
          0,
          "written by node %d, incarnation %s".formatted(header.nodeId(), header.incarnation()));
    }
    if (header.sequence() != sequence || !followsLast(header)) {
      throw new LogDamagedException(file, 0, "this segment does not follow the previous one");
    }
    valid.add(new Segment(file, header));
  }

  private boolean followsLast(SegmentHeader header) {
    if (valid.isEmpty()) {
      return true;
    }
    SegmentHeader last = valid.get(valid.size() - 1).header();
    return header.baseOffset() >= last.baseOffset()
        && (header.sequence() != last.sequence() + 1
            || header.previousIdentity() == last.identity());
  }

  private static SegmentHeader readHeader(FileLayer files, Path file) throws IOException {
    byte[] bytes = new byte[SegmentHeader.BYTES];
    try (FileLayer.OpenFile open = files.openForRead(file)) {
      if (!new BufferedFile(open, bytes.length).read(0, bytes)) {
        throw new IllegalArgumentException("the file ends within its header");
      }
      return SegmentHeader.decode(EntryCodec.littleEndian(bytes));
    }
  }
}
