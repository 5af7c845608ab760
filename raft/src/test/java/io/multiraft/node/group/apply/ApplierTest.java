package io.multiraft.node.group.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.RaftException;
import io.multiraft.node.StateMachine;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.log.snapshot.StateDirectory;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs tasks and callbacks of the applier one at a time, in the order that each test needs. */
class ApplierTest {
  private static final AppliedPosition BEGINNING =
      AppliedPosition.beginning(ClusterConfig.initial(List.of()));

  private final Queue<Runnable> poolTasks = new ArrayDeque<>();
  private final Queue<Runnable> loopTasks = new ArrayDeque<>();
  private final List<Machine> machines = new ArrayList<>();
  private final List<StateMachine> replacements = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private final List<String> results = new ArrayList<>();
  private final List<String> snapshots = new ArrayList<>();
  private final List<WindowHash> windows = new ArrayList<>();
  private int comparisonFormat = 1;
  private boolean quick;
  private boolean interrupts;
  private boolean cached = true;
  private boolean throwsWhenAsked;
  private long nanos;
  private long nanosBetweenLooks = 1;
  private long logFirstIndex = 1;
  private String failure;
  private int throwsLeft;
  private boolean throwsWhenClosed;
  private boolean makesNone;
  private AppliedPosition saved = BEGINNING;
  private String savedText = "";
  private boolean snapshotsAreDamaged;

  private final Applier applier =
      new Applier(
          "group 7",
          this::machine,
          new Saved(),
          new ListLog(
              () -> log.stream().map(ApplierTest::entry).toList(),
              () -> logFirstIndex,
              () -> cached),
          new StateHasher(4),
          new WorkerPools(
              poolTasks::add,
              poolTasks::add,
              poolTasks::add,
              poolTasks::add,
              poolTasks::add,
              poolTasks::add,
              poolTasks::add,
              () -> poolTasks::add,
              () -> nanos += nanosBetweenLooks),
          loopTasks::add,
          new Outcome());

  private static LogEntry entry(String text) {
    if (text.equals("rotten")) {
      LogEntry good = LogEntry.checked(EntryType.APP_LOG, text.getBytes(UTF_8));
      return new LogEntry(1, good.type(), 0, true, good.payloadCrc() ^ 1, good.payload());
    }
    return text.equals("conf")
        ? LogEntry.of(
            1,
            EntryType.CONF,
            io.multiraft.node.raft.ConfigCodec.encode(ClusterConfig.initial(List.of())))
        : LogEntry.of(1, EntryType.APP_LOG, text.getBytes(UTF_8));
  }

  private Machine machine() {
    if (makesNone) {
      throw new IllegalStateException("asked to make none");
    }
    machines.add(new Machine());
    return machines.get(machines.size() - 1);
  }

  private void settle() {
    while (!poolTasks.isEmpty() || !loopTasks.isEmpty()) {
      (poolTasks.isEmpty() ? loopTasks : poolTasks).remove().run();
    }
  }

  private String text() {
    return ((Machine) applier.machine()).text.toString();
  }

  @Test
  void restoresStateMachineAfterException() {
    log.addAll(List.of("a", "b", "conf", "c"));
    applier.committed(2);
    settle();
    throwsLeft = 1;
    applier.committed(4);
    settle();
    assertThat(machines).hasSize(2);
    assertThat(machines.get(0).closed).isTrue();
    assertThat(text()).isEqualTo("abc");
    assertThat(results).containsExactly("1=a", "2=ab", "restored 0", "1=a", "2=ab", "4=abc");
    assertThat(replacements).containsExactly(machines.get(1));
    assertThat(applier.applied().config().logIndex()).isEqualTo(3);
    assertThat(failure).isNull();
  }

  @Test
  void appliesQuickBatchesWithoutWorker() {
    quick = true;
    log.addAll(List.of("a", "b"));
    applier.committed(2);
    assertThat(poolTasks).isEmpty();
    assertThat(results).containsExactly("1=a", "2=ab");
    log.add("c");
    applier.committed(3);
    assertThat(poolTasks).isEmpty();
    assertThat(text()).isEqualTo("abc");
  }

  @Test
  void quickBatchLeavesNoInterruptOnTheLoop() {
    quick = true;
    interrupts = true;
    log.add("a");
    applier.committed(1);
    assertThat(Thread.interrupted()).isFalse();
    assertThat(results).containsExactly("1=a");
  }

