package io.multiraft.local.tour;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Metrics of a running system as Prometheus would have them, and what they would be if something
 * were wrong.
 */
record Samples(List<Sample> all) {
  private static final Pattern LINE = Pattern.compile("(\\w+)(?:\\{(.*)})? (\\S+)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"");
  private static final String NAME = "__name__";

  /**
   * A series.
   *
   * @param perMinute how much the value grows
   */
  record Sample(Map<String, String> labels, double value, double perMinute) {
    private String name() {
      return labels.get(NAME);
    }

    private boolean isCounter() {
      return name().matches(".*_(total|count|sum|bucket)");
    }
  }

  /**
   * Reads a page of metrics.
   *
   * @param target labels that Prometheus adds to all series of the page
   */
  static Samples of(String page, Map<String, String> target) {
    List<Sample> samples = new ArrayList<>();
    for (String line : page.lines().filter(text -> !text.startsWith("#")).toList()) {
      Matcher parts = LINE.matcher(line);
      assertThat(parts.matches()).as(line).isTrue();
      Map<String, String> labels = new HashMap<>(target);
      labels.put(NAME, parts.group(1));
      Matcher label = LABEL.matcher(parts.group(2) == null ? "" : parts.group(2));
      while (label.find()) {
        String before = labels.put(label.group(1), label.group(2));
        assertThat(before).as("Prometheus would rename the label: %s", line).isNull();
      }
      double value = Double.parseDouble(parts.group(3).replace("Inf", "Infinity"));
      if (Double.isFinite(value)) {
        samples.add(new Sample(labels, value, 0));
      }
    }
    return new Samples(samples);
  }

  Samples and(Samples more) {
    return new Samples(Stream.concat(all.stream(), more.all.stream()).toList());
  }

  Samples without(Predicate<String> names) {
    return new Samples(all.stream().filter(sample -> !names.test(sample.name())).toList());
  }

  /**
   * Without problems of resources, which the system may just have had for a moment: here each value
   * stays for hours.
   */
  Samples settled() {
    return new Samples(
        all.stream()
            .filter(
                sample ->
                    !sample.name().equals("multiraft_operator_health")
                        || sample.labels().get("reason").equals("NoProblems"))
            .map(
                sample ->
                    sample.name().equals("multiraft_operator_blocked")
                            || (sample.name().equals("multiraft_operator_resources")
                                && !sample.labels().get("state").equals("ready"))
                        ? new Sample(sample.labels(), 0, 0)
                        : sample)
            .toList());
  }

  /** All counters grow, as on a system that is used. */
  Samples inUse() {
    return new Samples(
        all.stream()
            .map(
                sample ->
                    sample.isCounter()
                        ? new Sample(sample.labels(), sample.value(), 1 + sample.value() / 100)
                        : sample)
            .toList());
  }

  /** Sets the series with these labels, which the metric must have. */
  Samples with(String name, Map<String, String> labels, double value) {
    return with(name, labels, value, 0);
  }

  /** Lets the series with these labels grow. */
  Samples growing(String name, Map<String, String> labels, double perMinute) {
    return with(name, labels, 0, perMinute);
  }

  private Samples with(String name, Map<String, String> labels, double value, double perMinute) {
    Sample like =
        all.stream()
            .filter(sample -> sample.name().equals(name))
            .findFirst()
            .orElseThrow(() -> new AssertionError("nobody has the metric " + name));
    assertThat(like.labels().keySet()).as("labels of " + name).containsAll(labels.keySet());
    Map<String, String> wanted = new HashMap<>(like.labels());
    wanted.putAll(labels);
    return new Samples(
        Stream.concat(
                all.stream().filter(sample -> !sample.labels().equals(wanted)),
                Stream.of(new Sample(wanted, value, perMinute)))
            .toList());
  }
}
