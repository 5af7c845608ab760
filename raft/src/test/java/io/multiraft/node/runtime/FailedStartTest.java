package io.multiraft.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.multiraft.node.NodeConfig;
import io.multiraft.node.runtime.PortServiceProvider.Protocols;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedStartTest {
  @TempDir private Path directory;

  private MultiraftNode start(int port, Protocols protocols) throws IOException {
    NodeConfig config =
        NodeConfig.builder(directory, 1, new InetSocketAddress("127.0.0.1", port))
            .advertise("127.0.0.1:1")
            .plaintextPeers()
            .build();
    return MultiraftNode.start(
        config,
        groupId -> {
          throw new IllegalStateException("there are no groups");
        },
        NodeServices.of(protocols));
  }

  /** Otherwise its threads would keep the process alive, and its directory would stay locked. */
  @Test
  void missingLibraryLeavesNothingRunning() throws Exception {
    PortProtocol.Factory lacksLibrary =
        node -> {
          throw new NoClassDefFoundError("missing");
        };
    Protocols protocols =
        new Protocols(Optional.empty(), Optional.of(lacksLibrary), new CompositeMeterRegistry());
    assertThatThrownBy(() -> start(0, protocols)).isInstanceOf(NoClassDefFoundError.class);
    start(0, Protocols.none()).shutdown(5_000);
  }

  /** The process prints only the message. */
  @Test
  void saysWhyItCannotListen() throws Exception {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      assertThatThrownBy(() -> start(other.getLocalPort(), Protocols.none()))
          .hasMessageContaining(":" + other.getLocalPort())
          .satisfies(e -> assertThat(e).hasMessageEndingWith(e.getCause().getMessage()));
    }
  }
}
