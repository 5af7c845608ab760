package io.multiraft.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunnerTest {
  private static final List<SystemKind> SYSTEMS = List.of(SystemKind.MULTIRAFT, SystemKind.ETCD);

  private Results results;
  private Runner runner;

  @BeforeEach
  void planThreeStarts(@TempDir Path unbuilt) throws IOException {
    Plan threeStarts =
        new Plan(
            List.of(),
            new Plan.NewServers(Sheet.chosen(List.of("one-64")), 3),
            0,
            new Plan.Turns(0, 1),
            new Plan.Turns(0, 1),
            SYSTEMS,
            1,
            1,
            1,
            new ServerOptions("", 0, Optional.empty()));
    results = Results.create(unbuilt.resolve("results.json"));
    runner = new Runner(unbuilt, unbuilt.resolve("run"), threeStarts, results);
  }

  @Test
  void systemThatCannotStartIsReportedOnceAndTheOtherIsStillTried() throws Exception {
    runner.runColdStarts();

    assertThat(results.all(Finding.Failure.class))
        .allSatisfy(failure -> assertThat(failure.reason()).contains("etcd-load"))
        .map(Finding.Failure::system)
        .containsExactlyInAnyOrderElementsOf(SYSTEMS);
  }

  @Test
  void runThatIsStoppedBlamesNoSystem() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(runner::runColdStarts).isInstanceOf(InterruptedException.class);
    assertThat(results.all(Finding.Failure.class)).isEmpty();
  }
}
