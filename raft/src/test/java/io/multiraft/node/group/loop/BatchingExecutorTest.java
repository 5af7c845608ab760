package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BatchingExecutorTest {
  private final EventExecutor loop = new DefaultEventExecutor();
  private final List<List<Runnable>> batches = new CopyOnWriteArrayList<>();
  private final Executor executor = new BatchingExecutor(List.of(loop), batches::add);
  private final List<Integer> ran = new ArrayList<>();

  @AfterEach
  void endLoop() {
    loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
  }

  private void execute(int count) {
    IntStream.range(0, count).forEach(i -> executor.execute(() -> ran.add(i)));
  }

  private void executeOnLoop(int count) {
    loop.submit(() -> execute(count)).syncUninterruptibly();
    loop.submit(() -> {}).syncUninterruptibly();
  }

  @Test
  void loopPassesTasksOnTogetherAndInOrder() {
    executeOnLoop(3);
    executeOnLoop(1);
    assertThat(batches).extracting(List::size).containsExactly(3, 1);
    batches.forEach(batch -> batch.forEach(Runnable::run));
    assertThat(ran).containsExactly(0, 1, 2, 0);
  }

  @Test
  void batchesAreNeitherTooLongNorEmpty() {
    executeOnLoop(2 * BatchingExecutor.MAX_TASKS);
    assertThat(batches)
        .extracting(List::size)
        .containsExactly(BatchingExecutor.MAX_TASKS, BatchingExecutor.MAX_TASKS);
  }

  @Test
  void otherThreadsDoNotWaitForTheLoop() {
    execute(2);
    assertThat(batches).hasSize(2);
  }

  @Test
  @SuppressWarnings("deprecation") // only this makes a running loop reject tasks
  void endingLoopLosesNoTask() {
    loop.submit(
            () -> {
              execute(2);
              loop.execute(() -> execute(1));
              loop.shutdown();
            })
        .syncUninterruptibly();
    endLoop();
    assertThat(batches).extracting(List::size).containsExactly(2, 1);
  }
}
