package io.multiraft.node.port;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.concurrent.ThreadFactory;

/**
 * Event loops on epoll if available, otherwise on NIO, and the channels that run on them.
 *
 * <p>Embedding programs bring Netty 4.1 or 4.2, so this uses the classes that both have. In 4.2
 * they are deprecated, but are the same event loops as those of its {@code
 * MultiThreadIoEventLoopGroup}, which 4.1 lacks.
 */
public final class EventLoopGroups {
  private EventLoopGroups() {}

  /** Starts event loops. */
  @SuppressWarnings("deprecation")
  public static EventLoopGroup start(int threads, ThreadFactory factory) {
    // For a conditional expression, javac 25 would name their common superclass, which 4.1 lacks.
    if (Epoll.isAvailable()) {
      return new EpollEventLoopGroup(threads, factory);
    }
    return new NioEventLoopGroup(threads, factory);
  }

  @SuppressWarnings("deprecation")
  private static boolean isEpoll(EventLoopGroup loops) {
    return loops instanceof EpollEventLoopGroup;
  }

  /** Returns the type of listeners on these event loops. */
  public static Class<? extends ServerChannel> serverChannelType(EventLoopGroup loops) {
    return isEpoll(loops) ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
  }

  /** Creates an unconnected channel for these event loops. */
  public static SocketChannel newChannel(EventLoopGroup loops) {
    return isEpoll(loops) ? new EpollSocketChannel() : new NioSocketChannel();
  }

  /**
   * Limits what the kernel accepts for a connection beyond the bytes on their way. Returns false
   * where that is not possible, as without epoll.
   */
  public static boolean limitUnsentBytes(Channel channel, int bytes) {
    try {
      return channel instanceof EpollSocketChannel
          && channel.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, (long) bytes);
    } catch (ChannelException closedOrUnsupported) {
      return false;
    }
  }
}
