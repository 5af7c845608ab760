package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Port-forwards with a script in the place of kubectl. */
class TunnelTest {
  private static final Resources.Pod POD =
      new Resources.Pod("default", "demo-0", "demo", "", "", 2379, true, false, "");

  @TempDir private Path directory;

  private Kubectl kubectl(String script) throws IOException {
    Path file = Files.writeString(directory.resolve("kubectl"), "#!/bin/sh\n" + script);
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return new Kubectl(file.toString(), List.of());
  }

  @Test
  void reportsTheErrorOfKubectl() throws IOException {
    Kubectl kubectl = kubectl("echo 'error: pods \"demo-0\" is forbidden' >&2; exit 1");
    assertThatThrownBy(() -> Tunnel.open(kubectl, POD))
        .hasMessage("Cannot forward a port to demo-0: pods \"demo-0\" is forbidden");
  }

  /** kubectl logs each connection that breaks. */
  @Test
  void worksAfterMoreErrorsThanAPipeHolds() throws IOException {
    Kubectl kubectl =
        kubectl(
            """
            yes 'connection reset by peer' | head -n 50000 >&2
            echo 'Forwarding from 127.0.0.1:4711 -> 2379'
            """);
    try (Tunnel tunnel = Tunnel.open(kubectl, POD)) {
      assertThat(tunnel.address().getPort()).isEqualTo(4711);
    }
  }
}
