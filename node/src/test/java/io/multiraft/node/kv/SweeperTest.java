package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SweeperTest {
  private final Queue<Runnable> background = new ArrayDeque<>();
  private final AtomicInteger stepsLeft = new AtomicInteger(5);
  private final Sweeper sweeper =
      new Sweeper(background::add, () -> stepsLeft.decrementAndGet() > 0);

  @Test
  void batchesDoOneStepEachAndOneTaskAtATimeDoesTheRest() {
    sweeper.write(() -> "first");
    sweeper.write(() -> "second");

    for (int left = 3; left > 0; left--) {
      assertThat(stepsLeft).hasValue(left);
      assertThat(background).hasSize(1);
      background.remove().run();
    }
    assertThat(background).isEmpty();
  }

  @Test
  void stepWaitsForABatch() throws InterruptedException {
    sweeper.write(() -> "first");
    Thread step = new Thread(background.remove());

    int leftDuringBatch =
        sweeper.write(
            () -> {
              step.start();
              await()
                  .atMost(60, TimeUnit.SECONDS)
                  .until(() -> step.getState() != Thread.State.RUNNABLE);
              return stepsLeft.get();
            });
    step.join();

    assertThat(leftDuringBatch).isEqualTo(4);
    assertThat(stepsLeft).hasValue(2);
  }
}
