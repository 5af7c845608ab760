package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.record.EncodedBatch;
import io.multiraft.node.log.record.EntryCodec;
import io.multiraft.node.log.record.LifecycleRecord;
import io.multiraft.node.log.segment.BlockHeader;
import io.multiraft.node.log.segment.BlockReader;
import io.multiraft.node.log.segment.Segment;
import io.multiraft.node.log.segment.SegmentHeader;
import io.multiraft.node.log.segment.SegmentWriter;
import io.multiraft.node.log.segment.Segments;
import io.multiraft.node.raft.core.HardState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Damage before the durable end of the log fails the affected groups; a torn write is cut off. */
class DamageTest {
  private static final Path DIRECTORY = Path.of("/data");
  private static final Path LOG = DIRECTORY.resolve("wal");
  private static final int SEGMENT_BYTES = 4096;
  private static final int BATCHES = 40;

  private static final int GROUPS = 4;

  private static final int REMOVED = 9;

  /** How many times as much as in each build: 5 in Maven's profile {@code long}. */
  private static final int EFFORT = Integer.getInteger("multiraft.effort", 1);

  private static final int STRIDE = Math.max(1, 27 / EFFORT);

  private final Map<Integer, GroupLog> logs = new TreeMap<>();

  /** Log offset of the last batch's block. */
  private long lastBlock;

  /**
   * Flips a bit in each byte of the headers, and in every {@link #STRIDE}th byte elsewhere. Each
   * group is recovered completely, or has failed with a reason that names the place. The node does
   * not start if the affected groups are unknown.
   */
  @Test
  void failsOnlyGroupsThatDamageMayAffect() throws Exception {
    SimulatedFiles files = written();
    List<Path> segments = segments(files);
    assertThat(segments.size()).isGreaterThan(3);
    int refused = 0;
    int startsWithUnaffectedGroups = 0;
    int failed = 0;
    for (int i = 0; i < segments.size(); i++) {
      Path segment = segments.get(i);
      SegmentHeader header = header(files.bytes(segment));
      boolean last = i == segments.size() - 1;
      long end = last ? provenEnd() : header(files.bytes(segments.get(i + 1))).baseOffset();
      int endPosition = (int) (end - header.baseOffset()) + SegmentHeader.BYTES;
      for (int position = 0; position < endPosition; position += position < 110 ? 1 : STRIDE) {
        SimulatedFiles copy = files.copyAsDurable();
        flip(copy, segment, position);
        String place = segment + " at offset " + start(files, segment, position) + ": ";
        try {
          Map<Integer, String> reasons = recover(copy);
          reasons.values().forEach(reason -> assertThat(reason).contains(place));
          startsWithUnaffectedGroups += reasons.size() < GROUPS ? 1 : 0;
          failed += reasons.size();
          if (position % 20 == 0) {
            assertThat(recover(copy)).as("the next start").isEqualTo(reasons);
          }
        } catch (LogDamagedException e) {
          assertThat(e.getMessage()).contains(place);
          assertThat(last).as("no group index covers %s", place).isTrue();
          refused++;
        }
      }
    }
    assertThat(refused).isBetween(1, SEGMENT_BYTES);
    assertThat(startsWithUnaffectedGroups).isGreaterThan(3 * SEGMENT_BYTES / STRIDE);
    assertThat(failed).isGreaterThan(3 * SEGMENT_BYTES / STRIDE);
  }

