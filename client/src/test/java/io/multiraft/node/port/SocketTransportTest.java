package io.multiraft.node.port;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class SocketTransportTest {
  @Test
  void slowLookupsDoNotBlockNext() throws Exception {
    ExecutorService lookups = SocketTransport.resolver(Thread::new);
    CountDownLatch answer = new CountDownLatch(1);
    try {
      Future<?> slow = lookups.submit(() -> answer.await(60, TimeUnit.SECONDS));
      for (int i = 0; i < 10; i++) {
        lookups.submit(() -> answer.await(60, TimeUnit.SECONDS));
      }
      lookups.submit(() -> {}).get(30, TimeUnit.SECONDS);
      assertThat(slow).isNotDone();
    } finally {
      answer.countDown();
      lookups.shutdown();
    }
  }

  /** A node may stop while it looks up the address of another one, which is no error. */
  @Test
  void logsNothingIfTheLoopHasEndedAfterALookup() throws Exception {
    Logger netty = (Logger) LoggerFactory.getLogger("io.netty");
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    netty.addAppender(logged);
    SocketTransport stopped = new SocketTransport(1);
    EventLoop ended = stopped.nextLoop();
    stopped.close();
    Thread[] lookup = new Thread[1];
    try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        SocketTransport transport =
            new SocketTransport(1, Thread::new, task -> lookup[0] = new Thread(task, "lookup"))) {
      assertThat(
              transport.connect(
                  ended, "127.0.0.1", peer.getLocalPort(), new ChannelInboundHandlerAdapter()))
          .isNotNull();
    }
    lookup[0].join(60_000);
    netty.detachAppender(logged);
    assertThat(List.copyOf(logged.list))
        .filteredOn(event -> event.getThreadName().equals("lookup"))
        .noneMatch(event -> event.getLevel().isGreaterOrEqual(Level.WARN));
  }
}
