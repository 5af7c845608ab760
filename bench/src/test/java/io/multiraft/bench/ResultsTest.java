package io.multiraft.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.bench.load.RoundResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ResultsTest {
  private static final Sheet SHEET = Sheet.ALL.get(0);

  @TempDir private Path directory;
  private Results results;

  @BeforeEach
  void create() throws Exception {
    results = Results.create(directory.resolve("results.json"));
    results.add(
        new Finding.Machine(
            "2026-01-02T03:04:05Z", "25", 2, new Floor(100, 400, 60, 20, 5), 0.25, true));
    results.add(new Finding.Started(SystemKind.MULTIRAFT, 1, 4_200, 100 << 20, 30));
    for (long requests : new long[] {900, 100, 200}) {
      results.add(FindingRounds.of(SHEET, SystemKind.MULTIRAFT, requests, 10));
    }
    results.add(FindingRounds.of(SHEET, SystemKind.ETCD, 3_000, 10));
    results.add(FindingRounds.of(SHEET, SystemKind.JRAFT, 300, 10));
    RoundResult stretch = stretch(5_000, 0);
    results.add(new Finding.ColdStart("one-64", SystemKind.ETCD, 1_500, List.of(stretch, stretch)));
    results.add(
        new Finding.Failure(SystemKind.JRAFT, "100 groups", "server 1 has ended\nwith a | in it"));
  }

  private static RoundResult stretch(long requests, long failures) {
    return new RoundResult(requests, failures, 10_000_000_000L, 1, 1, 1, 1);
  }

  @Test
  void tablesHaveMediansStartsAndFailures() {
    assertThat(Report.of(results))
        .contains("a sync takes 100 µs (p99 400 µs, CPU time 60 µs)")
        .contains("Each server had a CPU limit of 0.25.")
        .contains("| requests | Multiraft, 1/s | etcd, 1/s |")
        .contains("| puts, 1 group, 1 outstanding | 200 | 3,000 | 1.00; 2.00 | 1.00; 2.00 |")
        .contains("| requests | SOFAJRaft, 1/s | SOFAJRaft, p50; p99 in ms |")
        .contains(
            "| puts, 1 group, 1 outstanding | Multiraft | 10.0 | 2.0 | 5.0 | 12.50 | 0.0200 |")
        .contains("| puts, 1 group, 1 outstanding | SOFAJRaft | 10.0 | 2.0 | 5.0 | 12.50 |  |")
        .contains("| Multiraft | 1 | 4.2 s | 100 MiB | 30 |")
        .contains("| new servers | system | ready after | 1/s, 0–10 s | 1/s, 10–20 s |")
        .contains("| puts, 1 group, 64 outstanding | etcd | 1.5 s | 500 | 500 |")
        .contains("| SOFAJRaft | 100 groups | server 1 has ended with a \\| in it |");
  }

  @Test
  void startsHaveMediansAndFailuresForAsLongAsOneWasMeasured() throws Exception {
    SystemKind system = SystemKind.MULTIRAFT;
    results.add(
        new Finding.ColdStart("one-64", system, 9_000, List.of(stretch(100, 2), stretch(900, 0))));
    results.add(
        new Finding.ColdStart("one-64", system, 2_000, List.of(stretch(200, 0), stretch(300, 0))));
    results.add(
        new Finding.ColdStart(
            "one-64", system, 1_000, List.of(stretch(800, 1), stretch(400, 0), stretch(700, 0))));
    results.add(new Finding.ColdStart("gets-1", system, 3_000, List.of(stretch(900, 0))));

    assertThat(Report.of(results))
        .contains(
            """
            | new servers | system | ready after | 1/s, 0–10 s | 1/s, 10–20 s | 1/s, 20–30 s |
            | --- | --- | ---: | ---: | ---: | ---: |
            | puts, 1 group, 64 outstanding | Multiraft | 2.0 s | 20 (3 failed) | 40 | 70 |
            | puts, 1 group, 64 outstanding | etcd | 1.5 s | 500 | 500 |  |
            | gets, 1 group, 1 outstanding | Multiraft | 3.0 s | 90 |  |  |
            """);
  }

  @Test
  void startsOfOlderFilesHadTheUsualLoad() throws Exception {
    Path file = directory.resolve("results.json");
    String written = Files.readString(file);
    String older = written.replace("\"sheet\":\"one-64\",", "");
    assertThat(older).isNotEqualTo(written);
    Files.writeString(file, older);

    assertThat(Report.of(Results.open(file))).isEqualTo(Report.of(results));
  }

  @Test
  void stepsHaveMediansAndKeepTheirOrder() throws Exception {
    results.add(Finding.Step.parse(SystemKind.ETCD, "9000000000 100000000 1 put all", 1 << 20));
    results.add(Finding.Step.parse(SystemKind.ETCD, "1000000000 10000000 0 compact", 1 << 20));
    results.add(Finding.Step.parse(SystemKind.MULTIRAFT, "2000000000 0 0 put all", 5 << 20));
    results.add(Finding.Step.parse(SystemKind.ETCD, "7000000000 300000000 2 put all", 3 << 20));

    assertThat(Report.of(Results.open(directory.resolve("results.json"))))
        .contains("| step | Multiraft, s | longest wait, s | memory, MiB | etcd, s |")
        .contains(
            """
            | put all | 2.00 | 0.00 | 5 | 8.00 | 0.20 (3 failed) | 2 |
            | compact |  |  |  | 1.00 | 0.01 | 1 |
            """);
  }

  @Test
  void manyGroupsAreComparedWithOneThatHasAsManyOutstanding() throws Exception {
    for (Sheet sheet : Sheet.ALL) {
      long requests = sheet.groups() == 1 ? 100L * sheet.outstanding() : 25_600;
      if (sheet.systems().contains(SystemKind.LIBRARY)) {
        results.add(FindingRounds.of(sheet, SystemKind.LIBRARY, requests, 10));
      }
    }

    assertThat(Report.of(results))
        .contains(
            """
            | Multiraft (library) | of the requests to one group |
            | --- | ---: |
            | puts, 100 groups, 512 outstanding | 50 % |
            | puts, 1,000 groups, 1,024 outstanding | 25 % |
            """);
  }

  @Test
  void singleWriteIsComparedWithTheFloorsOfItsRounds() throws Exception {
    for (double syncMicros : new double[] {100, 760, 900}) {
      results.add(new Finding.FloorRound(new Floor(syncMicros, 1, 1, 20, 1)));
      results.add(FindingRounds.of(SHEET, SystemKind.LIBRARY, 1_000, 10));
    }

    assertThat(Report.of(Results.open(directory.resolve("results.json"))))
        .contains("| Multiraft (library) | 800 | 1.25 | 2.0 |");
  }

  @Test
  void readsRoundsOfEarlierVersions() throws Exception {
    Path file = directory.resolve("results.json");
    Files.writeString(file, Files.readString(file).replace("\"compilerCpuMicros\":2.0,", ""));

    assertThat(Report.of(Results.open(file))).contains("| Multiraft | 10.0 | 0.0 | 5.0 |");
  }

  @Test
  void aFileGivesTheSameTablesAndCanBeContinued() throws Exception {
    Results read = Results.open(directory.resolve("results.json"));
    assertThat(Report.of(read)).isEqualTo(Report.of(results));

    read.add(FindingRounds.of(SHEET, SystemKind.RATIS, 700, 10));

    assertThat(Report.of(Results.open(directory.resolve("results.json"))))
        .isEqualTo(Report.of(read))
        .contains("| 300 | 700 |");
  }

  @Test
  @Timeout(60)
  void readsProcessStatsFromTheKernel() throws Exception {
    long before = ProcessStats.of(ProcessHandle.current().pid()).wakeUps();
    ProcessStats own = ProcessStats.of(ProcessHandle.current().pid());
    while (own.wakeUps() <= before) { // the wake-ups of threads that end meanwhile are gone
      Thread.sleep(1); // waits and runs again
      own = ProcessStats.of(ProcessHandle.current().pid());
    }

    assertThat(own.residentBytes()).isGreaterThan(10 << 20);
    assertThat(own.threads()).isGreaterThan(3);
    assertThat(own.compilerNanos()).isPositive().isLessThan(own.cpuNanos());
  }
}
