package io.multiraft.bench.catchup;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Forwards a port of the loopback device to another, with a delay. It does not limit the bandwidth,
 * and holds as much as the two ends leave unanswered.
 */
final class DelayedLink implements AutoCloseable {
  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final long oneWayNanos;
  private final int toPort;

  DelayedLink(int fromPort, int toPort, Duration roundTrip) {
    this.oneWayNanos = roundTrip.toNanos() / 2;
    this.toPort = toPort;
    new ServerBootstrap()
        .group(loop)
        .channel(NioServerSocketChannel.class)
        .childOption(ChannelOption.AUTO_READ, false)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel accepted) {
                connect(accepted);
              }
            })
        .bind(InetAddress.getLoopbackAddress(), fromPort)
        .syncUninterruptibly();
  }

  private void connect(Channel accepted) {
    ChannelFuture connecting =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .handler(new Forwarder(accepted))
            .connect(InetAddress.getLoopbackAddress(), toPort);
    accepted.pipeline().addLast(new Forwarder(connecting.channel()));
    connecting.addListener(
        done -> {
          if (done.isSuccess()) {
            accepted.config().setAutoRead(true);
          } else {
            accepted.close();
          }
        });
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  private final class Forwarder extends ChannelInboundHandlerAdapter {
    private final Channel to;

    Forwarder(Channel to) {
      this.to = to;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      later(() -> to.writeAndFlush(bytes));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      later(to::close);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }

    private void later(Runnable action) {
      loop.schedule(action, oneWayNanos, TimeUnit.NANOSECONDS);
    }
  }
}
