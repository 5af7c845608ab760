package io.multiraft.bench;

import io.multiraft.bench.load.RoundResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Tables of a run's results in Markdown, as docs/performance.md shows them. */
final class Report {
  private final Results results;
  private final StringBuilder out = new StringBuilder();

  private Report(Results results) {
    this.results = results;
  }

  /** All tables for which there are results. */
  static String of(Results results) {
    Report report = new Report(results);
    report.machines();
    report.comparison(List.of(SystemKind.MULTIRAFT, SystemKind.FORWARDED, SystemKind.ETCD));
    report.comparison(
        List.of(SystemKind.LIBRARY, SystemKind.SINGLE, SystemKind.JRAFT, SystemKind.RATIS));
    report.manyGroups();
    report.singleWrite();
    report.coldStarts();
    report.largeStore();
    report.costs();
    report.servers();
    report.out.append(Overhead.table(results));
    report.failures();
    return report.out.toString();
  }

  private void machines() {
    for (Finding.Machine machine : results.all(Finding.Machine.class)) {
      Floor floor = machine.floor();
      line(
          "Measured at %s with Java %s on %d processors. With three processes at once, a sync takes %.0f µs (p99 %.0f µs, CPU time %.0f µs), a round trip %.0f µs, waking a thread %.0f µs.",
          machine.time(),
          machine.java(),
          machine.processors(),
          floor.syncMicros(),
          floor.syncP99Micros(),
          floor.syncCpuMicros(),
          floor.roundTripMicros(),
          floor.wakeMicros());
      if (machine.serverCpus() > 0) {
        line("Each server had a CPU limit of %s.", machine.serverCpus());
      }
      if (machine.tls()) {
        line("All connections had mutual TLS.");
      }
    }
    line("");
  }

  /** Medians over the rounds: throughput, then latency. */
  private void comparison(List<SystemKind> candidates) {
    List<SystemKind> systems =
        candidates.stream()
            .filter(
                system ->
                    Sheet.ALL.stream().anyMatch(sheet -> !results.rounds(sheet, system).isEmpty()))
            .toList();
    if (systems.isEmpty()) {
      return;
    }
    List<String> header = new ArrayList<>(List.of("requests"));
    systems.forEach(system -> header.add(system.title() + ", 1/s"));
    systems.forEach(system -> header.add(system.title() + ", p50; p99 in ms"));
    header(1, header);
    for (Sheet sheet : Sheet.ALL) {
      if (systems.stream().anyMatch(system -> !results.rounds(sheet, system).isEmpty())) {
        List<String> cells = new ArrayList<>(List.of(sheet.title()));
        systems.forEach(system -> cells.add(throughput(sheet, system)));
        systems.forEach(system -> cells.add(latency(sheet, system)));
        row(cells);
      }
    }
    line("");
  }

  private String throughput(Sheet sheet, SystemKind system) {
    return throughput(results.rounds(sheet, system).stream().map(Finding.Round::load).toList());
  }

  private static String throughput(List<Finding.ColdStart> starts, int stretch) {
    return throughput(
        starts.stream()
            .flatMap(start -> start.stretches().stream().skip(stretch).limit(1))
            .toList());
  }

  /** The median, with the failures of all rounds if there were any. */
  private static String throughput(List<RoundResult> rounds) {
    long failures = rounds.stream().mapToLong(RoundResult::failures).sum();
    return text(
            "%,.0f", Results.median(rounds.stream().mapToDouble(RoundResult::requestsPerSecond)))
        + failed(failures);
  }

  private static String failed(long count) {
    return count == 0 ? "" : format(" (%,d failed)", count);
  }

  private String latency(Sheet sheet, SystemKind system) {
    OptionalDouble p50 = results.median(sheet, system, round -> round.load().p50Nanos() / 1e6);
    OptionalDouble p99 = results.median(sheet, system, round -> round.load().p99Nanos() / 1e6);
    return p50.isEmpty() ? "" : text("%.2f", p50) + "; " + text("%.2f", p99);
  }

