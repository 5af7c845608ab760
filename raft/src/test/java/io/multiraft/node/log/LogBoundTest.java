package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.PinnedSegment.Remedy;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.raft.core.HardState;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The log keeps to its bound if groups do what it asks of them, and no more than that. */
class LogBoundTest {
  private static final Path DIRECTORY = Path.of("/data");
  private static final int SEGMENT_BYTES = 16 << 10;
  private static final int SEGMENTS = 8;
  private static final int RESERVE_BYTES = 1 << 20;
  private static final int MANY_GROUPS = 300;

  private final SimulatedFiles files = new SimulatedFiles();
  private final Map<Integer, GroupLog> groups = new TreeMap<>();
  private final Queue<PinnedSegment> asked = new ArrayDeque<>();
  private final List<Remedy> applied = new ArrayList<>();

  /** For each snapshot, the number of writes before it. */
  private final List<Integer> snapshotTimes = new ArrayList<>();

  private int writes;
  private long segmentBytes = SEGMENT_BYTES;
  private int segments = SEGMENTS;
  private SteppedDriver driver;

  /** Writing such tails again frees nothing, however small each of them is. */
  @Test
  void manySmallTailsAreCompacted() throws Exception {
    try (NodeLog log = open(20)) {
      for (int i = 0; i < 50; i++) {
        writeToEachAndObey(log);

        assertThat(log.metrics().segments()).isLessThanOrEqualTo(SEGMENTS + 3);
      }
      assertThat(applied).containsOnly(Remedy.SNAPSHOT, Remedy.EARLY_SNAPSHOT);
    }
  }

  /** Snapshots are taken a few at a time. Rewriting meanwhile would only add to the work. */
  @Test
  void groupsThatWaitTheirTurnAreNotTakenForHung() throws Exception {
    try (NodeLog log = open(10)) {
      Set<Integer> served = new HashSet<>();
      for (int round = 0; served.size() < groups.size(); round++) {
        assertThat(round).isLessThan(100);
        groups.values().forEach(group -> write(log, group)); // less than a segment

        assertThat(asked).extracting(PinnedSegment::remedy).doesNotContain(Remedy.REWRITE);
        Optional<PinnedSegment> next =
            asked.stream().filter(pinned -> !served.contains(pinned.groupId())).findFirst();
        asked.clear();
        next.ifPresent(pinned -> served.add(pinned.groupId()));
        next.ifPresent(asked::add);
        obey(log);
      }
    }
  }

  /** Each compaction costs two records with the group's configuration. */
  @Test
  void groupsAreNotAskedForEachSegment() throws Exception {
    try (NodeLog log = open(4)) {
      while (applied.isEmpty()) {
        writeToEachAndObey(log);
      }
      applied.clear();
      snapshotTimes.clear();

      long untilBytes = log.metrics().bytes() + 20 * SEGMENT_BYTES;
      while (log.metrics().bytes() < untilBytes) {
        writeToEachAndObey(log);
      }

      assertThat(applied)
          .as("every second segment, and up to the end of each snapshot")
          .hasSizeBetween(4 * 9, 4 * 12);
      assertThat(snapshotTimes).hasSize(4 * 2);
    }
  }

  @Test
  void logKeepsToItsBoundIfNoSegmentFillsBetweenRestarts() throws Exception {
    for (int start = 0; start < 60; start++) {
      try (NodeLog log = open(1)) {
        write(log, groups.get(1));
        asked.clear(); // the group is still starting
        for (int i = 0; i < 7; i++) { // half a segment
          writeToEachAndObey(log);
        }
      }
    }

    try (NodeLog log = open(1)) {
      assertThat(log.metrics().segments()).isLessThanOrEqualTo(2 * (SEGMENTS + 2));
    }
  }

  /** Else thousands of idle groups would take snapshots: nothing may be written again yet. */
  @Test
  void restartJustBeyondTheBoundAsksNobody() throws Exception {
    try (NodeLog log = open(1)) {
      while (log.durableOffset() < SEGMENTS * SEGMENT_BYTES) {
        write(log, groups.get(1));
      }
    }
    asked.clear();

    try (NodeLog log = open(1)) {
      write(log, groups.get(1));
    }

    assertThat(asked).isEmpty();
  }

