package io.multiraft.node.group.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.OnDiskStateMachine;
import io.multiraft.node.SnapshotConfig;
import io.multiraft.node.StateMachine;
import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.group.apply.AppliedPosition;
import io.multiraft.node.group.apply.Applier;
import io.multiraft.node.group.apply.ListLog;
import io.multiraft.node.group.apply.StateHasher;
import io.multiraft.node.group.apply.WindowHash;
import io.multiraft.node.group.loop.AsyncSemaphore;
import io.multiraft.node.group.loop.GroupEventLoopTest;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.group.loop.WorkerPools;
import io.multiraft.node.log.FakeMemberLog;
import io.multiraft.node.log.MemberLog;
import io.multiraft.node.log.snapshot.SnapshotStore;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.PeerStatus;
import io.multiraft.node.raft.core.SnapshotMeta;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotCreatorTest {
  private static final AppliedPosition BEGINNING =
      AppliedPosition.beginning(ClusterConfig.initial(List.of()));
  private static final int ENOUGH = 1_000;
  private static final SnapshotConfig CONFIG =
      SnapshotConfig.DEFAULT.withDistance(100, 1 << 20).withGrowingDistance();

  private final SimulatedFiles files = new SimulatedFiles();
  private final Queue<Runnable> poolTasks = new ArrayDeque<>();
  private final Queue<Runnable> loopTasks = new ArrayDeque<>();
  private final List<LogEntry> entries = new ArrayList<>();
  private final AsyncSemaphore permits = new AsyncSemaphore(1);
  private final AsyncSemaphore writers = new AsyncSemaphore(1);
  private final AsyncSemaphore syncPermits = new AsyncSemaphore(1);
  private int syncTasks;
  private boolean throwsOnce;
  private Runnable closing = () -> {};
  private long nowNanos;
  private long keptFromIndex;
  private long loggedIndex;
  private long indexOnDisk;
  private boolean reportsCompaction;
  private final LaggingFollowers laggingFollowers =
      new LaggingFollowers(() -> List.of(new PeerStatus(2, 0, 1, 0)), 1);

  private final MemberLog log = log();
  private DurableSnapshots saved;
  private Applier applier;
  private SnapshotCreator creator;

  @BeforeEach
  void startInMemory() throws IOException {
    start(Machine::new);
  }

  private void start(Supplier<StateMachine> machines) throws IOException {
    start(machines, Optional.empty());
  }

  private void start(Supplier<StateMachine> machines, Optional<SnapshotMeta> logged)
      throws IOException {
    files.createDirectories(Path.of("/data"));
    SnapshotStore store = SnapshotStore.open(files, Path.of("/data"), 0);
    WorkerPools pools =
        new WorkerPools(
            poolTasks::add,
            poolTasks::add,
            poolTasks::add,
            poolTasks::add,
            task -> {
              syncTasks++;
              poolTasks.add(task);
            },
            poolTasks::add,
            poolTasks::add,
            () -> poolTasks::add,
            () -> nowNanos);
    saved = new DurableSnapshots(7, store, log, BEGINNING, DurableSnapshots.find(store, 7, logged));
    applier =
        new Applier(
            "group 7",
            machines,
            saved,
            log,
            new StateHasher(4),
            pools,
            loopTasks::add,
            new Outcome());
    creator =
        new SnapshotCreator(
            new Member(),
            applier,
            saved,
            laggingFollowers,
            new SnapshotResources(
                CONFIG, store, null, permits, writers, syncPermits, null, null, pools),
            loopTasks::add,
            () -> {});
  }

  private final class Member extends GroupEventLoopTest.Member implements ReplicaHandle {
    @Override
    public int groupId() {
      return 7;
    }

    @Override
    public int serverId() {
      return 1;
    }

    @Override
    public String uid() {
      return "uid";
    }

    @Override
    public MemberLog log() {
      return log;
    }

    @Override
    public void refreshStatus() {}
  }

  /** Reads from {@link #entries}; what is staged goes nowhere. */
  private MemberLog log() {
    ListLog list = new ListLog(() -> entries);
    return FakeMemberLog.of(
        (proxy, method, arguments) -> {
          if (method.getName().equals("compact")) {
            keptFromIndex = (long) arguments[0];
            long index = ((SnapshotMeta) arguments[1]).index();
            assertThat(index).as("the log's newest snapshot").isGreaterThanOrEqualTo(loggedIndex);
            loggedIndex = index;
          }
          if (reportsCompaction && method.getName().equals("firstIndex")) {
            return keptFromIndex;
          }
          if (method.getDeclaringClass() == MemberLog.class) {
            return null;
          }
          try {
            return method.invoke(list, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  private void commit(int count) {
    for (int i = 0; i < count; i++) {
      entries.add(LogEntry.of(1, EntryType.APP_LOG, new byte[1]));
    }
    applier.committed(entries.size());
  }

  /** Runs pending actions of the loop; returns their number. */
  private int turnLoop() {
    int actions = 0;
    for (; !loopTasks.isEmpty() && actions < ENOUGH; actions++) {
      loopTasks.remove().run();
    }
    return actions;
  }

  private void settle() {
    while (!poolTasks.isEmpty() || !loopTasks.isEmpty()) {
      turnLoop();
      if (!poolTasks.isEmpty()) {
        poolTasks.remove().run();
      }
    }
  }

  private CompletableFuture<Long> request() {
    CompletableFuture<Long> done = new CompletableFuture<>();
    creator.request(done);
    return done;
  }

  /** The state machine has no state until it has applied its log again, which may take long. */
  @Test
  void waitsWithoutPollingWhileStateMachineIsRestored() {
    commit(3);
    settle();
    assertThat(permits.tryAcquire()).isTrue();
    CompletableFuture<Long> done = request();
    throwsOnce = true;
    commit(1);
    poolTasks.remove().run();
    turnLoop();
    assertThat(applier.appliedIndex()).as("it is being built again").isZero();
    permits.release();
    assertThat(turnLoop()).isLessThan(10);
    assertThat(done).isNotDone();
    settle();
    assertThat(done).isCompletedWithValue(4L);
  }

  @Test
  void bytesFromBeforeRestoreDoNotMakeSnapshotDue() {
    commit(1);
    settle();
    creator.applied(CONFIG.distanceBytes() - 2);
    throwsOnce = true;
    commit(1);
    settle();

    assertThat(applier.appliedIndex()).isEqualTo(2);
    assertThat(saved.index()).isZero();
  }

  @Test
  void failedSnapshotIsRepeatedAfterFewLargeCommands() {
    writing =
        out -> {
          throw new IOException("asked to fail");
        };
    commit(100);
    settle();
    writing = out -> {};
    commit(1);
    settle();
    assertThat(saved.index()).isZero();

    creator.applied(CONFIG.distanceBytes() / 4);
    settle();

    assertThat(saved.index()).isEqualTo(101);
  }

  /** Each entry counts as 257 bytes, and the first snapshot is 997 times that. */
  @Test
  void largeSnapshotDelaysTheNextOne() {
    writing = out -> out.write(new byte[256_000]);
    commit(100);
    settle();
    assertThat(saved.index()).isEqualTo(100);

    writing = out -> {};
    commit(900);
    settle();
    assertThat(saved.index()).isEqualTo(100);
    commit(100);
    settle();
    assertThat(saved.index()).isEqualTo(1_100);

    commit(100);
    settle();
    assertThat(saved.index()).as("after a small one").isEqualTo(1_200);
  }

  @Test
  void largeSnapshotDelaysTheNextOneAfterRestart() throws IOException {
    writing = out -> out.write(new byte[256_000]);
    commit(100);
    settle();

    start(Machine::new);
    commit(900);
    settle();
    assertThat(saved.index()).isEqualTo(100);

    commit(100);
    settle();
    assertThat(saved.index()).isEqualTo(1_100);
  }

  /** Its log is compacted after a sync, which costs no more for a large state. */
  @Test
  void largeSnapshotDoesNotDelayStateMachineOnDisk() throws IOException {
    start(MachineOnDisk::new);
    writing = out -> out.write(new byte[256_000]);
    commit(10);
    settle();
    CompletableFuture<Long> taken = request();
    settle();
    assertThat(taken).isCompletedWithValue(10L);

    commit(100);
    settle();

    assertThat(saved.index()).isEqualTo(110);
  }

  /** One grown distance is more than eight of those in the configuration. */
  @Test
  void keepsLogForFollowerThatReceivesLargeSnapshot() {
    writing = out -> out.write(new byte[256_000]);
    commit(100);
    settle();
    laggingFollowers.track(2, 100);

    commit(1_000);
    settle();

    assertThat(saved.index()).isEqualTo(1_100);
    assertThat(keptFromIndex).isEqualTo(101);
  }

  @Test
  void keepsLogForFollowerUpToTwiceTheSizeOfTheSnapshot() {
    writing = out -> out.write(new byte[256_000]);
    commit(100);
    settle();
    laggingFollowers.track(2, 100);

    commit(1_900);
    settle();
    assertThat(request()).isNotCompletedExceptionally();
    settle();
    assertThat(saved.index()).isEqualTo(2_000);
    assertThat(keptFromIndex).isEqualTo(101);

    commit(200);
    settle();
    assertThat(request()).isNotCompletedExceptionally();
    settle();
    assertThat(saved.index()).isEqualTo(2_200);
    assertThat(keptFromIndex).isEqualTo(2_101);
  }

  @Test
  void takesOneSnapshotForFollowerThatAsksAgainDuringTheWrite() throws IOException {
    start(MachineOnDisk::new);
    commit(10);
    settle();
    writing =
        out -> {
          writing = next -> {};
          commit(1);
          settle();
          creator.takeFor(2);
        };

    creator.takeFor(2);
    settle();

    assertThat(saved.snapshotIndex()).isEqualTo(10);
  }

  /** Each write takes a second and fails; returns the counter of writes. */
  private int[] fillDiskWithEachWrite() {
    int[] writes = new int[1];
    writing =
        out -> {
          writes[0]++;
          nowNanos += TimeUnit.SECONDS.toNanos(1);
          throw new IOException("no space");
        };
    return writes;
  }

  @Test
  void followerWaitsAfterAFailedWriteWhileTheLogIsCompacted() throws IOException {
    start(MachineOnDisk::new);
    int[] writes = fillDiskWithEachWrite();

    for (int second = 0; second < 10; second++) {
      commit(100);
      settle();
      creator.takeFor(2);
      settle();
      nowNanos += TimeUnit.SECONDS.toNanos(1);
    }
    assertThat(writes[0]).isOne();
    assertThat(saved.index()).isEqualTo(1_000);

    creator.takeFor(2);
    settle();
    assertThat(writes[0]).isEqualTo(2);
  }

  @Test
  void stateOnDiskIsSyncedThoughItsDamagedSnapshotCannotBeReplaced() throws IOException {
    start(MachineOnDisk::new);
    reportsCompaction = true;
    keptFromIndex = 1;
    commit(10);
    settle();
    request();
    settle();
    int[] writes = fillDiskWithEachWrite();
    creator.replace(saved.newestSnapshot().orElseThrow());
    settle();

    for (int second = 0; second < 30; second++) {
      commit(100);
      settle();
      nowNanos += TimeUnit.SECONDS.toNanos(1);
    }

    assertThat(writes[0]).isOne();
    assertThat(saved.index()).isEqualTo(3_010);
  }

  @Test
  void sendsNoSnapshotWhileItIsReplaced() {
    commit(10);
    settle();
    request();
    settle();

    creator.replace(creator.snapshotToSend().orElseThrow());

    assertThat(creator.snapshotToSend()).isEmpty();
    settle();
    assertThat(creator.snapshotToSend()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void abortsRestoreWhenReplicaStops(boolean hasBegun) throws IOException {
    writing = out -> out.write(new byte[1 << 20]);
    commit(10);
    settle();
    request();
    settle();
    Runnable stop =
        () -> {
          creator.stop();
          applier.stop();
        };
    List<String> steps = new ArrayList<>();
    start(
        () ->
            new Machine() {
              @Override
              public void restore(InputStream in) throws IOException {
                steps.add("began");
                in.readNBytes(10);
                stop.run();
                super.restore(in);
                steps.add("ended");
              }
            });

    applier.committed(10);
    if (!hasBegun) {
      stop.run();
    }
    settle();

    assertThat(steps).isEqualTo(hasBegun ? List.of("began") : List.of());
  }

  @Test
  void keepsLogForFollowerThatReceivesLargeStateOnDisk() throws IOException {
    start(MachineOnDisk::new);
    writing = out -> out.write(new byte[256_000]);
    commit(200);
    settle();
    creator.takeFor(2);
    settle();

    commit(1_000);
    settle();

    assertThat(saved.index()).as("more than eight distances later").isGreaterThan(1_000);
    assertThat(keptFromIndex).isEqualTo(201);
  }

  /** On a busy event loop a permit is held for long, and thousands of groups are asked at once. */
  @ParameterizedTest
  @CsvSource({"0, 1", "600000, 2", "40000000, 64"})
  void snapshotForTheLogTakesSharesOfAPermitByItsSize(int stateBytes, int shares) {
    writing = out -> out.write(new byte[stateBytes]);
    commit(3);
    settle();
    request();
    settle();
    commit(1);
    settle();

    creator.compact(4);
    assertThat(countFreeShares()).isEqualTo(AsyncSemaphore.SHARES - shares);

    turnLoop();
    poolTasks.remove().run();
    turnLoop();
    poolTasks.remove().run();
    assertThat(countFreeShares()).as("without another turn").isEqualTo(AsyncSemaphore.SHARES);
    settle();
    assertThat(keptFromIndex).isEqualTo(5);
    assertThat(countFreeShares()).isEqualTo(AsyncSemaphore.SHARES);
  }

  @Test
  void earlySnapshotKeepsTheTailAndSavesTheOneAtTheBound() {
    commit(5);
    settle();

    creator.prepareCompaction(3);
    settle();
    assertThat(saved.index()).isEqualTo(5);
    assertThat(keptFromIndex).isEqualTo(1);

    commit(5);
    settle();
    creator.prepareCompaction(5);
    creator.compact(5);
    settle();
    assertThat(saved.index()).isEqualTo(5);
    assertThat(keptFromIndex).isEqualTo(6);
  }

  @Test
  void takesNoEarlySnapshotThatWouldLackTheEntry() {
    commit(5);
    settle();

    creator.prepareCompaction(6);
    settle();

    assertThat(saved.index()).isZero();
  }

  @Test
  void earlySyncSavesThoseAtTheBound() throws IOException {
    start(MachineOnDisk::new);
    commit(5);
    settle();
    creator.prepareCompaction(3);
    settle();
    assertThat(saved.index()).isEqualTo(5);
    assertThat(keptFromIndex).isEqualTo(1);

    commit(5);
    settle();
    creator.prepareCompaction(5);
    creator.compact(5);
    settle();
    assertThat(keptFromIndex).isEqualTo(6);
    assertThat(syncTasks).isOne();

    creator.compact(7);
    assertThat(keptFromIndex).as("before the next sync").isEqualTo(6);
    settle();
    assertThat(keptFromIndex).isEqualTo(8);
    assertThat(syncTasks).isEqualTo(2);
  }

  /** A new state machine may have had to build its state anew. */
  @Test
  void syncBeforeRestoreDoesNotReleaseTheLog() throws IOException {
    start(MachineOnDisk::new);
    commit(5);
    settle();
    creator.prepareCompaction(5);
    settle();
    creator.restored();
    commit(1);
    settle();

    creator.compact(5);
    assertThat(keptFromIndex).isEqualTo(1);
    settle();
    assertThat(keptFromIndex).isEqualTo(6);
  }

  /**
   * Restarts after a sync at index 10, whose state is lost, and applies the first entries again.
   */
  private void rebuildStateOnDiskUpTo(long index) throws IOException {
    start(MachineOnDisk::new);
    commit(10);
    settle();
    creator.prepareCompaction(10);
    settle();
    files.deleteDirectory(Path.of("/data/state/00000007"));
    restartUpTo(index, MachineOnDisk::new);
  }

  /** The same after a snapshot at index 10, which is damaged. */
  private void rebuildStateInMemoryUpTo(long index) throws IOException {
    commit(10);
    settle();
    request();
    settle();
    damageSnapshot();
    restartUpTo(index, Machine::new);
  }

  private Path snapshotFile() {
    return files.filesIn(Path.of("/data/snapshots")).get(0);
  }

  private void damageSnapshot() {
    byte[] bytes = files.bytes(snapshotFile());
    bytes[bytes.length - 1] ^= 1;
    files.setBytes(snapshotFile(), bytes);
  }

  private void restartUpTo(long index, Supplier<StateMachine> machines) throws IOException {
    start(machines, saved.newestMeta());
    applier.committed(index);
    settle();
    assertThat(applier.appliedIndex()).isEqualTo(index);
    syncTasks = 0;
  }

  @Test
  void keepsLogWhileLostStateOnDiskIsRebuilt() throws IOException {
    rebuildStateOnDiskUpTo(6);

    creator.compact(5);
    settle();

    assertThat(keptFromIndex).isEqualTo(1);
  }

  @Test
  void syncsRebuiltStateBeforeItCompactsTheLog() throws IOException {
    rebuildStateOnDiskUpTo(10);

    creator.compact(5);
    turnLoop();
    assertThat(keptFromIndex).isEqualTo(1);

    settle();
    assertThat(syncTasks).isOne();
    assertThat(keptFromIndex).isEqualTo(6);
  }

  @Test
  void snapshotWaitsUntilLostStateOnDiskIsRebuilt() throws IOException {
    rebuildStateOnDiskUpTo(6);

    CompletableFuture<Long> taken = request();
    assertThat(turnLoop()).isLessThan(10);
    settle();
    assertThat(taken).isNotDone();

    applier.committed(10);
    settle();
    assertThat(taken).isCompletedWithValue(10L);
  }

  /** Restarts with a state at index 10, while the log says only of 6 that it is committed. */
  private void restartAheadOfCommitIndex() throws IOException {
    start(MachineOnDisk::new);
    commit(4);
    settle();
    creator.prepareCompaction(4);
    settle();
    commit(6);
    settle();
    indexOnDisk = 10;
    start(MachineOnDisk::new, saved.newestMeta());
    applier.committed(6);
    settle();
  }

  @Test
  void snapshotForFollowerCommitsTheStateOnDisk() throws IOException {
    restartAheadOfCommitIndex();

    creator.takeFor(2);
    settle();

    assertThat(applier.appliedIndex()).isEqualTo(10);
  }

  /** The index is the program's word, so it is trusted only when nothing else helps. */
  @Test
  void syncLeavesTheCommitOfTheStateOnDiskToTheGroup() throws IOException {
    restartAheadOfCommitIndex();

    creator.compact(6);
    settle();

    assertThat(applier.appliedIndex()).isLessThan(10);
  }

  @Test
  void keepsLogWhileStateOfDamagedSnapshotIsRebuilt() throws IOException {
    rebuildStateInMemoryUpTo(6);

    creator.compact(5);
    settle();

    assertThat(keptFromIndex).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {6, 10})
  void callerGetsNoDamagedSnapshot(long appliedIndex) throws IOException {
    rebuildStateInMemoryUpTo(appliedIndex);

    CompletableFuture<Long> taken = request();
    settle();
    applier.committed(10);
    settle();

    assertThat(taken).isCompletedWithValue(10L);
    assertSnapshotRestores();
  }

  @Test
  void replacesDamagedSnapshotBeforeItCompactsTheLog() throws IOException {
    rebuildStateInMemoryUpTo(10);

    creator.compact(5);
    turnLoop();
    assertThat(keptFromIndex).isEqualTo(1);

    settle();
    assertThat(keptFromIndex).isEqualTo(6);
    assertSnapshotRestores();
  }

  @ParameterizedTest
  @CsvSource({"intact, 0", "damaged, 1", "deleted, 1"})
  void callerGetsCurrentSnapshotAgainOnlyIfItIsIntact(String file, int expectedWrites)
      throws IOException {
    commit(10);
    settle();
    request();
    settle();
    if (file.equals("damaged")) {
      damageSnapshot();
    } else if (file.equals("deleted")) {
      files.delete(snapshotFile());
    }
    int[] writes = new int[1];
    writing = out -> writes[0]++;

    CompletableFuture<Long> taken = request();
    settle();

    assertThat(taken).isCompletedWithValue(10L);
    assertThat(writes[0]).isEqualTo(expectedWrites);
    assertSnapshotRestores();
    assertThat(countFreeShares()).isEqualTo(AsyncSemaphore.SHARES);
  }

  @Test
  void doesNotReplaceNewestSnapshotIfOlderOneIsDamaged() {
    commit(5);
    settle();
    request();
    settle();
    SnapshotMeta older = saved.newestSnapshot().orElseThrow();
    commit(5);
    settle();
    request();
    settle();
    int[] writes = new int[1];
    writing = out -> writes[0]++;

    creator.replace(older);
    settle();

    assertThat(writes[0]).isZero();
  }

  @Test
  void callerWaitsWithoutPollingWhileStateIsBehindTheDurableOne() throws IOException {
    start(MachineOnDisk::new);
    commit(5);
    settle();
    CompletableFuture<Long> taken = request();
    saved.synced(new SnapshotMeta(10, 1, BEGINNING.config()));

    assertThat(turnLoop()).isLessThan(10);
    commit(5);
    settle();
    assertThat(taken).isCompletedWithValue(10L);
  }

  @Test
  void callerFailsIfDamagedSnapshotCannotBeReplaced() {
    commit(10);
    settle();
    request();
    settle();
    damageSnapshot();
    writing =
        out -> {
          throw new IOException("no space");
        };

    CompletableFuture<Long> taken = request();
    settle();

    assertThat(taken).isCompletedExceptionally();
  }

  @Test
  void skipsDamagedSnapshotThoughStateMachineWrapsTheException() throws IOException {
    commit(10);
    settle();
    request();
    settle();
    damageSnapshot();

    restartUpTo(10, WrappingMachine::new);

    assertThat(saved.newest()).contains(BEGINNING);
  }

  private final class WrappingMachine extends Machine {
    @Override
    public void restore(InputStream in) {
      try {
        super.restore(in);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void assertSnapshotRestores() throws IOException {
    AppliedPosition newest = saved.newest().orElseThrow();
    assertThat(newest.index()).isEqualTo(10);
    saved.restore(newest, new Machine());
  }

  @Test
  void appliesEntriesWhileItWaitsForTheSyncsOfOthers() throws IOException {
    start(MachineOnDisk::new);
    commit(5);
    settle();
    assertThat(syncPermits.tryAcquire()).isTrue();
    creator.compact(5);
    commit(5);
    settle();
    assertThat(applier.appliedIndex()).isEqualTo(10);
    assertThat(saved.index()).isZero();

    syncPermits.release();
    settle();
    assertThat(saved.index()).isEqualTo(10);
    assertThat(syncPermits.tryAcquire()).isTrue();
    assertThat(countFreeShares()).as("of snapshots").isEqualTo(AsyncSemaphore.SHARES);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void snapshotDoesNotWaitForTheSyncsOfOthers(boolean justGranted) throws IOException {
    start(MachineOnDisk::new);
    assertThat(syncPermits.tryAcquire()).isTrue();
    commit(100);
    settle();
    if (justGranted) {
      syncPermits.release();
    }

    CompletableFuture<Long> taken = request();
    settle();

    assertThat(taken).isCompletedWithValue(100L);
    assertThat(syncPermits.tryAcquire()).isEqualTo(justGranted);
    assertThat(countFreeShares()).isEqualTo(AsyncSemaphore.SHARES);
  }

  @Test
  void waitingSyncNeedsFewerSharesOnceTheLogAsksForIt() throws IOException {
    start(MachineOnDisk::new);
    assertThat(syncPermits.tryAcquire(1)).isTrue();
    commit(100);
    settle();
    assertThat(saved.index()).isZero();

    creator.compact(50);
    settle();

    assertThat(saved.index()).isEqualTo(100);
    syncPermits.release(1);
    assertThat(syncPermits.tryAcquire()).isTrue();
  }

  @Test
  void compactionAfterEarlySyncDeletesOlderSnapshot() throws IOException {
    start(MachineOnDisk::new);
    commit(5);
    settle();
    request();
    settle();
    commit(5);
    settle();
    creator.prepareCompaction(8);
    settle();
    assertThat(files.filesIn(Path.of("/data/snapshots"))).hasSize(1);

    reportsCompaction = true;
    creator.compact(8);
    settle();
    assertThat(files.filesIn(Path.of("/data/snapshots"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void syncThatHangsReleasesItsPermitOnce(boolean stops) throws IOException {
    start(MachineOnDisk::new);
    commit(5);
    settle();
    creator.compact(5);
    turnLoop();
    assertThat(syncPermits.tryAcquire()).isFalse();

    if (stops) {
      creator.stop();
      applier.stop();
    } else {
      creator.expire(WorkerPools.STUCK_NANOS + 1);
    }
    assertThat(syncPermits.tryAcquire()).isTrue();
    settle();
    assertThat(syncPermits.tryAcquire()).isFalse();
  }

  @Test
  void failedEarlySnapshotIsRepeatedAtTheBound() {
    commit(5);
    settle();
    writing =
        out -> {
          writing = next -> {};
          throw new IOException("no space");
        };

    for (int segment = 0; segment < 2; segment++) {
      creator.prepareCompaction(3);
      settle();
    }
    assertThat(saved.index()).isZero();

    creator.compact(3);
    settle();
    assertThat(saved.index()).isEqualTo(5);
  }

  /** Transfers use the same threads. */
  @Test
  void waitsForOtherWritesOutsideOfThePool() {
    commit(3);
    settle();
    assertThat(writers.tryAcquire()).isTrue();

    creator.compact(3);
    settle();
    assertThat(saved.index()).isZero();

    writers.release();
    settle();
    assertThat(saved.index()).isEqualTo(3);
    assertThat(writers.tryAcquire()).isTrue();
  }

  private int countFreeShares() {
    int free = 0;
    while (permits.tryAcquire(1)) {
      free++;
    }
    permits.release(free);
    return free;
  }

  /** No snapshot can be written while the disk is full. */
  @Test
  void compactsWhatTheLastSnapshotHasThoughTheNextOneFails() {
    commit(50);
    settle();
    request();
    settle();
    commit(30);
    settle();
    writing =
        out -> {
          throw new IOException("no space");
        };

    creator.compact(70);
    settle();

    assertThat(keptFromIndex).isEqualTo(51);
  }

  private List<Boolean> tryBothPermits() {
    return List.of(permits.tryAcquire(), writers.tryAcquire());
  }

  @Test
  void stateMachineThatIsStuckWritingReleasesItsPermits() {
    List<Boolean> free = new ArrayList<>();
    writing =
        out -> {
          for (int i = 0; i < 3; i++) { // slow, but not stuck
            out.write(new byte[1 << 16]);
            creator.expire(nowNanos += 2 * WorkerPools.STUCK_NANOS);
          }
          creator.expire(nowNanos += WorkerPools.STUCK_NANOS);
          free.addAll(tryBothPermits());
          creator.expire(++nowNanos);
          free.addAll(tryBothPermits());
        };
    commit(3);
    settle();
    CompletableFuture<Long> done = request();
    settle();
    assertThat(free).containsExactly(false, false, true, true);
    assertThat(done).as("late, and of use").isCompletedWithValue(3L);
    assertThat(permits.tryAcquire() || writers.tryAcquire()).as("given back once").isFalse();
  }

  @Test
  void stateMachineThatIsStuckClosingASnapshotReleasesItsPermits() {
    List<Boolean> free = new ArrayList<>();
    closing =
        () -> {
          creator.expire(nowNanos);
          creator.expire(nowNanos + WorkerPools.STUCK_NANOS + 1);
          free.addAll(tryBothPermits());
        };
    commit(3);
    settle();
    request();
    settle();
    assertThat(free).containsExactly(true, true);
  }

  @Test
  void stopReleasesThePermitsOfAStateMachineThatDoesNotReturn() {
    List<Boolean> free = new ArrayList<>();
    writing =
        out -> {
          creator.stop();
          free.addAll(tryBothPermits());
        };
    commit(3);
    settle();
    request();
    settle();
    assertThat(free).containsExactly(true, true);
  }

  /** The next start would take the file for the whole state. */
  @Test
  void keepsNoPartOfASnapshotWhoseStateMachineSwallowsTheStop() throws IOException {
    writing =
        out -> {
          PrintStream swallowing = new PrintStream(out, false, UTF_8);
          swallowing.writeBytes(new byte[1 << 16]);
          creator.stop();
          swallowing.writeBytes(new byte[1 << 16]);
        };
    commit(3);
    settle();
    request();
    settle();
    assertThat(files.list(Path.of("/data/snapshots"))).isEmpty();
  }

  @Test
  void stuckStateMachineReleasesPermit() {
    commit(3);
    settle();
    commit(1); // and does not return from it
    CompletableFuture<Long> done = request();
    turnLoop();
    nowNanos += WorkerPools.STUCK_NANOS;
    assertThat(creator.expire(nowNanos)).isTrue();
    assertThat(permits.tryAcquire()).isFalse();
    creator.expire(++nowNanos);
    assertThat(done).isCompletedExceptionally();
    assertThat(permits.tryAcquire()).isTrue();
    CompletableFuture<Long> later = request();
    creator.expire(++nowNanos);
    assertThat(later).isCompletedExceptionally();
    assertThat(permits.tryAcquire()).as("one was given back, once").isFalse();

    settle();
    assertThat(saved.index()).as("another group has its turn").isZero();
    permits.release();
    settle();
    assertThat(saved.index()).as("late, and of use").isEqualTo(4);
    assertThat(permits.tryAcquire()).isTrue();
    assertThat(permits.tryAcquire()).isFalse();
  }

  /** Writing a large state takes minutes, while another group waits for the permit. */
  @Test
  void abortsWriteWhenReplicaStops() {
    commit(3);
    settle();
    int[] written = new int[1];
    writing =
        out -> {
          creator.stop();
          applier.stop();
          for (int i = 0; i < 100; i++) {
            out.write(new byte[1 << 20]);
            written[0]++;
          }
        };
    request();
    settle();
    assertThat(written[0]).as("MiB written for nobody").isLessThan(2);
  }

  private interface Writing {
    void to(OutputStream out) throws IOException;
  }

  private Writing writing = out -> {};

  /** Tells the snapshots what was applied, as the member does. */
  private final class Outcome implements Applier.Outcome {
    @Override
    public void applied(long index, List<CommittedEntry> commands, List<byte[]> results) {
      creator.applied(commands.size());
    }

    @Override
    public void replaced(StateMachine machine) {}

    @Override
    public void restored(AppliedPosition now) {
      creator.restored();
    }

    @Override
    public void commitStateOnDisk(long index) {
      loopTasks.add(() -> applier.committed(index));
    }

    @Override
    public void hashed(WindowHash window) {}

    @Override
    public void failed(String why, Throwable cause) {
      throw new AssertionError(why, cause);
    }
  }

  private final class MachineOnDisk extends Machine implements OnDiskStateMachine {
    @Override
    public long open(Path directory) {
      return indexOnDisk;
    }

    @Override
    public void sync() {}
  }

  private class Machine implements StateMachine {
    @Override
    public List<byte[]> apply(List<CommittedEntry> batch) {
      if (throwsOnce) {
        throwsOnce = false;
        throw new IllegalStateException("asked to throw");
      }
      return batch.stream().map(CommittedEntry::payload).toList();
    }

    @Override
    public Snapshot snapshot() {
      return new Snapshot() {
        @Override
        public void writeTo(OutputStream out) throws IOException {
          writing.to(out);
        }

        @Override
        public void close() {
          closing.run();
        }
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      in.transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public void close() {}
  }
}
