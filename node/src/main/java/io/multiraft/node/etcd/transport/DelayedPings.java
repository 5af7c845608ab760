package io.multiraft.node.etcd.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;

/**
 * Acknowledges HTTP/2 pings late while responses are small. To measure the bandwidth, etcd's Go
 * client sends a ping with the first response after each acknowledgement: with one request at a
 * time, that would be a packet and a wake-up more for each. After large writes, where the bandwidth
 * matters, pings are acknowledged at once.
 */
public final class DelayedPings extends ChannelOutboundHandlerAdapter {
  static final int MAX_DELAY_MILLIS = 20;

  private static final int MAX_SMALL_WRITE_BYTES = 2 * 1024;
  private static final int PING_BYTES = 8;
  private static final int PING_FRAME_BYTES = Http2CodecUtil.FRAME_HEADER_LENGTH + PING_BYTES;

  /** The acknowledgement that waits, null if none does. A second one releases it. */
  private ByteBuf held;

  private ChannelPromise heldPromise;

  /** Whether there was a large write since the last acknowledgement. */
  private boolean sentLarge;

  private boolean flushScheduled;

  /** What is missing of the frame that is being written. A value may look like a ping. */
  private int restOfFrame;

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if (message instanceof ByteBuf bytes) {
      if (restOfFrame > 0 || !acknowledgesPing(bytes)) {
        sentLarge |= bytes.readableBytes() > MAX_SMALL_WRITE_BYTES;
        skipFrames(bytes);
      } else if (held == null && !sentLarge) {
        hold(ctx, bytes, promise);
        return;
      } else {
        release(ctx);
        sentLarge = false;
      }
    }
    ctx.write(message, promise);
  }

  private static boolean acknowledgesPing(ByteBuf frame) {
    int start = frame.readerIndex();
    return frame.readableBytes() == PING_FRAME_BYTES
        && frame.getByte(start + 3) == Http2FrameTypes.PING
        && frame.getByte(start + 4) == Http2Flags.ACK;
  }

  /** The header of a frame is never split between writes. */
  private void skipFrames(ByteBuf bytes) {
    int next = bytes.readerIndex() + restOfFrame;
    while (next < bytes.writerIndex()) {
      next += Http2CodecUtil.FRAME_HEADER_LENGTH + bytes.getUnsignedMedium(next);
    }
    restOfFrame = next - bytes.writerIndex();
  }

  private void hold(ChannelHandlerContext ctx, ByteBuf frame, ChannelPromise promise) {
    held = frame;
    heldPromise = promise;
    if (!flushScheduled) {
      flushScheduled = true;
      ctx.executor().schedule(() -> flushHeld(ctx), MAX_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void flushHeld(ChannelHandlerContext ctx) {
    flushScheduled = false;
    if (held != null) {
      release(ctx);
      ctx.flush();
    }
  }

  private void release(ChannelHandlerContext ctx) {
    if (held != null) {
      ByteBuf frame = held;
      held = null;
      ctx.write(frame, heldPromise);
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    if (held != null) { // the channel is closed
      held.release();
      held = null;
      heldPromise.tryFailure(new ClosedChannelException());
    }
  }
}
