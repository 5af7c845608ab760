package io.multiraft.node.log.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.NodeLog;
import io.multiraft.node.log.NodeLogConfig;
import io.multiraft.node.raft.Boot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The identity on real files. */
class NodeIdentityTest {
  private static final FileLayer FILES = new NioFileLayer();

  @TempDir Path parent;

  @Test
  void keepsIncarnationAndIncrementsBootNumber() throws Exception {
    Path directory = parent.resolve("a").resolve("b");
    UUID incarnation;
    try (NodeIdentity first = NodeIdentity.open(FILES, directory, 4)) {
      incarnation = first.incarnation();
      assertThat(first.bootNumber()).isEqualTo(1);
    }
    for (long boot = 2; boot < 5; boot++) {
      try (NodeIdentity next = NodeIdentity.open(FILES, directory, 4)) {
        assertThat(next.nodeId()).isEqualTo(4);
        assertThat(next.incarnation()).isEqualTo(incarnation);
        assertThat(next.bootNumber()).isEqualTo(boot);
      }
    }
  }

  @Test
  void deletesLeftoversBeforeItWritesToAFullDisk() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    Path directory = Path.of("/data");
    NodeIdentity.open(files, directory, 4).close();
    for (String name : List.of("wal/spare-1.tmp", "snapshots/a.part", "snapshots/b.snap")) {
      files.createDirectories(directory.resolve(name).getParent());
      files.create(directory.resolve(name)).close();
    }
    files.fill();

    assertThatThrownBy(() -> NodeIdentity.open(files, directory, 4))
        .isInstanceOf(IOException.class);

