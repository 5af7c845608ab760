package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.file.SegmentName;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.HardState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** New segments overwrite the files of purged ones. */
class SegmentRecyclingTest {
  private static final Path DIRECTORY = Path.of("/data");
  private static final int PAGE_BYTES = 4096;
  private static final int SEGMENT_BYTES = 3 * PAGE_BYTES;
  private static final int ENTRY_BYTES = 1500;
  private static final int RESERVE_BYTES = 1 << 20;

  private final List<LogEntry> written = new ArrayList<>();
  private SimulatedFiles files = new SimulatedFiles();
  private long maxLogBytes = 1 << 20;
  private long acknowledgedIndex;
  private SteppedDriver driver;
  private NodeLog log;
  private GroupLog group;

  @Test
  void newSegmentOverwritesASpareInWholePages() throws IOException {
    open();
    fillSegments(1);
    compact();
    byte[] old = files.bytes(spares().get(0)).clone();
    fillSegments(1);

    byte[] now = files.bytes(segments().get(1));
    assertThat(spares()).isEmpty();
    assertThat(Arrays.copyOfRange(now, 2 * ENTRY_BYTES, PAGE_BYTES)).containsOnly(0);
    assertThat(now).endsWith(Arrays.copyOfRange(old, PAGE_BYTES, SEGMENT_BYTES));
  }

  @Test
  void keepsFourSparesUntilTheNextStart() throws IOException {
    open();
    fillSegments(6);
    compact();
    assertThat(spares()).hasSize(4);
    assertThat(segments()).hasSize(1);

    log.close();
    open();
    assertThat(spares()).isEmpty();
  }

  @Test
  void sparesCountAgainstTheBoundOfTheLog() throws IOException {
    maxLogBytes = 2L * SEGMENT_BYTES;
    open();
    fillSegments(6);
    compact();
    assertThat(spares()).hasSize(2);
  }

  @Test
  void spareIsNoLargerThanAUsualSegment() throws IOException {
    open();
    write(5 * SEGMENT_BYTES);
    fillSegments(1);
    compact();
    assertThat(spares()).isNotEmpty().allMatch(spare -> files.bytes(spare).length == SEGMENT_BYTES);
  }

  @Test
  void idleLogDeletesItsSparesWhenSpaceIsLow() throws IOException {
    open();
    fillSegments(2);
    compact();
    assertThat(spares()).hasSize(2);

    files.usableBytes(RESERVE_BYTES - 1);
    log.checkSpace();
    driver.drain();
    assertThat(spares()).isEmpty();
  }

  @Test
  void missingFileIsPurgedAllTheSame() throws IOException {
    open();
    fillSegments(2);
    files.delete(segments().get(0));
    compact();
    assertThat(spares()).hasSize(1);
    assertThat(segments()).hasSize(1);
  }

  @Test
  void logGoesOnAfterItsSparesAreDeleted() throws IOException {
    open();
    fillSegments(3);
    compact();
    files.delete(spares().get(0));
    fillSegments(1);
    assertThat(spares()).hasSize(1);

    log.deleteSpares();
    assertThat(spares()).isEmpty();
    fillSegments(1);
    assertThat(acknowledgedIndex).isEqualTo(written.size());
  }

  @Test
  void lostWriteOfAHeaderFailsGroupsButNotTheNode() throws IOException {
    open();
    fillSegments(1);
    compact();
    byte[] old = files.bytes(spares().get(0)).clone();
    fillSegments(2);
    log.close();
    System.arraycopy(old, 0, files.bytes(segments().get(1)), 0, PAGE_BYTES);

    openLog();
    assertThat(log.recovered().failedGroups()).hasSize(1);
  }

  /** All entries have one size, so that old blocks begin where new ones would. */
  @Test
  void powerCutLosesNothingAndRevivesNothing() throws IOException {
    SplittableRandom random = new SplittableRandom(19);
    boolean finished = false;
    for (int cut = 1; !finished; cut++) {
      files = new SimulatedFiles();
      written.clear();
      open();
      fillSegments(2);
      files.cutAt(cut, true);
      compact();
      fillSegments(2);
      compact();
      fillSegments(2);
      finished = !files.isOff();

      SimulatedFiles before = files;
      for (int outcome = 0; outcome < 20; outcome++) {
        files = outcome == 0 ? before.afterKill() : before.afterPowerCut(random);
        assertRecovers("cut %d, outcome %d".formatted(cut, outcome));
      }
    }
  }

  private void assertRecovers(String what) throws IOException {
    open();
    assertThat(log.recovered().failedGroups()).as(what).isEmpty();
    assertThat(group.lastIndex()).as(what).isBetween(acknowledgedIndex, (long) written.size());
    assertThat(group.entries(group.firstIndex(), group.lastIndex(), Long.MAX_VALUE, written.size()))
        .as(what)
        .isEqualTo(written.subList((int) group.firstIndex() - 1, (int) group.lastIndex()));
  }

  /** Ends with the first entry of the following segment. */
  private void fillSegments(int count) {
    int wanted = segments().size() + count;
    while (segments().size() < wanted && !files.isOff()) {
      write(ENTRY_BYTES);
    }
  }

  private void write(int bytes) {
    int index = written.size() + 1;
    List<LogEntry> entries = NodeLogTest.entries(1, index, 1, bytes);
    written.addAll(entries);
    group.append(index, entries);
    group.stage(new HardState(1, 1, index));
    log.submit(new Batch(Runnable::run).add(group).onDurable(() -> acknowledgedIndex = index));
    driver.drain();
  }

  /** Keeps only the last entry. */
  private void compact() {
    group.compact(group.lastIndex(), Workload.snapshot(group.lastIndex(), 1));
    log.submit(new Batch(Runnable::run).add(group));
    driver.drain();
  }

  private List<Path> segments() {
    return filesEndingWith(".seg");
  }

  private List<Path> spares() {
    return filesEndingWith(".tmp");
  }

  private List<Path> filesEndingWith(String suffix) {
    return files.filesIn(DIRECTORY.resolve(SegmentName.DIRECTORY)).stream()
        .filter(file -> file.toString().endsWith(suffix))
        .toList();
  }

  private void openLog() throws IOException {
    NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
    identity.close();
    driver = new SteppedDriver();
    NodeLogConfig config =
        new NodeLogConfig(identity, SEGMENT_BYTES, 1 << 20, 0, 0, maxLogBytes, RESERVE_BYTES);
    log =
        NodeLog.open(
            files,
            DIRECTORY,
            config,
            driver,
            e -> assertThat(e).hasRootCauseInstanceOf(SimulatedFiles.PowerCut.class));
  }

  private void open() throws IOException {
    openLog();
    group =
        written.isEmpty()
            ? log.create(NodeLogTest.created(1, 1))
            : log.recovered().groups().get(0).log();
  }
}
