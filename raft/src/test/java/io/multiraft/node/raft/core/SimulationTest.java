package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.multiraft.node.raft.core.SimCounts.What;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Raft's safety properties and its liveness over many simulated worlds. A failing seed is named;
 * run again with {@code -Dmultiraft.seed=N} it prints all that happened. {@code
 * -Dmultiraft.firstSeed=N} sets where they begin.
 */
class SimulationTest {
  /** How many times as much as in each build: 5 in Maven's profile {@code long}. */
  private static final int EFFORT = Integer.getInteger("multiraft.effort", 1);

  private static final int SEEDS = 300 * EFFORT;
  private static final long FIRST_SEED = Long.getLong("multiraft.firstSeed", 1);
  private static final int TRACE_TAIL_LINES = 60;
  private static final int LONELY_SEEDS = 100 * EFFORT;
  private static final int RECOVERY_SEEDS = 50 * EFFORT;
  private static final int LOST_LOG_SEEDS = 20 * EFFORT;

  @Test
  void everySeedIsSafeAndEventuallyLive() {
    Long only = Long.getLong("multiraft.seed");
    if (only != null) {
      new Simulation(only, System.out::println).run();
      return;
    }
    long started = System.nanoTime();
    Map<Long, Throwable> failures = new ConcurrentHashMap<>();
    SimCounts total =
        LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
            .parallel()
            .collect(SimCounts::new, (counts, seed) -> run(seed, counts, failures), SimCounts::add);
    System.out.println(
        "%d seeds in %d ms: %s".formatted(SEEDS, (System.nanoTime() - started) / 1_000_000, total));
    assertThat(report(failures)).isEmpty();
    assertEverythingHappened(total);
  }

  /**
   * A voter that had lost the knowledge that a configuration is in force waited for ever for one
   * that this configuration does not count, and whose disk was gone.
   */
  @Test
  void remembersCommittedConfigAcrossRestart() {
    new Simulation(3_031, null).run();
  }

  /**
   * A candidate that could not win denied every pre-vote of a voter that it did not know, which so
   * never learnt its term.
   */
  @Test
  void candidateDoesNotHoldUpAVoterThatItDoesNotKnow() {
    new Simulation(17_353, null).run();
  }

  /**
   * A leader that removed itself while the last other voter could not take over told nobody, and
   * the others waited for it as long as its node answered.
   */
  @Test
  void removedLeaderIsNotWaitedFor() {
    new Simulation(1_300, null).run();
  }

  /** Figure 8 of the Raft paper; MutationTest shows that these worlds find what it warns of. */
  @Test
  void commitsNoEntryOfEarlierTermByCounting() {
    for (long seed = 1; seed <= LONELY_SEEDS; seed++) {
      assertThat(LonelyLeaders.violation(seed)).as("seed %d", seed).isNull();
    }
  }

  /** MutationTest shows that these worlds find a leader that goes on counting what was lost. */
  @Test
  void restoresLostLog() {
    for (long seed = 1; seed <= LOST_LOG_SEEDS; seed++) {
      assertThat(LostLogs.violation(seed)).as("seed %d", seed).isNull();
    }
  }

  /** Those that a recovery without a majority gave up keep their disks, and may elect a leader. */
  @Test
  void recoveredGroupIgnoresMembersThatReturn() {
    Long only = Long.getLong("multiraft.seed");
    if (only != null) {
      Simulation.ofRecovery(only, System.out::println).run();
      return;
    }
    for (long seed = FIRST_SEED; seed < FIRST_SEED + RECOVERY_SEEDS; seed++) {
      assertThatCode(Simulation.ofRecovery(seed, null)::run)
          .as("seed %d", seed)
          .doesNotThrowAnyException();
    }
  }

  /** A survivor took the commit index of a member that had returned for that of its own log. */
  @Test
  void survivorCommitsOnlyWhatItsLeadersHave() {
    Simulation.ofRecovery(585, null).run();
  }

  /** A new member restarted after it had replayed its leader's removal, which a recovery undid. */
  @Test
  void newMemberFollowsASurvivorThatWasBeingRemoved() {
    Simulation.ofRecovery(7_106, null).run();
  }

  private static void run(long seed, SimCounts counts, Map<Long, Throwable> failures) {
    try {
      counts.add(new Simulation(seed, null).run());
    } catch (RuntimeException | AssertionError e) {
      failures.put(seed, e);
    }
  }

  private static String report(Map<Long, Throwable> failures) {
    StringBuilder report = new StringBuilder();
    new TreeMap<>(failures)
        .entrySet().stream()
            .limit(3)
            .forEach(
                failure -> {
                  report.append("\nseed %d: %s\n".formatted(failure.getKey(), failure.getValue()));
                  tail(failure.getKey())
                      .forEach(line -> report.append("  ").append(line).append('\n'));
                });
    return failures.isEmpty()
        ? ""
        : "%d of %d seeds fail: %s%s"
            .formatted(failures.size(), SEEDS, new TreeMap<>(failures).keySet(), report);
  }

  private static List<String> tail(long seed) {
    List<String> lines = new ArrayList<>();
    Consumer<String> keep = lines::add;
    try {
      new Simulation(seed, keep).run();
    } catch (RuntimeException | AssertionError e) {
      lines.add(e.toString());
      for (StackTraceElement element : e.getStackTrace()) {
        if (element.getClassName().startsWith("io.multiraft")) {
          lines.add("  at " + element);
        }
      }
    }
    return lines.subList(Math.max(0, lines.size() - TRACE_TAIL_LINES), lines.size());
  }

  private static void assertEverythingHappened(SimCounts total) {
    for (What what : What.values()) {
      assertThat(total.get(what)).as(what.name()).isPositive();
    }
    assertThat(total.get(What.COMMITTED)).isGreaterThan(100L * SEEDS);
    assertThat(total.get(What.REIGN)).isGreaterThan(4L * SEEDS);
    assertThat(total.get(What.CRASH_LOSING_WRITES)).isGreaterThan(SEEDS);
    assertThat(total.get(What.READ_CONFIRMED_BY_FOLLOWER)).isGreaterThan(SEEDS);
  }
}
