package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.file.LogDamagedException;
import io.multiraft.node.log.file.NodeIdentity;
import io.multiraft.node.log.record.EntryCodec;
import io.multiraft.node.log.record.LifecycleRecord;
import io.multiraft.node.log.segment.BlockHeader;
import io.multiraft.node.log.segment.BlockReader;
import io.multiraft.node.log.segment.BlockRecords;
import io.multiraft.node.log.segment.Segment;
import io.multiraft.node.log.segment.SegmentHeader;
import io.multiraft.node.raft.core.HardState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Recovery finds the affected groups even if only one group index or purged record is left. */
class GroupIndexRecoveryTest {
  private static final Path DIRECTORY = Path.of("/data");
  private static final Path LOG = DIRECTORY.resolve("wal");

  private SteppedDriver driver;

  /** Otherwise the purged segments would seem to be lost. */
  @Test
  void startsWithDamagedPurgedRecord() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    try (NodeLog log = open(files, 4096, 4 * 4096)) {
      GroupLog busy = log.create(NodeLogTest.created(1, 1));
      for (int i = 1; i <= 100; i++) {
        writeAndCompact(log, busy, i);
      }
      for (int i = 101; i <= 300 && !isAlmostFull(files); i++) {
        writeAndCompact(log, busy, i);
      }
    }
    List<String> refused = new ArrayList<>();
    for (String name : files.list(LOG)) {
      Path file = LOG.resolve(name);
      for (Block block : blocks(files, file)) {
        SimulatedFiles copy = files.copyAsDurable();
        copy.bytes(file)[block.position + BlockHeader.BYTES] ^= 1;
        try (NodeLog log = open(copy, 4096, 4 * 4096)) {
          assertThat(log.recovered().removedGroups().contains(1)).isFalse();
        } catch (LogDamagedException e) {
          if (e.getMessage().contains("missing")) {
            refused.add(name + " " + block + ": " + e.getMessage());
          }
        }
      }
    }
    assertThat(refused).isEmpty();
  }

  /** Whether there is one segment, which is almost full. */
  private static boolean isAlmostFull(SimulatedFiles files) throws IOException {
    List<String> names = files.list(LOG);
    return names.size() == 1 && files.bytes(LOG.resolve(names.get(0))).length >= 3_500;
  }

  /**
   * The power fails in recovery, after the new segment is renamed and before the old one is
   * truncated.
   */
  @Test
  void ignoresGroupIndexBeyondTheNextBase() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    long seg = 64 << 10;
    try (NodeLog log = open(files, seg, 1 << 20)) {
      for (int id = 1; id <= 3; id++) {
        GroupLog group = log.create(NodeLogTest.created(id, 1));
        group.append(1, NodeLogTest.entries(1, 1, 1));
        submit(log, group);
      }
      GroupLog one = log.create(NodeLogTest.created(4, 1));
      submit(log, one);
      one.append(1, NodeLogTest.entries(1, 1, 1, 10_000)); // a group index follows in the same sync
      submit(log, one);
      one.append(2, NodeLogTest.entries(1, 1, 1, 10_000));
      submit(log, one);
      files.powerOff();
    }
    files = files.copyAsDurable();
    Path first = LOG.resolve(files.list(LOG).get(0));
    List<Block> blocks = blocks(files, first);
    Block torn = blocks.get(blocks.size() - 2);
    files.bytes(first)[torn.position + 5000] ^= 1; // one sector is lost
    int length = files.bytes(first).length;
    SimulatedFiles cut = null;
    for (int operation = 1; cut == null; operation++) {
      SimulatedFiles copy = files.copyAsDurable();
      copy.cutAt(operation, false);
      try {
        open(copy, seg, 1 << 20);
        throw new AssertionError("recovery finished without such a state");
      } catch (SimulatedFiles.PowerCut e) {
        SimulatedFiles after = copy.copyAsDurable();
        if (after.filesIn(LOG).size() == 2
            && after.filesIn(LOG).get(1).toString().endsWith(".seg")
            && after.bytes(first).length == length) {
          cut = after;
        }
      }
    }
    files = cut;
    try (NodeLog log = open(files, seg, 1 << 20)) {
      assertThat(log.recovered().failedGroups()).isEmpty();
      GroupLog three = log.recovered().groups().get(2).log();
      three.stage(new HardState(7, 1, 0)); // a vote
      submit(log, three);
      GroupLog two = log.recovered().groups().get(1).log();
      for (int i = 2; i <= 30; i++) {
        two.append(i, NodeLogTest.entries(1, i, 1, 1000));
        submit(log, two);
      }
    }
    Path second = LOG.resolve(files.list(LOG).get(1));
    Block vote =
        blocks(files, second).stream().filter(b -> b.types.equals("[2]")).findFirst().orElseThrow();
    files.bytes(second)[vote.position + BlockHeader.BYTES + 12] ^= 1;
    try (NodeLog log = open(files, seg, 1 << 20)) {
      assertThat(log.recovered().failedGroups()).containsKey(3);
    }
  }

  /** The group index for the first segment is in the part that recovery copies. */
  @Test
  void findsGroupIndexInCopiedBlocks() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    try (NodeLog log = open(files, 4096, 1 << 20)) {
      GroupLog one = log.create(NodeLogTest.created(1, 1));
      while (files.list(LOG).size() < 2) {
        one.append(one.lastIndex() + 1, NodeLogTest.entries(1, 1, 1, 500));
        submit(log, one);
      }
      files.powerOff();
    }
    files = files.copyAsDurable();
    files.bytes(LOG.resolve(files.list(LOG).get(0)))[20] ^= 1;
    try (NodeLog log = open(files, 4096, 1 << 20)) {
      assertThat(log.recovered().failedGroups()).containsOnlyKeys(1);
    }
  }

  /** Truncated entries are not needed, whatever their index. */
  @Test
  void purgesSegmentsWithTruncatedEntries() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    try (NodeLog log = open(files, 4096, 4 * 4096)) {
      GroupLog idle = log.create(NodeLogTest.created(2, 1));
      idle.append(1, NodeLogTest.entries(1, 0, 10));
      submit(log, idle);
      idle.append(6, NodeLogTest.entries(2, 0, 1)); // another leader truncates 7 to 10
      idle.stage(new HardState(2, 1, 6));
      submit(log, idle);
      idle.compact(7, Workload.snapshot(6, 2));
      submit(log, idle);
      log.onPinnedSegment(
          held -> {
            assertThat(held.groupId()).isEqualTo(2);
            Workload.rewriteTail(idle);
          });
      GroupLog busy = log.create(NodeLogTest.created(1, 1));
      for (int i = 1; i <= 200; i++) {
        writeAndCompact(log, busy, i);
        if (idle.hasStaged()) {
          submit(log, idle);
        }
      }
      assertThat(files.list(LOG)).hasSizeLessThan(8);
    }
  }

  /**
   * A start at which only the log itself writes leaves two segments without a group index. The one
   * that the next start writes must name the groups of both.
   */
  @Test
  void indexesAllUnindexedSegments() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    try (NodeLog log = open(files, 4096, 1 << 20)) {
      submit(log, log.create(NodeLogTest.created(5, 1)));
      GroupLog idle = log.create(NodeLogTest.created(2, 1));
      submit(log, idle);
      GroupLog gone = log.create(NodeLogTest.created(3, 1));
      while (files.list(LOG).size() < 2) {
        gone.append(gone.lastIndex() + 1, NodeLogTest.entries(1, 1, 1, 500));
        submit(log, gone);
      }
      GroupLog held = log.create(NodeLogTest.created(4, 1));
      held.append(1, NodeLogTest.entries(1, 1, 1, 700));
      submit(log, held);
      log.submit(new Batch(Runnable::run).add(new LifecycleRecord.GroupRemoved(3, "uid-3")));
      driver.step(); // the power fails before the log reacts
      files.powerOff();
    }
    files = files.copyAsDurable();
    Path newest = LOG.resolve(files.list(LOG).get(files.list(LOG).size() - 1));
    for (Block block : blocks(files, newest)) {
      if (block.types.contains("34")) {
        files.bytes(newest)[block.position + BlockHeader.BYTES] ^= 1; // lost
      }
    }
    for (int start = 1; start <= 2; start++) {
      try (NodeLog log = open(files, 4096, 1 << 20)) {
        assertThat(log.recovered().failedGroups()).isEmpty();
        driver.drain();
      }
    }
    try (NodeLog log = open(files, 4096, 1 << 20)) {
      GroupLog held = log.recovered().groups().get(1).log();
      for (int i = 0; i < 12; i++) {
        held.append(held.lastIndex() + 1, NodeLogTest.entries(1, 1, 1, 700));
        submit(log, held);
      }
    }
    SimulatedFiles damaged = files.copyAsDurable();
    Path started = LOG.resolve(files.list(LOG).get(1));
    for (Block block : blocks(files, started)) {
      if (block.position > SegmentHeader.BYTES && !block.types.equals("[36]")) {
        damaged.bytes(started)[block.position + 40] ^= 1; // the group states of 2 and 5
      }
    }
    damaged.bytes(LOG.resolve(files.list(LOG).get(2)))[72 + 40] ^=
        1; // the group index that names them
    try (NodeLog log = open(damaged, 4096, 1 << 20)) {
      assertThat(log.recovered().failedGroups()).containsKeys(2, 5);
    } catch (LogDamagedException e) {
      assertThat(e).hasMessageContaining("nothing here can be trusted"); // also correct
    }
  }

  private record Block(int position, String types) {}

  private static List<Block> blocks(SimulatedFiles files, Path file) throws IOException {
    Segment segment =
        new Segment(file, SegmentHeader.decode(EntryCodec.littleEndian(files.bytes(file))));
    List<Block> blocks = new ArrayList<>();
    try (BlockReader reader = new BlockReader(files, segment)) {
      long at = segment.header().baseOffset();
      for (BlockHeader block = reader.header(at); block != null; block = reader.header(at)) {
        List<Integer> types = new ArrayList<>();
        BlockRecords.forEach(
            reader,
            block,
            (type, in, length, offset) -> {
              if (type != 0) types.add((int) type);
            });
        blocks.add(new Block((int) segment.filePosition(at), types.toString()));
        at = block.endOffset();
      }
    }
    return blocks;
  }

  private void writeAndCompact(NodeLog log, GroupLog group, int index) {
    group.append(index, NodeLogTest.entries(1, index, 1, 1000));
    group.stage(new HardState(1, 1, index));
    if (index > 2) {
      group.compact(index - 1, Workload.snapshot(index - 1, 1));
    }
    submit(log, group);
  }

  private void submit(NodeLog log, GroupLog group) {
    log.submit(new Batch(Runnable::run).add(group));
    driver.drain();
  }

  private NodeLog open(SimulatedFiles files, long segmentBytes, long maxLogBytes)
      throws IOException {
    NodeIdentity identity = NodeIdentity.open(files, DIRECTORY, 1);
    identity.close();
    driver = new SteppedDriver();
    return NodeLog.open(
        files,
        DIRECTORY,
        new NodeLogConfig(identity, segmentBytes, 1 << 20, 100, 100, maxLogBytes, 0),
        driver,
        e -> {});
  }
}