  /** Otherwise one group would delay all others of its event loop. */
  @ParameterizedTest
  @CsvSource({"2, 40", "20, 400", "2000, 1000"})
  void leavesBatchesToWorkersAfterSlowOne(int millis, int batches) {
    quick = true;
    nanosBetweenLooks = TimeUnit.MILLISECONDS.toNanos(millis);
    for (int i = 0; i < batches + 2; i++) {
      log.add("x");
      applier.committed(log.size());
      boolean onLoop = i == 0 || i > batches;
      assertThat(poolTasks).as("tasks for batch " + i).hasSize(onLoop ? 0 : 1);
      settle();
    }
    assertThat(text()).hasSize(log.size());
  }

  /** The thread may only have been preempted. */
  @ParameterizedTest
  @CsvSource({"40, 2, false", "39, 2, true", "1000, 10, false", "1000, 11, true"})
  void quickBatchesMakeUpForSlowOne(int quickOnes, int millis, boolean toWorkers) {
    quick = true;
    for (int i = 0; i < quickOnes + 2; i++) {
      assertThat(poolTasks).isEmpty();
      nanosBetweenLooks = i == quickOnes ? TimeUnit.MILLISECONDS.toNanos(millis) : 1;
      log.add("x");
      applier.committed(log.size());
    }
    assertThat(poolTasks).hasSize(toWorkers ? 1 : 0);
  }

  @Test
  void quickBatchesGrowAgainAfterSlowBatchOfWorker() {
    nanosBetweenLooks = TimeUnit.SECONDS.toNanos(1);
    log.add("a");
    applier.committed(1);
    settle();
    nanosBetweenLooks = 1;
    quick = true;
    log.addAll(List.of("b", "c", "d", "e", "f", "g", "h"));
    applier.committed(8);
    settle();
    assertThat(machines.get(0).batchSizes).containsExactly(1, 1, 2, 4);
  }

  @Test
  void restoresStateMachineAfterExceptionInQuickBatch() {
    quick = true;
    log.addAll(List.of("a", "b"));
    applier.committed(1);
    throwsLeft = 1;
    applier.committed(2);
    settle();
    assertThat(machines).hasSize(2);
    assertThat(machines.get(0).closed).isTrue();
    assertThat(text()).isEqualTo("ab");
    assertThat(failure).isNull();
  }

  /** Otherwise the member would fail at once. */
  @Test
  void restoresStateMachineThatCannotTellWhetherBatchIsQuick() {
    log.addAll(List.of("a", "b"));
    applier.committed(1);
    settle();
    throwsWhenAsked = true;
    applier.committed(2);
    throwsWhenAsked = false;
    settle();
    assertThat(machines).hasSize(2);
    assertThat(machines.get(0).closed).isTrue();
    assertThat(text()).isEqualTo("ab");
    assertThat(failure).isNull();
  }

  /** A client that has read "b" must not read an empty state afterwards. */
  @Test
  void refusesReadsUntilStateMachineHasCaughtUp() {
    log.addAll(List.of("a", "b", "c"));
    assertNotReadable();
    applier.committed(2);
    settle();
    assertNotReadable();
    applier.readableFrom(3);
    assertNotReadable();
    applier.committed(3);
    settle();
    assertThat(applier.read(Object::toString)).isEqualTo("abc");
    throwsLeft = 1;
    log.add("d");
    applier.committed(4);
    while (machines.size() < 2) {
      assertThat(applier.restoredMachine()).isSameAs(machines.get(0));
      (poolTasks.isEmpty() ? loopTasks : poolTasks).remove().run();
    }
    assertNotReadable();
    settle();
    assertThat(applier.read(Object::toString)).isEqualTo("abcd");
  }

  private void assertNotReadable() {
    assertThatThrownBy(applier::restoredMachine).hasMessageContaining("is being restored");
    assertThatThrownBy(() -> applier.read(Object::toString)).isInstanceOf(RaftException.class);
  }

  /** The group fails then; another exception would end the whole node. */
  @Test
  void stopsAfterFactoryFailure() {
    log.add("a");
    applier.committed(1);
    throwsLeft = 1;
    makesNone = true;
    assertThatThrownBy(this::settle).hasMessage("asked to make none");
    applier.stop();
    settle();
    assertThat(machines.get(0).closed).isTrue();
  }

