package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random timers of one queue against a map of their deadlines, on a clock that the test moves. */
class DeadlineTimerTest {
  private static final int STEP_NANOS = 10;
  private static final int TIMERS = 50;
  private static final int RUN_NANOS = 10_000;

  private final Map<Integer, Long> deadlines = new HashMap<>();
  private final List<Integer> fired = new ArrayList<>();
  private long now;

  @ParameterizedTest
  @ValueSource(longs = {0, -RUN_NANOS / 2, Long.MAX_VALUE - RUN_NANOS / 2})
  void firesOnceWithinAStepOfTheLastDeadline(long startNanos) {
    now = startNanos;
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime();
    List<DeadlineTimer> timers = timers(new TimerQueue(channel.eventLoop(), () -> now, STEP_NANOS));
    Random random = new Random(startNanos);
    for (int i = 0; i < RUN_NANOS; i++) {
      int id = random.nextInt(TIMERS);
      if (random.nextInt(5) == 0) {
        timers.get(id).stop();
        deadlines.remove(id);
      } else {
        deadlines.put(id, now + random.nextInt(10 * STEP_NANOS));
        timers.get(id).set(deadlines.get(id));
      }
      pass(channel, 1);
      checkFired();
    }
  }

  /** Otherwise a timer would be in the queue once more for each time that it was set earlier. */
  @Test
  void doesNotMoveOnFromAStepThatItHasLeft() {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime();
    DeadlineTimer timer = timers(new TimerQueue(channel.eventLoop(), () -> now, STEP_NANOS)).get(0);
    timer.set(10);
    timer.stop();
    timer.set(20);
    timer.set(90);
    pass(channel, 10);
    timer.stop();
    pass(channel, 10);
    assertThat(channel.runScheduledPendingTasks()).as("time until the next step").isEqualTo(-1);
  }

  private void pass(EmbeddedChannel channel, long nanos) {
    now += nanos;
    channel.advanceTimeBy(nanos, TimeUnit.NANOSECONDS);
    channel.runPendingTasks();
  }

  private List<DeadlineTimer> timers(TimerQueue queue) {
    List<DeadlineTimer> timers = new ArrayList<>();
    while (timers.size() < TIMERS) {
      int id = timers.size();
      timers.add(new DeadlineTimer(queue, at -> fired.add(id)));
    }
    return timers;
  }

  private void checkFired() {
    for (int id : fired) {
      assertThat(deadlines).as("timers that are set").containsKey(id);
      assertThat(now - deadlines.remove(id)).as("delay of timer %d", id).isNotNegative();
    }
    fired.clear();
    assertThat(deadlines.values()).as("waiting at %d", now).allMatch(due -> now - due < STEP_NANOS);
  }
}
