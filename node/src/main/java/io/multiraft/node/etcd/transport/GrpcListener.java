package io.multiraft.node.etcd.transport;

import io.multiraft.node.port.shared.ConnectionAttributes;
import io.netty.channel.AbstractServerChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.local.LocalAddress;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.util.ReferenceCountUtil;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * The server channel of grpc-java's server. It has no socket: the shared port accepts connections,
 * detects HTTP/2 and hands them over. grpc-java's handlers are appended to the existing pipeline
 * and run on the connection's event loop, so nothing is copied between channels.
 */
public final class GrpcListener extends AbstractServerChannel {
  private final ChannelConfig config = new DefaultChannelConfig(this);
  private volatile SocketAddress address;
  private volatile boolean open = true;

  /**
   * Takes over a connection whose next bytes are the HTTP/2 preface. Called on its event loop.
   * Bytes that arrive before grpc-java's handlers are installed are kept for them.
   *
   * @param turn runs the next step, at once or when the connection may be served
   * @param installed runs when the connection has grpc-java's handlers, before they get any bytes
   */
  public void accept(Channel connection, Executor turn, Runnable installed) {
    if (!isActive()) {
      connection.close();
      return;
    }
    PendingReads early = new PendingReads();
    connection.config().setAutoRead(false);
    connection.pipeline().addLast(early);
    turn.execute(() -> eventLoop().execute(() -> handOver(connection, early, installed)));
  }

  /** Runs on this channel's loop. Netty's acceptor at the end of the pipeline adds the handlers. */
  private void handOver(Channel connection, PendingReads early, Runnable installed) {
    if (!isActive()) {
      connection.close();
      return;
    }
    if (!connection.isActive()) {
      return; // the client has disconnected
    }
    pipeline().fireChannelRead(connection);
    // the handlers are added by a task of the connection's loop, which runs before this one
    connection
        .eventLoop()
        .execute(
            () -> {
              if (connection.pipeline().context(early) != null) { // null if closed
                limit(connection.pipeline().context(Http2ConnectionHandler.class));
                installed.run();
                connection.pipeline().remove(early);
                connection.config().setAutoRead(true);
              }
            });
  }

  /** Bounds what a client can make the server keep by not reading, or do by resetting calls. */
  private static void limit(ChannelHandlerContext grpc) {
    if (grpc != null) { // null if closed
      Http2ConnectionHandler http2 = (Http2ConnectionHandler) grpc.handler();
      http2.connection().remote().maxActiveStreams(StreamLimit.MAX_UNCONFIRMED_STREAMS);
      ImmediateResets.install(http2);
      ResetLimit.install(http2, grpc);
    }
  }

  @Override
  protected boolean isCompatible(EventLoop loop) {
    return true;
  }

  @Override
  protected SocketAddress localAddress0() {
    return address;
  }

  @Override
  protected void doBind(SocketAddress localAddress) {
    address = localAddress;
  }

  @Override
  protected void doClose() {
    open = false;
  }

  @Override
  protected void doBeginRead() {
    // connections are handed over by accept
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public boolean isActive() {
    return open && address instanceof LocalAddress;
  }

  /** Buffers reads until grpc-java's handlers are installed. */
  private static final class PendingReads extends ChannelInboundHandlerAdapter {
    private final Queue<Object> waiting = new ArrayDeque<>();

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      waiting.add(message);
    }

    /** Counted but not logged: any client can disconnect early, at any rate. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      ConnectionAttributes.countClosed(ctx.channel(), "http2-broken-off");
      ctx.close();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
      boolean alive = ctx.channel().isActive();
      for (Object message = waiting.poll(); message != null; message = waiting.poll()) {
        if (alive) {
          ctx.fireChannelRead(message);
        } else {
          ReferenceCountUtil.release(message);
        }
      }
      if (alive) {
        ctx.fireChannelReadComplete();
      }
    }
  }
}
