package io.multiraft.node.etcd;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.etcd.forward.CallForwarder;
import io.multiraft.node.etcd.forward.NodeAddresses;
import io.multiraft.node.etcd.transport.ConnectionOrigin;
import io.multiraft.node.port.EventLoopGroups;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.shared.IncompleteMessages;
import io.multiraft.node.port.tls.Identity;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * A loopback listener that passes all connections to an {@link EtcdServer}, like the shared port.
 */
public final class EtcdPort implements AutoCloseable {
  static final long PROGRESS_MILLIS = 1_000;
  static final int WORKERS = 2;

  /** For a node without peers. */
  public static final CallForwarder NO_OTHER_NODES =
      new CallForwarder(
          NodeAddresses.NONE, EventLoopGroups.start(1, new DefaultThreadFactory("test")));

  private static final long ELECTION_TIMEOUT_MILLIS = 500;
  public static final EtcdServerConfig CONFIG =
      new EtcdServerConfig("default", new EtcdTimeouts(7_000, ELECTION_TIMEOUT_MILLIS));

  public final EtcdServer server;
  final List<Channel> accepted = new CopyOnWriteArrayList<>();

  /** Of the next connections. */
  volatile Identity identity = new Identity.PlainText(true);

  /** Groups with a member on this node. */
  final List<InMemoryGroup> groups;

  private final EventLoopGroup loops = EventLoopGroups.start(1, new DefaultThreadFactory("test"));
  private final Channel listener;

  public EtcdPort(Optional<String> boundGroup, long requestTimeoutMillis, InMemoryGroup... groups)
      throws Exception {
    this(boundGroup, requestTimeoutMillis, NodeAddresses.NONE, groups);
  }

  /**
   * @param nodes get the calls for other groups
   */
  EtcdPort(
      Optional<String> boundGroup,
      long requestTimeoutMillis,
      NodeAddresses nodes,
      InMemoryGroup... groups)
      throws Exception {
    this.groups = new CopyOnWriteArrayList<>(groups);
    server =
        EtcdServer.start(
            resolver(this.groups),
            groups[0].leaseHolders,
            loops,
            new IncompleteMessages("request", PortLimits.DEFAULT),
            new EtcdServerConfig(
                "default",
                new EtcdTimeouts(requestTimeoutMillis, ELECTION_TIMEOUT_MILLIS, PROGRESS_MILLIS),
                WORKERS,
                Optional.empty(),
                false),
            nodes,
            new CompositeMeterRegistry(),
            fatal -> {});
    listener =
        new ServerBootstrap()
            .group(loops)
            .channel(EventLoopGroups.serverChannelType(loops))
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    accepted.add(channel);
                    server.serve(channel, origin(channel, identity, boundGroup));
                  }
                })
            .bind(new InetSocketAddress("127.0.0.1", 0))
            .sync()
            .channel();
  }

  public static ConnectionOrigin origin(Channel channel, Optional<String> boundGroup) {
    return origin(channel, new Identity.PlainText(true), boundGroup);
  }

  private static ConnectionOrigin origin(
      Channel channel, Identity identity, Optional<String> boundGroup) {
    return new ConnectionOrigin(
        channel.remoteAddress(), identity, boundGroup, Optional.empty(), Optional.empty());
  }

  public static GroupResolver resolver(List<InMemoryGroup> groups) {
    return new GroupResolver() {
      @Override
      public Optional<GroupEndpoint> byName(String namespace, String name) {
        return groups.stream()
            .map(InMemoryGroup::endpoint)
            .filter(group -> group.name().equals(name) && group.namespace().equals(namespace))
            .findFirst();
      }

      @Override
      public Optional<GroupEndpoint> byId(int groupId) {
        return groups.stream()
            .filter(group -> group.groupId() == groupId)
            .map(InMemoryGroup::endpoint)
            .findFirst();
      }

      @Override
      public List<GroupStatus> failedAtStart() {
        return groups.stream().filter(group -> group.failed).map(InMemoryGroup::outline).toList();
      }
    };
  }

  /** Drops all that arrives on open connections from now on, like a machine without power. */
  public void stopReading() {
    for (Channel connection : accepted) {
      ChannelHandler discard =
          new SimpleChannelInboundHandler<Object>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, Object message) {}
          };
      connection
          .eventLoop()
          .submit(() -> connection.pipeline().addFirst(discard))
          .syncUninterruptibly();
    }
  }

  /** Closes the sockets without waiting for running calls, like a process that is killed. */
  public void breakConnections() {
    accepted.forEach(connection -> connection.pipeline().firstContext().close());
  }

  public int port() {
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  @Override
  public void close() {
    listener.close().syncUninterruptibly();
    accepted.forEach(Channel::close);
    server.close();
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
