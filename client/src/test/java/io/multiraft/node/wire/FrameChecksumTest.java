package io.multiraft.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Random;
import java.util.zip.CRC32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrameChecksumTest {
  private static final int FLAGS = Flags.EXTENDED_HEADER | Flags.REQUEST_ID | Flags.CRC_ENTIRE;

  /** Sockets have direct buffers, whose small frames go through {@link AlignedCrc}. */
  @ParameterizedTest
  @CsvSource({"true, 46, 54", "false, 31, 39"})
  void isCrc32ForEachSizeInDirectBuffer(boolean request, int coveredBytes, int legacyBytes) {
    byte[] bytes = new byte[2 * AlignedCrc.MAX_BYTES];
    new Random(1).nextBytes(bytes);
    ByteBuf buffer = Unpooled.directBuffer().writeBytes(bytes);
    FrameChecksum checksum = new FrameChecksum();

    for (int bodyBytes = AlignedCrc.MAX_BYTES; bodyBytes >= 0; bodyBytes--) {
      int start = bodyBytes % 17;
      CRC32 expected = new CRC32();
      expected.update(bytes, start, coveredBytes);
      expected.update(bytes, start + legacyBytes, Flags.extensionBytes(FLAGS) + bodyBytes);

      assertThat(checksum.of(buffer, start, request, FLAGS, bodyBytes))
          .as("body of %d bytes", bodyBytes)
          .isEqualTo((int) expected.getValue());
    }
    buffer.release();
  }
}