  /** Each start begins a segment. */
  @Test
  void restartsDoNotEnlargeTheLog() throws Exception {
    for (int start = 0; start < 20; start++) {
      try (NodeLog log = open(1)) {
        for (int i = 0; i < (start == 0 ? 200 : 20); i++) {
          writeToEachAndObey(log);
        }

        assertThat(log.metrics().segments()).isLessThanOrEqualTo(2 * SEGMENTS + 2);
      }
    }
    try (NodeLog log = open(1)) {
      for (int i = 0; i < 400; i++) {
        writeToEachAndObey(log);
      }

      assertThat(log.metrics().segments()).isLessThanOrEqualTo(SEGMENTS + 2);
    }
  }

  /** A disk that is no larger than the reserve leaves the log a bound of 0. */
  @Test
  void onlySegmentIsNeverAskedFor() throws Exception {
    segments = 0;
    files.usableBytes(RESERVE_BYTES - 1);
    try (NodeLog log = open(1)) {
      write(log, groups.get(1)); // as a new leader does
      checkSpace(log);

      assertThat(asked).isEmpty();
    }
  }

  /** Writes are refused then, so that no new segment would give the occasion. */
  @Test
  void asksAgainWhileSpaceIsLow() throws Exception {
    try (NodeLog log = open(1)) {
      while (log.metrics().segments() < 3 * SEGMENTS) {
        write(log, groups.get(1));
      }
      asked.clear(); // the state machine hangs
      files.usableBytes(RESERVE_BYTES - 1);

      checkSpace(log);
      assertThat(asked).hasSize(1);
      asked.clear();
      checkSpace(log);
      assertThat(asked).as("not with each check").isEmpty();

      driver.pass(SegmentPurger.LOW_SPACE_REPORT_NANOS);
      checkSpace(log);
      obey(log);

      assertThat(log.metrics().segments()).isLessThanOrEqualTo(SEGMENTS + 1);
      assertThat(applied).as("a rewrite would take space").containsOnly(Remedy.SNAPSHOT);
    }
  }

  @Test
  void smallTailIsNotWrittenAgainWhileSpaceIsLow() throws Exception {
    try (NodeLog log = open(2)) {
      write(log, groups.get(2));
      while (log.metrics().segments() < 2 * SEGMENTS) {
        write(log, groups.get(1));
      }
      assertThat(asked).extracting(PinnedSegment::remedy).contains(Remedy.REWRITE);
      asked.clear();
      files.usableBytes(RESERVE_BYTES - 1);

      checkSpace(log);

      assertThat(asked)
          .extracting(PinnedSegment::remedy)
          .containsExactly(Remedy.SNAPSHOT, Remedy.SNAPSHOT);
    }
  }

  @Test
  void groupsThatAreWrittenEvenlyTakeTheirSnapshotsInTurn() throws Exception {
    try (NodeLog log = openForManyGroups()) {
      while (log.metrics().bytes() < 4L * segments * segmentBytes) {
        writeToEachAndObey(log);

        assertThat(log.metrics().segments()).isLessThanOrEqualTo(segments + 2);
      }
    }

    assertThat(mostSnapshotsInTenWrites()).isLessThanOrEqualTo(MANY_GROUPS / 20);
    assertThat(snapshotTimes)
        .as("about one for each log")
        .hasSizeBetween(4 * MANY_GROUPS, 5 * MANY_GROUPS);
  }

  @Test
  void snapshotsThatAreLateAfterARestartAreTakenInTurnToo() throws Exception {
    try (NodeLog log = openForManyGroups()) {
      while (log.metrics().segments() < segments - 3) {
        groups.values().forEach(group -> write(log, group));
      }
    }
    asked.clear();

    try (NodeLog log = openForManyGroups()) {
      while (!applied.contains(Remedy.SNAPSHOT)) {
        writeToEachAndObey(log);
      }
    }

    assertThat(snapshotTimes).hasSize(MANY_GROUPS);
    assertThat(mostSnapshotsInTenWrites()).isLessThanOrEqualTo(MANY_GROUPS / 20);
  }

