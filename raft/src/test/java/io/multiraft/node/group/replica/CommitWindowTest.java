package io.multiraft.node.group.replica;

import static io.multiraft.node.group.replica.CommitWindow.MAX_AGE_NANOS;
import static io.multiraft.node.group.replica.CommitWindow.MIN_BYTES;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitWindowTest {
  private static final long TERM = 3;

  private final CommitWindow window = new CommitWindow(TERM, 0);
  private long index;
  private long now;

  /** Fills the window, commits it after this time, and returns its next size. */
  private long round(long millis) {
    window.appended(++index, window.bytes(), now);
    now += MILLISECONDS.toNanos(millis);
    window.committed(index, now);
    return window.bytes();
  }

  @Test
  void growsUntilCommitsTakeTwiceTheShortestAndTenMilliseconds() {
    assertThat(round(10)).isEqualTo(3 * MIN_BYTES);
    assertThat(round(15)).isEqualTo(6 * MIN_BYTES);
    assertThat(round(30)).isEqualTo(6 * MIN_BYTES);
    assertThat(round(45)).isEqualTo(4 * MIN_BYTES);
  }

  @Test
  void slowCommitHalvesItAtMostAndNotBelowItsMinimum() {
    round(10);

    assertThat(round(1_000)).isEqualTo(3 * MIN_BYTES / 2);
    assertThat(round(1_000)).isEqualTo(MIN_BYTES);
  }

  @Test
  void doesNotGrowWhileItIsHardlyUsed() {
    window.appended(1, 100, 0);
    window.committed(1, MILLISECONDS.toNanos(1));

    assertThat(window.bytes()).isEqualTo(MIN_BYTES);
  }

  @Test
  void timesOneAppendUntilAllOfItIsCommitted() {
    window.appended(5, MIN_BYTES, 0);
    window.appended(6, 2 * MIN_BYTES, MILLISECONDS.toNanos(1));
    window.committed(4, MILLISECONDS.toNanos(2));
    window.committed(5, MILLISECONDS.toNanos(10));
    window.committed(6, MILLISECONDS.toNanos(500));

    assertThat(window.bytes()).isEqualTo(3 * MIN_BYTES);
  }

  @Test
  void endsWithItsTermOrAge() {
    assertThat(window.isValid(TERM, MAX_AGE_NANOS - 1)).isTrue();
    assertThat(window.isValid(TERM, MAX_AGE_NANOS)).isFalse();
    assertThat(window.isValid(TERM + 1, 0)).isFalse();
  }
}
