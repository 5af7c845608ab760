package io.multiraft.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.multiraft.node.NodeConfig;
import io.multiraft.node.client.GroupReport;
import io.multiraft.node.client.RaftClientException;
import io.multiraft.node.runtime.PortServiceProvider.Protocols;
import io.netty.channel.ChannelPipeline;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls that meet the shutdown of a node. */
class ShutdownTest {
  @TempDir private Path directory;
  private MultiraftNode node;

  private NodeConfig config() {
    return NodeConfig.builder(directory, 1, new InetSocketAddress("127.0.0.1", 0))
        .advertise("127.0.0.1:1")
        .plaintextPeers()
        .build();
  }

  private void start(Runnable duringShutdown) throws Exception {
    PortProtocol protocol =
        new PortProtocol() {
          @Override
          public void install(ChannelPipeline pipeline) {}

          @Override
          public void close() {
            duringShutdown.run();
          }
        };
    Protocols protocols =
        new Protocols(
            Optional.empty(), Optional.of(context -> protocol), new CompositeMeterRegistry());
    node =
        MultiraftNode.start(
            config(),
            groupId -> {
              throw new IllegalStateException("there are no groups");
            },
            NodeServices.of(protocols));
  }

  /** An event loop asks for it in {@code setMembers}, and the shutdown waits for the loops. */
  @Test
  void peerClientDoesNotWaitForShutdown() throws Exception {
    CompletableFuture<Boolean> returned = new CompletableFuture<>();
    start(
        () -> {
          new Thread(() -> returned.complete(node.peerClient() != null)).start();
          returned.completeOnTimeout(false, 30, TimeUnit.SECONDS).join();
        });
    node.shutdown(0);
    assertThat(returned).isCompletedWithValue(true);
  }

  @Test
  void peerClientFailsItsCallsAfterShutdown() throws Exception {
    start(() -> {});
    String endpoint = "127.0.0.1:" + node.address().getPort();
    node.shutdown(0);
    CompletableFuture<GroupReport> asked = node.peerClient().ask(endpoint, 1);
    assertThat(asked)
        .failsWithin(Duration.ofSeconds(60))
        .withThrowableOfType(ExecutionException.class)
        .withCauseInstanceOf(RaftClientException.class);
  }
}
