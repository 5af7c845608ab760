package io.multiraft.node.log;

import static io.multiraft.node.log.RecentWriters.RECENT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.log.record.LifecycleRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentWritersTest {
  private final RecentWriters writers = new RecentWriters();

  private static StagedWrite entries(int groupId, boolean rewritesTail) {
    GroupLog log = new GroupLog(groupId, null, new EntryCache(0, new CacheBudget(0)));
    return new StagedEntries(log, 1, 1, NodeLogTest.entries(1, 1, 1, 10), rewritesTail);
  }

  @Test
  void groupIsAloneUntilAnotherAppends() {
    assertThat(writers.hasOtherThan(1, 0)).isFalse();
    writers.wrote(List.of(entries(1, false), entries(1, false)), 0);

    assertThat(writers.hasOtherThan(1, 0)).isFalse();
    assertThat(writers.hasOtherThan(2, 0)).isTrue();
  }

  @Test
  void groupZeroCountsLikeAnyOther() {
    writers.wrote(List.of(entries(0, false)), 0);

    assertThat(writers.hasOtherThan(0, 0)).isFalse();
    assertThat(writers.hasOtherThan(1, 0)).isTrue();
  }

  @Test
  void eachAppendCountsForAMinute() {
    writers.wrote(List.of(entries(1, false)), 5);
    writers.wrote(List.of(entries(2, false)), 10);
    writers.wrote(List.of(entries(2, false)), 20);

    assertThat(writers.hasOtherThan(2, RECENT_NANOS + 4)).isTrue();
    assertThat(writers.hasOtherThan(2, RECENT_NANOS + 5)).isFalse();
    assertThat(writers.hasOtherThan(1, RECENT_NANOS + 19)).isTrue();
    assertThat(writers.hasOtherThan(1, RECENT_NANOS + 20)).isFalse();
  }

  @Test
  void everyGroupOfABatchHasANeighbour() {
    for (long now : new long[] {0, 2 * RECENT_NANOS}) {
      writers.wrote(
          List.of(entries(1, false), entries(1, false), entries(2, false), entries(3, false)), now);

      for (int group = 1; group <= 3; group++) {
        assertThat(writers.hasOtherThan(group, now + RECENT_NANOS - 1)).isTrue();
        assertThat(writers.hasOtherThan(group, now + RECENT_NANOS)).isFalse();
      }
    }
  }

  @Test
  void rewrittenTailsAndOtherRecordsDoNotCount() {
    StagedWrite removal = StagedWrite.Lifecycle.of(new LifecycleRecord.GroupRemoved(3, "uid"));
    writers.wrote(List.of(entries(2, true), removal), 0);

    assertThat(writers.hasOtherThan(1, 0)).isFalse();
  }
}
