package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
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

  @Test
  void lanesTakeTurns() {
    AsyncSemaphore none = new AsyncSemaphore(0);
    List<String> order = new ArrayList<>();
    for (String task : List.of("a1", "a2", "a3", "b1", "b2")) {
      none.acquire(task.substring(0, 1), 1, () -> order.add(task));
    }
    none.release();
    assertThat(order).containsExactly("a1", "b1", "a2", "b2", "a3");
  }

  @Test
  void callerThatCannotWaitBorrowsOnePermitWhileOthersWait() {
    AsyncSemaphore one = new AsyncSemaphore(1);
    AtomicBoolean ran = new AtomicBoolean();
    assertThat(one.tryAcquire()).isTrue();
    assertThat(one.tryAcquire()).isFalse();
    one.acquire(() -> ran.set(true));
    assertThat(one.tryAcquire()).isTrue();
    assertThat(one.tryAcquire()).isFalse();
    one.release();
    assertThat(ran).isFalse();
    one.release();
    assertThat(ran).isTrue();
  }
}
