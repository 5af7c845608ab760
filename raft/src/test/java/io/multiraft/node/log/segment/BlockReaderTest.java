package io.multiraft.node.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.log.file.NioFileLayer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockReaderTest {
  private static final int END = BlockReader.MAX_BUFFER_BYTES;
  private static final SegmentHeader HEADER = new SegmentHeader(1, 7, 0, 0, 1, new UUID(1, 2));

  /** A header that is missed would make lost data look like a torn write. */
  @ParameterizedTest
  @ValueSource(ints = {24, END - 32, END - 24, END - 8, END, END + 8, 2 * END - BlockHeader.BYTES})
  void findsHeaderAtTheEndsOfBufferAndFile(int offset, @TempDir Path directory) throws IOException {
    ByteBuffer bytes =
        ByteBuffer.allocate(SegmentHeader.BYTES + 2 * END).order(ByteOrder.LITTLE_ENDIAN);
    bytes.putInt(SegmentHeader.BYTES + 16, BlockHeader.MAGIC); // in a command
    new BlockHeader(offset, offset, 0, 0)
        .put(bytes.position(SegmentHeader.BYTES + offset), HEADER.identity());
    Path file = Files.write(directory.resolve("segment"), bytes.array());

    try (BlockReader reader = new BlockReader(new NioFileLayer(), new Segment(file, HEADER))) {
      assertThat(reader.highestDurableClaim(0)).isEqualTo(offset);
    }
  }
}
