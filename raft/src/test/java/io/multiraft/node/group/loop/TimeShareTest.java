package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TimeShareTest {
  private static final long STEP_NANOS = TimeShare.BURST_NANOS / 10;

  /** The clock overflows meanwhile. */
  private long now = Long.MAX_VALUE - 100 * STEP_NANOS;

  private final TimeShare share = new TimeShare(now);

  /** Works whenever it may; returns how often that was. */
  private int workFor(int steps) {
    int worked = 0;
    for (int i = 0; i < steps; i++, now += STEP_NANOS) {
      if (share.isLeft(now)) {
        share.spent(now, now + STEP_NANOS);
        worked++;
      }
    }
    return worked;
  }

  @Test
  void allowsABurstAndThenHalfOfTheTime() {
    assertThat(workFor(10)).isEqualTo(10);
    assertThat(workFor(1_000)).isEqualTo(500);
  }

  @Test
  void unusedTimeIsNotSavedUp() {
    now += 1_000 * STEP_NANOS;

    assertThat(workFor(110)).isEqualTo(60);
  }
}
