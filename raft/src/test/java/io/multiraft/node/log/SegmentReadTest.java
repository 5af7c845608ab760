package io.multiraft.node.log;

import static io.multiraft.node.log.SingleGroupLog.entries;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.core.LogRead;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SegmentReadTest {
  private final SingleGroupLog log = new SingleGroupLog();
  private final GroupLog group = log.group();
  private final LogRead read = group.prepareRead(3, 15, Long.MAX_VALUE, 100);

  SegmentReadTest() throws IOException {}

  @AfterEach
  void close() {
    log.close();
  }

  @ParameterizedTest
  @CsvSource({"1, 100, 3", "2999, 100, 4", "3000, 100, 5", "99000, 2, 4", "99000, 100, 15"})
  void readsWithinItsLimits(long maxBytes, int maxEntries, int lastIndex) {
    assertThat(group.cachedEntries(3, 15, maxBytes, maxEntries)).isEmpty();
    assertThat(group.prepareRead(3, 15, maxBytes, maxEntries).readWhile(() -> true))
        .isEqualTo(entries(3, lastIndex));
  }

  @Test
  void sliceEndsEarlyOnSlowDisk() {
    AtomicLong nanos = new AtomicLong();
    assertThat(read.readSlice(() -> nanos.addAndGet(LogRead.SLICE_NANOS / 4)))
        .isEqualTo(entries(3, 6));
  }

  @Test
  void continuesWithEntriesThatWereCached() {
    log.append(2);
    var cached = group.cachedEntries(22, 22, 1, 1).get(0);
    LogRead across = group.prepareRead(19, 22, Long.MAX_VALUE, 100);
    log.evict();

    assertThat(across.readWhile(() -> true)).isEqualTo(entries(19, 22)).last().isSameAs(cached);
  }

  @Test
  void survivesChangesOfOtherEntries() {
    log.compact(2);
    group.append(16, NodeLogTest.entries(2, 0, 1));

    assertThat(read.isStale()).isFalse();
    assertThat(read.readWhile(() -> true)).isEqualTo(entries(3, 15));
  }

  @Test
  void isStaleAfterCompaction() {
    log.compact(3);
    assertThat(read.isStale()).isTrue();
  }

  @Test
  void isStaleAfterTruncation() {
    group.append(15, NodeLogTest.entries(2, 0, 10));
    assertThat(read.isStale()).isTrue();
  }

  @Test
  void isStaleAfterRewrite() {
    Workload.rewriteTail(group);
    log.persist();
    assertThat(read.isStale()).isTrue();
  }
}
