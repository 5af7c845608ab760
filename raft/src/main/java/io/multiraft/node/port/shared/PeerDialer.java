package io.multiraft.node.port.shared;

import io.multiraft.node.port.HostPort;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.port.shared.tls.NodeTls;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.wire.RaftFrameDecoder;
import io.multiraft.node.wire.RaftFrameEncoder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.net.ConnectException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Opens connections to one peer. With TLS, verifies that it is a node of this cluster. Used on the
 * connection's event loop.
 */
final class PeerDialer {
  private static final int TLS_TIMEOUT_MILLIS = 5_000;

  /** Receives the result of an attempt on the event loop. */
  interface Outcome {
    /**
     * The connection is open and verified.
     *
     * @param decoder of its responses
     * @param certified its identity by certificate, empty without TLS
     */
    void connected(Channel channel, RaftFrameDecoder decoder, Optional<Identity.Node> certified);

    /** The connection could not be opened, or was closed. */
    void disconnected(String why);

    /** The connection was refused: nothing listens there. */
    void refused(String why);
  }

  private final String endpoint;
  private final NodeTransport transport;
  private final RaftPeering peering;
  private final EventLoop loop;
  private final Supplier<ChannelHandler> receiver;
  private final Outcome outcome;
  private boolean reachedPeer;

  /**
   * @param receiver creates the handler of each connection's responses
   */
  PeerDialer(
      String endpoint,
      NodeTransport transport,
      RaftPeering peering,
      EventLoop loop,
      Supplier<ChannelHandler> receiver,
      Outcome outcome) {
    this.endpoint = endpoint;
    this.transport = transport;
    this.peering = peering;
    this.loop = loop;
    this.receiver = receiver;
    this.outcome = outcome;
  }

  /** Starts an attempt. */
  void connect() {
    try {
      HostPort address = HostPort.parseWithHost(endpoint);
      connect(address.host(), address.port());
    } catch (IllegalArgumentException e) {
      outcome.disconnected(e.toString());
    }
  }

  private void connect(String host, int port) {
    RaftFrameDecoder decoder = RaftFrameDecoder.ofResponses(peering.frameLimits());
    Future<Channel> connecting =
        transport.connect(
            loop,
            host,
            port,
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel made) {
                peering.tls().ifPresent(tls -> addTls(tls, made, host, port));
                made.pipeline()
                    .addLast(decoder)
                    .addLast(new RaftFrameEncoder(peering.maxOutgoingBodyBytes()))
                    .addLast(receiver.get());
              }
            });
    connecting.addListener(
        done -> {
          reachedPeer = done.isSuccess();
          if (done.isSuccess()) {
            verify(connecting.getNow(), decoder);
          } else if (isRefusal(done.cause())) {
            outcome.refused(done.cause().getMessage());
          } else {
            outcome.disconnected(String.valueOf(done.cause().getMessage()));
          }
        });
  }

  /** Whether the last attempt got a TCP connection, even if a handshake failed on it. */
  boolean hasReachedPeer() {
    return reachedPeer;
  }

  private static boolean isRefusal(Throwable cause) {
    return cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException);
  }

  private static void addTls(NodeTls tls, Channel made, String host, int port) {
    SslHandler handler = tls.connect(made.alloc(), host, port);
    handler.setHandshakeTimeoutMillis(TLS_TIMEOUT_MILLIS);
    made.pipeline().addLast(handler);
  }

  /** With TLS, the peer must be a node of this cluster. */
  private void verify(Channel made, RaftFrameDecoder decoder) {
    SslHandler handler = made.pipeline().get(SslHandler.class);
    if (handler == null) {
      outcome.connected(made, decoder, Optional.empty());
      return;
    }
    handler
        .handshakeFuture()
        .addListener(
            done -> {
              if (!done.isSuccess()) {
                made.close();
                outcome.disconnected("TLS handshake failed: " + done.cause().getMessage());
                return;
              }
              NodeTls tls = peering.tls().orElseThrow();
              tls.established(made, handler);
              Identity identity = tls.identityOf(handler.engine().getSession());
              if (identity instanceof Identity.Node node) {
                outcome.connected(made, decoder, Optional.of(node));
              } else {
                refuse(made, "peer-certificate", "not a node's certificate: " + identity);
                outcome.disconnected("not a node's certificate");
              }
            });
  }

  /** Closes a connection to a server that is not the expected peer, and counts it. */
  void refuse(Channel made, String reason, String detail) {
    peering.metrics().refused(reason, made, endpoint + ": " + detail);
    made.close();
  }
}