  @Test
  void idleGroupsAndAFewBusyOnesAreNotAskedEarly() throws Exception {
    try (NodeLog log = openForManyGroups()) {
      writeToEachAndObey(log);
      while (asked.isEmpty()) {
        write(log, groups.get(1 + writes % SnapshotSchedule.MAX_UNSCHEDULED_GROUPS));
      }
    }

    assertThat(asked)
        .extracting(PinnedSegment::remedy)
        .containsOnly(Remedy.SNAPSHOT, Remedy.REWRITE);
  }

  @Test
  void groupsThatTheBoundHasReachedAreNotAskedEarlyAsWell() throws Exception {
    try (NodeLog log = openForManyGroups()) {
      while (asked.stream().noneMatch(pinned -> pinned.remedy() == Remedy.SNAPSHOT)) {
        groups.values().forEach(group -> write(log, group));
      }
      asked.clear();

      groups.values().forEach(group -> write(log, group));
    }

    assertThat(asked).extracting(PinnedSegment::remedy).doesNotContain(Remedy.EARLY_SNAPSHOT);
  }

  /** Else a group that was busy once would never have a small tail again. */
  @Test
  void deletedSegmentsDoNotCountTowardsATail() throws Exception {
    try (NodeLog log = open(1)) {
      while (log.metrics().bytes() < 3L * segments * segmentBytes) {
        writeToEachAndObey(log);
      }
      while (asked.isEmpty()) {
        write(log, groups.get(1));
      }

      assertThat(asked.element().tailBytes()).isLessThan(log.metrics().segments() * segmentBytes);
    }
  }

  private long mostSnapshotsInTenWrites() {
    return Collections.max(
        snapshotTimes.stream()
            .collect(Collectors.groupingBy(time -> time / 10, Collectors.counting()))
            .values());
  }

  private void checkSpace(NodeLog log) {
    assertThat(log.checkSpace()).isTrue();
    driver.drain();
  }

  private void writeToEachAndObey(NodeLog log) {
    for (GroupLog group : groups.values()) {
      write(log, group);
      obey(log);
    }
  }

  private void write(NodeLog log, GroupLog group) {
    writes++;
    long index = group.lastIndex() + 1;
    group.append(index, NodeLogTest.entries(1, (int) index, 1, 1000));
    group.stage(new HardState(1, 1, index));
    submit(log, group);
  }

  private void obey(NodeLog log) {
    for (PinnedSegment pinned = asked.poll(); pinned != null; pinned = asked.poll()) {
      GroupLog group = groups.get(pinned.groupId());
      applied.add(pinned.remedy());
      if (pinned.remedy() == Remedy.REWRITE) {
        Workload.rewriteTail(group);
      } else if (pinned.lastIndex() >= group.firstIndex()) {
        boolean early = pinned.remedy() == Remedy.EARLY_SNAPSHOT;
        group.compact(
            early ? group.firstIndex() : pinned.lastIndex() + 1,
            snapshotWith(group, pinned.lastIndex()));
      }
      submit(log, group);
    }
  }

  private SnapshotMeta snapshotWith(GroupLog group, long index) {
    Optional<SnapshotMeta> last = group.snapshot().filter(meta -> meta.index() >= index);
    if (last.isPresent()) {
      return last.get();
    }
    snapshotTimes.add(writes);
    return Workload.snapshot(group.lastIndex(), 1);
  }

  private void submit(NodeLog log, GroupLog group) {
    log.submit(new Batch(Runnable::run).add(group));
    driver.drain();
  }

  /** Sixteen segments as by default, each with an entry of every group. */
  private NodeLog openForManyGroups() throws IOException {
    segmentBytes = 512 << 10;
    segments = 16;
    return open(MANY_GROUPS);
  }

  private NodeLog open(int groupCount) throws IOException {
    NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
    identity.close();
    driver = new SteppedDriver();
    NodeLogConfig config =
        new NodeLogConfig(
            identity, segmentBytes, 1 << 20, 100, 100, segments * segmentBytes, RESERVE_BYTES);
    NodeLog log =
        NodeLog.open(
            files,
            DIRECTORY,
            config,
            driver,
            e -> {
              throw new AssertionError(e);
            });
    log.onPinnedSegment(asked::add);
    log.recovered().groups().forEach(group -> groups.put(group.log().groupId(), group.log()));
    for (int id = 1; id <= groupCount; id++) {
      groups.computeIfAbsent(id, missing -> log.create(NodeLogTest.created(missing, 1)));
    }
    return log;
  }
}
