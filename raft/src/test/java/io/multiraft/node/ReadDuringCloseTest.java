package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.runtime.MultiraftNode;
import io.multiraft.node.runtime.NodeServices;
import io.multiraft.node.runtime.NodeThreads;
import io.multiraft.node.runtime.PortServiceProvider.Protocols;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadDuringCloseTest {
  @TempDir private Path directory;

  /** Runs once, after this thread has next given a task to an event loop. */
  private static final ThreadLocal<Runnable> AFTER_EXECUTE = new ThreadLocal<>();

  /** The reader's thread pauses after its barrier was queued, until the node is closed. */
  @Test
  void readEndsIfNodeClosesAfterItsBarrier() throws Exception {
    NodeConfig config =
        NodeConfig.builder(directory, 1, new InetSocketAddress("127.0.0.1", 0))
            .advertise("127.0.0.1:1")
            .plaintextPeers()
            .build();
    MultiraftNode node =
        MultiraftNode.start(
            config,
            groupId -> new CounterMachine(),
            NodeServices.of(Protocols.none()),
            NodeThreads.named(),
            fatal -> {},
            new NioFileLayer(),
            Observed::new);
    try {
      List<ServerConfig> members =
          List.of(ServerConfig.voter(1, config.advertise(), node.self().toAux()));
      GroupSpec spec = GroupSpec.bootstrap(1, "uid", "g", "default", members);
      node.groups().add(List.of(spec)).get(60, TimeUnit.SECONDS);
      RaftServer server = node.groups().byId(1).orElseThrow();
      server.readBarrier().get(60, TimeUnit.SECONDS);

      AFTER_EXECUTE.set(
          () -> {
            server.readBarrier().join(); // the one before it has passed, too
            node.shutdown(0);
          });
      while (AFTER_EXECUTE.get() != null) { // a loop that is busy needs no task
        CompletableFuture<?> ended = server.read(machine -> "state").exceptionally(this::stopped);
        assertThat(ended).succeedsWithin(Duration.ofSeconds(60));
      }
    } finally {
      node.shutdown(0);
    }
  }

  private String stopped(Throwable failure) {
    assertThat(((RaftException) failure.getCause()).reason())
        .isEqualTo(RaftException.Reason.STOPPED);
    return "stopped";
  }

  private static final class Observed implements NodeTransport {
    private final NodeTransport sockets;

    Observed(NodeTransport sockets) {
      this.sockets = sockets;
    }

    @Override
    public List<EventLoop> eachLoop() {
      return sockets.eachLoop().stream().map(this::observed).toList();
    }

    private EventLoop observed(EventLoop loop) {
      return (EventLoop)
          Proxy.newProxyInstance(
              EventLoop.class.getClassLoader(),
              new Class<?>[] {EventLoop.class},
              (proxy, method, arguments) -> {
                Object result;
                try {
                  result = method.invoke(loop, arguments);
                } catch (InvocationTargetException e) {
                  throw e.getCause();
                }
                Runnable after = AFTER_EXECUTE.get();
                if (after != null && method.getName().equals("execute")) {
                  AFTER_EXECUTE.remove();
                  after.run();
                }
                return result;
              });
    }

    @Override
    public EventLoop nextLoop() {
      return sockets.nextLoop();
    }

    @Override
    public Future<Channel> connect(EventLoop loop, String host, int port, ChannelHandler handler) {
      throw new UnsupportedOperationException("there are no peers");
    }

    @Override
    public void close() {
      sockets.close();
    }
  }
}
