package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.LogEntry;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadedEntriesTest {
  /** Each entry has eight bytes. */
  @ParameterizedTest
  @CsvSource({"1, 9, 1", "23, 9, 2", "24, 9, 3", "99, 2, 2", "99, 9, 4"})
  void fillsRequestWithinItsLimits(long maxBytes, int maxEntries, int count) {
    List<LogEntry> all = LongStream.range(0, 5).mapToObj(SimLog::command).toList();
    assertThat(new LoadedEntries(10, 99, all).from(11, maxBytes, maxEntries))
        .isEqualTo(all.subList(1, 1 + count));
  }
}
