package io.multiraft.node.port;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.List;

/** Passes every call to another transport; a test overrides what it wants to change. */
public abstract class ForwardingTransport implements NodeTransport {
  private final NodeTransport transport;

  protected ForwardingTransport(NodeTransport transport) {
    this.transport = transport;
  }

  @Override
  public Future<Channel> connect(
      EventLoop loop, String host, int port, ChannelHandler initializer) {
    return transport.connect(loop, host, port, initializer);
  }

  @Override
  public List<EventLoop> eachLoop() {
    return transport.eachLoop();
  }

  @Override
  public EventLoop nextLoop() {
    return transport.nextLoop();
  }

  @Override
  public long nanoTime() {
    return transport.nanoTime();
  }

  @Override
  public void close() {
    transport.close();
  }
}
