package io.multiraft.node.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@link RaftFrameEncoder} sends the small frames between two flushes as one buffer. */
class GatheredFramesTest {
  private final EmbeddedChannel sender = new EmbeddedChannel(new RaftFrameEncoder(1 << 20));
  private final List<RequestFrame> sent = new ArrayList<>();

  private void write(int payloadBytes) {
    LogEntry entry = LogEntry.checked(EntryType.APP_LOG, new byte[payloadBytes]);
    RequestFrame frame =
        RequestFrame.ofClient(MessageType.CLIENT_REQUEST, 7, sent.size() + 1, List.of(entry));
    sent.add(frame);
    sender.write(frame, sender.voidPromise());
  }

  /** Returns how many buffers were sent, after checking that they carry all frames in order. */
  private int flush() {
    sender.flush();
    EmbeddedChannel receiver = Frames.receiver(true, FrameLimits.DEFAULT, true);
    int buffers = 0;
    for (ByteBuf part = sender.readOutbound(); part != null; part = sender.readOutbound()) {
      buffers++;
      receiver.writeInbound(Unpooled.copiedBuffer(part));
      part.release();
    }
    assertThat(Frames.received(receiver)).isEqualTo(sent);
    sent.clear();
    return buffers;
  }

  @Test
  void smallFramesShareBuffer() {
    for (int turn = 0; turn < 3; turn++) {
      for (int i = 0; i < 50; i++) {
        write(100);
      }
      assertThat(sender.<ByteBuf>readOutbound()).isNull();
      int buffers = flush();
      if (turn > 0) { // the first turn finds out how much room is needed
        assertThat(buffers).isEqualTo(1);
      }
    }
  }

  @Test
  void largeFramesKeepTheirPlace() {
    write(10);
    write(20_000); // its payload is not copied
    write(10);
    write(15_000);
    write(0);
    assertThat(flush()).isGreaterThan(3);
  }

  /** The channel counts what it has been given, and its user stops when that is too much. */
  @Test
  void goesToChannelBeforeFlushWhenLarge() {
    for (int i = 0; i < 100; i++) {
      write(10_000);
    }
    assertThat(sender.unsafe().outboundBuffer().totalPendingWriteBytes()).isGreaterThan(900_000);
    flush();
  }

  /** A socket copies it out of the heap. Without it, later frames would be read as the payload. */
  @Test
  void reportsPayloadThatTheChannelCannotTake() {
    EmbeddedChannel withoutMemory =
        new EmbeddedChannel(new RaftFrameEncoder(1 << 20)) {
          @Override
          protected Object filterOutboundMessage(Object message) {
            if (((ByteBuf) message).readableBytes() == RaftFrameEncoder.WRAPPED_PAYLOAD_BYTES) {
              throw new IllegalStateException("no direct memory");
            }
            return message;
          }
        };
    LogEntry entry =
        LogEntry.checked(EntryType.APP_LOG, new byte[RaftFrameEncoder.WRAPPED_PAYLOAD_BYTES]);

    withoutMemory.writeAndFlush(
        RequestFrame.ofClient(MessageType.CLIENT_REQUEST, 7, 1, List.of(entry)),
        withoutMemory.voidPromise());

    assertThatThrownBy(withoutMemory::checkException).hasMessage("no direct memory");
    withoutMemory.finishAndReleaseAll();
  }

  @Test
  void releasesUnsentFramesWithChannel() {
    write(100);
    sender.close();
    sender.runPendingTasks();
    assertThat(sender.<ByteBuf>readOutbound()).isNull();
    assertThat(sender.pipeline().get(RaftFrameEncoder.class)).isNull();
  }
}
