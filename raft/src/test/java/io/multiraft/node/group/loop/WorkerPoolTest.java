package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
  private static final long STUCK_NANOS = 1;
  private static final ThreadFactory DAEMONS = new DefaultThreadFactory("test", true);
  private static final int MAX_REPLACEMENTS = 3;

  private final List<Throwable> fatal = new ArrayList<>();

  private static void await(Semaphore semaphore, int permits) throws InterruptedException {
    assertThat(semaphore.tryAcquire(permits, 60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void replacesStuckWorkersUpToLimit() throws Exception {
    List<Thread> threads = new CopyOnWriteArrayList<>();
    ThreadFactory counting =
        task -> {
          Thread thread = DAEMONS.newThread(task);
          threads.add(thread);
          return thread;
        };
    try (WorkerPool pool =
        new WorkerPool("test", counting, 2, MAX_REPLACEMENTS, STUCK_NANOS, fatal::add)) {
      CountDownLatch release = new CountDownLatch(1);
      Semaphore blocked = new Semaphore(0);
      Semaphore done = new Semaphore(0);
      int blockers = 2 + MAX_REPLACEMENTS;
      for (int i = 0; i < blockers; i++) {
        pool.execute(
            () -> {
              blocked.release();
              try {
                release.await();
              } catch (InterruptedException e) {
                throw new AssertionError(e);
              }
            });
      }
      pool.execute(done::release);
      await(blocked, 2);
      pool.replaceStuck(Long.MAX_VALUE / 2);
      await(blocked, 2);
      pool.replaceStuck(Long.MAX_VALUE / 2);
      await(blocked, 1);
      assertThat(threads).hasSize(2 + MAX_REPLACEMENTS);
      pool.replaceStuck(Long.MAX_VALUE / 2);
      assertThat(threads).as("the limit").hasSize(2 + MAX_REPLACEMENTS);
      assertThat(done.availablePermits()).as("nobody is left for the next task").isZero();

      release.countDown();
      await(done, 1);
      Awaitility.await()
          .atMost(60, TimeUnit.SECONDS)
          .until(() -> threads.stream().filter(Thread::isAlive).count() == 2);
      pool.execute(done::release);
      await(done, 1);
      assertThat(fatal).isEmpty();
    }
  }

  @Test
  void interruptThatATaskLeavesReachesNoOther() throws Exception {
    CompletableFuture<Boolean> isInterrupted = new CompletableFuture<>();
    try (WorkerPool pool =
        new WorkerPool("test", DAEMONS, 1, 0, STUCK_NANOS, isInterrupted::completeExceptionally)) {
      pool.execute(() -> Thread.currentThread().interrupt());
      pool.execute(() -> isInterrupted.complete(Thread.currentThread().isInterrupted()));
      assertThat(isInterrupted.get(60, TimeUnit.SECONDS)).isFalse();
    }
  }

  /** Tasks still arrive while a node stops, from threads where an exception would be fatal. */
  @Test
  void dropsTasksAfterClose() {
    WorkerPool pool = new WorkerPool("test", DAEMONS, 1, 0, STUCK_NANOS, fatal::add);
    pool.close();
    pool.execute(() -> fatal.add(new AssertionError("it ran")));
    assertThat(fatal).isEmpty();
  }

  @Test
  void exceptionEscapingTaskIsFatal() {
    Semaphore told = new Semaphore(0);
    OutOfMemoryError error = new OutOfMemoryError("as a state machine would");
    List<Throwable> seen = new ArrayList<>();
    try (WorkerPool pool =
        new WorkerPool(
            "test",
            DAEMONS,
            1,
            0,
            STUCK_NANOS,
            thrown -> {
              seen.add(thrown);
              told.release();
            })) {
      pool.execute(
          () -> {
            throw error;
          });
      assertThat(told.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
      assertThat(seen).containsExactly(error);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void blockedTaskDoesNotHoldUpItsBatch() throws Exception {
    Semaphore second = new Semaphore(0);
    Semaphore first = new Semaphore(0);
    try (WorkerPool pool = new WorkerPool("test", DAEMONS, 2, 0, STUCK_NANOS, fatal::add)) {
      pool.executeAll(
          List.of(
              () -> {
                second.acquireUninterruptibly();
                first.release();
              },
              second::release));
      await(first, 1);
    }
  }
}
