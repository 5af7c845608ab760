package io.multiraft.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.port.ForwardingTransport;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.wire.MessageType;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Whom a client connects to, in simulated time. The host "silent" hangs; all others refuse. */
class RouterTest {
  private static final Duration SWEEP = Duration.ofMillis(100);

  private final MockTicker clock = Ticker.newMockTicker();
  private final EmbeddedChannel tasks = EmbeddedChannel.builder().ticker(clock).build();
  private final List<String> attempts = new ArrayList<>();
  private final NodeTransport transport =
      new ForwardingTransport(null) {
        @Override
        public Future<Channel> connect(
            EventLoop loop, String host, int port, ChannelHandler initializer) {
          attempts.add(host);
          return host.equals("silent")
              ? loop.newPromise()
              : loop.newFailedFuture(new ConnectException("refused"));
        }

        @Override
        public long nanoTime() {
          return clock.nanoTime();
        }
      };
  private final Router router =
      new Router(ClientConfig.of(List.of("silent:1", "named:1")), transport, tasks.eventLoop());

  private void pass(Duration time) {
    for (long i = time.dividedBy(SWEEP); i > 0; i--) {
      router.flush();
      tasks.runPendingTasks();
      clock.advance(SWEEP.toNanos(), TimeUnit.NANOSECONDS);
      router.sweep();
    }
  }

  @Test
  void silentNodeDoesNotHoldUpALongSearch() {
    router.submit(
        new GroupCall(
            router, MessageType.READ_REQUEST, 7, null, Long.MAX_VALUE, new CompletableFuture<>()));
    pass(Duration.ofMinutes(1));
    for (int i = 0; i < 10; i++) {
      attempts.clear();
      pass(Duration.ofSeconds(2));
      assertThat(attempts).contains("named");
    }
  }

  /** A connection that is kept shows by its long backoff. */
  @Test
  void dropsLostConnectionUnlessItsEndpointIsKnown() {
    for (int i = 0; i < 10; i++) {
      askBoth();
      pass(Duration.ofSeconds(1));
    }
    pass(Duration.ofNanos(Endpoints.FORGET_NANOS).plusSeconds(1));
    askBoth();
    pass(SWEEP);
    attempts.clear();
    askBoth();
    assertThat(attempts).containsExactly("unknown");
  }

  private void askBoth() {
    InfoCall.Outcome ignored =
        new InfoCall.Outcome() {
          @Override
          public void onReport(NodeConnection from, GroupReport report) {}

          @Override
          public void onFailure(String reason) {}
        };
    router.ask("named:1", new InfoCall(7, Long.MAX_VALUE, ignored));
    router.ask("unknown:1", new InfoCall(7, Long.MAX_VALUE, ignored));
    router.flush();
  }
}
