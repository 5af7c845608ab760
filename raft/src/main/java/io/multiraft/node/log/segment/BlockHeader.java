package io.multiraft.node.log.segment;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The header of a block, which contains one batch (docs/storage.md, "Blocks").
 *
 * @param logOffset log offset of the block
 * @param durableOffset everything before this log offset was durable when the block was written
 * @param bodyLength length of the body in bytes, a multiple of eight
 * @param bodyCrc CRC-32C of the body
 */
public record BlockHeader(long logOffset, long durableOffset, int bodyLength, int bodyCrc) {
  public static final int BYTES = 32;

  /** The log offset of a block is a multiple of this. */
  static final int ALIGNMENT = 8;

  static final int MAGIC = 0x4b4c_424d; // "MBLK" as little-endian bytes

  private static final int CRC_OFFSET = BYTES - 4;

  /** Log offset of the first byte after the block. */
  public long endOffset() {
    return logOffset + BYTES + bodyLength;
  }

  /**
   * Writes the header into a little-endian buffer; the checksum includes the segment's identity.
   */
  void put(ByteBuffer out, long segmentIdentity) {
    int start = out.position();
    out.putInt(MAGIC).putInt(bodyLength).putLong(logOffset).putLong(durableOffset).putInt(bodyCrc);
    out.putInt(checksum(out, start, segmentIdentity));
  }

  /**
   * Reads the header at position {@code at} of a little-endian buffer; returns null unless it is a
   * valid header of this segment for this log offset.
   */
  public static BlockHeader read(ByteBuffer in, int at, long logOffset, long segmentIdentity) {
    if (in.getInt(at) != MAGIC
        || in.getLong(at + 8) != logOffset
        || in.getInt(at + CRC_OFFSET) != checksum(in, at, segmentIdentity)) {
      return null;
    }
    return new BlockHeader(logOffset, in.getLong(at + 16), in.getInt(at + 4), in.getInt(at + 24));
  }

  /** How many of a little-endian buffer's remaining bytes a search for a header can skip. */
  static int bytesBeforeMagic(ByteBuffer in) {
    int last = in.limit() - Integer.BYTES;
    int at = in.position();
    while (at <= last && in.getInt(at) != MAGIC) {
      at += ALIGNMENT;
    }
    return at - in.position();
  }

  private static int checksum(ByteBuffer bytes, int start, long segmentIdentity) {
    CRC32C crc = new CRC32C();
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      crc.update((int) (segmentIdentity >>> shift));
    }
    crc.update(bytes.slice(start, CRC_OFFSET));
    return (int) crc.getValue();
  }
}
