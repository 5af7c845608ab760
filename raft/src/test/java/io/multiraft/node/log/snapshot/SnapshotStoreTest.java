package io.multiraft.node.log.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.Workload;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.log.file.NoSpaceException;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot is complete or does not exist. */
class SnapshotStoreTest {
  private static final Path DATA = Path.of("/data");
  private static final Path DIRECTORY = DATA.resolve(SnapshotStore.DIRECTORY_NAME);
  private static final long RESERVE_BYTES = 1000;

  @Test
  void readsStatesOfAnySize() throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    for (int bytes : new int[] {0, 1, 65_535, 65_536, 65_537, 300_000}) {
      SnapshotStore store = open(new SimulatedFiles());
      byte[] state = state(bytes, random);
      SnapshotMeta meta = Workload.snapshot(10, 2);
      write(store, 1, meta, state);
      StoredSnapshot stored = store.newest(1).orElseThrow();
      assertThat(stored.meta()).isEqualTo(meta);
      assertThat(read(stored)).isEqualTo(state);
    }
  }

  @Test
  void keepsAStateThatIsWrittenInSmallPieces() throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    SnapshotStore store = open(new SimulatedFiles());
    byte[] state = state(200_000, random);
    try (SnapshotWriter writer = store.write(1, "uid", Workload.snapshot(10, 2))) {
      for (int at = 0; at < state.length; ) {
        int bytes = Math.min(random.nextInt(100), state.length - at);
        writer.write(state, at, bytes);
        at += bytes;
      }
      assertThat(read(writer.commit())).isEqualTo(state);
    }
  }

  @Test
  void syncsLargeSnapshotInPartsAndNeverKeepsItAfterAFailure() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    SnapshotStore store = open(files);
    byte[] half = new byte[SnapshotStore.MAX_UNSYNCED_BYTES / 2 + 100_000];
    try (SnapshotWriter writer = store.write(1, "uid", Workload.snapshot(10, 2))) {
      files.failSyncs("the disk is broken");
      writer.write(half);
      assertThatThrownBy(() -> writer.write(half)).hasMessage("the disk is broken");

      files.failSyncs(null);
      assertThatThrownBy(writer::commit).isInstanceOf(IOException.class);
    }
    assertThat(files.list(DIRECTORY)).isEmpty();
  }

  @Test
  void neverKeepsASnapshotWhoseWriterHasSwallowedAFailure() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    SnapshotStore store = SnapshotStore.open(files, DIRECTORY.getParent(), 1 << 20);
    try (SnapshotWriter writer = store.write(1, "uid", Workload.snapshot(10, 2))) {
      PrintStream out = new PrintStream(writer, false, UTF_8);
      files.usableBytes(0);
      out.writeBytes(new byte[2 << 20]);
      files.usableBytes(1L << 30);
      out.writeBytes(new byte[100]);
      assertThatThrownBy(writer::commit).hasMessageContaining("not enough disk space");
    }
    assertThat(files.list(DIRECTORY)).isEmpty();
  }

  @Test
  void keepsNewestTwoSnapshots() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    SnapshotStore store = open(files);
    for (int index = 1; index <= 5; index++) {
      write(store, 1, Workload.snapshot(index, 1), new byte[index]);
      write(store, 2, Workload.snapshot(index, 1), new byte[index]);
    }
    for (SnapshotStore each : List.of(store, open(files))) {
      assertThat(each.all(1)).extracting(StoredSnapshot::index).containsExactly(5L, 4L);
      assertThat(files.list(DIRECTORY)).hasSize(4);
    }
    store.delete(2);
    assertThat(store.newest(2)).isEmpty();
    assertThat(open(files).newest(2)).isEmpty();
    store.retain(List.of(7));
    assertThat(files.list(DIRECTORY)).isEmpty();
  }

  @Test
  void deletesOnlyTheStatesOfGroups(@TempDir Path data) throws Exception {
    Path other = Files.createDirectories(data.resolve("state/notes"));
    Path removed = Files.createDirectories(data.resolve("state/00000009"));

    SnapshotStore.open(new NioFileLayer(), data, 0).retain(List.of());

    assertThat(other).exists();
    assertThat(removed).doesNotExist();
  }

  @Test
  void forgetsOldSnapshotWhoseFileIsMissing(@TempDir Path data) throws Exception {
    SnapshotStore store = SnapshotStore.open(new NioFileLayer(), data, 0);
    for (int index = 1; index <= 3; index++) {
      write(store, 1, Workload.snapshot(index, 1), new byte[1]);
      Files.delete(store.newest(1).orElseThrow().path());
    }
    store.deleteBefore(1, 3);
    assertThat(store.all(1)).extracting(StoredSnapshot::index).containsExactly(3L);
    store.delete(1);
    assertThat(store.all(1)).isEmpty();
  }

  @Test
  void detectsAnyFlippedBit() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    SnapshotStore store = open(files);
    byte[] state = state(70_000, new SplittableRandom(2));
    write(store, 1, Workload.snapshot(10, 2), state);
    StoredSnapshot stored = store.newest(1).orElseThrow();
    int length = files.bytes(stored.path()).length;
    SplittableRandom random = new SplittableRandom(3);
    for (int i = 0; i < 250; i++) {
      int position = i < 130 ? i : i < 160 ? length - 1 - (i - 130) : random.nextInt(length);
      files.bytes(stored.path())[position] ^= (byte) (1 << random.nextInt(8));
      byte[] damaged = files.bytes(stored.path()).clone();
      assertThat(catchThrowable(() -> read(stored)))
          .as("position %d", position)
          .isInstanceOf(SnapshotDamagedException.class)
          .hasMessageContaining(stored.path().toString());
      files.setBytes(stored.path(), repaired(files, store, state, damaged));
    }
    byte[] good = files.bytes(stored.path());
    for (int cut = 0; cut < length; cut += 1 + random.nextInt(700)) {
      files.setBytes(stored.path(), Arrays.copyOf(good, cut));
      assertThat(catchThrowable(() -> read(stored))).isInstanceOf(SnapshotDamagedException.class);
    }
    files.setBytes(stored.path(), Arrays.copyOf(good, length + 1));
    assertThat(catchThrowable(() -> read(stored))).isInstanceOf(SnapshotDamagedException.class);
  }

  /** Writes the same state again, which must lead to the same bytes. */
  private static byte[] repaired(
      SimulatedFiles files, SnapshotStore store, byte[] state, byte[] damaged) throws IOException {
    write(store, 9, Workload.snapshot(10, 2), new byte[] {1});
    write(store, 1, Workload.snapshot(10, 2), state);
    byte[] good = files.bytes(store.newest(1).orElseThrow().path());
    assertThat(good).hasSameSizeAs(damaged).isNotEqualTo(damaged);
    return good;
  }

  @Test
  void resumesTransferAndVerifiesIt() throws Exception {
    SnapshotStore from = open(new SimulatedFiles());
    byte[] state = state(200_000, new SplittableRandom(4));
    SnapshotMeta meta = Workload.snapshot(10, 2);
    write(from, 1, meta, state);
    SimulatedFiles files = new SimulatedFiles();
    SnapshotStore to = open(files);
    try (StoredSnapshot.Raw raw = from.newest(1).orElseThrow().openRaw()) {
      PartialSnapshot partial = to.receive(1, "uid", 10, 2, raw.fileBytes());
      assertThatThrownBy(() -> to.receive(1, "uid", 10, 2, raw.fileBytes()))
          .isInstanceOf(IllegalStateException.class);
      ByteBuffer chunk = ByteBuffer.allocate(30_000);
      long offset = 0;
      while (offset < raw.fileBytes()) {
        raw.read(chunk.clear(), offset);
        assertThat(partial.append(partial.receivedBytes() + 1, chunk.flip())).as("a gap").isFalse();
        assertThat(partial.append(offset, chunk)).isTrue();
        assertThat(partial.append(offset, chunk)).as("a repetition").isTrue();
        offset += chunk.remaining() / 2 + 1; // the second half is sent again
        assertThat(partial.receivedBytes()).isGreaterThanOrEqualTo(offset);
      }
      assertThat(to.newest(1)).isEmpty();
      StoredSnapshot stored = partial.commit();
      assertThat(stored.meta()).isEqualTo(meta);
      assertThat(read(stored)).isEqualTo(state);
    }
    assertThat(files.list(DIRECTORY)).hasSize(1);
  }

  @Test
  void deletesDamagedOrUnexpectedTransfer() throws Exception {
    SnapshotStore from = open(new SimulatedFiles());
    write(from, 1, Workload.snapshot(10, 2), state(1000, new SplittableRandom(5)));
    StoredSnapshot good = from.newest(1).orElseThrow();
    ByteBuffer bytes = ByteBuffer.allocate(2000);
    try (StoredSnapshot.Raw raw = good.openRaw()) {
      raw.read(bytes, 0);
    }
    bytes.flip();
    SimulatedFiles files = new SimulatedFiles();
    SnapshotStore to = open(files);
    for (int kind = 0; kind < 4; kind++) {
      PartialSnapshot partial =
          to.receive(kind == 0 ? 2 : 1, kind == 1 ? "other" : "uid", kind == 2 ? 11 : 10, 2, 1000);
      ByteBuffer sent = ByteBuffer.wrap(Arrays.copyOf(bytes.array(), bytes.remaining()));
      if (kind == 3) {
        sent.array()[500] ^= 1;
      }
      partial.append(0, sent);
      assertThatThrownBy(partial::commit)
          .isExactlyInstanceOf(kind == 1 ? IOException.class : SnapshotDamagedException.class)
          .hasMessageContaining(kind == 1 ? "has uid uid, but this member has other" : "damaged");
      assertThat(files.list(DIRECTORY)).isEmpty();
    }
  }

  @Test
  void deletesIncompleteSnapshots() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    SnapshotStore store = open(files);
    store.write(1, "uid", Workload.snapshot(1, 1)).close();
    assertThat(files.list(DIRECTORY)).isEmpty();
    store.write(1, "uid", Workload.snapshot(2, 1)).write(1);
    store.receive(2, "uid", 1, 1, 100).append(0, ByteBuffer.allocate(10));
    assertThat(files.list(DIRECTORY)).hasSize(2);
    assertThat(open(files).newest(1)).isEmpty();
    assertThat(files.list(DIRECTORY)).isEmpty();
  }

  @Test
  void receivesBackupAgainAfterFailedDeletion() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    SnapshotStore store = open(files);
    PartialSnapshot first = store.receiveBackup(1);
    files.failChanges(DIRECTORY, 1);
    assertThatThrownBy(first::abort).hasMessage("Input/output error");

    files.repair(DIRECTORY);
    store.receiveBackup(1).abort();
    assertThat(files.list(DIRECTORY)).isEmpty();
  }

  @Test
  void rejectsCommitAfterRemovalOfTheGroup() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    SnapshotStore store = open(files);
    try (SnapshotWriter writer = store.write(1, "uid", Workload.snapshot(1, 1))) {
      store.delete(1);
      assertThatThrownBy(writer::commit).isInstanceOf(IOException.class);
    }
    assertThat(files.list(DIRECTORY)).isEmpty();
    write(store, 1, Workload.snapshot(1, 1), new byte[5]);
    assertThat(store.newest(1)).isPresent();
  }

  @Test
  void leavesTheReservedSpaceFree() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    SnapshotStore store = open(files);
    files.usableBytes(RESERVE_BYTES + 500);
    assertThatThrownBy(() -> store.receive(1, "uid", 1, 1, 501))
        .isInstanceOf(NoSpaceException.class);
    try (SnapshotWriter writer = store.write(1, "uid", Workload.snapshot(1, 1))) {
      assertThatThrownBy(() -> writer.write(new byte[3 << 20]))
          .isInstanceOf(NoSpaceException.class);
    }
    assertThat(files.list(DIRECTORY)).isEmpty();
    files.usableBytes(RESERVE_BYTES - 1);
    assertThatThrownBy(() -> store.write(1, "uid", Workload.snapshot(1, 1)))
        .isInstanceOf(NoSpaceException.class);
  }

  @Test
  void cleansUpOnlyForASnapshotThatDoesNotFit() throws Exception {
    SimulatedFiles files = new SimulatedFiles();
    SnapshotStore store = open(files);
    files.usableBytes(RESERVE_BYTES + 500);
    store.onNoSpace(() -> files.usableBytes(RESERVE_BYTES + 600));

    store.receive(1, "uid", 1, 1, 500);
    assertThat(files.usableBytes(DIRECTORY)).isEqualTo(RESERVE_BYTES + 500);
    store.receive(2, "uid", 1, 1, 600);
    assertThat(files.list(DIRECTORY)).hasSize(2);
  }

  @Test
  void keepsOldOrNewSnapshotAfterAnyCut() throws Exception {
    SplittableRandom random = new SplittableRandom(6);
    byte[] state = state(3000, random);
    boolean finished = false;
    for (int cut = 1; !finished; cut++) {
      for (boolean afterEffect : new boolean[] {false, true}) {
        SimulatedFiles files = new SimulatedFiles();
        SnapshotStore store = open(files);
        write(store, 1, Workload.snapshot(1, 1), new byte[] {1});
        write(store, 1, Workload.snapshot(2, 1), new byte[] {2});
        files.cutAt(cut, afterEffect);
        boolean committed = false;
        try (SnapshotWriter writer = store.write(1, "uid", Workload.snapshot(3, 1))) {
          writer.write(state);
          writer.commit();
          committed = true;
        } catch (SimulatedFiles.PowerCut e) {
          assertThat(files.isOff()).isTrue();
        }
        finished = !files.isOff();
        SnapshotStore after = open(files.afterPowerCut(random));
        List<StoredSnapshot> found = after.all(1);
        assertThat(found).as("cut %d", cut).hasSize(2);
        assertThat(found.get(0).index()).isBetween(committed ? 3L : 2L, 3L);
        for (StoredSnapshot each : found) {
          assertThat(read(each))
              .as("cut %d, snapshot %d", cut, each.index())
              .isEqualTo(each.index() == 3 ? state : new byte[] {(byte) each.index()});
        }
      }
    }
  }

  /** The log may be compacted up to a snapshot that a start finds. */
  @Test
  void snapshotThatIsFoundAfterAKillSurvivesAPowerCut() throws Exception {
    SplittableRandom random = new SplittableRandom(7);
    boolean finished = false;
    for (int cut = 1; !finished; cut++) {
      SimulatedFiles files = new SimulatedFiles();
      SnapshotStore store = open(files);
      write(store, 1, Workload.snapshot(1, 1), new byte[] {1});
      files.cutAt(cut, false);
      finished =
          catchThrowable(() -> write(store, 1, Workload.snapshot(2, 1), new byte[1])) == null;
      SimulatedFiles restarted = files.afterKill();
      long found = open(restarted).newest(1).orElseThrow().index();

      for (int i = 0; i < 20; i++) {
        SnapshotStore after = open(restarted.afterPowerCut(random));
        assertThat(after.newest(1).orElseThrow().index()).as("cut %d", cut).isEqualTo(found);
      }
    }
  }

  private static SnapshotStore open(SimulatedFiles files) throws IOException {
    files.createDirectories(DATA);
    return SnapshotStore.open(files, DATA, RESERVE_BYTES);
  }

  private static byte[] state(int bytes, SplittableRandom random) {
    byte[] state = new byte[bytes];
    random.nextBytes(state);
    return state;
  }

  private static void write(SnapshotStore store, int groupId, SnapshotMeta meta, byte[] state)
      throws IOException {
    try (SnapshotWriter writer = store.write(groupId, "uid", meta)) {
      writer.write(state, 0, state.length / 3);
      writer.write(state, state.length / 3, state.length - state.length / 3);
      writer.commit();
    }
  }

  private static byte[] read(StoredSnapshot stored) throws IOException {
    try (SnapshotReader reader = stored.open()) {
      return reader.readAllBytes();
    }
  }
}
