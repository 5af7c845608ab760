package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AsyncSemaphoreTest {
  @Test
  void smallTasksShareAPermitAndDoNotOvertakeALargeOne() {
    AsyncSemaphore semaphore = new AsyncSemaphore(1);
    List<String> started = new ArrayList<>();

    semaphore.acquire(1, () -> started.add("a"));
    semaphore.acquire(() -> started.add("large"));
    semaphore.acquire(1, () -> started.add("b"));
    semaphore.acquire(1, () -> started.add("c"));
    assertThat(started).containsExactly("a");

    semaphore.release(1);
    assertThat(started).containsExactly("a", "large");
    semaphore.release();
    assertThat(started).containsExactly("a", "large", "b", "c");
  }
}
