package io.multiraft.node.etcd.transport;

import io.multiraft.node.port.shared.ConnectionAttributes;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.ArrayList;
import java.util.List;

/**
 * Combines small writes until the next flush. A gRPC response consists of three or more frames;
 * separately, each would cost a TLS record and an entry in the socket's write queue.
 */
public final class WriteCoalescer extends ChannelOutboundHandlerAdapter {
  /** Larger writes are passed on unchanged. */
  private static final int MAX_COALESCED_WRITE_BYTES = 2 * 1024;

  /** Combined writes are passed on at this size, even without a flush. */
  private static final int BUFFER_BYTES = 16 * 1024;

  private ByteBuf pending;

  private List<ChannelPromise> promises = new ArrayList<>();

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if (!(message instanceof ByteBuf buffer)
        || buffer.readableBytes() > MAX_COALESCED_WRITE_BYTES) {
      writePending(ctx);
      ctx.write(message, promise);
      return;
    }
    try {
      if (pending == null) {
        pending = ctx.alloc().directBuffer(BUFFER_BYTES);
      }
      pending.writeBytes(buffer);
    } finally {
      buffer.release(); // also without memory: then Netty fails the promise
    }
    if (!promise.isVoid()) {
      promises.add(promise);
    }
    if (pending.readableBytes() >= BUFFER_BYTES) {
      writePending(ctx);
    }
  }

  @Override
  public void flush(ChannelHandlerContext ctx) {
    writePending(ctx);
    ctx.flush();
  }

  @Override
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    writePending(ctx);
    if (ctx.channel().isActive()) {
      ConnectionAttributes.countClosed(ctx.channel(), "http2-ended");
    }
    ctx.close(promise);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    writePending(ctx); // the channel is closed: fails the pending writes and releases their memory
  }

  private void writePending(ChannelHandlerContext ctx) {
    if (pending == null) {
      return;
    }
    ByteBuf message = pending;
    List<ChannelPromise> waiting = promises;
    pending = null;
    promises = new ArrayList<>();
    ctx.write(message).addListener(written -> complete(waiting, written.cause()));
  }

  private static void complete(List<ChannelPromise> waiting, Throwable failure) {
    for (ChannelPromise promise : waiting) {
      if (failure == null) {
        promise.trySuccess();
      } else {
        promise.tryFailure(failure);
      }
    }
  }
}
