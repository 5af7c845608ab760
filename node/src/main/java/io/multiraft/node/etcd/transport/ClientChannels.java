package io.multiraft.node.etcd.transport;

import io.etcd.jetcd.api.LeaseGrpc;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Connections to other nodes for the forwarded calls of one client connection. They are not shared
 * between clients, so limits per connection apply to each client, and a client that does not read
 * its responses blocks no other. Streams use a separate connection, so a slow watch cannot delay
 * lease renewals. Thread-safe.
 */
public final class ClientChannels implements AutoCloseable {
  private record Target(InetSocketAddress node, boolean streaming) {}

  private final NodeChannels channels;
  private final EventLoop loop;
  private final Map<Target, ManagedChannel> open = new HashMap<>();
  private boolean closed;

  /**
   * @param loop that of the client's connection, so that a call wakes no other thread
   */
  public ClientChannels(NodeChannels channels, EventLoop loop) {
    this.channels = channels;
    this.loop = loop;
  }

  /** Returns the channel for calls of this method to a node. */
  public synchronized Channel channelFor(InetSocketAddress node, MethodDescriptor<?, ?> method) {
    boolean streams =
        method.getType() == MethodType.SERVER_STREAMING
            || (method.getType() == MethodType.BIDI_STREAMING
                && method != LeaseGrpc.getLeaseKeepAliveMethod());
    ManagedChannel channel =
        open.computeIfAbsent(new Target(node, streams), target -> channels.open(node, loop));
    if (closed) {
      channel.shutdownNow();
    }
    return channel;
  }

  /** Drops the channels to a node that does not respond; the next call reconnects. */
  public void drop(InetSocketAddress node) {
    // running calls may still finish
    removeMatching(target -> target.node().equals(node)).forEach(ManagedChannel::shutdown);
  }

  /** Cancels all calls; the client has disconnected. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    removeMatching(target -> true).forEach(ManagedChannel::shutdownNow);
  }

  /**
   * Channels must be shut down outside the lock: that may end calls on this thread, which then call
   * {@link #drop}.
   */
  private synchronized List<ManagedChannel> removeMatching(Predicate<Target> which) {
    List<Target> targets = open.keySet().stream().filter(which).toList();
    return targets.stream().map(open::remove).toList();
  }
}
