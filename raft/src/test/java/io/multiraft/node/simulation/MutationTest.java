package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Deliberate bugs that the simulation must find (docs/testing.md has the table). Every run tries a
 * few that are found soon; {@code -Dmultiraft.mutations=all} tries all of them.
 */
@Execution(ExecutionMode.CONCURRENT)
@ExtendWith(SilentLog.class)
class MutationTest {
  /** "all", or words of the names of some. */
  private static final String WANTED = System.getProperty("multiraft.mutations", "");

  /** How many times as much as in each build: 5 in Maven's profile {@code long}. */
  private static final int EFFORT = Integer.getInteger("multiraft.effort", 1);

  private static final int MAX_SEEDS = Integer.getInteger("multiraft.mutations.seeds", 2_000);

  @TempDir Path directory;

  static Stream<Mutation> mutations() {
    if (WANTED.isEmpty() && EFFORT == 1) {
      return Mutations.FOUND_SOON.stream();
    }
    return Stream.concat(Mutations.FOUND_SOON.stream(), Mutations.FOUND_LATER.stream())
        .filter(mutation -> WANTED.equals("all") || mutation.name().contains(WANTED));
  }

  @ParameterizedTest
  @MethodSource("mutations")
  void simulationFindsBug(Mutation mutation) throws Exception {
    Mutation.Caught caught =
        mutation.find(directory, Mutations.FIRST_SEEDS.getOrDefault(mutation.name(), 1), MAX_SEEDS);
    System.out.printf(
        "| %s | %s | %d | %s |%n",
        mutation.name(), mutation.source(), caught.seeds(), firstWords(caught.violation()));
    assertThat(caught.violation()).isNotEmpty();
  }

  /** So that whoever moves code sees at once that a bug of the long list has lost its place. */
  @Test
  void eachBugHasItsPlace() throws IOException {
    for (Mutation mutation : Mutations.FOUND_LATER) {
      assertThat(mutation.sourceWithPlace()).isNotEmpty();
    }
    assertThat(Mutations.FOUND_LATER)
        .map(Mutation::name)
        .containsAll(Mutations.FIRST_SEEDS.keySet());
  }

  private static String firstWords(String violation) {
    int end = violation.indexOf(':');
    return violation.substring(0, end > 0 ? Math.min(end, 80) : Math.min(violation.length(), 80));
  }
}
