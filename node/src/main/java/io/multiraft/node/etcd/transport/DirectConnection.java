package io.multiraft.node.etcd.transport;

import io.grpc.Attributes;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** What the direct calls of a connection share. Those that write in one turn flush once. */
final class DirectConnection {
  /** Then the event loop serves others. */
  static final int MAX_WRITES_PER_FLUSH = 1_024;

  private final ChannelHandlerContext context;
  private final Http2ConnectionHandler http2;
  private final Attributes attributes;
  private final Http2Connection.PropertyKey onClosed;
  private final ChannelFutureListener closeOnFailure = this::closeIfFailed;
  private final Queue<Runnable> writes = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /**
   * @param context of grpc-java's handler
   */
  DirectConnection(ChannelHandlerContext context, Attributes attributes) {
    this.context = context;
    this.attributes = attributes;
    http2 = (Http2ConnectionHandler) context.handler();
    onClosed = http2.connection().newKey();
    http2
        .connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onStreamClosed(Http2Stream stream) {
                Runnable listener = stream.removeProperty(onClosed);
                if (listener != null) {
                  listener.run();
                  reportIfGoingAway(stream);
                }
              }
            });
  }

  /**
   * When grpc-java gives a connection up, it closes the streams that it does not know without
   * telling Netty's handler, which would wait for them for ever.
   */
  private void reportIfGoingAway(Http2Stream closed) {
    if (http2.connection().goAwaySent()) {
      write(() -> http2.closeStream(closed, context.newSucceededFuture()));
    }
  }

  ChannelHandlerContext context() {
    return context;
  }

  Http2ConnectionHandler http2() {
    return http2;
  }

  Attributes attributes() {
    return attributes;
  }

  /**
   * Returns a promise for a frame that does not pass Netty's encoder. If it is lost, the connection
   * closes: the client would misread what follows.
   */
  ChannelPromise newPromise() {
    return context.newPromise().addListener(closeOnFailure);
  }

  private void closeIfFailed(ChannelFuture written) {
    if (!written.isSuccess() && context.channel().isActive()) {
      http2.onError(context, true, written.cause());
    }
  }

  /** Runs the listener when the stream closes, for whatever reason. On the event loop. */
  void onClosed(Http2Stream stream, Runnable listener) {
    stream.setProperty(onClosed, listener);
  }

  /** Runs a write on the event loop, never at once, and flushes. Any thread. */
  void write(Runnable write) {
    writes.add(write);
    schedule();
  }

  private void schedule() {
    if (scheduled.compareAndSet(false, true)) {
      try {
        context.executor().execute(this::writeWaiting);
      } catch (RejectedExecutionException e) {
        // The node has stopped, and its connections are closed.
      }
    }
  }

  private void writeWaiting() {
    try {
      for (int i = 0; i < MAX_WRITES_PER_FLUSH && !writes.isEmpty(); i++) {
        writes.remove().run();
      }
      http2.flush(context);
    } finally {
      scheduled.set(false);
      if (!writes.isEmpty()) {
        schedule();
      }
    }
  }
}
