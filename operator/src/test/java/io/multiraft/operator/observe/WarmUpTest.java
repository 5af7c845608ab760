package io.multiraft.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WarmUpTest {
  private final WarmUp warmUp = new WarmUp(Duration.ofNanos(12));

  @Test
  void silenceCountsFromTheFirstAnswerOfAnyNode() {
    warmUp.begin(0);
    assertThat(warmUp.countedSince(0, 7)).isZero();
    warmUp.end(8);
    warmUp.end(9);
    assertThat(warmUp.countedSince(0, 10)).hasNanos(2);
    warmUp.begin(20);
    assertThat(warmUp.countedSince(20, 23)).hasNanos(3);
  }

  @Test
  void endsAlsoIfNoNodeAnswers() {
    warmUp.begin(0);
    warmUp.begin(10);
    assertThat(warmUp.countedSince(0, 15)).hasNanos(3);
  }
}