  /** Opens the log, checks that every group is complete or has failed, and returns the reasons. */
  private static Map<Integer, String> recover(SimulatedFiles files) throws IOException {
    try (NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
        NodeLog log =
            NodeLog.open(files, DIRECTORY, config(identity), new SteppedDriver(), e -> {})) {
      RecoveredState recovered = log.recovered();
      Map<Integer, String> reasons = new TreeMap<>();
      recovered.failedGroups().forEach((id, failure) -> reasons.put(id, failure.reason()));
      for (RecoveredState.Group group : recovered.groups()) {
        int id = group.log().groupId();
        assertThat(reasons).doesNotContainKey(id);
        long last = group.log().lastIndex();
        assertThat(last).as("group %d", id).isEqualTo(lastIndex(id));
        assertThat(group.log().entries(1, last, Long.MAX_VALUE, 1).get(0).term()).isEqualTo(1);
        assertThat(group.hardState()).isEqualTo(new HardState(1, id, 1));
        reasons.remove(id);
      }
      for (int id = 1; id <= GROUPS; id++) {
        boolean lives =
            log.recovered().groups().stream().map(g -> g.log().groupId()).toList().contains(id);
        assertThat(lives || reasons.containsKey(id)).as("group %d is known", id).isTrue();
      }
      assertThat(recovered.removedGroups().contains(REMOVED) || reasons.containsKey(REMOVED))
          .as("the removed group is known")
          .isTrue();
      return reasons;
    }
  }

  /**
   * A start without writes leaves a new segment without a group index for the previous one. The
   * index that the next start writes must name those groups; once it was empty, and later damage
   * there failed no group (simulation, seed 43536).
   */
  @Test
  void indexesSegmentsOfAnEarlierStartWithoutWrites() throws Exception {
    SimulatedFiles files =
        afterStart(
            written(),
            (log, driver) -> {
              for (RecoveredState.Group group : log.recovered().groups()) {
                rewriteHardState(log, group.log());
                driver.step(); // only the last block is unproven, and copied by the next start
              }
            });
    List<Path> segments = segments(files);
    files = afterStart(files, (log, driver) -> {});
    files = afterStart(files, (log, driver) -> rewriteHardState(log, newestOf(log)));
    Path last = segments.get(segments.size() - 1);
    flip(files, last, SegmentHeader.BYTES / 2);
    assertThat(recover(files).keySet())
        .as("each has a record in that segment")
        .containsAll(IntStream.rangeClosed(1, GROUPS).boxed().toList());
  }

  /**
   * Once a file with a damaged header was never deleted; and if it became readable later, the
   * segments after it seemed to be missing (simulation, seed 7016553).
   */
  @Test
  void purgesSegmentWithDamagedHeader() throws Exception {
    SimulatedFiles files = written();
    Path damaged = segments(files).get(1);
    flip(files, damaged, SegmentHeader.BYTES / 2);
    files =
        afterStart(
            files,
            (log, driver) -> {
              assertThat(log.recovered().failedGroups()).isNotEmpty();
              for (int id = 1; id <= GROUPS; id++) {
                log.submit(new Batch(Runnable::run).add(new LifecycleRecord.GroupRemoved(id, "")));
              }
            });
    assertThat(segments(files)).hasSize(1).doesNotContain(damaged);
  }

  private static GroupLog newestOf(NodeLog log) {
    List<RecoveredState.Group> groups = log.recovered().groups();
    return groups.get(groups.size() - 1).log();
  }

  /** Writes the group's hard state once more. */
  private static void rewriteHardState(NodeLog log, GroupLog group) {
    group.stage(new HardState(1, group.groupId(), 1));
    log.submit(new Batch(Runnable::run).add(group));
  }

  private interface Run {
    void with(NodeLog log, SteppedDriver driver) throws IOException;
  }

