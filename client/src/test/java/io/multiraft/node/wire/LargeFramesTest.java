package io.multiraft.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LargeFramesTest {
  private static final int PAYLOAD_BYTES = 60 << 20;
  private static final int READ_BYTES = 64 << 10;

  private long allocatedBytes;

  /** Each copy holds up the other groups of the event loop. */
  @Test
  void copiesLargeFrameFewTimesWhileItArrives() {
    byte[] payload = new byte[PAYLOAD_BYTES];
    new Random(1).nextBytes(payload);
    List<LogEntry> entries = List.of(LogEntry.of(3, EntryType.APP_LOG, payload));
    RequestFrame sent =
        RequestFrame.legacy(MessageType.APPEND_ENTRIES_REQUEST, 1, 2, 3, 3, 41, 40, entries);
    byte[] bytes = Frames.encode(sent);
    EmbeddedChannel channel = Frames.receiver(true, FrameLimits.DEFAULT, true);

    ByteBuf buffer = countingBuffer().writeBytes(bytes, 0, READ_BYTES);
    channel.writeInbound(buffer);
    for (int at = READ_BYTES; at < bytes.length; at += READ_BYTES) {
      assertThat(buffer.capacity()).isLessThanOrEqualTo(2 * at);
      int length = Math.min(READ_BYTES, bytes.length - at);
      channel.writeInbound(Unpooled.wrappedBuffer(bytes, at, length));
    }

    assertThat(Frames.received(channel)).containsExactly(sent);
    assertThat(allocatedBytes).isBetween((long) PAYLOAD_BYTES, 5L * PAYLOAD_BYTES);
  }

  private ByteBuf countingBuffer() {
    return new UnpooledHeapByteBuf(UnpooledByteBufAllocator.DEFAULT, 0, Integer.MAX_VALUE) {
      @Override
      protected byte[] allocateArray(int capacity) {
        allocatedBytes += capacity;
        return super.allocateArray(capacity);
      }
    };
  }
}