  /** The library with many groups, compared with its turns with one. */
  private void manyGroups() {
    List<List<String>> rows = new ArrayList<>();
    for (Sheet sheet : Sheet.ALL) {
      OptionalDouble many = libraryThroughput(sheet);
      OptionalDouble one =
          sheet.groups() > 1 && many.isPresent()
              ? libraryThroughput(sheet.withOneGroup())
              : OptionalDouble.empty();
      if (one.isPresent()) {
        double percent = 100 * many.getAsDouble() / one.getAsDouble();
        rows.add(List.of(sheet.title(), format("%.0f %%", percent)));
      }
    }
    if (!rows.isEmpty()) {
      header(1, List.of(SystemKind.LIBRARY.title(), "of the requests to one group"));
      rows.forEach(this::row);
      line("");
    }
  }

  /** The library's single write, compared with the floor that took turns with it. */
  private void singleWrite() {
    Sheet sheet = Sheet.ALL.stream().filter(Sheet::isSingleWrite).findFirst().orElseThrow();
    Function<ToDoubleFunction<Finding.Round>, OptionalDouble> median =
        figure -> results.median(sheet, SystemKind.LIBRARY, figure);
    OptionalDouble p50 = median.apply(round -> round.load().p50Nanos() / 1e3);
    OptionalDouble floor =
        Results.median(
            results.all(Finding.FloorRound.class).stream()
                .mapToDouble(round -> round.floor().micros()));
    if (p50.isEmpty() || floor.isEmpty()) {
      return;
    }
    double p99 = median.apply(round -> round.load().p99Nanos() / 1e3).orElseThrow();
    header(1, List.of("one write at a time", "floor in µs", "p50 to floor", "p99 to p50"));
    row(
        List.of(
            SystemKind.LIBRARY.title(),
            text("%.0f", floor),
            format("%.2f", p50.getAsDouble() / floor.getAsDouble()),
            format("%.1f", p99 / p50.getAsDouble())));
    line("");
  }

  private OptionalDouble libraryThroughput(Sheet sheet) {
    return results.median(sheet, SystemKind.LIBRARY, round -> round.load().requestsPerSecond());
  }

  /** Medians over the starts of each sheet and system, for as long as any of them was measured. */
  private void coldStarts() {
    List<Finding.ColdStart> all = results.all(Finding.ColdStart.class);
    int stretches = all.stream().mapToInt(start -> start.stretches().size()).max().orElse(0);
    if (stretches == 0) {
      return;
    }
    List<String> header = new ArrayList<>(List.of("new servers", "system", "ready after"));
    for (int i = 0; i < stretches; i++) {
      int seconds = Finding.ColdStart.STRETCH_SECONDS;
      header.add(format("1/s, %d–%d s", i * seconds, (i + 1) * seconds));
    }
    header(2, header);
    for (Sheet sheet : Sheet.ALL) {
      for (SystemKind system : SystemKind.values()) {
        List<Finding.ColdStart> starts =
            all.stream()
                .filter(start -> start.system() == system && start.sheet().equals(sheet.name()))
                .toList();
        if (!starts.isEmpty()) {
          row(coldStartCells(sheet, starts, stretches));
        }
      }
    }
    line("");
  }

  private static List<String> coldStartCells(
      Sheet sheet, List<Finding.ColdStart> starts, int stretches) {
    OptionalDouble ready =
        Results.median(starts.stream().mapToDouble(start -> start.readyMillis() / 1e3));
    List<String> cells =
        new ArrayList<>(
            List.of(sheet.title(), starts.get(0).system().title(), text("%.1f s", ready)));
    for (int i = 0; i < stretches; i++) {
      cells.add(throughput(starts, i));
    }
    return cells;
  }

