package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.log.file.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeLogConfigTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"8192, 0, 8192", "8192, 100000, 8192", "8192, 10256, 2500", "1024, 100, 0"})
  void logGetsAtMostQuarterOfDisk(long boundMib, long diskMib, long logMib) throws IOException {
    try (NodeIdentity identity = NodeIdentity.open(new NioFileLayer(), directory, 1)) {
      NodeLogConfig config = NodeLogConfig.of(identity, boundMib << 20, diskMib << 20);

      assertThat(config.maxLogBytes()).isEqualTo(logMib << 20);
    }
  }
}
