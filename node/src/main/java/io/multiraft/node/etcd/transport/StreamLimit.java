package io.multiraft.node.etcd.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/**
 * Limits the short calls that a connection may have at a time; clients queue further ones. HTTP/2
 * has a common limit for all streams, so it is raised by the number of long-running calls, such as
 * watches. Otherwise these could block all other calls of their client. Thread-safe.
 */
public final class StreamLimit {
  /** The initial limit of a connection. */
  public static final int MAX_SHORT_CALLS = 1_024;

  /**
   * Netty enforces a limit only once the client has confirmed it. Until then a client may open
   * streams without knowing of it.
   */
  static final int MAX_UNCONFIRMED_STREAMS = 16 * MAX_SHORT_CALLS;

  /** The limit is adjusted in steps, to send few SETTINGS frames. */
  static final int STEP = 256;

  private final Executor eventLoop;
  private final IntConsumer sendLimit;
  private final AtomicInteger longCalls = new AtomicInteger();
  private volatile int limit = MAX_SHORT_CALLS;

  /**
   * @param sendLimit sends a new limit to the client; called on the event loop
   */
  public StreamLimit(Executor eventLoop, IntConsumer sendLimit) {
    this.eventLoop = eventLoop;
    this.sendLimit = sendLimit;
  }

  static StreamLimit of(Channel connection) {
    return new StreamLimit(connection.eventLoop(), limit -> sendSettings(connection, limit));
  }

  private static void sendSettings(Channel connection, int limit) {
    ChannelHandlerContext context = connection.pipeline().context(Http2ConnectionHandler.class);
    if (context != null) { // null if closed
      Http2ConnectionHandler http2 = (Http2ConnectionHandler) context.handler();
      Http2Settings settings = new Http2Settings().maxConcurrentStreams(limit);
      http2.encoder().writeSettings(context, settings, context.newPromise());
      context.flush();
    }
  }

  void longCallStarted() {
    longCalls.incrementAndGet();
    adjustIfNeeded();
  }

  void longCallEnded() {
    longCalls.decrementAndGet();
    adjustIfNeeded();
  }

  private void adjustIfNeeded() {
    if (isOutdated()) {
      try {
        eventLoop.execute(this::adjust);
      } catch (RejectedExecutionException e) {
        // The node is shutting down: no further calls arrive.
      }
    }
  }

  private boolean isOutdated() {
    return Math.abs(MAX_SHORT_CALLS + longCalls.get() - limit) >= STEP;
  }

  private void adjust() {
    if (isOutdated()) {
      limit = MAX_SHORT_CALLS + longCalls.get();
      sendLimit.accept(limit);
    }
  }
}
