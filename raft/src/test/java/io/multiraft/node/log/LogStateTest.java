package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.log.record.HousekeepingRecord.Compaction;
import io.multiraft.node.log.record.LifecycleRecord.GroupCreated;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the state remembers of a group, so that it need not search all segments. */
class LogStateTest {
  private static final int GROUP = 7;

  private final LogState state = new LogState();

  @BeforeEach
  void writeToThreeOfFourSegments() {
    state.startSegment(0);
    state.apply(new GroupCreated(GROUP, "uid", "a", "b", "Delete", "bootstrap", 1, new byte[0]), 0);
    state.applyEntries(GROUP, 10, 100);
    state.startSegment(1000);
    state.startSegment(2000);
    state.applyEntries(GROUP, 20, 20);
    state.startSegment(3000);
    state.applyEntries(GROUP, 30, 3);
  }

  @Test
  void aSegmentThatIsReplayedInPartsCountsOnce() {
    state.startSegment(3000);

    assertThat(state.entryBytes(GROUP)).isEqualTo(123);
  }

  @Test
  void removedEntriesAreSubtractedOnce() {
    state.removeEntries(state.segmentContents(0), GROUP);
    assertThat(state.entryBytes(GROUP)).isEqualTo(23);

    state.removeSegment(0);
    state.removeSegment(1000);
    assertThat(state.entryBytes(GROUP)).isEqualTo(23);

    state.removeSegment(2000);
    assertThat(state.entryBytes(GROUP)).isEqualTo(3);
  }

  @Test
  void theSearchForASegmentFollowsTheSnapshots() {
    GroupLogState group = state.groups().get(GROUP);
    takeSnapshot(9);
    assertThat(state.firstSegmentAfterSnapshot(group)).hasValue(0);

    takeSnapshot(10);
    assertThat(state.firstSegmentAfterSnapshot(group)).hasValue(2000);
    assertThat(group.releasableOffset()).as("where the next search starts").isEqualTo(2000);

    takeSnapshot(20);
    assertThat(state.firstSegmentAfterSnapshot(group)).isEmpty();

    state.startSegment(4000);
    assertThat(state.firstSegmentAfterSnapshot(group)).hasValue(3000);
  }

  @Test
  void segmentsThatWereSearchedBeforeAreSkipped() {
    GroupLogState group = state.groups().get(GROUP);
    group.setReleasableOffset(1000);

    assertThat(state.firstSegmentAfterSnapshot(group)).hasValue(2000);
  }

  private void takeSnapshot(long index) {
    state.apply(new Compaction(GROUP, false, 1, 0, Workload.snapshot(index, 1)), 3000);
  }
}
