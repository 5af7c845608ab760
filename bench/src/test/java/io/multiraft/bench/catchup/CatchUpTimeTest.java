package io.multiraft.bench.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CatchUpTimeTest {
  @ParameterizedTest
  @EnumSource
  void thirdNodeCatchesUp(CatchUpTime.Source source, @TempDir Path directory) throws Exception {
    try (CatchUpTime cluster = new CatchUpTime(directory, source, 10, 256, Duration.ofMillis(2))) {
      cluster.start();
      cluster.measure();
      for (int group = 1; group <= 10; group++) {
        cluster.member(3, group).readBarrier().join();
        assertThat(cluster.member(3, group).status().snapshotIndex() > 0)
            .isEqualTo(source == CatchUpTime.Source.SNAPSHOTS);
      }
    }
  }
}
