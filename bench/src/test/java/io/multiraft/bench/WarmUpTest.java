package io.multiraft.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WarmUpTest {
  private final WarmUp warmUp = new WarmUp();

  /** Rounds of a second, in which the compilers take 2 µs for each request. */
  private List<Boolean> isDoneAfterEach(int rounds, long requests, double serverCpuMicros) {
    return IntStream.range(0, rounds)
        .mapToObj(
            round -> {
              warmUp.add(
                  FindingRounds.of(
                      Sheet.ALL.get(0), SystemKind.LIBRARY, requests, serverCpuMicros));
              return warmUp.isDone();
            })
        .toList();
  }

  @Test
  void endsAfterFiveSecondsWithLittleCompiling() {
    assertThat(isDoneAfterEach(10, 1_000, 4)).containsOnly(false);
    assertThat(isDoneAfterEach(5, 1_000, 20)).containsExactly(false, false, false, false, true);
  }

  @Test
  void compilingInPausesCounts() {
    isDoneAfterEach(4, 1_000, 40);
    warmUp.addPause(11_000_000);
    assertThat(isDoneAfterEach(6, 1_000, 40))
        .containsExactly(false, false, false, false, false, true);
  }

  @Test
  void roundsCountByTheirCpuTime() {
    isDoneAfterEach(1, 100_000, 4);
    assertThat(isDoneAfterEach(4, 100, 500)).containsOnly(false);
  }
}
