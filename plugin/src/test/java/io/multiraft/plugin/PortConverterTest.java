package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortConverterTest {
  @TempDir private Path directory;

  @Test
  void takesTheWholeRange() {
    assertThat(new PortConverter().convert("0")).isZero();
    assertThat(new PortConverter().convert("65535")).isEqualTo(65_535);
  }

  @ParameterizedTest
  @CsvSource({"console, 65536", "console, http", "connect team-a, -1"})
  void commandsRefuseOtherPorts(String command, String port) throws IOException {
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      FakeCluster.Result result = cluster.run((command + " --port=" + port).split(" "));
      assertThat(result.exitCode()).isEqualTo(2);
      assertThat(result.err()).contains("'" + port + "' is not a port from 0 to 65535");
    }
  }
}
