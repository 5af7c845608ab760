package io.multiraft.node.log.segment;

import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.log.record.EntryCodec;
import io.multiraft.node.log.record.HousekeepingCodec;
import io.multiraft.node.log.record.LifecycleCodec;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads the records of a valid block. */
public final class BlockRecords {
  private BlockRecords() {}

  /** Receives the records. */
  @FunctionalInterface
  public interface Visitor {
    /**
     * Receives a record.
     *
     * @param in the first {@link EntryCodec#ENTRY_HEADER_BYTES} of the record, or all of a shorter
     *     one, from the buffer's position on
     * @param length length of the whole record in bytes
     * @param at log offset of the record
     * @throws IllegalArgumentException if the record is invalid
     */
    void record(byte type, ByteBuffer in, long length, long at) throws IOException;
  }

  /**
   * Passes each record to the visitor.
   *
   * @throws LogDamagedException if a record is invalid: since the checksum matches, another version
   *     wrote it
   */
  public static void forEach(BlockReader reader, BlockHeader block, Visitor visitor)
      throws IOException {
    long at = block.logOffset() + BlockHeader.BYTES;
    while (at < block.endOffset()) {
      long left = block.endOffset() - at;
      try {
        at += record(reader, at, left, visitor);
      } catch (IllegalArgumentException e) {
        throw reader.segment().damaged(at, e.getMessage());
      }
    }
  }

  private static long record(BlockReader reader, long at, long left, Visitor visitor)
      throws IOException {
    ByteBuffer in = reader.at(at, (int) Math.min(left, EntryCodec.ENTRY_HEADER_BYTES));
    int start = in.position();
    byte type = in.get(start);
    if (type == EntryCodec.PADDING && left < BlockHeader.ALIGNMENT) {
      return left;
    }
    if (left < EntryCodec.PREFIX_BYTES) {
      throw new IllegalArgumentException("truncated record of " + left + " bytes");
    }
    long length = EntryCodec.PREFIX_BYTES + (long) in.getInt(start + 4);
    if (length < EntryCodec.PREFIX_BYTES || length > left) {
      throw new IllegalArgumentException(
          "record of " + length + " bytes, but the block ends after " + left);
    }
    visitor.record(type, in, length, at);
    return length;
  }

  /** Reads the content of a record that is neither an entry nor a hard state. */
  public static ByteBuffer content(BlockReader reader, byte type, long at, long length)
      throws IOException {
    if (length
        > (HousekeepingCodec.isHousekeeping(type)
            ? HousekeepingCodec.MAX_BYTES
            : LifecycleCodec.MAX_BYTES)) {
      throw new IllegalArgumentException("record of " + length + " bytes");
    }
    byte[] content = new byte[(int) length - EntryCodec.PREFIX_BYTES];
    reader.read(at + EntryCodec.PREFIX_BYTES, content);
    return EntryCodec.littleEndian(content);
  }
}
