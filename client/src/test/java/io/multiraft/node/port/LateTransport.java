package io.multiraft.node.port;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.util.concurrent.atomic.AtomicBoolean;

/** Hands its first connection over when that has ended already. */
public final class LateTransport extends ForwardingTransport {
  private final AtomicBoolean connected = new AtomicBoolean();

  public LateTransport(NodeTransport transport) {
    super(transport);
  }

  @Override
  public Future<Channel> connect(
      EventLoop loop, String host, int port, ChannelHandler initializer) {
    Future<Channel> connecting = super.connect(loop, host, port, initializer);
    if (connected.getAndSet(true)) {
      return connecting;
    }
    Promise<Channel> late = loop.newPromise();
    connecting.addListener(
        made -> {
          Channel channel = connecting.getNow();
          // the handlers hear of the end in a task of its own, which this comes behind
          channel
              .close()
              .addListener(
                  closed -> loop.execute(() -> loop.execute(() -> late.setSuccess(channel))));
        });
    return late;
  }
}
