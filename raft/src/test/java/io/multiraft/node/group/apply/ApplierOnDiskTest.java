package io.multiraft.node.group.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.DescribedState;
import io.multiraft.node.OnDiskStateMachine;
import io.multiraft.node.StateMachine;
import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.log.snapshot.StateDirectory;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Like {@link ApplierTest}, with a state machine whose state outlives it. */
class ApplierOnDiskTest {
  private static final ClusterConfig CONFIG = ClusterConfig.initial(List.of());

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private Queue<Runnable> lifecycleTasks = tasks;
  private final List<LogEntry> log = new ArrayList<>();
  private final List<String> events = new ArrayList<>();
  private final StateDirectory directory;
  private final StringBuilder stored = new StringBuilder();
  private long storedIndex;
  private boolean throwsAfterStoring;
  private Exception syncFailure;
  private boolean hasLoopEnded;
  private boolean hasSnapshot;
  private boolean hasDamagedSnapshot;
  private final Applier applier;

  ApplierOnDiskTest() throws IOException {
    SimulatedFiles files = new SimulatedFiles();
    files.createDirectories(Path.of("/data"));
    directory = SnapshotStore.open(files, Path.of("/data"), 0).stateDirectory(7);
    applier = applier();
  }

  private Applier applier() {
    return new Applier(
        "group 7",
        Machine::new,
        new Saved(),
        new ListLog(() -> log),
        new StateHasher(4),
        new WorkerPools(
            tasks::add,
            tasks::add,
            tasks::add,
            tasks::add,
            tasks::add,
            task -> lifecycleTasks.add(task),
            tasks::add,
            () -> tasks::add,
            System::nanoTime),
        action -> {
          if (!hasLoopEnded) {
            tasks.add(action);
          }
        },
        new Outcome());
  }

  private void commit(Applier to, String... letters) {
    for (String letter : letters) {
      log.add(LogEntry.of(1, EntryType.APP_LOG, letter.getBytes(UTF_8)));
    }
    to.committed(log.size());
    settle();
  }

  private void settle() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  /** What was stored is not applied again, and nobody learns its result. */
  @Test
  void continuesBehindWhatWasStoredWhenItThrew() {
    commit(applier, "a", "b");
    throwsAfterStoring = true;
    commit(applier, "c");
    commit(applier, "d");
    assertThat(stored).hasToString("abcd");
    assertThat(events)
        .containsExactly(
            "open 0",
            "restored 0",
            "applied 2",
            "restored 0",
            "close",
            "open 3",
            "restored 3",
            "applied 4");
  }

  @Test
  void skipsDamagedSnapshot() {
    commit(applier);
    hasDamagedSnapshot = true;

    applier.restore();
    commit(applier, "a", "b", "c");

    assertThat(stored).hasToString("abc");
    assertThat(events).endsWith("open 0", "restored 0", "applied 3");
  }

  @Test
  void restoresAgainIfFilesOfRestoredStateAreGone() {
    hasSnapshot = true;
    commit(applier, "a", "b");
    applier.stop();
    stored.setLength(0);

    commit(applier(), "c");

    assertThat(stored).hasToString("abc");
  }

  /** Without it, a state that has lost everything looks like one that was just restored. */
  @Test
  void recordsFirstCommandAfterRestore() throws IOException {
    hasSnapshot = true;
    commit(applier, "a", "b");
    commit(applier, "c");
    commit(applier, "d");
    assertThat(directory.position()).contains(new StateDirectory.Position(3, 3));
  }

  @Test
  void isBehindUntilItHasOpenedItsState() {
    applier.committed(0);
    assertThat(applier.isBehind()).isTrue();
    settle();
    assertThat(applier.isBehind()).isFalse();
  }

  /** It might throw, which would stop the member. */
  @Test
  void isNotAskedForItsStandingBeforeItIsOpen() {
    assertThat(applier.standing()).isEmpty();
    commit(applier, "a");
    assertThat(applier.standing()).containsEntry("stored", "a");
    hasDamagedSnapshot = true;
    applier.restore();
    assertThat(applier.standing()).isEmpty();
  }

  /** Starting or removing many groups would else hold up all others. */
  @Test
  void isOpenedAndClosedBySeparateThreads() {
    lifecycleTasks = new ArrayDeque<>();
    commit(applier, "a");
    assertThat(events).isEmpty();
    lifecycleTasks.remove().run();
    settle();

    applier.stop();
    settle();
    assertThat(events).endsWith("applied 1");
    lifecycleTasks.remove().run();
    assertThat(events).endsWith("close");
  }

