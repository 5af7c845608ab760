package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkerThreadsTest {
  private static final int SNAPSHOT_WRITERS = 3;

  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final WorkerThreads workers =
      new WorkerThreads(1, SNAPSHOT_WRITERS, List.of(), pool -> this::newThread, t -> {});
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private final CountDownLatch other = new CountDownLatch(1);

  @AfterEach
  void close() {
    end.complete(null);
    workers.close();
  }

  private Thread newThread(Runnable worker) {
    Thread thread = new Thread(worker);
    threads.add(thread);
    return thread;
  }

  private void block(Executor pool, int count) throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(count);
    for (int i = 0; i < count; i++) {
      pool.execute(
          () -> {
            begun.countDown();
            end.join();
          });
    }
    assertThat(begun.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void transfersRunWhileAllSnapshotsAreWritten() throws Exception {
    block(workers.longTasks(), SNAPSHOT_WRITERS);
    workers.longTasks().execute(other::countDown);
    assertThat(other.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void longTasksOfOthersRunDespiteStuckOnes() throws Exception {
    block(workers.longTasks(), SNAPSHOT_WRITERS + WorkerThreads.EXTRA_LONG_TASK_THREADS);
    workers.longTasks().execute(other::countDown);
    workers.replaceStuck(System.nanoTime() + TimeUnit.SECONDS.toNanos(30));
    assertThat(other.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void queriesOfOthersRunDespiteStuckOnes() throws Exception {
    block(workers.queries(), 2);
    workers.queries().execute(other::countDown);
    workers.replaceStuck(System.nanoTime() + TimeUnit.SECONDS.toNanos(30));
    assertThat(other.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void entriesAreAppliedWhileAllQueryThreadsAreBusy() throws Exception {
    block(workers.queries(), 2);
    workers.apply().execute(other::countDown);
    assertThat(other.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void closesStatesOnDiskAfterClose() {
    workers.close();
    workers.stateLifecycle().execute(other::countDown);
    assertThat(other.getCount()).isZero();
  }

  @Test
  void threadsForSyncsStartAsNeededAndEndAtClose() throws Exception {
    threads.clear();
    block(workers.stateSyncs(), 2);
    assertThat(threads).hasSize(2);
    block(workers.stateSyncs(), Workers.STATE_THREADS - 2);
    workers.stateSyncs().execute(() -> {});
    assertThat(threads).hasSize(Workers.STATE_THREADS);

    close();
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> threads.stream().noneMatch(Thread::isAlive));
  }

  @Test
  void syncAfterCloseStartsNoThread() {
    threads.clear();
    close();
    workers.stateSyncs().execute(() -> {});
    assertThat(threads).isEmpty();
  }

  @Test
  void entriesAreAppliedWhileAllStateThreadsAreBusy() throws Exception {
    block(workers.stateLifecycle(), Workers.STATE_THREADS);
    block(workers.stateSyncs(), Workers.STATE_THREADS);
    workers.apply().execute(other::countDown);
    assertThat(other.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void syncsOfOthersRunDespiteStuckOnes() throws Exception {
    block(workers.stateSyncs(), Workers.STATE_THREADS);
    workers.stateSyncs().execute(other::countDown);
    workers.replaceStuck(System.nanoTime() + TimeUnit.SECONDS.toNanos(30));
    assertThat(other.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void closeWaitsForReservedTask() throws Exception {
    Executor reserved = workers.reserve();
    Thread closing = new Thread(() -> workers.close(Duration.ofHours(1)));
    closing.start();
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> closing.getState() == Thread.State.TIMED_WAITING);
    reserved.execute(other::countDown);
    assertThat(other.await(60, TimeUnit.SECONDS)).isTrue();
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !closing.isAlive());
  }

  @Test
  void closeGivesUpOnReservedTask() {
    workers.reserve();
    assertThat(CompletableFuture.runAsync(workers::close)).succeedsWithin(Duration.ofMinutes(1));
  }
}
