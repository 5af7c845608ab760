package io.multiraft.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunnerTest {
  @Test
  void systemThatCannotStartIsReportedOnceAndTheOtherIsStillTried(@TempDir Path unbuilt)
      throws Exception {
    List<SystemKind> systems = List.of(SystemKind.MULTIRAFT, SystemKind.ETCD);
    Plan threeStarts =
        new Plan(List.of(), 3, 0, 0, systems, 1, 1, 1, new ServerOptions("", 0, Optional.empty()));
    Results results = Results.create(unbuilt.resolve("results.json"));

    new Runner(unbuilt, unbuilt.resolve("run"), threeStarts, results).runColdStarts();

    assertThat(results.all(Finding.Failure.class))
        .allSatisfy(failure -> assertThat(failure.reason()).contains("etcd-load"))
        .map(Finding.Failure::system)
        .containsExactlyInAnyOrderElementsOf(systems);
  }
}
