package io.multiraft.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * Everything that was found, in a file with a JSON document for each line. It is written as it
 * comes, so that a run that is cut off has lost nothing.
 */
final class Results {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path file;
  private final List<Finding> findings;

  private Results(Path file, List<Finding> findings) {
    this.file = file;
    this.findings = findings;
  }

  /** Begins a file anew. */
  static Results create(Path file) throws IOException {
    Files.writeString(file, "");
    return new Results(file, new ArrayList<>());
  }

  /** Reads a file, to add to it. */
  static Results open(Path file) throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      findings.add(JSON.readValue(line, Finding.class));
    }
    return new Results(file, findings);
  }

  void add(Finding finding) throws IOException {
    findings.add(finding);
    Files.writeString(file, JSON.writeValueAsString(finding) + "\n", StandardOpenOption.APPEND);
  }

  /** What there is of one type, oldest first. */
  <T extends Finding> List<T> all(Class<T> type) {
    return findings.stream().filter(type::isInstance).map(type::cast).toList();
  }

  List<Finding.Round> rounds(Sheet sheet, SystemKind system) {
    return all(Finding.Round.class).stream()
        .filter(round -> round.sheet().equals(sheet.name()) && round.system() == system)
        .toList();
  }

  /** The median of a figure over the rounds; empty when there were none. */
  OptionalDouble median(Sheet sheet, SystemKind system, ToDoubleFunction<Finding.Round> figure) {
    return median(rounds(sheet, system).stream().mapToDouble(figure));
  }

  /** Empty when there are no figures. */
  static OptionalDouble median(DoubleStream figures) {
    double[] values = figures.sorted().toArray();
    int middle = values.length / 2;
    if (values.length == 0) {
      return OptionalDouble.empty();
    }
    return OptionalDouble.of(
        values.length % 2 == 1 ? values[middle] : (values[middle - 1] + values[middle]) / 2);
  }
}
