package io.multiraft.node.wire;

import io.netty.util.concurrent.FastThreadLocal;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * The CRC-32 of two short pieces. On some x86 processors, the JDK is fast only for aligned blocks
 * of 16 bytes, and the bytes around them are most of the time for a small frame. So the pieces are
 * copied to the end of such blocks, after a padding that does not change the result.
 */
final class AlignedCrc {
  /** Of both pieces together. The saving is fixed, while the copy costs more with each byte. */
  static final int MAX_BYTES = 1_024;

  private static final int BLOCK_BYTES = 16;

  private static final FastThreadLocal<AlignedCrc> OF_THREAD =
      new FastThreadLocal<>() {
        @Override
        protected AlignedCrc initialValue() {
          return new AlignedCrc();
        }
      };

  private final CRC32 crc = new CRC32();
  private final ByteBuffer blocks =
      ByteBuffer.allocateDirect(MAX_BYTES + 3 * BLOCK_BYTES).alignedSlice(BLOCK_BYTES);

  private AlignedCrc() {}

  static AlignedCrc ofThread() {
    return OF_THREAD.get();
  }

  /**
   * Returns the checksum of the pieces at two indexes of the buffer.
   *
   * @param firstBytes at least four
   */
  int of(ByteBuffer in, int first, int firstBytes, int second, int secondBytes) {
    int bytes = firstBytes + secondBytes;
    int end = (Integer.BYTES + bytes + BLOCK_BYTES - 1) & -BLOCK_BYTES;
    int start = end - bytes;
    // A CRC-32 begins with 32 ones. Reading 32 ones makes it 0, and reading zeros keeps it so.
    blocks.clear().putInt(0, ~0).putLong(4, 0).putLong(12, 0);
    blocks.put(start, in, first, firstBytes).put(start + firstBytes, in, second, secondBytes);
    blocks.putInt(start, ~blocks.getInt(start)); // has the effect of beginning with ones here
    crc.reset();
    crc.update(blocks.limit(end));
    return (int) crc.getValue();
  }
}