  /** Closing may free memory that the read still uses. */
  @Test
  void keepsStateMachineOpenDuringRead() {
    applier.readableFrom(0);
    applier.read(
        machine -> {
          applier.stop();
          settle();
          assertThat(machines.get(0).closed).isFalse();
          return null;
        });
    settle();
    assertThat(machines.get(0).closed).isTrue();
    assertThatThrownBy(() -> applier.read(Object::toString)).hasMessageContaining("is closed");
  }

  @Test
  void rejectsEntryWithWrongChecksum() {
    log.addAll(List.of("a", "rotten"));
    applier.committed(1);
    settle();
    assertThatThrownBy(() -> applier.committed(2))
        .hasMessageContaining("checksum mismatch in entry 2");
    settle();
    assertThat(text()).isEqualTo("a");
  }

  @Test
  void readsEvenQuickBatchesFromDiskOnWorker() {
    quick = true;
    cached = false;
    log.addAll(List.of("a", "b", "conf", "c", "d"));
    applier.committed(5);
    assertThat(text()).isEmpty();
    settle();
    assertThat(results).containsExactly("1=a", "2=ab", "4=abc", "5=abcd");
    assertThat(windows).hasSize(1);
  }

  @Test
  void damageOnDiskIsNotBlamedOnStateMachine() {
    cached = false;
    log.add("rotten");
    applier.committed(1);
    assertThatThrownBy(this::settle).hasMessageContaining("checksum mismatch in entry 1");
    assertThat(machines).hasSize(1);
  }

