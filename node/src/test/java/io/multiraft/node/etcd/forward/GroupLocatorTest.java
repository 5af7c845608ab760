package io.multiraft.node.etcd.forward;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.multiraft.node.etcd.transport.NodeChannels;
import io.multiraft.node.port.EventLoopGroups;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class GroupLocatorTest {
  private final EventLoopGroup loops = EventLoopGroups.start(1, new DefaultThreadFactory("test"));
  private final Logger log = (Logger) LoggerFactory.getLogger(GroupLocator.class);
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

  @BeforeEach
  void recordLog() {
    lines.start();
    log.addAppender(lines);
  }

  @AfterEach
  void end() {
    log.detachAppender(lines);
    loops.shutdownGracefully(0, 5, TimeUnit.SECONDS);
  }

  private GroupLocator locator(String node) {
    return new GroupLocator(NodeAddresses.of(List.of(node)), new NodeChannels(loops), probe -> {});
  }

  /** Otherwise a concurrent response of another node could cause a deadlock. */
  @Test
  void closeEndsSearchesOutsideLock() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      GroupLocator locator = locator("127.0.0.1:" + silent.getLocalPort());
      CompletableFuture<Boolean> endedWithLock =
          locator.locate("team-a.default").thenApply(place -> Thread.holdsLock(locator));
      try (Socket asked = silent.accept()) {
        assertThat(asked.isConnected()).isTrue();
        locator.close();
      }
      assertThat(endedWithLock.get(1, TimeUnit.MINUTES)).isFalse();
    }
  }

  @Test
  void findsOnlyKnownGroupsSoonWhileManySearchesRun() throws Exception {
    EventLoop loop = loops.next();
    List<CompletableFuture<GroupLocator.Location>> searches = new ArrayList<>();
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        GroupLocator locator = locator("127.0.0.1:" + silent.getLocalPort())) {
      Runnable check =
          () -> {
            for (int i = 0; i < GroupLocator.FEW_SEARCHES; i++) {
              assertThat(locator.findsSoon("team-" + i)).isTrue();
              searches.add(locator.locate("team-" + i));
            }
            assertThat(locator.findsSoon("team-0")).isTrue();
            assertThat(locator.findsSoon("other")).isFalse();
          };
      loop.submit(check).sync(); // no search can time out meanwhile: this loop runs their timers
    }
    searches.forEach(CompletableFuture::join); // else they log during the next test
  }

  @Test
  void logsFailedNameLookupOnce() {
    String tooLongForDns = "x".repeat(64) + ".svc:2379"; // fails without a DNS query
    try (GroupLocator locator = locator(tooLongForDns)) {
      long begin = System.nanoTime();
      for (int i = 0; i < 200; i++) {
        assertThat(locator.locate("team-" + i).join())
            .isInstanceOf(GroupLocator.Location.Unavailable.class);
      }
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin);
      assertThat(lines.list).hasSizeBetween(1, (int) seconds + 1);
    }
  }

  @Test
  void logsNodeThatIsDownInOneLine() throws Exception {
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress("127.0.0.1", 0));
      String node = "127.0.0.1:" + notListening.getLocalPort();
      try (GroupLocator locator = locator(node)) {
        locator.locate("team-a.default").join();
      }
      assertThat(lines.list)
          .singleElement()
          .satisfies(line -> assertThat(line.getFormattedMessage()).contains(node).hasLineCount(1));
    }
  }
}
