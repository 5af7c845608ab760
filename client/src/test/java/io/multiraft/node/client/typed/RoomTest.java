package io.multiraft.node.client.typed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RoomTest implements Scheduler {
  private final Queue<Runnable> timers = new ArrayDeque<>();
  private final List<Long> delayMillis = new ArrayList<>();
  private boolean free;
  private final Room room = new Room(this, () -> free);

  @Override
  public long nanoTime() {
    return 0;
  }

  @Override
  public void execute(Runnable task) {
    task.run();
  }

  @Override
  public void schedule(Runnable task, long delayNanos) {
    timers.add(task);
    delayMillis.add(TimeUnit.NANOSECONDS.toMillis(delayNanos));
  }

  @Test
  void checksBecomeRarerDuringOneWait() {
    CompletableFuture<Void> ready = room.ready();
    for (int i = 0; i < 20; i++) {
      timers.remove().run();
    }
    assertThat(delayMillis).isSorted().startsWith(2L).endsWith(50L, 50L);
    assertThat(ready).isNotDone();

    free = true;
    timers.remove().run();
    assertThat(ready).isCompleted();

    free = false;
    assertThat(room.ready()).isNotDone();
    assertThat(delayMillis).endsWith(2L);
  }
}
