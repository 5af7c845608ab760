package io.multiraft.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.multiraft.plugin.Resources.Pod;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The entries about one group in the log of a pod, which {@code kubectl logs} reads. */
final class PodLog {
  /** Our programs begin each entry with the time. Other lines belong to the entry before them. */
  private static final Pattern ENTRY = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT.*");

  /** What kubectl puts before each line. */
  private static final Pattern TIME = Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT\\S+) (.*)");

  private static final long RETRY_MILLIS = 2_000;

  /**
   * A line of the log.
   *
   * @param time when the first line of its entry was written
   * @param source who wrote it
   */
  record Line(Instant time, String source, String text) {
    /** Keeps lines of the same pod in their order when a stable algorithm sorts them. */
    static final Comparator<Line> BY_TIME =
        Comparator.comparing(Line::time).thenComparing(Line::source);
  }

  private final Kubectl kubectl;
  private final Pod pod;
  private final String source;
  private final Pattern group;

  /** Where reading stopped: the time of the last line, and how many lines have that time. */
  private Instant lastTime = Instant.MIN;

  private int linesAtLastTime;
  private final long startNanos = System.nanoTime();

  /**
   * @param source what people call the program in the pod
   * @param group found in each entry about the group, and in no other
   */
  PodLog(Kubectl kubectl, Pod pod, String source, Pattern group) {
    this.kubectl = kubectl;
    this.pod = pod;
    this.source = source;
    this.group = group;
  }

  String podName() {
    return pod.name();
  }

  String source() {
    return source;
  }

  /**
   * Reads what has been written until now.
   *
   * @param options of {@code kubectl logs}
   * @throws CommandFailure with kubectl's error message if it fails
   */
  List<Line> read(List<String> options) {
    List<Line> lines = new ArrayList<>();
    stream(options, lines::add);
    return lines;
  }

  /**
   * Continues after {@link #read} until the thread is interrupted, also when the pod restarts.
   *
   * @param failures hears why the log cannot be read, once while the reason stays the same
   */
  void follow(Consumer<Line> lines, Consumer<String> failures) throws InterruptedException {
    String failure = "";
    while (true) {
      try {
        stream(List.of("--follow", resumeOption()), lines);
        failure = "";
      } catch (CommandFailure e) {
        if (!failure.equals(e.getMessage())) {
          failure = e.getMessage();
          failures.accept(failure);
        }
      }
      Thread.sleep(RETRY_MILLIS);
    }
  }

  /** The clock of this machine may differ from that of the nodes. */
  private String resumeOption() {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) + 1;
    return lastTime.equals(Instant.MIN)
        ? "--since=%ds".formatted(seconds)
        : "--since-time=" + lastTime;
  }

  private void stream(List<String> options, Consumer<Line> lines) {
    List<String> call =
        new ArrayList<>(
            List.of("logs", pod.name(), "--namespace=" + pod.namespace(), "--timestamps"));
    call.addAll(options);
    Process process = kubectl.start(call);
    try (BufferedReader in =
        new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
      CompletableFuture<String> error = Kubectl.readErrors(process);
      select(in, lines);
      if (process.waitFor() != 0) {
        throw new CommandFailure(
            "Cannot read the log of %s: %s"
                .formatted(pod.name(), Kubectl.readableError(error.join())));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure("Interrupted", e);
    } finally {
      process.destroy();
    }
  }

  private void select(BufferedReader in, Consumer<Line> lines) throws IOException {
    Instant resumeAt = lastTime;
    int toSkip = linesAtLastTime;
    Instant entryTime = Instant.MIN;
    boolean isSelected = false;
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      Matcher parts = TIME.matcher(line);
      if (!parts.matches()) {
        continue; // a message of the kubelet
      }
      Instant time = OffsetDateTime.parse(parts.group(1)).toInstant();
      if (time.isBefore(resumeAt) || (time.equals(resumeAt) && toSkip-- > 0)) {
        continue; // kubectl counts in seconds
      }
      linesAtLastTime = time.equals(lastTime) ? linesAtLastTime + 1 : 1;
      lastTime = time;
      String text = parts.group(2);
      if (ENTRY.matcher(text).matches()) {
        entryTime = time;
        isSelected = group.matcher(text).find();
      }
      if (isSelected) {
        lines.accept(new Line(entryTime, source, TextStyle.printable(text)));
      }
    }
  }
}
