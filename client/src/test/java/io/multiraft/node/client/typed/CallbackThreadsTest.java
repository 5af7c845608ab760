package io.multiraft.node.client.typed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallbackThreadsTest {
  private final CallbackThreads threads = new CallbackThreads("test");
  private final Semaphore running = new Semaphore(0);
  private final Semaphore mayReturn = new Semaphore(0);

  @AfterEach
  void stop() {
    mayReturn.release(Integer.MAX_VALUE / 2);
    threads.shutdown();
  }

  private void submitBlocking(int count) {
    for (int i = 0; i < count; i++) {
      threads.execute(
          () -> {
            running.release();
            mayReturn.acquireUninterruptibly();
          });
    }
  }

  private void awaitAllThreads() throws InterruptedException {
    assertThat(running.tryAcquire(CallbackThreads.THREADS, 60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void replacesBlockedThreadsUpToALimit() throws Exception {
    submitBlocking((CallbackThreads.MAX_BLOCKED_POOLS + 1) * CallbackThreads.THREADS);
    CompletableFuture<String> last =
        CompletableFuture.supplyAsync(() -> Thread.currentThread().getName(), threads);
    awaitAllThreads();
    threads.replaceBlocked();
    for (int i = 0; i < CallbackThreads.MAX_BLOCKED_POOLS; i++) {
      threads.replaceBlocked();
      awaitAllThreads();
    }
    threads.replaceBlocked();
    mayReturn.release(Integer.MAX_VALUE / 2);
    int number = Integer.parseInt(last.get(60, TimeUnit.SECONDS).substring("test-".length()));
    assertThat(number)
        .isLessThanOrEqualTo((CallbackThreads.MAX_BLOCKED_POOLS + 1) * CallbackThreads.THREADS);
  }
}
