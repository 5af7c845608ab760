package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeConfigTest {
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "4, 3", "9, 8", "64, 8"})
  void eventLoopsLeaveOneProcessorToOthers(int processors, int loops) {
    assertThat(NodeConfig.Builder.defaultLoopThreads(processors)).isEqualTo(loops);
  }
}
