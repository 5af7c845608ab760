package io.multiraft.node.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedTasksTest {
  private final Queue<Runnable> pool = new ArrayDeque<>();
  private final List<Integer> ran = new ArrayList<>();

  private Runnable task(int number) {
    return () -> ran.add(number);
  }

  @Test
  void oneThreadRunsAllAndCallsForOneMore() {
    SharedTasks.execute(List.of(task(1), task(2), task(3)), pool::add);
    pool.remove().run();
    assertThat(ran).containsExactly(1, 2, 3);
    pool.remove().run();
    assertThat(ran).hasSize(3);
    assertThat(pool).isEmpty();
  }

  @Test
  void taskThatThrowsLosesNoOther() {
    Runnable failing =
        () -> {
          throw new IllegalStateException();
        };
    SharedTasks.execute(List.of(task(1), failing, task(3)), pool::add);
    assertThatThrownBy(pool.remove()::run).isInstanceOf(IllegalStateException.class);
    pool.remove().run();
    assertThat(ran).containsExactly(1, 3);
  }

  @Test
  void eachTaskMayWaitForTheNext() {
    List<CompletableFuture<Void>> done =
        Stream.generate(CompletableFuture<Void>::new).limit(65).toList();
    done.get(64).complete(null);
    List<Runnable> tasks =
        IntStream.range(0, 64)
            .<Runnable>mapToObj(i -> () -> done.get(i).complete(done.get(i + 1).join()))
            .toList();
    try (Callbacks threads = Callbacks.onOwnThreads("test")) {
      SharedTasks.execute(tasks, threads);
      assertThat(done.get(0)).succeedsWithin(Duration.ofMinutes(1));
    }
  }
}
