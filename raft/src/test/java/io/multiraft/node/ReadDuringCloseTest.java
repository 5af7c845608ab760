package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.port.ForwardingTransport;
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
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadDuringCloseTest {
  private static final String ENDPOINT = "127.0.0.1:1";

  /** Runs on the loop of this number. A shutdown waits for the port and a client on the others. */
  private static final int GROUP = 2;

  @TempDir private Path directory;
  private Observed transport;

  /** Runs once, after this thread has next given a task to an event loop. */
  private static final ThreadLocal<Runnable> AFTER_EXECUTE = new ThreadLocal<>();

  /** The reader's thread pauses after its barrier was queued, until the node is closed. */
  @Test
  void readEndsIfNodeClosesAfterItsBarrier() throws Exception {
    MultiraftNode node = start();
    try {
      RaftServer server = addGroup(node);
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

  /** The loop confirms two reads at once, and hangs between them until the workers have ended. */
  @Test
  void readEndsIfStoppingGroupsTimesOut() throws Exception {
    MultiraftNode node = start();
    try {
      RaftServer server = addGroup(node);
      Thread worker = server.read(machine -> Thread.currentThread()).get(60, TimeUnit.SECONDS);
      CompletableFuture<Void> hangs = new CompletableFuture<>();
      CompletableFuture<CompletableFuture<String>> read = new CompletableFuture<>();
      transport.stopClock(); // no time slice ends between the two reads
      transport
          .eachLoop()
          .get(GROUP)
          .execute(
              () -> {
                server
                    .readBarrier()
                    .thenRun(
                        () -> {
                          hangs.complete(null);
                          assertThatCode(() -> worker.join(60_000)).doesNotThrowAnyException();
                        });
                read.complete(server.read(machine -> "state"));
              });
      hangs.get(60, TimeUnit.SECONDS);
      node.shutdown(0);
      assertThat(read.join().exceptionally(this::stopped)).isCompletedWithValue("stopped");
    } finally {
      node.shutdown(0);
    }
  }

  private MultiraftNode start() throws Exception {
    NodeConfig config =
        NodeConfig.builder(directory, 1, new InetSocketAddress("127.0.0.1", 0))
            .advertise(ENDPOINT)
            .plaintextPeers()
            .threads(3, 1)
            .build();
    return MultiraftNode.start(
        config,
        groupId -> new CounterMachine(),
        NodeServices.of(Protocols.none()),
        NodeThreads.named(),
        fatal -> {},
        new NioFileLayer(),
        sockets -> {
          transport = new Observed(sockets);
          return transport;
        });
  }

  private static RaftServer addGroup(MultiraftNode node) throws Exception {
    List<ServerConfig> members = List.of(ServerConfig.voter(1, ENDPOINT, node.self().toAux()));
    GroupSpec spec = GroupSpec.bootstrap(GROUP, "uid", "g", "default", members);
    node.groups().add(List.of(spec)).get(60, TimeUnit.SECONDS);
    RaftServer server = node.groups().byId(GROUP).orElseThrow();
    server.readBarrier().get(60, TimeUnit.SECONDS);
    return server;
  }

  private String stopped(Throwable failure) {
    assertThat(((RaftException) failure.getCause()).reason())
        .isEqualTo(RaftException.Reason.STOPPED);
    return "stopped";
  }

  private static final class Observed extends ForwardingTransport {
    private volatile OptionalLong stoppedAt = OptionalLong.empty();

    Observed(NodeTransport sockets) {
      super(sockets);
    }

    void stopClock() {
      stoppedAt = OptionalLong.of(super.nanoTime());
    }

    @Override
    public long nanoTime() {
      return stoppedAt.orElseGet(super::nanoTime);
    }

    @Override
    public List<EventLoop> eachLoop() {
      return super.eachLoop().stream().map(this::observed).toList();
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
    public Future<Channel> connect(EventLoop loop, String host, int port, ChannelHandler handler) {
      throw new UnsupportedOperationException("there are no peers");
    }
  }
}