  /** Medians over the turns of each system. */
  private void largeStore() {
    List<Finding.Step> all = results.all(Finding.Step.class);
    List<SystemKind> systems = all.stream().map(Finding.Step::system).distinct().sorted().toList();
    if (systems.isEmpty()) {
      return;
    }
    List<String> header = new ArrayList<>(List.of("step"));
    systems.forEach(
        system -> header.addAll(List.of(system.title() + ", s", "longest wait, s", "memory, MiB")));
    header(1, header);
    for (String title : all.stream().map(Finding.Step::title).distinct().toList()) {
      List<String> cells = new ArrayList<>(List.of(title));
      for (SystemKind system : systems) {
        cells.addAll(
            cells(
                all.stream()
                    .filter(s -> s.system() == system && s.title().equals(title))
                    .toList()));
      }
      row(cells);
    }
    line("");
  }

  private static List<String> cells(List<Finding.Step> turns) {
    Function<ToDoubleFunction<Finding.Step>, OptionalDouble> median =
        figure -> Results.median(turns.stream().mapToDouble(figure));
    return List.of(
        text("%.2f", median.apply(step -> step.nanos() / 1e9)),
        text("%.2f", median.apply(step -> step.longestPutNanos() / 1e9))
            + failed(turns.stream().mapToLong(Finding.Step::failedPuts).sum()),
        text("%,.0f", median.apply(step -> step.residentBytes() / (double) (1 << 20))));
  }

  /** What a request costs, where the medians above come from. */
  private void costs() {
    if (results.all(Finding.Round.class).isEmpty()) {
      return;
    }
    header(
        2,
        List.of(
            "for each of the requests",
            "system",
            "CPU of the servers in µs",
            "of that, Java's compilers",
            "CPU of the client in µs",
            "wake-ups of the servers' threads",
            "syncs of a server's log"));
    for (Sheet sheet : Sheet.ALL) {
      for (SystemKind system : SystemKind.values()) {
        if (!results.rounds(sheet, system).isEmpty()) {
          Function<ToDoubleFunction<Finding.Round>, OptionalDouble> median =
              figure -> results.median(sheet, system, figure);
          row(
              List.of(
                  sheet.title(),
                  system.title(),
                  text("%.1f", median.apply(Finding.Round::serverCpuMicros)),
                  text("%.1f", median.apply(Finding.Round::compilerCpuMicros)),
                  text("%.1f", median.apply(Finding.Round::loadCpuMicros)),
                  text("%.2f", median.apply(Finding.Round::wakeUps)),
                  text("%.4f", median.apply(Finding.Round::syncs))));
        }
      }
    }
    line("");
  }

  private void servers() {
    List<Finding.Started> all = results.all(Finding.Started.class);
    if (all.isEmpty()) {
      return;
    }
    header(1, List.of("before the first write", "groups", "ready after", "memory", "threads"));
    for (Finding.Started started : all) {
      row(
          List.of(
              started.system().title(),
              format("%,d", started.groups()),
              format("%.1f s", started.millis() / 1e3),
              format("%,d MiB", started.residentBytes() >> 20),
              format("%,d", started.threads())));
    }
    line("");
  }

  private void failures() {
    List<Finding.Failure> all = results.all(Finding.Failure.class);
    if (all.isEmpty()) {
      return;
    }
    header(3, List.of("not measured to the end", "work", "why"));
    for (Finding.Failure failure : all) {
      String reason = failure.reason().replace("|", "\\|").replaceAll("\\s+", " ");
      row(List.of(failure.system().title(), failure.work(), reason));
    }
    line("");
  }

  private void header(int textColumns, List<String> cells) {
    row(cells);
    String[] rules = new String[cells.size()];
    Arrays.fill(rules, "---:");
    Arrays.fill(rules, 0, textColumns, "---");
    row(Arrays.asList(rules));
  }

  private void row(List<String> cells) {
    out.append("| ").append(String.join(" | ", cells)).append(" |\n");
  }

  private void line(String format, Object... arguments) {
    out.append(format(format, arguments)).append('\n');
  }

  /** Empty if there is no value. */
  private static String text(String format, OptionalDouble value) {
    return value.isEmpty() || Double.isNaN(value.getAsDouble())
        ? ""
        : format(format, value.getAsDouble());
  }

  private static String format(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }
}
