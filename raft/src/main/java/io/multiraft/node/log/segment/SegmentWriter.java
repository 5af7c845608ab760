package io.multiraft.node.log.segment;

import io.multiraft.node.log.file.DurableFiles;
import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.file.SegmentName;
import io.multiraft.node.log.record.EncodedBatch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * Writes blocks to the newest segment, through one buffer outside the heap. Unless it is a
 * {@linkplain SpareSegments spare}, the file is filled with zeros ahead of the data, because a sync
 * that also has to change the file's length takes about half as long again. Not while syncs are
 * large: then it costs more to write each byte twice.
 */
public final class SegmentWriter implements Closeable {
  private static final int BUFFER_BYTES = 1 << 20;
  private static final int ZERO_FILL_BYTES = 1 << 20;
  private static final int ZEROS_BYTES = 64 << 10;
  private static final int LARGE_SYNC_BYTES = 64 << 10;
  private static final int PAGE_BYTES = 4 << 10;
  private static final int AVERAGED_SYNCS = 8;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Segments segments;
  private final NodeIdentity owner;
  private final long segmentBytes;
  private final ByteBuffer buffer;
  private final ByteBuffer zeros = ByteBuffer.allocateDirect(ZEROS_BYTES);

  private Segment segment;
  private FileLayer.OpenFile file;
  private long bufferPosition;
  private long allocatedTo;

  /** The length that the file had as a spare; 0 if it is new. */
  private long recycledBytes;

  private long meanSyncBytes;
  private long durableOffset;
  private boolean published;
  private boolean zeroFillAhead = true;

  public SegmentWriter(Segments segments, NodeIdentity owner, long segmentBytes) {
    this.segments = segments;
    this.owner = owner;
    this.segmentBytes = segmentBytes;
    this.buffer =
        ByteBuffer.allocateDirect((int) Math.min(BUFFER_BYTES, segmentBytes) + PAGE_BYTES)
            .order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Starts a segment, in a temporary file until {@link #publish}. */
  public void create(long sequence, long baseOffset, long previousIdentity) throws IOException {
    SegmentHeader header =
        new SegmentHeader(
            sequence,
            RANDOM.nextLong(),
            baseOffset,
            previousIdentity,
            owner.nodeId(),
            owner.incarnation());
    String name = SegmentName.of(sequence);
    segment = new Segment(segments.directory().resolve(name), header);
    Optional<Path> spare = segments.spares().take();
    file =
        spare.isPresent()
            ? DurableFiles.reuseAsTemporary(segments.files(), spare.get(), name)
            : DurableFiles.createTemporary(segments.files(), segments.directory(), name);
    recycledBytes = file.size();
    clearBuffer();
    buffer.put(header.encode());
    bufferPosition = 0;
    allocatedTo = recycledBytes;
    durableOffset = baseOffset;
    published = false;
  }

  /** Syncs the new segment, with what was appended to it, and gives the file its name. */
  public Segment publish() throws IOException {
    flush();
    zeroFill();
    file.sync();
    DurableFiles.publish(
        segments.files(), segments.directory(), segment.file().getFileName().toString());
    durableOffset = endOffset();
    published = true;
    segments.add(segment);
    return segment;
  }

  /**
   * Continues in a new segment. Everything appended must be synced. The file gets its name with the
   * first sync, so that header and first blocks need only one.
   */
  public void roll() throws IOException {
    if (endOffset() != durableOffset) {
      throw new IllegalStateException(
          "cannot start a segment: its header would declare unsynced data durable");
    }
    SegmentHeader last = segment.header();
    long end = endOffset();
    file.close();
    create(last.sequence() + 1, end, last.identity());
  }

  /** The current segment. */
  public Segment segment() {
    return segment;
  }

  /** Sets whether the file is filled with zeros ahead of the data. */
  public void zeroFillAhead(boolean enabled) {
    zeroFillAhead = enabled;
  }

  /** Whether the segment has room for a body. An empty segment accepts any. */
  public boolean fits(EncodedBatch body) {
    long end = segment.filePosition(endOffset()) + BlockHeader.BYTES + body.length();
    return end <= segmentBytes || endOffset() == segment.header().baseOffset();
  }

  /** Appends a block and returns the log offset of its body. Durable after {@link #sync}. */
  public long append(EncodedBatch body) throws IOException {
    long bodyOffset = startBlock(body.length(), body.crc());
    for (ByteBuffer part : body.parts()) {
      put(part.duplicate());
    }
    return bodyOffset;
  }

  /** Appends the header of a block; {@link #put} appends the body. */
  public long startBlock(int bodyLength, int bodyCrc) throws IOException {
    long offset = endOffset();
    ensureRoom(BlockHeader.BYTES);
    new BlockHeader(offset, durableOffset, bodyLength, bodyCrc)
        .put(buffer, segment.header().identity());
    return offset + BlockHeader.BYTES;
  }

  /** Appends the remaining bytes of the buffer to the body. */
  public void put(ByteBuffer from) throws IOException {
    while (from.hasRemaining()) {
      ensureRoom(1);
      int count = Math.min(from.remaining(), buffer.remaining());
      buffer.put(from.slice(from.position(), count));
      from.position(from.position() + count);
    }
  }

  /** Makes everything appended durable. */
  public void sync() throws IOException {
    meanSyncBytes += (endOffset() - durableOffset - meanSyncBytes) / AVERAGED_SYNCS;
    if (!published) {
      publish();
      return;
    }
    flush();
    zeroFill();
    file.sync();
    durableOffset = endOffset();
  }

  /** Log offset after everything appended. */
  public long endOffset() {
    return segment.logOffset(bufferPosition + buffer.position());
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }

  private void ensureRoom(int bytes) throws IOException {
    if (buffer.remaining() < bytes) {
      flush();
    }
  }

  private void flush() throws IOException {
    long end = bufferPosition + buffer.position();
    long pageEnd = Math.min(recycledBytes, (end + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES);
    if (pageEnd > end && pageEnd - PAGE_BYTES >= bufferPosition) {
      // To change only a part of an old page, the kernel would first read it from the disk.
      buffer.limit(buffer.capacity()).put(zeros.clear().limit((int) (pageEnd - end)));
    }
    file.write(buffer.flip(), bufferPosition);
    bufferPosition = end;
    clearBuffer();
  }

  /** Leaves room to fill up the last page. */
  private void clearBuffer() {
    buffer.clear().limit(buffer.capacity() - PAGE_BYTES);
  }

  private void zeroFill() throws IOException {
    if (bufferPosition <= allocatedTo || !zeroFillAhead || meanSyncBytes >= LARGE_SYNC_BYTES) {
      return;
    }
    long to = (bufferPosition / ZERO_FILL_BYTES + 1) * ZERO_FILL_BYTES;
    allocatedTo = Math.max(bufferPosition, Math.min(to, segmentBytes));
    for (long at = bufferPosition; at < allocatedTo; at += zeros.limit()) {
      zeros.clear().limit((int) Math.min(zeros.capacity(), allocatedTo - at));
      file.write(zeros, at);
    }
  }
}