    assertThat(files.list(directory.resolve("wal"))).isEmpty();
    assertThat(files.list(directory.resolve("snapshots"))).containsExactly("b.snap");
  }

  @Test
  void refusesDirectoryOfAnotherNode() throws Exception {
    NodeIdentity.open(FILES, parent, 4).close();
    assertThatThrownBy(() -> NodeIdentity.open(FILES, parent, 5))
        .isInstanceOf(NodeIdentityException.class)
        .hasMessageContaining("belongs to node 4")
        .hasMessageContaining("id 5");
    NodeIdentity.open(FILES, parent, 4).close();
  }

  @Test
  void refusesDirectoryInUse() throws Exception {
    try (NodeIdentity first = NodeIdentity.open(FILES, parent, 4)) {
      assertThat(first.bootNumber()).isEqualTo(1);
      assertThatThrownBy(() -> NodeIdentity.open(FILES, parent, 4))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("this process already uses");
    }
  }

  @Test
  void refusesLogWithoutIdentity() throws Exception {
    try (NodeIdentity identity = NodeIdentity.open(FILES, parent, 4)) {
      NodeLog.open(FILES, parent, NodeLogConfig.of(identity), e -> {}).close();
    }
    Files.delete(parent.resolve(NodeIdentity.FILE_NAME));
    assertThatThrownBy(() -> NodeIdentity.open(FILES, parent, 4))
        .isInstanceOf(NodeIdentityException.class)
        .hasMessageContaining("1 log segments");
  }

  @ParameterizedTest
  @ValueSource(strings = {"state", "snapshots"})
  void refusesANewDirectoryWithFilesThatItWouldDelete(String name) throws Exception {
    Files.createDirectories(parent.resolve(name).resolve("20270104"));
    assertThatThrownBy(() -> NodeIdentity.open(FILES, parent, 4))
        .isInstanceOf(NodeIdentityException.class)
        .hasMessageContaining(name + " is not empty");
  }

  @Test
  void refusesToStartWithoutItsLog() throws Exception {
    try (NodeIdentity identity = NodeIdentity.open(FILES, parent, 4)) {
      NodeLog.open(FILES, parent, NodeLogConfig.of(identity), e -> {}).close();
    }
    Files.delete(parent.resolve("wal").resolve(SegmentName.of(1)));
    try (NodeIdentity identity = NodeIdentity.open(FILES, parent, 4)) {
      assertThatThrownBy(() -> NodeLog.open(FILES, parent, NodeLogConfig.of(identity), e -> {}))
          .isInstanceOf(LogDamagedException.class)
          .hasMessageContaining("all segments are missing")
          .hasMessageContaining("empty directory");
    }
  }

  @Test
  void detectsAnyFlippedBit() throws Exception {
    NodeIdentity.open(FILES, parent, 4).close();
    Path file = parent.resolve(NodeIdentity.FILE_NAME);
    byte[] good = Files.readAllBytes(file);
    for (int i = 0; i < good.length; i++) {
      byte[] bad = good.clone();
      bad[i] ^= 0x10;
      Files.write(file, bad);
      assertThatThrownBy(() -> NodeIdentity.open(FILES, parent, 4))
          .hasMessageContaining("empty directory")
          .isInstanceOfSatisfying(
              LogDamagedException.class, e -> assertThat(e.file()).isEqualTo(file));
    }
    Files.write(file, java.util.Arrays.copyOf(good, 20));
    assertThatThrownBy(() -> NodeIdentity.open(FILES, parent, 4))
        .isInstanceOf(LogDamagedException.class)
        .hasMessageContaining("empty directory");
  }

  @Test
  void refusesSegmentsOfAnotherNode() throws Exception {
    Path other = parent.resolve("other");
    try (NodeIdentity identity = NodeIdentity.open(FILES, other, 4)) {
      NodeLog.open(FILES, other, NodeLogConfig.of(identity), e -> {}).close();
    }
    Path mine = parent.resolve("mine");
    try (NodeIdentity identity = NodeIdentity.open(FILES, mine, 4)) {
      Files.createDirectory(mine.resolve("wal"));
      String segment = SegmentName.of(1);
      Files.copy(other.resolve("wal").resolve(segment), mine.resolve("wal").resolve(segment));
      assertThatThrownBy(() -> NodeLog.open(FILES, mine, NodeLogConfig.of(identity), e -> {}))
          .isInstanceOf(LogDamagedException.class)
          .hasMessageContaining("written by node 4");
    }
  }

  @Test
  void remembersLatestBoots() throws Exception {
    List<Boot> before = List.of();
    int boots = Boot.MAX_REMEMBERED + 3;
    for (int number = 1; number <= boots; number++) {
      try (NodeIdentity identity = NodeIdentity.open(FILES, parent, 4)) {
        assertThat(identity.boots()).isEqualTo(before);
        identity.recordLog(FILES, parent, 10L * number);
        Boot latest = identity.boots().get(0);
        assertThat(latest.number()).isEqualTo(number);
        assertThat(latest.logOffset()).isEqualTo(10L * number);
        int kept = Math.min(before.size(), Boot.MAX_REMEMBERED - 1);
        assertThat(identity.boots().subList(1, kept + 1)).isEqualTo(before.subList(0, kept));
        before = identity.boots();
      }
    }
    assertThat(before).hasSize(Boot.MAX_REMEMBERED);
    assertThat(before.stream().mapToLong(Boot::nonce).distinct()).hasSize(Boot.MAX_REMEMBERED);
  }

  @Test
  void omitsBootsWithoutLog() throws Exception {
    NodeIdentity.open(FILES, parent, 4).close();
    try (NodeIdentity identity = NodeIdentity.open(FILES, parent, 4)) {
      identity.recordLog(FILES, parent, 72);
      assertThat(identity.boots()).extracting(Boot::number).containsExactly(2L);
    }
  }

  @Test
  void readsFormat1() throws Exception {
    UUID incarnation = UUID.randomUUID();
    ByteBuffer out =
        ByteBuffer.allocate(NodeIdentity.FORMAT_1_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    out.put("MRAFTNID".getBytes(StandardCharsets.US_ASCII)).putInt(1).putInt(4);
    out.putLong(incarnation.getMostSignificantBits());
    out.putLong(incarnation.getLeastSignificantBits());
    out.putLong(6).putInt(1);
    CRC32C crc = new CRC32C();
    crc.update(out.array(), 0, out.position());
    out.putInt((int) crc.getValue());
    Files.write(parent.resolve(NodeIdentity.FILE_NAME), out.array());
    try (NodeIdentity identity = NodeIdentity.open(FILES, parent, 4)) {
      assertThat(identity.incarnation()).isEqualTo(incarnation);
      assertThat(identity.bootNumber()).isEqualTo(7);
      assertThat(identity.hasLog()).isTrue();
      assertThat(identity.boots()).isEmpty();
    }
  }
}
