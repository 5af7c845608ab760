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
 * Acknowledges late the HTTP/2 pings with which etcd's Go client measures the bandwidth. It sends
 * one with the first response after each acknowledgement, so a connection with one request at a
 * time would carry twice as many packets. The measurement only serves to enlarge the client's
 * window, and is delayed only while little of that is used. Other pings pass at once.
 */
public final class DelayedPings extends ChannelOutboundHandlerAdapter {
  static final int MAX_DELAY_MILLIS = 1_000;

  /** Half of the client's first window, which grows when two thirds of it are used. */
  static final int MANY_BYTES = 32 * 1024;

  /** The data of grpc-go's {@code bdpPing}, which has no timeout. */
  private static final long BANDWIDTH_PING = 0x02041010090e0707L;

  private static final int PING_FRAME_BYTES = Http2CodecUtil.FRAME_HEADER_LENGTH + Long.BYTES;

  /** The acknowledgement that waits, null if none does. A second one releases it. */
  private ByteBuf held;

  private ChannelPromise heldPromise;

  /** Since the last acknowledgement. */
  private long sentBytes;

  private boolean flushScheduled;

  /** What is missing of the frame that is being written. A value may look like a ping. */
  private int restOfFrame;

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if (message instanceof ByteBuf bytes) {
      if (restOfFrame > 0 || !acknowledgesBandwidthPing(bytes)) {
        count(ctx, bytes.readableBytes());
        skipFrames(bytes);
      } else if (held == null && sentBytes < MANY_BYTES) {
        hold(ctx, bytes, promise);
        return;
      } else {
        release(ctx);
      }
    }
    ctx.write(message, promise);
  }

  private static boolean acknowledgesBandwidthPing(ByteBuf frame) {
    int start = frame.readerIndex();
    return frame.readableBytes() == PING_FRAME_BYTES
        && frame.getByte(start + 3) == Http2FrameTypes.PING
        && frame.getByte(start + 4) == Http2Flags.ACK
        && frame.getLong(start + Http2CodecUtil.FRAME_HEADER_LENGTH) == BANDWIDTH_PING;
  }

  private void count(ChannelHandlerContext ctx, int bytes) {
    if (held != null && sentBytes < MANY_BYTES && sentBytes + bytes >= MANY_BYTES) {
      ctx.executor().execute(() -> flushHeld(ctx)); // not within a frame or a block of headers
    }
    sentBytes += bytes;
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
      ctx.executor().schedule(() -> timeIsUp(ctx), MAX_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void timeIsUp(ChannelHandlerContext ctx) {
    flushScheduled = false;
    flushHeld(ctx);
  }

  private void flushHeld(ChannelHandlerContext ctx) {
    if (held != null) {
      release(ctx);
      ctx.flush();
    }
  }

  private void release(ChannelHandlerContext ctx) {
    sentBytes = 0;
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
