package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Whole nodes under chaos, seed after seed. {@code -Dmultiraft.seed=N} runs that seed alone and
 * prints what happens; {@code bin/simulate} runs on for as long as it is told.
 */
@ExtendWith(SilentLog.class)
class NodeSimulationTest {
  /** How many times as much as in each build: 5 in Maven's profile {@code long}. */
  private static final int EFFORT = Integer.getInteger("multiraft.effort", 1);

  private static final int SEEDS = 100 * EFFORT;
  private static final int TRACE_LINES = 2_000;

  @Test
  void holdsInvariantsUnderFaults() {
    Long only = Long.getLong("multiraft.seed");
    if (only != null) {
      assertThat(Simulate.replay(only, TRACE_LINES)).as("seed " + only).isTrue();
      return;
    }
    Counts counts =
        LongStream.rangeClosed(1, SEEDS)
            .parallel()
            .mapToObj(NodeSimulationTest::run)
            .collect(Counts::new, Counts::add, Counts::add);
    System.out.println(SEEDS + " seeds: " + counts);
    assertThat(counts.never()).as("what was never exercised in %d seeds", SEEDS).isEmpty();
  }

  private static Counts run(long seed) {
    try {
      return NodeSimulation.run(seed, null).counts();
    } catch (Violation e) {
      synchronized (NodeSimulationTest.class) { // one trace at a time
        Simulate.replay(seed, TRACE_LINES);
      }
      throw new AssertionError("-Dmultiraft.seed=" + seed + ": " + e.getMessage(), e);
    }
  }

  @Test
  void sameSeedGivesSameRun() {
    for (long seed = 1_019; seed <= 1_023; seed++) { // of all kinds
      NodeSimulation.Result once = NodeSimulation.run(seed, null);
      NodeSimulation.Result again = NodeSimulation.run(seed, line -> {});
      assertThat(again.hash()).as("seed " + seed).isEqualTo(once.hash());
      assertThat(again.counts().toString()).isEqualTo(once.counts().toString());
      assertThat(NodeSimulation.run(seed + 100, null).hash()).isNotEqualTo(once.hash());
    }
  }
}
