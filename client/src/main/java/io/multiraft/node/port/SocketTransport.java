package io.multiraft.node.port;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Event loops with real threads and sockets: epoll if available, otherwise NIO. Shared by a node's
 * connections and its groups.
 */
public final class SocketTransport implements NodeTransport {
  private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
  private static final int MAX_LOOKUPS = 1_000;
  private static final WriteBufferWaterMark WRITE_MARKS =
      new WriteBufferWaterMark(256 << 10, 1 << 20);

  private final EventLoopGroup loops;
  // The JDK's name lookup blocks, so it must not run on an event loop. Unlike Netty's resolver, it
  // supports jdk.net.hosts.file.
  private final ExecutorService resolver;

  /**
   * Starts the loops.
   *
   * @param threads number of event loops, at least 1
   */
  public SocketTransport(int threads) {
    this(threads, new DefaultThreadFactory("loop"), new DefaultThreadFactory("resolver", true));
  }

  /**
   * Starts the loops.
   *
   * @param threads number of event loops, at least 1
   * @param loopThreads creates their threads
   * @param lookupThreads creates threads that look up host names
   */
  public SocketTransport(int threads, ThreadFactory loopThreads, ThreadFactory lookupThreads) {
    this.resolver = resolver(lookupThreads);
    this.loops = EventLoopGroups.start(threads, loopThreads);
  }

  /** A thread for each running lookup, so that those that hang block no other. */
  static ExecutorService resolver(ThreadFactory factory) {
    return new ThreadPoolExecutor(
        0, MAX_LOOKUPS, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
  }

  /** Returns the group of all event loops. */
  public EventLoopGroup loops() {
    return loops;
  }

  @Override
  public List<EventLoop> eachLoop() {
    List<EventLoop> each = new ArrayList<>();
    for (EventExecutor executor : loops) {
      each.add((EventLoop) executor);
    }
    return each;
  }

  @Override
  public EventLoop nextLoop() {
    return loops.next();
  }

  public Class<? extends ServerChannel> serverChannelType() {
    return EventLoopGroups.serverChannelType(loops);
  }

  @Override
  public Future<Channel> connect(
      EventLoop loop, String host, int port, ChannelHandler initializer) {
    Promise<Channel> connected = loop.newPromise();
    try {
      resolver.execute(() -> resolve(loop, host, port, initializer, connected));
    } catch (RejectedExecutionException e) {
      connected.setFailure(e);
    }
    return connected;
  }

  private void resolve(
      EventLoop loop,
      String host,
      int port,
      ChannelHandler initializer,
      Promise<Channel> connected) {
    Runnable next;
    try {
      InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host), port);
      next = () -> connect(loop, address, initializer, connected);
    } catch (UnknownHostException e) {
      next = () -> connected.setFailure(new UnknownHostException("unknown host " + host));
    } catch (RuntimeException e) {
      next = () -> connected.setFailure(e);
    }
    try {
      loop.execute(next);
    } catch (RejectedExecutionException e) {
      return; // the loop has ended, and with it whoever waits for the connection
    }
  }

  private void connect(
      EventLoop loop,
      InetSocketAddress address,
      ChannelHandler initializer,
      Promise<Channel> connected) {
    ChannelFuture connecting = bootstrap(loop, initializer).connect(address);
    connecting.addListener(
        done -> {
          if (done.isSuccess()) {
            connected.setSuccess(connecting.channel());
          } else {
            connected.setFailure(done.cause());
          }
        });
  }

  private Bootstrap bootstrap(EventLoop loop, ChannelHandler initializer) {
    return new Bootstrap()
        .group(loop)
        .channelFactory(() -> EventLoopGroups.newChannel(loops))
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.SO_KEEPALIVE, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
        .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WRITE_MARKS)
        .handler(initializer);
  }

  @Override
  public void close() {
    resolver.shutdownNow();
    Future<?> ended = loops.shutdownGracefully(0, 2, TimeUnit.SECONDS);
    if (eachLoop().stream().noneMatch(EventLoop::inEventLoop)) {
      ended.awaitUninterruptibly();
    }
  }
}
