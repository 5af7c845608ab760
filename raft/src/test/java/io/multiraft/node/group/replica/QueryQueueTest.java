package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.RaftException;
import io.multiraft.node.group.loop.WorkerPools;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class QueryQueueTest {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private long nowNanos;
  private boolean closed;
  private final QueryQueue queue =
      new QueryQueue(
          new WorkerPools(null, this::execute, null, null, null, null, null, null, () -> nowNanos),
          2);

  private void execute(Runnable task) {
    if (closed) {
      throw new RaftException(RaftException.Reason.STOPPED, "closed");
    }
    tasks.add(task);
  }

  /** Each takes half a slice; their deadlines are 0, 1, 2 and so on. */
  private List<CompletableFuture<Void>> add(int count) {
    List<CompletableFuture<Void>> results = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      CompletableFuture<Void> start = new CompletableFuture<>();
      results.add(start.thenRun(() -> nowNanos += QueryQueue.SLICE_NANOS / 2));
      queue.add(start, i);
    }
    return results;
  }

  private void runAll() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  @Test
  void otherTasksWaitForOneSliceOnEachWorker() {
    List<CompletableFuture<Void>> results = add(100);
    AtomicLong before = new AtomicLong();
    tasks.add(() -> before.set(results.stream().filter(CompletableFuture::isDone).count()));

    runAll();

    assertThat(before).hasValue(4);
    assertThat(results).allSatisfy(result -> assertThat(result).isCompleted());
    add(3);
    assertThat(tasks).as("both workers again").hasSize(2);
  }

  @Test
  void queryThatTimedOutDoesNotRun() {
    List<CompletableFuture<Void>> results = add(2);

    assertThat(queue.expire(1)).isTrue();
    runAll();

    assertThatThrownBy(results.get(0)::join).hasMessageContaining("timed out");
    assertThat(results.get(1)).isCompleted();
    assertThat(queue.expire(1)).isFalse();
  }

  @Test
  void failsWaitingQueriesOnceTheWorkersAreClosed() {
    List<CompletableFuture<Void>> results = add(10);
    closed = true;

    runAll();

    assertThat(results.subList(2, 10)).allMatch(CompletableFuture::isCompletedExceptionally);
  }
}
