package io.multiraft.node.log.segment;

import io.multiraft.node.log.file.FileLayer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Finds and verifies the blocks of one segment, with a buffer of fixed size. */
public final class BlockReader implements Closeable {
  static final int MAX_BUFFER_BYTES = 1 << 20;

  private final Segment segment;
  private final FileLayer.OpenFile file;
  private final BufferedFile buffer;
  private final long endOffset;

  public BlockReader(FileLayer files, Segment segment) throws IOException {
    this.segment = segment;
    this.file = files.openForRead(segment.file());
    long size = file.size();
    this.buffer =
        new BufferedFile(file, (int) Math.max(BlockHeader.BYTES, Math.min(MAX_BUFFER_BYTES, size)));
    this.endOffset = segment.logOffset(size);
  }

  public Segment segment() {
    return segment;
  }

  /** Returns the header of the block at this log offset, or null if there is no valid one. */
  public BlockHeader header(long logOffset) throws IOException {
    ByteBuffer bytes = at(logOffset, BlockHeader.BYTES);
    if (bytes.remaining() < BlockHeader.BYTES) {
      return null;
    }
    SegmentHeader owner = segment.header();
    BlockHeader header = BlockHeader.read(bytes, bytes.position(), logOffset, owner.identity());
    boolean valid =
        header != null
            && header.bodyLength() >= 0
            && header.bodyLength() % BlockHeader.ALIGNMENT == 0
            && header.durableOffset() >= owner.baseOffset()
            && header.durableOffset() <= logOffset;
    return valid ? header : null;
  }

  /** Whether the body is complete and matches its checksum. */
  public boolean isBodyValid(BlockHeader header) throws IOException {
    if (header.endOffset() > endOffset) {
      return false;
    }
    CRC32C crc = new CRC32C();
    forEachChunk(header, crc::update);
    return (int) crc.getValue() == header.bodyCrc();
  }

  /** Returns the log offset of the next valid block that ends by {@code to}, or {@code to}. */
  public long nextValidBlock(long logOffset, long to) throws IOException {
    for (long at = logOffset; at + BlockHeader.BYTES <= to; at += BlockHeader.ALIGNMENT) {
      BlockHeader header = header(at);
      if (header != null && header.endOffset() <= to && isBodyValid(header)) {
        return at;
      }
    }
    return to;
  }

  /** Log offset after the last byte of the file. */
  public long endOffset() {
    return endOffset;
  }

  /** Passes the body of a block to the consumer in chunks, each valid during the call only. */
  public void forEachChunk(BlockHeader header, ChunkConsumer consumer) throws IOException {
    long at = header.logOffset() + BlockHeader.BYTES;
    while (at < header.endOffset()) {
      int wanted = (int) Math.min(buffer.capacity(), header.endOffset() - at);
      ByteBuffer bytes = at(at, wanted);
      consumer.accept(bytes.slice(bytes.position(), wanted));
      at += wanted;
    }
  }

  /** Receives the chunks of a body. */
  @FunctionalInterface
  public interface ChunkConsumer {
    void accept(ByteBuffer chunk) throws IOException;
  }

  /** Returns the bytes from this log offset on, see {@link BufferedFile#at}. */
  ByteBuffer at(long logOffset, int wanted) throws IOException {
    return buffer.at(segment.filePosition(logOffset), wanted);
  }

  /** Fills the array from this log offset on; returns false if the file ends before. */
  boolean read(long logOffset, byte[] into) throws IOException {
    return buffer.read(segment.filePosition(logOffset), into);
  }

  /**
   * Returns the highest durable offset in any block header from {@code logOffset} on, even if the
   * body is invalid; 0 if there is no header.
   */
  long highestDurableClaim(long logOffset) throws IOException {
    long highest = 0;
    long at = logOffset;
    while (at + BlockHeader.BYTES <= endOffset) {
      int skipped = BlockHeader.bytesBeforeMagic(at(at, BlockHeader.BYTES));
      BlockHeader header = skipped == 0 ? header(at) : null;
      if (header != null) {
        highest = Math.max(highest, header.durableOffset());
      }
      at += Math.max(skipped, BlockHeader.ALIGNMENT);
    }
    return highest;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
