package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.file.SegmentName;
import io.multiraft.node.raft.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Zeros ahead of the data make small syncs faster, and large ones slower. */
class ZeroFillTest {
  private static final Path DIRECTORY = Path.of("/data");
  private static final int SMALL_BYTES = 300;
  private static final int LARGE_BYTES = 200_000;

  private final List<LogEntry> acknowledged = new ArrayList<>();
  private SimulatedFiles files = new SimulatedFiles();
  private SteppedDriver driver;

  @Test
  void zerosAreWrittenOnlyWhileSyncsAreSmall() throws IOException {
    try (NodeLog log = open()) {
      GroupLog group = log.create(NodeLogTest.created(1, 1));

      write(log, group, 10, SMALL_BYTES);
      assertThat(segmentBytes()).isEqualTo(1 << 20);

      write(log, group, 6, LARGE_BYTES);
      assertThat(segmentBytes()).isBetween(6 * LARGE_BYTES, 6 * LARGE_BYTES + 10_000);

      write(log, group, 10, SMALL_BYTES);
      assertThat(segmentBytes()).isEqualTo(2 << 20);
    }
  }

  @Test
  void powerCutLosesNothingWhileZerosEndAndResume() throws IOException {
    SplittableRandom random = new SplittableRandom(19);
    boolean finished = false;
    for (int cut = 1; !finished; cut++) {
      files = new SimulatedFiles();
      acknowledged.clear();
      try (NodeLog log = open()) {
        GroupLog group = log.create(NodeLogTest.created(1, 1));
        write(log, group, 5, LARGE_BYTES);
        files.cutAt(cut, random.nextBoolean());
        write(log, group, 2, LARGE_BYTES);
        write(log, group, 8, SMALL_BYTES);
        finished = !files.isOff();
      }

      files = files.afterPowerCut(random);
      try (NodeLog log = open()) {
        GroupLog group = log.recovered().groups().get(0).log();
        assertThat(group.entries(1, acknowledged.size(), Long.MAX_VALUE, Integer.MAX_VALUE))
            .as("cut %d", cut)
            .isEqualTo(acknowledged);
      }
    }
  }

  private int segmentBytes() {
    return files.bytes(DIRECTORY.resolve(SegmentName.DIRECTORY).resolve(SegmentName.of(1))).length;
  }

  private void write(NodeLog log, GroupLog group, int syncs, int bytes) {
    for (int i = 0; i < syncs && !files.isOff(); i++) {
      List<LogEntry> entries = NodeLogTest.entries(1, acknowledged.size() + 1, 1, bytes);
      group.append(group.lastIndex() + 1, entries);
      log.submit(new Batch(Runnable::run).add(group).onDurable(() -> acknowledged.addAll(entries)));
      driver.drain();
    }
  }

  private NodeLog open() throws IOException {
    NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
    identity.close();
    driver = new SteppedDriver();
    return NodeLog.open(
        files,
        DIRECTORY,
        NodeLogConfig.of(identity),
        driver,
        e -> assertThat(e).hasCauseInstanceOf(SimulatedFiles.PowerCut.class));
  }
}