  /** Starts the log, runs the steps, cuts the power, and returns the durable files. */
  private static SimulatedFiles afterStart(SimulatedFiles files, Run run) throws Exception {
    try (NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1)) {
      SteppedDriver driver = new SteppedDriver();
      try (NodeLog log = NodeLog.open(files, DIRECTORY, config(identity), driver, e -> {})) {
        run.with(log, driver);
        driver.drain();
        files.powerOff();
      }
    }
    return files.copyAsDurable();
  }

  @Test
  void cutsOnlyTheLastBatchOfATornWrite() throws Exception {
    SimulatedFiles files = written();
    List<Path> segments = segments(files);
    Path last = segments.get(segments.size() - 1);
    byte[] good = files.bytes(last);
    SegmentHeader header = header(good);
    int from = (int) (provenEnd() - header.baseOffset()) + SegmentHeader.BYTES;
    int to =
        from
            + BlockHeader.BYTES
            + BlockHeader.read(EntryCodec.littleEndian(good), from, provenEnd(), header.identity())
                .bodyLength();
    for (int position = from; position < to; position++) {
      SimulatedFiles copy = files.copyAsDurable();
      flip(copy, last, position);
      assertThat(recoveredLastIndex(copy)).isEqualTo(lastIndex(GROUPS) - 1);
    }
    for (int position = to; position < good.length; position += 7) {
      SimulatedFiles copy = files.copyAsDurable();
      flip(copy, last, position);
      assertThat(recoveredLastIndex(copy)).isEqualTo(lastIndex(GROUPS));
    }
  }

  @Test
  void reportsZeroedPageBeforeTheProvenEnd() throws Exception {
    SimulatedFiles files = written();
    List<Path> segments = segments(files);
    Path last = segments.get(segments.size() - 1);
    byte[] bytes = files.bytes(last);
    int position = (int) start(files, last, SegmentHeader.BYTES + 200);
    Arrays.fill(bytes, position, position + BlockHeader.BYTES, (byte) 0);
    try {
      assertThat(recover(files).values())
          .isNotEmpty()
          .allSatisfy(reason -> assertThat(reason).contains(last + " at offset " + position));
    } catch (LogDamagedException e) {
      assertThat(e.getMessage()).contains(last + " at offset " + position);
    }
  }

  @Test
  void refusesToReadEntryDamagedWhileRunning() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
    NodeLogConfig noCache = new NodeLogConfig(identity, SEGMENT_BYTES, 1 << 20, 0, 0, 1 << 20, 0);
    try (NodeLog log = NodeLog.open(files, DIRECTORY, noCache, e -> {})) {
      GroupLog group = log.create(NodeLogTest.created(1, 1));
      group.append(1, NodeLogTest.entries(1, 0, 1, 300));
      submitAndAwait(log, group);
      assertThat(group.entries(1, 1, 1000, 10)).isEqualTo(NodeLogTest.entries(1, 0, 1, 300));
      Path segment = segments(files).get(0);
      flip(files, segment, SegmentHeader.BYTES + 300);
      assertThatThrownBy(() -> group.entries(1, 1, 1000, 10))
          .isInstanceOfSatisfying(
              LogDamagedException.class, e -> assertThat(e.file()).isEqualTo(segment));
    }
  }

  @Test
  void recoversOrRefusesRandomBytes() throws Exception {
    SplittableRandom random = new SplittableRandom(11);
    SimulatedFiles good = written();
    List<Path> segments = segments(good);
    for (int i = 0; i < 2000; i++) {
      SimulatedFiles files = good.copyAsDurable();
      Path segment = segments.get(random.nextInt(segments.size()));
      byte[] bytes = files.bytes(segment);
      int from = random.nextInt(bytes.length);
      int to = Math.min(bytes.length, from + 1 + random.nextInt(200));
      for (int at = random.nextInt(5) == 0 ? 0 : from; at < to; at++) {
        bytes[at] = (byte) random.nextInt();
      }
      if (random.nextInt(4) == 0) {
        files.setBytes(segment, Arrays.copyOf(bytes, random.nextInt(bytes.length)));
      }
      Throwable refused = catchThrowable(() -> recoveredLastIndex(files));
      if (refused != null) {
        assertThat(refused).isInstanceOf(LogDamagedException.class);
      }
    }
  }

  @Test
  void recoversOrRefusesRandomRecordsInValidBlocks() throws Exception {
    SplittableRandom random = new SplittableRandom(12);
    for (int i = 0; i < 2000; i++) {
      SimulatedFiles files = new SimulatedFiles();
      NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
      files.createDirectories(LOG);
      byte[] records = new byte[8 * (1 + random.nextInt(20))];
      random.nextBytes(records);
      records[0] = (byte) new int[] {0, 1, 2, 16, 17, 18, 19, 20}[random.nextInt(8)];
      ByteBuffer body = EntryCodec.littleEndian(records);
      if (random.nextBoolean()) {
        body.putInt(4, random.nextInt(records.length) - 8 + random.nextInt(3));
      }
      EncodedBatch.Builder builder = new EncodedBatch.Builder(new byte[records.length]);
      builder.buffer().put(records);
      try (SegmentWriter writer =
          new SegmentWriter(new Segments(files, LOG), identity, SEGMENT_BYTES)) {
        writer.create(1, 0, 0);
        writer.append(builder.build());
        writer.publish();
      }
      identity.close();
      Throwable refused = catchThrowable(() -> openAndClose(files));
      if (refused != null) {
        assertThat(refused).isInstanceOf(LogDamagedException.class);
      }
    }
  }

  @Test
  void failedSyncIsFatal() throws Exception {
    assertFatal(files -> files.failSyncs("Input/output error"), "Input/output error");
  }

  @Test
  void fullDiskIsFatal() throws Exception {
    assertFatal(SimulatedFiles::fill, "No space left on device");
  }

  private interface Fault {
    void apply(SimulatedFiles files);
  }

  private static void assertFatal(Fault fault, String message) throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
    AtomicInteger acknowledged = new AtomicInteger();
    List<Throwable> fatal = new ArrayList<>();
    CountDownLatch failed = new CountDownLatch(1);
    try (NodeLog log =
        NodeLog.open(
            files,
            DIRECTORY,
            config(identity),
            e -> {
              fatal.add(e);
              failed.countDown();
            })) {
      GroupLog group = log.create(NodeLogTest.created(1, 1));
      submitAndAwait(log, group);
      fault.apply(files);
      group.stage(new HardState(1, 1, 0));
      log.submit(new Batch(Runnable::run).add(group).onDurable(acknowledged::incrementAndGet));
      assertThat(failed.await(60, TimeUnit.SECONDS)).isTrue();
      group.stage(new HardState(2, 1, 0));
      log.submit(new Batch(Runnable::run).add(group).onDurable(acknowledged::incrementAndGet));
      assertThat(log.syncInProgressNanos()).isPositive();
    }
    assertThat(acknowledged).hasValue(0);
    assertThat(fatal).hasSize(1);
    assertThat(fatal.get(0)).hasMessageContaining(message);
  }

  @Test
  void refusesALogThatIsShorterThanAtTheLastStart() throws Exception {
    SimulatedFiles files = written();
    start(files);
    List<Path> segments = segments(files);
    for (Path newest : segments.subList(segments.size() - 2, segments.size())) {
      files.delete(newest);
    }
    assertThatThrownBy(() -> start(files))
        .isInstanceOf(LogDamagedException.class)
        .hasMessageContaining("shorter than at the last start");
  }

  @Test
  void namesTheRemedyIfTheLastHeaderIsDamaged() throws Exception {
    SimulatedFiles files = written();
    List<Path> segments = segments(files);
    Path last = segments.get(segments.size() - 1);
    flip(files, last, 20);
    assertThatThrownBy(() -> start(files))
        .isInstanceOf(LogDamagedException.class)
        .hasMessageContainingAll(last + " at offset 0", "checksum mismatch", "empty directory");
  }

  private static void start(SimulatedFiles files) throws Exception {
    try (NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1)) {
      NodeLog.open(files, DIRECTORY, config(identity), new SteppedDriver(), e -> {}).close();
    }
  }

  /**
   * Writes a log with one entry in each batch and sync, first all entries of group 1, then of group
   * 2 and so on, and cuts the power after the last one.
   */
  private SimulatedFiles written() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
    SteppedDriver driver = new SteppedDriver();
    try (NodeLog log = NodeLog.open(files, DIRECTORY, config(identity), driver, e -> {})) {
      GroupLog gone = log.create(NodeLogTest.created(REMOVED, 1));
      log.submit(
          new Batch(Runnable::run).add(gone).add(new LifecycleRecord.GroupRemoved(REMOVED, "")));
      for (int i = 1; i <= BATCHES; i++) {
        int id = group(i);
        if (logs.get(id) == null) {
          logs.put(id, log.create(NodeLogTest.created(id, 1)));
        }
        GroupLog group = logs.get(id);
        group.append(group.lastIndex() + 1, NodeLogTest.entries(1, i, 1, 300 + 7 * i));
        if (group.lastIndex() == 1) {
          group.stage(new HardState(1, id, 1));
        }
        lastBlock = endOffset(files);
        log.submit(new Batch(Runnable::run).add(group));
        driver.step();
      }
      driver.drain();
      files.powerOff();
    }
    List<Path> segments = segments(files);
    assertThat(provenEnd())
        .as("a part of the last segment is proven")
        .isGreaterThan(header(files.bytes(segments.get(segments.size() - 1))).baseOffset());
    return files.copyAsDurable();
  }

  private static int group(int batch) {
    return 1 + (batch - 1) * GROUPS / BATCHES;
  }

  private static long lastIndex(int groupId) {
    return IntStream.rangeClosed(1, BATCHES).filter(batch -> group(batch) == groupId).count();
  }

  /** Log offset of the next block. */
  private static long endOffset(SimulatedFiles files) throws IOException {
    List<Path> segments = segments(files);
    Path file = segments.get(segments.size() - 1);
    Segment segment = new Segment(file, header(files.bytes(file)));
    try (BlockReader reader = new BlockReader(files, segment)) {
      long at = segment.header().baseOffset();
      for (BlockHeader block = reader.header(at); block != null; block = reader.header(at)) {
        at = block.endOffset();
      }
      return at;
    }
  }

  /** The last block was written when everything before it was durable. */
  private long provenEnd() {
    return lastBlock;
  }

  /** The position that the reason must name: the start of the damaged block, or of the file. */
  private static long start(SimulatedFiles good, Path file, int position) throws IOException {
    if (position < SegmentHeader.BYTES) {
      return 0;
    }
    Segment segment = new Segment(file, header(good.bytes(file)));
    try (BlockReader reader = new BlockReader(good, segment)) {
      long at = segment.header().baseOffset();
      while (segment.filePosition(reader.header(at).endOffset()) <= position) {
        at = reader.header(at).endOffset();
      }
      return segment.filePosition(at);
    }
  }

  private static void flip(SimulatedFiles files, Path file, int position) {
    files.bytes(file)[position] ^= (byte) (1 << (position % 8));
  }

  private static void openAndClose(SimulatedFiles files) throws IOException {
    try (NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1)) {
      NodeLog.open(files, DIRECTORY, config(identity), e -> {}).close();
    }
  }

  private static long recoveredLastIndex(SimulatedFiles files) throws IOException {
    try (NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
        NodeLog log = NodeLog.open(files, DIRECTORY, config(identity), e -> {})) {
      List<RecoveredState.Group> groups = log.recovered().groups();
      return groups.isEmpty() ? 0 : groups.get(groups.size() - 1).log().lastIndex();
    }
  }

  private static SegmentHeader header(byte[] bytes) {
    return SegmentHeader.decode(EntryCodec.littleEndian(bytes));
  }

  private static List<Path> segments(SimulatedFiles files) throws IOException {
    return files.copyAsDurable().list(LOG).stream()
        .filter(name -> name.endsWith(".seg"))
        .map(LOG::resolve)
        .toList();
  }

  private static void submitAndAwait(NodeLog log, GroupLog group) throws Exception {
    CountDownLatch durable = new CountDownLatch(1);
    log.submit(new Batch(Runnable::run).add(group).onDurable(durable::countDown));
    assertThat(durable.await(60, TimeUnit.SECONDS)).isTrue();
  }

  private static NodeLogConfig config(NodeIdentity identity) {
    return new NodeLogConfig(identity, SEGMENT_BYTES, 1 << 20, 4096, 4096, 1 << 20, 0);
  }
}
