package io.multiraft.node.etcd.transport;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.multiraft.node.port.EventLoopGroups;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.port.tls.PeerTls;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLParameters;

/**
 * Opens gRPC channels to other nodes, on this node's event loops and with its certificate. Nodes
 * are called by IP address, which certificates do not contain, so instead of the host name the role
 * is verified: the peer must present a certificate of a node of this cluster.
 */
public final class NodeChannels {
  /** Larger responses and watch events are refused. */
  public static final int MAX_RESPONSE_BYTES = 64 << 20;

  private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
  private static final int IDLE_MINUTES = 5;

  /** Detects machines that went down without closing their connections. */
  private static final int PING_SECONDS = 10;

  private static final int PING_TIMEOUT_SECONDS = 5;

  private final EventLoopGroup loops;
  private volatile Optional<PeerTls> tls = Optional.empty();

  public NodeChannels(EventLoopGroup loops) {
    this.loops = loops;
  }

  /** Uses TLS for all connections opened from now on. */
  public void enableTls(PeerTls peerTls) {
    tls = Optional.of(peerTls);
  }

  /** Opens a channel that connects on its first call and disconnects when idle. */
  public ManagedChannel open(InetSocketAddress node) {
    return open(node, loops.next());
  }

  /** The same on one of this node's event loops, which also runs the channel's timers. */
  ManagedChannel open(InetSocketAddress node, EventLoop loop) {
    return NettyChannelBuilder.forAddress(node)
        .eventLoopGroup(loop)
        .channelFactory(this::connection)
        .withOption(ChannelOption.ALLOCATOR, ByteBufAllocator.DEFAULT) // not gRPC's own pool
        // connection() adds TLS, so that each connection uses the current certificate
        .usePlaintext()
        .proxyDetector(target -> null)
        .directExecutor()
        .disableRetry()
        .withOption(ChannelOption.TCP_NODELAY, true)
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
        .maxInboundMessageSize(MAX_RESPONSE_BYTES)
        .idleTimeout(IDLE_MINUTES, TimeUnit.MINUTES)
        .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(PING_TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .build();
  }

  private Channel connection() {
    Channel connection = EventLoopGroups.newChannel(loops);
    tls.ifPresent(
        known -> {
          SslHandler handler = known.connect(connection.alloc(), null, -1);
          SSLParameters parameters = handler.engine().getSSLParameters();
          parameters.setEndpointIdentificationAlgorithm(""); // the JDK ignores null
          handler.engine().setSSLParameters(parameters);
          connection.pipeline().addLast(handler).addLast(new NodeCheck(known, handler));
        });
    return connection;
  }

  /** Closes the connection before anything is sent if the peer is not a node. */
  private static final class NodeCheck extends ChannelInboundHandlerAdapter {
    private final PeerTls tls;
    private final SslHandler handler;

    NodeCheck(PeerTls tls, SslHandler handler) {
      this.tls = tls;
      this.handler = handler;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof SslHandshakeCompletionEvent done && done.isSuccess()) {
        if (!(tls.identityOf(handler.engine().getSession()) instanceof Identity.Node)) {
          context.fireExceptionCaught(
              new IOException("the peer's certificate is not that of a node"));
          context.close();
          return;
        }
        tls.established(context.channel(), handler);
      }
      context.fireUserEventTriggered(event);
    }
  }
}