  @Test
  void restoresSnapshotThatReplacesEntriesDuringTheirRead() {
    cached = false;
    log.addAll(List.of("a", "b", "c"));
    applier.committed(3);
    saved = new AppliedPosition(2, 1, BEGINNING.config());
    savedText = "AB";
    logFirstIndex = 3;
    settle();
    assertThat(text()).isEqualTo("ABc");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void stopsReplicaAfterRepeatedExceptions(boolean inMemory) {
    cached = inMemory;
    log.addAll(List.of("a", "b"));
    throwsLeft = Integer.MAX_VALUE;
    applier.committed(2);
    settle();
    assertThat(machines).hasSize(Applier.MAX_CONSECUTIVE_FAILURES).allMatch(m -> m.closed);
    assertThat(failure).contains("3 times").contains("asked to throw");
    applier.committed(2);
    settle();
    assertThat(results).doesNotContain("1=a");
  }

  @Test
  void resetsFailureCountAfterProgress() {
    for (int i = 0; i < 5; i++) {
      log.add("x");
      throwsLeft = Applier.MAX_CONSECUTIVE_FAILURES - 1;
      applier.committed(log.size());
      settle();
    }
    assertThat(failure).isNull();
    assertThat(text()).isEqualTo("xxxxx");
  }

  @Test
  void restoresNewStateMachineFromSnapshot() {
    log.addAll(List.of("a", "b", "c"));
    applier.committed(3);
    settle();
    saved = new AppliedPosition(2, 1, BEGINNING.config());
    savedText = "AB";
    throwsLeft = 1;
    log.add("d");
    applier.committed(4);
    settle();
    assertThat(text()).isEqualTo("ABcd");
    assertThat(results).endsWith("restored 0", "restored 2", "3=ABc", "4=ABcd");
  }

  @Test
  void damagedSnapshotsDoNotCountAsExceptionsOfStateMachine() {
    log.addAll(List.of("a", "b", "c"));
    applier.committed(2);
    settle();
    saved = new AppliedPosition(2, 1, BEGINNING.config());
    snapshotsAreDamaged = true;
    throwsLeft = 1;

    applier.committed(3);
    settle();

    assertThat(failure).isNull();
    assertThat(text()).isEqualTo("abc");
  }

  @Test
  void failsWithoutReadableSnapshotOrCompleteLog() {
    log.addAll(List.of("a", "b"));
    applier.committed(1);
    settle();
    saved = null;
    throwsLeft = 1;
    applier.committed(2);
    settle();
    assertThat(failure).contains("no readable snapshot");
    assertThat(machines).hasSize(2).allMatch(m -> m.closed);
  }

  @Test
  void snapshotContainsExactlyAppliedEntries() {
    log.addAll(List.of("a", "b"));
    applier.committed(2);
    settle();
    applier.snapshot(new Taker());
    applier.committed(2);
    log.add("c");
    applier.committed(3);
    settle();
    assertThat(snapshots).containsExactly("2:ab");
    assertThat(text()).isEqualTo("abc");
  }

  @Test
  void failsSnapshotWhenStateMachineThrows() {
    log.add("a");
    throwsLeft = 1;
    applier.committed(1);
    applier.snapshot(new Taker());
    settle();
    assertThat(snapshots).hasSize(1).first().asString().contains("threw");
  }

  @Test
  void restoresAfterCurrentBatchAndBeforeNext() {
    log.addAll(List.of("a", "b", "c"));
    applier.committed(1);
    saved = new AppliedPosition(2, 1, BEGINNING.config());
    savedText = "AB";
    applier.restore();
    applier.committed(3);
    settle();
    assertThat(results).containsExactly("1=a", "restored 2", "3=ABc");
  }

  @Test
  void isBehindWhileItRestores() {
    saved = new AppliedPosition(2, 1, BEGINNING.config());
    applier.restore();
    assertThat(applier.isBehind()).isTrue();
    settle();
    assertThat(applier.isBehind()).isFalse();
  }

  @Test
  void isBehindWithALongBacklog() {
    log.addAll(Collections.nCopies(Applier.MAX_BACKLOG_ENTRIES + 1, "x"));
    applier.committed(log.size() - 1);
    assertThat(applier.isBehind()).isFalse();
    applier.committed(log.size());
    assertThat(applier.isBehind()).isTrue();
    settle();
    assertThat(applier.isBehind()).isFalse();
  }

  /** The log is reset before a slow state machine has applied the entries. */
  @Test
  void restoresSnapshotWhenNextEntriesAreCompacted() {
    log.addAll(List.of("a", "b", "c", "d"));
    applier.committed(1);
    applier.committed(3);
    saved = new AppliedPosition(3, 1, BEGINNING.config());
    savedText = "ABC";
    logFirstIndex = 4;
    settle();
    applier.committed(4);
    settle();
    assertThat(results).containsExactly("1=a", "restored 3", "4=ABCd");
  }

  /** A snapshot was still being written when the previous state machine threw. */
  @Test
  void restoresAfterLogWasCompactedMeanwhile() {
    log.addAll(List.of("a", "b", "c", "d", "e", "f"));
    applier.committed(5);
    settle();
    throwsLeft = 1;
    applier.committed(6);
    while (machines.size() < 2) {
      (poolTasks.isEmpty() ? loopTasks : poolTasks).remove().run();
    }
    saved = new AppliedPosition(5, 1, BEGINNING.config());
    savedText = "ABCDE";
    logFirstIndex = 6;
    settle();
    assertThat(text()).isEqualTo("ABCDEf");
    assertThat(failure).isNull();
  }

  /** An exception that escapes would end the process and with it all groups. */
  @Test
  void ignoresExceptionOfClose() {
    log.add("a");
    applier.committed(1);
    settle();
    throwsWhenClosed = true;
    applier.stop();
    settle();
    assertThat(machines.get(0).closed).isTrue();
  }

  @Test
  void hashIsIndependentOfBatching() {
    log.addAll(List.of("a", "b", "conf", "conf", "c", "d", "e", "conf", "f"));
    for (int index : new int[] {2, 3, 9}) {
      applier.committed(index);
      settle();
    }
    assertThat(windows).extracting(WindowHash::lastIndex).containsExactly(4L, 8L);
    assertThat(windows).extracting(WindowHash::firstIndex).containsExactly(1L, 5L);
    List<WindowHash> once = List.copyOf(windows);
    windows.clear();
    throwsLeft = 1;
    log.addAll(List.of("g", "h", "i"));
    applier.committed(12);
    settle();
    assertThat(windows.subList(0, 2)).as("built again, it applies the same").isEqualTo(once);
    assertThat(windows).hasSize(3);
    windows.clear();
    log.set(1, "B");
    throwsLeft = 1;
    log.add("j");
    applier.committed(13);
    settle();
    assertThat(windows.get(0).hash()).isNotEqualTo(once.get(0).hash());
    assertThat(windows.get(1).hash()).as("the difference stays").isNotEqualTo(once.get(1).hash());
  }

  @Test
  void skipsIncompleteWindow() {
    log.addAll(List.of("a", "b", "c", "d", "e", "f", "g", "h"));
    saved = new AppliedPosition(2, 1, BEGINNING.config());
    savedText = "ab";
    applier.restore();
    applier.committed(8);
    settle();
    assertThat(windows).extracting(WindowHash::firstIndex).containsExactly(5L);
  }

  @Test
  void skipsStateMachineWithoutComparisonFormat() {
    comparisonFormat = 0;
    log.addAll(List.of("a", "b", "c", "d"));
    applier.committed(4);
    settle();
    assertThat(windows).isEmpty();
  }

  @Test
  void closesStateMachineWhenIdleAfterStop() {
    log.add("a");
    applier.committed(1);
    applier.stop();
    assertThat(machines.get(0).closed).isFalse();
    settle();
    assertThat(machines.get(0).closed).isTrue();
    assertThat(results).isEmpty();
    applier.snapshot(new Taker());
    assertThat(snapshots).hasSize(1).first().asString().contains("stopped");
  }

  private final class Outcome implements Applier.Outcome {
    @Override
    public void applied(long index, List<CommittedEntry> commands, List<byte[]> answers) {
      for (int i = 0; i < commands.size(); i++) {
        results.add(commands.get(i).index() + "=" + new String(answers.get(i), UTF_8));
      }
    }

    @Override
    public void replaced(StateMachine machine) {
      replacements.add(machine);
    }

    @Override
    public void restored(AppliedPosition now) {
      results.add("restored " + now.index());
    }

    @Override
    public void commitStateOnDisk(long index) {}

    @Override
    public void hashed(WindowHash window) {
      windows.add(window);
    }

    @Override
    public void failed(String why, Throwable cause) {
      failure = why;
    }
  }

  private final class Taker implements SnapshotCallback {
    @Override
    public void onSnapshot(AppliedPosition point, StateMachine.Snapshot snapshot) {
      try (snapshot) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        snapshot.writeTo(out);
        snapshots.add(point.index() + ":" + out.toString(UTF_8));
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public void onSynced(AppliedPosition point) {
      snapshots.add("synced " + point.index());
    }

    @Override
    public void onSnapshotFailed(String why) {
      snapshots.add(why);
    }
  }

  private final class Saved implements StateSource {
    @Override
    public AppliedPosition beginning() {
      return BEGINNING;
    }

    @Override
    public java.util.Optional<AppliedPosition> newest() {
      return java.util.Optional.ofNullable(saved);
    }

    @Override
    public void restore(AppliedPosition point, StateMachine machine) throws IOException {
      if (snapshotsAreDamaged) { // there is one for each entry
        saved =
            point.index() == 1
                ? BEGINNING
                : new AppliedPosition(point.index() - 1, 1, point.config());
        throw new UnreadableSnapshotException(new IOException("damaged"));
      }
      ((Machine) machine).text.replace(0, Integer.MAX_VALUE, savedText);
    }

    @Override
    public java.util.Optional<AppliedPosition> resumeAt(long index) {
      throw new UnsupportedOperationException("only for a state machine on disk");
    }

    @Override
    public StateDirectory directory() {
      throw new UnsupportedOperationException("only for a state machine on disk");
    }
  }

  /** Responds to each letter with all letters so far. */
  private final class Machine implements StateMachine {
    private final StringBuilder text = new StringBuilder();
    private final List<Integer> batchSizes = new ArrayList<>();
    private boolean closed;

    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      batchSizes.add(batch.size());
      List<byte[]> answers = new ArrayList<>();
      for (CommittedEntry entry : batch) {
        text.append(new String(entry.payload(), UTF_8));
        answers.add(text.toString().getBytes(UTF_8));
      }
      if (interrupts) {
        Thread.currentThread().interrupt();
      }
      if (throwsLeft > 0) {
        throwsLeft--;
        throw new IllegalStateException("asked to throw");
      }
      return answers;
    }

    @Override
    public boolean isQuick(List<CommittedEntry> batch) {
      if (throwsWhenAsked) {
        throw new IllegalStateException("asked to throw");
      }
      return quick;
    }

    @Override
    public String toString() {
      return text.toString();
    }

    @Override
    public long stateHash() {
      return text.toString().hashCode();
    }

    @Override
    public int comparisonFormat() {
      return comparisonFormat;
    }

    @Override
    public Snapshot snapshot() {
      String kept = text.toString();
      return new Snapshot() {
        @Override
        public void writeTo(OutputStream out) throws IOException {
          out.write(kept.getBytes(UTF_8));
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException("the test restores without a stream");
    }

    @Override
    public void close() {
      assertThat(closed).as("closed once").isFalse();
      closed = true;
      if (throwsWhenClosed) {
        throw new AssertionError("asked to throw");
      }
    }
  }
}
