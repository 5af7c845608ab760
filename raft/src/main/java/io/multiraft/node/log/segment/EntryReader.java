package io.multiraft.node.log.segment;

import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.record.EntryCodec;
import io.multiraft.node.raft.LogEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * Reads entries by log offset and verifies them. Each caller opens its own file, because an
 * interrupted thread closes the channel that it reads from.
 */
public final class EntryReader implements AutoCloseable {
  /** Small, because entries of one group are rarely next to each other. */
  private static final int BUFFER_BYTES = 4 << 10;

  private final Segments segments;
  private Segment segment;
  private FileLayer.OpenFile file;
  private BufferedFile buffer;

  public EntryReader(Segments segments) {
    this.segments = segments;
  }

  public LogEntry read(int groupId, long index, long logOffset) {
    if (logOffset < 0) {
      throw new IllegalStateException(
          "entry %d of group %d is neither durable nor cached".formatted(index, groupId));
    }
    try {
      open(segments.at(logOffset));
      return read(groupId, index, logOffset, segment.filePosition(logOffset));
    } catch (IOException e) {
      throw new UncheckedIOException("failed to read the log in " + segments.directory(), e);
    }
  }

  private LogEntry read(int groupId, long index, long logOffset, long position) throws IOException {
    ByteBuffer header = buffer.at(position, EntryCodec.ENTRY_HEADER_BYTES);
    if (header.remaining() < EntryCodec.ENTRY_HEADER_BYTES) {
      throw segment.damaged(logOffset, "the file ends before this entry");
    }
    EntryCodec.EntryHeader entry = entryHeader(header, logOffset);
    ByteBuffer headerBytes = ByteBuffer.allocate(EntryCodec.ENTRY_HEADER_BYTES);
    headerBytes.put(header.slice(header.position(), headerBytes.capacity())).flip();
    // Before memory is taken for it. Asking for the size costs as much as reading a small entry.
    if (entry.payloadLength() > BUFFER_BYTES && entry.payloadLength() > file.size() - position) {
      throw segment.damaged(logOffset, "the file ends within this entry");
    }
    byte[] payload = new byte[entry.payloadLength()];
    if (!buffer.read(position + EntryCodec.ENTRY_HEADER_BYTES, payload)) {
      throw segment.damaged(logOffset, "the file ends within this entry");
    }
    if (EntryCodec.entryCrc(headerBytes, payload) != entry.recordCrc()
        || entry.groupId() != groupId
        || entry.index() != index) {
      throw segment.damaged(logOffset, "entry %d of group %d is corrupt".formatted(index, groupId));
    }
    return new LogEntry(
        entry.term(),
        entry.type(),
        entry.timestampMicros(),
        entry.hasCrc(),
        entry.payloadCrc(),
        payload);
  }

  private EntryCodec.EntryHeader entryHeader(ByteBuffer header, long logOffset) {
    try {
      return EntryCodec.entryHeader(header);
    } catch (IllegalArgumentException e) {
      throw segment.damaged(logOffset, e.getMessage());
    }
  }

  private void open(Segment wanted) throws IOException {
    if (wanted.equals(segment)) {
      return;
    }
    close();
    file = segments.files().openForRead(wanted.file());
    buffer = new BufferedFile(file, BUFFER_BYTES);
    segment = wanted;
  }

  @Override
  public void close() {
    segment = null;
    if (file != null) {
      try {
        file.close();
      } catch (IOException e) {
        throw new UncheckedIOException("failed to close a segment", e);
      }
      file = null;
    }
  }
}
