package io.multiraft.node.etcd.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Closes a connection on which too many calls are reset before any response, by either side: their
 * work goes on outside of {@link StreamLimit} ("rapid reset"). grpc-java's own limit also counts
 * calls that had a response, but etcd's Go client ends each watch stream and each single renewal
 * with a reset. Used on the connection's event loop.
 */
final class ResetLimit extends Http2ConnectionAdapter {
  /** A client may cancel all calls of a connection at once. */
  static final int MAX_PER_WINDOW =
      (int) (RequestMemoryLimit.MAX_BYTES / RequestMemoryLimit.CALL_BYTES) + 10_000;

  static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final LongSupplier clock;
  private final Runnable onExceeded;
  private long windowStartNanos;
  private int resets;

  ResetLimit(LongSupplier clock, Runnable onExceeded) {
    this.clock = clock;
    this.onExceeded = onExceeded;
    windowStartNanos = clock.getAsLong();
  }

  static void install(Http2ConnectionHandler http2, ChannelHandlerContext ctx) {
    Runnable close =
        () ->
            http2.onError(
                ctx,
                false,
                Http2Exception.connectionError(
                    Http2Error.ENHANCE_YOUR_CALM, "too_many_rststreams"));
    // not while Netty is closing the stream
    http2
        .connection()
        .addListener(new ResetLimit(System::nanoTime, () -> ctx.executor().execute(close)));
  }

  @Override
  public void onStreamClosed(Http2Stream stream) {
    if (stream.isHeadersSent()) {
      return;
    }
    long now = clock.getAsLong();
    if (now - windowStartNanos >= WINDOW_NANOS) {
      windowStartNanos = now;
      resets = 0;
    }
    if (resets++ == MAX_PER_WINDOW) {
      onExceeded.run();
    }
  }
}