  /** The next node in the process could not open its files. */
  @Test
  void isClosedIfItsTaskReturnsAfterNodeHasClosed() {
    commit(applier, "a");
    applier.sync(new Ignored());
    applier.stop();
    hasLoopEnded = true;
    settle();
    assertThat(events).endsWith("close");
    assertThat(applier.applyingNanos()).as("or it counts as stuck, not as stopped").isZero();
  }

  /** The next one could be told that all is well although data was lost. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stopsForGoodAfterFailedSync(boolean isChecked) {
    commit(applier, "a");
    IOException error = new IOException("Input/output error");
    syncFailure = isChecked ? error : new UncheckedIOException(error);
    applier.sync(new Ignored());
    settle();
    assertThat(events).endsWith("failed to sync", "close");
    commit(applier, "b");
    assertThat(stored).hasToString("a");
  }

  /** After a restart, a member may not know yet how much is committed. */
  @Test
  void waitsUntilStoredEntriesAreKnownToBeCommitted() {
    commit(applier, "a", "b", "c");
    applier.stop();
    settle();
    events.clear();
    Applier next = applier();
    next.readableFrom(1);
    next.committed(1);
    settle();
    assertThat(events).containsExactly("open 3");
    assertThatThrownBy(next::restoredMachine).hasMessageContaining("is being restored");
    next.committed(3);
    settle();
    assertThat(events).containsExactly("open 3", "restored 3");
    assertThat(next.restoredMachine()).isNotNull();
  }

  /** A leader may send its snapshot before its first append request. */
  @Test
  void refusesReadsDuringRestoreWhenLeaderReportsItsCommitIndex() {
    applier.readableFrom(0);
    commit(applier, "a");
    hasDamagedSnapshot = true;
    applier.restore();

    applier.readableFrom(2);

    assertThatThrownBy(applier::restoredMachine).hasMessageContaining("is being restored");
  }

  private final class Outcome implements Applier.Outcome {
    @Override
    public void applied(long index, List<CommittedEntry> commands, List<byte[]> results) {
      events.add("applied " + index);
    }

    @Override
    public void replaced(StateMachine machine) {}

    @Override
    public void restored(AppliedPosition now) {
      events.add("restored " + now.index());
    }

    @Override
    public void commitStateOnDisk(long index) {}

    @Override
    public void hashed(WindowHash window) {}

    @Override
    public void failed(String why, Throwable cause) {
      events.add(why.substring(0, "failed to sync".length()));
    }
  }

  private static final class Ignored implements SnapshotCallback {
    @Override
    public void onSnapshot(AppliedPosition point, StateMachine.Snapshot snapshot) {
      throw new AssertionError("no snapshot was requested");
    }

    @Override
    public void onSynced(AppliedPosition point) {}

    @Override
    public void onSnapshotFailed(String why) {}
  }

  private final class Saved implements StateSource {
    @Override
    public AppliedPosition beginning() {
      return AppliedPosition.beginning(CONFIG);
    }

    @Override
    public Optional<AppliedPosition> newest() {
      return Optional.of(
          hasSnapshot || hasDamagedSnapshot ? new AppliedPosition(2, 1, CONFIG) : beginning());
    }

    @Override
    public void restore(AppliedPosition point, StateMachine machine) throws IOException {
      if (hasSnapshot) {
        stored.append("ab");
        return;
      }
      assertThat(hasDamagedSnapshot).as("it is tried once").isTrue();
      hasDamagedSnapshot = false;
      throw new UnreadableSnapshotException(new IOException("damaged"));
    }

    @Override
    public Optional<AppliedPosition> resumeAt(long index) {
      return Optional.of(new AppliedPosition(index, 1, CONFIG))
          .filter(at -> !hasSnapshot || index >= 2);
    }

    @Override
    public StateDirectory directory() {
      return directory;
    }
  }

  private final class Machine implements OnDiskStateMachine, DescribedState {
    @Override
    public Map<String, Object> describe(long appliedIndex) {
      return standing();
    }

    @Override
    public Map<String, Object> standing() {
      return Map.of("stored", stored.toString());
    }

    @Override
    public long open(Path ignored) {
      events.add("open " + storedIndex);
      return storedIndex;
    }

    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      batch.forEach(entry -> stored.append(new String(entry.payload(), UTF_8)));
      storedIndex = batch.get(batch.size() - 1).index();
      if (throwsAfterStoring) {
        throwsAfterStoring = false;
        throw new IllegalStateException("asked to throw");
      }
      return batch.stream().map(CommittedEntry::payload).toList();
    }

    @Override
    public void sync() throws IOException {
      if (syncFailure instanceof IOException checked) {
        throw checked;
      } else if (syncFailure instanceof RuntimeException unchecked) {
        throw unchecked;
      }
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
    public void close() {
      events.add("close");
    }
  }
}
