package io.multiraft.node.etcd.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2LifecycleManager;
import io.netty.handler.codec.http2.Http2Stream;

/**
 * Closes a stream as soon as the server resets it. Netty waits until RST_STREAM is written, which
 * never happens if the client does not read: the response would stay in memory, although its call
 * has ended and {@link UnreadResponses} no longer counts it. All else is left to Netty's handler.
 */
final class ImmediateResets implements Http2LifecycleManager {
  private final Http2ConnectionHandler http2;

  private ImmediateResets(Http2ConnectionHandler http2) {
    this.http2 = http2;
  }

  static void install(Http2ConnectionHandler http2) {
    http2.encoder().lifecycleManager(new ImmediateResets(http2));
  }

  @Override
  public ChannelFuture resetStream(
      ChannelHandlerContext ctx, int streamId, long errorCode, ChannelPromise promise) {
    ChannelFuture written = http2.resetStream(ctx, streamId, errorCode, promise);
    Http2Stream stream = http2.connection().stream(streamId);
    if (stream != null) {
      stream.close();
    }
    return written;
  }

  @Override
  public void closeStreamLocal(Http2Stream stream, ChannelFuture future) {
    http2.closeStreamLocal(stream, future);
  }

  @Override
  public void closeStreamRemote(Http2Stream stream, ChannelFuture future) {
    http2.closeStreamRemote(stream, future);
  }

  @Override
  public void closeStream(Http2Stream stream, ChannelFuture future) {
    http2.closeStream(stream, future);
  }

  @Override
  public ChannelFuture goAway(
      ChannelHandlerContext ctx,
      int lastStreamId,
      long errorCode,
      ByteBuf debugData,
      ChannelPromise promise) {
    return http2.goAway(ctx, lastStreamId, errorCode, debugData, promise);
  }

  @Override
  public void onError(ChannelHandlerContext ctx, boolean outbound, Throwable cause) {
    http2.onError(ctx, outbound, cause);
  }
}
