package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.file.FreeSpace;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.log.file.NoSpaceException;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.record.LifecycleRecord;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.raft.core.HardState;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The log reports low disk space before the disk is full. */
class NoSpaceTest {
  private static final long RESERVE_BYTES = 4 << 20;

  @TempDir Path parent;

  @Test
  void compactsAndRemovesWhileSpaceIsLow() throws Exception {
    Path directory = Path.of("/data");
    SimulatedFiles files = new SimulatedFiles();
    NodeIdentity identity = NodeIdentity.open(files, directory, 1);
    SteppedDriver driver = new SteppedDriver();
    NodeLogConfig config =
        new NodeLogConfig(identity, 4096, 1 << 20, 100, 100, 1 << 20, RESERVE_BYTES);
    try (NodeLog log = NodeLog.open(files, directory, config, driver, NoSpaceTest::unexpected)) {
      GroupLog group = log.create(NodeLogTest.created(1, 1));
      for (int i = 1; i <= 20; i++) {
        group.append(i, NodeLogTest.entries(1, i, 1, 1000));
        submit(log, driver, group);
      }
      assertThat(log.isLowOnSpace()).isFalse();
      files.usableBytes(RESERVE_BYTES - 1);
      assertThat(log.checkSpace()).isTrue();
      assertThat(log.isLowOnSpace()).isTrue();
      group.stage(new HardState(7, 2, 20));
      group.compact(21, Workload.snapshot(20, 1));
      submit(log, driver, group);
      assertThat(log.metrics().segments()).as("old segments are deleted").isEqualTo(1);
      log.submit(new Batch(Runnable::run).add(new LifecycleRecord.GroupRemoved(1, "uid-1")));
      driver.step();
      files.usableBytes(RESERVE_BYTES);
      submit(log, driver, log.create(NodeLogTest.created(2, 1)));
      assertThat(log.isLowOnSpace()).as("noticed with the next sync").isFalse();
    }
  }

  /** Once such a failure ended the watchdog, and the node refused writes for ever. */
  @Test
  void keepsLastResultIfTheCheckFails() {
    SimulatedFiles files = new SimulatedFiles();
    files.usableBytes(RESERVE_BYTES - 1);
    FreeSpace space = new FreeSpace(files, Path.of("/data"), RESERVE_BYTES);
    assertThat(space.check()).isTrue();
    files.powerOff();
    assertThat(space.check()).isTrue();
  }

  /** Writes one line when writes are refused, and one when they are accepted again. */
  @Test
  void logsLowSpaceOnce() {
    Logger logger = (Logger) LoggerFactory.getLogger(FreeSpace.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    try {
      SimulatedFiles files = new SimulatedFiles();
      FreeSpace space = new FreeSpace(files, Path.of("/full"), RESERVE_BYTES);
      files.usableBytes(RESERVE_BYTES - 1);
      for (int i = 0; i < 100; i++) {
        space.check();
      }
      files.usableBytes(RESERVE_BYTES);
      space.check();
    } finally {
      logger.detachAppender(lines);
    }
    assertThat(lines.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .filteredOn(line -> line.startsWith("Disk"))
        .satisfiesExactly(
            line -> assertThat(line).contains("nearly full", "/full", "Refusing writes since 2"),
            line -> assertThat(line).contains("accepting writes"));
  }

  /** Needs the permission to mount a file system. */
  @Test
  void recoversOnAFullFileSystem() throws Exception {
    try (TmpfsMount small = TmpfsMount.of(parent, 24)) {
      fillAndRecover(small.directory().resolve("data"), small.directory().resolve("ballast"));
    }
  }

  private static void fillAndRecover(Path directory, Path ballast) throws Exception {
    NioFileLayer files = new NioFileLayer();
    SteppedDriver driver = new SteppedDriver();
    try (NodeIdentity identity = NodeIdentity.open(files, directory, 1)) {
      NodeLogConfig config =
          new NodeLogConfig(identity, 1 << 20, 1 << 20, 0, 0, 1 << 30, RESERVE_BYTES);
      SnapshotStore snapshots = SnapshotStore.open(files, directory, RESERVE_BYTES);
      try (NodeLog log = NodeLog.open(files, directory, config, driver, NoSpaceTest::unexpected)) {
        GroupLog group = log.create(NodeLogTest.created(1, 1));
        while (!log.isLowOnSpace()) {
          group.append(group.lastIndex() + 1, NodeLogTest.entries(1, 1, 1, 100_000));
          group.stage(new HardState(1, 1, group.lastIndex()));
          submit(log, driver, group);
        }
        assertThat(group.lastIndex()).as("entries written before space was low").isGreaterThan(100);
        assertThatThrownBy(() -> snapshots.write(1, "uid", Workload.snapshot(5, 1)))
            .isInstanceOf(NoSpaceException.class);
        Files.write(ballast, new byte[(int) (files.usableBytes(directory) - (2 << 20))]);
        for (int term = 2; term < 100; term++) {
          group.stage(new HardState(term, 1, group.lastIndex()));
          submit(log, driver, group);
        }
        long last = group.lastIndex();
        group.compact(last + 1, Workload.snapshot(last, 1));
        submit(log, driver, group);
        assertThat(log.metrics().segments()).isLessThanOrEqualTo(2);
        assertThat(log.checkSpace()).as("still low after the compaction").isFalse();
        group.append(last + 1, NodeLogTest.entries(99, 1, 1, 1000));
        submit(log, driver, group);
      }
      try (NodeLog log =
          NodeLog.open(files, directory, config, new SteppedDriver(), NoSpaceTest::unexpected)) {
        GroupLog group = log.recovered().groups().get(0).log();
        assertThat(group.hardState().term()).isEqualTo(99);
        assertThat(group.lastIndex()).isEqualTo(group.firstIndex());
      }
    }
  }

  private static void submit(NodeLog log, SteppedDriver driver, GroupLog group) {
    log.submit(new Batch(Runnable::run).add(group));
    driver.drain();
  }

  private static void unexpected(Throwable e) {
    throw new AssertionError(e);
  }
}
