package io.multiraft.node.group.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.SnapshotConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotDistanceTest {
  private static final SnapshotConfig FIXED = SnapshotConfig.DEFAULT.withDistance(100, 10_000);

  @ParameterizedTest
  @CsvSource({
    // entries, their bytes, last snapshot, due with a fixed distance, with a growing one
    "99, 9999, 0, false, false",
    "100, 0, 0, true, true",
    "1, 10000, 0, true, true",
    "100, 0, 25600, true, true",
    "100, 0, 25601, true, false",
    "1, 999743, 1000000, true, false",
    "1, 999744, 1000000, true, true",
  })
  void isReached(long entries, long bytes, long snapshotBytes, boolean fixed, boolean growing) {
    assertThat(SnapshotDistance.isReached(FIXED, entries, bytes, snapshotBytes)).isEqualTo(fixed);
    assertThat(
            SnapshotDistance.isReached(FIXED.withGrowingDistance(), entries, bytes, snapshotBytes))
        .isEqualTo(growing);
  }
}
