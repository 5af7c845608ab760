package io.multiraft.node.group.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.OnDiskStateMachine;
import io.multiraft.node.StateMachine;
import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.log.file.FileLayer;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.log.snapshot.StateDirectory;
import io.multiraft.node.raft.ClusterConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskStateTest {
  private static final ClusterConfig CONFIG = ClusterConfig.initial(List.of());

  private SimulatedFiles files = new SimulatedFiles();
  private SnapshotStore store;
  private Numbers machine;
  private DiskState state;

  DiskStateTest() throws IOException {
    files.createDirectories(Path.of("/data"));
    start();
  }

  /** Starts the node again, with what is on the disk. */
  private void start() throws IOException {
    store = SnapshotStore.open(files, Path.of("/data"), 0);
    next();
  }

  private void next() {
    machine = new Numbers(files);
    state = new DiskState(machine, store.stateDirectory(7));
  }

  private void apply(long index) {
    List<CommittedEntry> batch = List.of(new CommittedEntry(index, 1, new byte[0]));
    machine.apply(batch);
    state.applied(batch);
  }

  private void restore(long index) throws IOException {
    state.restore(new AppliedPosition(index, 1, CONFIG), new Saved());
  }

  @Test
  void continuesAfterLastEntryThatIsNoCommand() throws IOException {
    assertThat(state.open(false)).isZero();
    apply(1);
    apply(2);
    state.sync(5);
    files = files.afterPowerCut(new SplittableRandom(1));
    start();
    assertThat(state.open(false)).isEqualTo(5);
    assertThat(machine.numbers).containsExactly(1L, 2L);
  }

  @Test
  void noticesLossOfSyncedCommands() throws IOException {
    state.open(false);
    apply(1);
    state.sync(1);
    files = files.afterKill();
    files.setBytes(store.stateDirectory(7).data().resolve(Numbers.FILE), new byte[0]);
    start();
    assertThatThrownBy(() -> state.open(true))
        .hasMessageContaining("ends at index 0, but was synced up to 1");
  }

  /** The group was removed before (found by simulation, seed 2390). */
  @Test
  void deletesNothingOfStateMachineThatWasNeverOpened() throws IOException {
    store.delete(7);
    assertThat(files.filesIn(Path.of("/data"))).containsExactly(Path.of("/data/snapshots"));
  }

  @Test
  void opensNextStateMachineAfterPreviousIsClosed() throws IOException {
    List<String> done = new ArrayList<>();
    DiskState first = state;
    first.afterPredecessor(Runnable::run).execute(() -> done.add("first"));
    first.open(false);
    next();
    state.afterPredecessor(Runnable::run).execute(() -> done.add("second"));
    assertThat(done).containsExactly("first");
    first.close();
    assertThat(done).containsExactly("first", "second");
  }

  /** Every state that a crash leaves is one that there was, and not older than the last sync. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void losesNothingSyncedWhenPowerIsLost(long seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    long last = state.open(false);
    long synced = 0;
    long restored = 0;
    int cuts = 0;
    for (int step = 0; step < 2_000; step++) {
      boolean restores = random.nextInt(20) == 0;
      long attempted = last + 1;
      if (random.nextInt(10) == 0) {
        files.cutAt(1 + random.nextInt(8), random.nextBoolean());
      }
      try {
        if (restores) {
          next();
          restore(attempted);
          restored = attempted;
          synced = attempted;
        } else if (random.nextInt(3) == 0) {
          state.sync(last);
          synced = last;
          continue;
        } else {
          apply(attempted);
        }
        last = attempted;
      } catch (IOException | UncheckedIOException e) {
        assertThat(files.isOff()).isTrue();
        cuts++;
        files = files.afterPowerCut(random);
        start();
        last = state.open(false);
        boolean isVoid = last == 0 && restores; // the snapshot is there to begin again
        assertThat(last).isLessThanOrEqualTo(attempted);
        assertThat(isVoid || last >= synced).as("%s of %s", last, synced).isTrue();
        List<Long> expected = new ArrayList<>();
        long first = isVoid ? 1 : last == attempted && restores ? attempted : Math.max(restored, 1);
        for (long number = first; number <= last; number++) {
          expected.add(number);
        }
        assertThat(machine.numbers).isEqualTo(expected);
        restored = isVoid ? 0 : first == attempted && restores ? attempted : restored;
        synced = isVoid ? 0 : synced;
      }
    }
    assertThat(cuts).isGreaterThan(50);
  }

  /** Restores a state that consists of the number of its index. */
  private static final class Saved implements StateSource {
    @Override
    public AppliedPosition beginning() {
      return AppliedPosition.beginning(CONFIG);
    }

    @Override
    public Optional<AppliedPosition> newest() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void restore(AppliedPosition point, StateMachine machine) throws IOException {
      ((Numbers) machine).add(point.index());
    }

    @Override
    public Optional<AppliedPosition> resumeAt(long index) {
      throw new UnsupportedOperationException();
    }

    @Override
    public StateDirectory directory() {
      throw new UnsupportedOperationException();
    }
  }

  /** Writes the index of each entry behind the ones before. */
  private static final class Numbers implements OnDiskStateMachine {
    static final String FILE = "numbers";

    private final FileLayer files;
    private final List<Long> numbers = new ArrayList<>();
    private FileLayer.OpenFile file;
    private Path directory;

    Numbers(FileLayer files) {
      this.files = files;
    }

    @Override
    public long open(Path stateDirectory) throws IOException {
      directory = stateDirectory;
      Path path = directory.resolve(FILE);
      if (!files.list(directory).contains(FILE)) {
        file = files.create(path);
        return 0;
      }
      file = files.openForWrite(path);
      ByteBuffer in = ByteBuffer.allocate((int) file.size());
      file.read(in, 0);
      in.flip();
      while (in.remaining() >= 8) {
        long number = in.getLong();
        if (number == 0 || (!numbers.isEmpty() && number != last() + 1)) {
          break; // was not written any more
        }
        numbers.add(number);
      }
      return last();
    }

    private long last() {
      return numbers.isEmpty() ? 0 : numbers.get(numbers.size() - 1);
    }

    void add(long number) throws IOException {
      file.write(ByteBuffer.allocate(8).putLong(number).flip(), 8L * numbers.size());
      numbers.add(number);
    }

    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      try {
        for (CommittedEntry entry : batch) {
          add(entry.index());
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return batch.stream().map(CommittedEntry::payload).toList();
    }

    @Override
    public void sync() throws IOException {
      file.sync();
      files.syncDirectory(directory);
    }

    @Override
    public Snapshot snapshot() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}
