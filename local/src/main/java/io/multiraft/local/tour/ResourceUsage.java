package io.multiraft.local.tour;

import io.multiraft.local.process.Child;
import io.multiraft.local.process.Children;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** CPU and memory of the processes of a run, and the operator's calls to the API server. */
final class ResourceUsage {
  private static final Pattern CALLS =
      Pattern.compile("multiraft_operator_api_calls_total\\{method=\"(\\w+)\".*} (\\S+)");
  private static final double NANOS_PER_SECOND = 1e9;

  private final Children children;
  private final URL metrics;

  /** Totals at one point in time. */
  record Reading(long nanos, Map<String, Duration> processor, Map<String, Double> calls) {}

  /**
   * @param operatorPort port of the operator's metrics on 127.0.0.1
   */
  ResourceUsage(Children children, int operatorPort) throws IOException {
    this.children = children;
    this.metrics = URI.create("http://127.0.0.1:" + operatorPort + "/metrics").toURL();
  }

  Reading read() throws IOException {
    return new Reading(System.nanoTime(), processor(), calls());
  }

  /** Like {@link #read}, while the operator is stopped. */
  Reading readWithoutOperator() {
    return new Reading(System.nanoTime(), processor(), Map.of());
  }

  private Map<String, Duration> processor() {
    Map<String, Duration> processor = new TreeMap<>();
    for (Child child : children.running()) {
      child
          .process()
          .info()
          .totalCpuDuration()
          .ifPresent(time -> processor.merge(child.name(), time, Duration::plus));
    }
    return processor;
  }

  /** Calls by method, whether they succeeded or not. */
  private Map<String, Double> calls() throws IOException {
    Map<String, Double> calls = new TreeMap<>();
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(metrics.openStream(), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher matcher = CALLS.matcher(line);
        if (matcher.matches()) {
          calls.merge(matcher.group(1), Double.parseDouble(matcher.group(2)), Double::sum);
        }
      }
    }
    return calls;
  }

  /** Formats API calls per group, CPU time and memory as lines of text. */
  String since(Reading before, int groups) throws IOException {
    Reading now = read();
    StringBuilder text = new StringBuilder("  API calls of the operator per group:");
    now.calls()
        .forEach(
            (method, total) -> {
              double each = (total - before.calls().getOrDefault(method, 0.0)) / groups;
              text.append(" %s %.2f".formatted(method, each));
            });
    text.append("\n  CPU time:");
    now.processor()
        .forEach(
            (name, time) ->
                text.append(" %s %.1f s".formatted(name, seconds(time, before.processor(), name))));
    text.append("\n  peak resident memory:");
    for (Child child : children.running()) {
      text.append(" %s %d MiB".formatted(child.name(), residentMebibytes(child)));
    }
    return text.toString();
  }

  /** Formats the use of CPU, in percent of a core, as a line of text. */
  String shareSince(Reading before) throws IOException {
    Reading now = read();
    double wall = (now.nanos() - before.nanos()) / NANOS_PER_SECOND;
    StringBuilder text =
        new StringBuilder("  CPU use over %.0f s, in percent of a core:".formatted(wall));
    now.processor()
        .forEach(
            (name, time) ->
                text.append(
                    " %s %.1f %%"
                        .formatted(name, seconds(time, before.processor(), name) / wall * 100)));
    return text.toString();
  }

  private static double seconds(Duration time, Map<String, Duration> before, String name) {
    return time.minus(before.getOrDefault(name, Duration.ZERO)).toNanos() / NANOS_PER_SECOND;
  }

  private static long residentMebibytes(Child child) throws IOException {
    Path status = Path.of("/proc/%d/status".formatted(child.pid()));
    if (!Files.exists(status)) {
      return 0; // not Linux
    }
    return Files.readAllLines(status).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
        .findFirst()
        .orElse(0);
  }
}
