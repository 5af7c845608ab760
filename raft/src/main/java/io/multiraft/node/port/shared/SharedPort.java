package io.multiraft.node.port.shared;

import io.multiraft.node.port.SocketTransport;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listener of a node for all protocols. {@link ProtocolDetector} detects the protocol of each
 * connection.
 */
public final class SharedPort implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SharedPort.class);
  private static final int BACKLOG = 1_024;
  private static final WriteBufferWaterMark WRITE_MARKS =
      new WriteBufferWaterMark(256 << 10, 1 << 20);

  private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final Channel listener;

  private SharedPort(Channel listener) {
    this.listener = listener;
  }

  /**
   * Binds the port and accepts connections.
   *
   * @throws IOException if the address cannot be bound
   */
  public static SharedPort bind(
      InetSocketAddress address, SocketTransport transport, PortRules rules) throws IOException {
    return bind(address, transport, rules, channel -> {});
  }

  /**
   * Binds a port for clients of one group.
   *
   * @param group as {@code <group>.<namespace>}
   */
  public static SharedPort bindForGroup(
      InetSocketAddress address, SocketTransport transport, PortRules rules, String group)
      throws IOException {
    return bind(
        address,
        transport,
        rules,
        channel -> channel.attr(ConnectionAttributes.BOUND_GROUP).set(group));
  }

  private static SharedPort bind(
      InetSocketAddress address,
      SocketTransport transport,
      PortRules rules,
      Consumer<Channel> marks)
      throws IOException {
    SharedPort[] port = new SharedPort[1];
    ConnectionLimits limits =
        new ConnectionLimits(rules.limits(), rules.trustedProxies(), rules.metrics());
    ChannelFuture bound =
        new ServerBootstrap()
            .group(transport.loops())
            .channel(transport.serverChannelType())
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WRITE_MARKS)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    marks.accept(channel);
                    accepted(channel, port, rules, limits);
                  }
                })
            .register();
    bound.awaitUninterruptibly();
    port[0] = new SharedPort(bound.channel());
    ChannelFuture listening = bound.channel().bind(address).awaitUninterruptibly();
    if (!listening.isSuccess()) {
      Throwable why = listening.cause();
      throw new IOException(
          "cannot listen on %s: %s"
              .formatted(address, Objects.requireNonNullElse(why.getMessage(), why.toString())),
          why);
    }
    return port[0];
  }

  private static void accepted(
      Channel channel, SharedPort[] port, PortRules rules, ConnectionLimits limits) {
    if (!limits.admits(channel)) {
      channel.close();
      return;
    }
    port[0].connections.add(channel);
    ConnectionDetection.begin(rules, limits.undetectedFor(channel), channel);
  }

  /** Returns the bound address, with the actual port if 0 was requested. */
  public InetSocketAddress address() {
    return (InetSocketAddress) listener.localAddress();
  }

  /**
   * Stops accepting, and moves the commands of peers and clients to other nodes.
   *
   * @param timeoutMillis for commands to end, and again for their senders to leave
   */
  public void drain(long timeoutMillis) {
    listener.close().awaitUninterruptibly();
    await(ConnectionDrain.finishCommands(connections), timeoutMillis, "commands to end");
    await(ConnectionDrain.goAway(connections), timeoutMillis, "peers and clients to disconnect");
  }

  private static void await(Future<Void> step, long timeoutMillis, String what) {
    try {
      step.get(timeoutMillis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.info("Timed out waiting for {}", what);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops accepting and closes every connection. */
  @Override
  public void close() {
    listener.close().awaitUninterruptibly();
    connections.close().awaitUninterruptibly();
  }
}
