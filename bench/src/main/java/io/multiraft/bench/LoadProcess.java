package io.multiraft.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The process that sends requests, as {@link io.multiraft.bench.load.Load} describes. It has a
 * system's client and that client's class path.
 */
final class LoadProcess implements AutoCloseable {
  private static final int POLL_MILLIS = 100;
  private static final String ENDED = "";

  /** Something that makes waiting for an answer useless. */
  interface Obstacle {
    Optional<String> find() throws IOException;
  }

  private final Process process;
  private final Path log;
  private final Writer commands;
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

  LoadProcess(List<String> command, Path log) throws IOException {
    this.log = log;
    process = new ProcessBuilder(command).redirectError(log.toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    commands = process.outputWriter(StandardCharsets.US_ASCII);
    Thread reader = new Thread(this::read, "answers");
    reader.setDaemon(true);
    reader.start();
  }

  private void read() {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.US_ASCII))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        answers.add(line);
      }
    } catch (IOException e) {
      // the process has ended
    }
    answers.add(ENDED);
  }

  /**
   * Has a command carried out.
   *
   * @param obstacle looked for while the answer is awaited
   * @throws IOException if the load reports an error or ends, or if there is an obstacle
   */
  String command(String line, int limitSeconds, Obstacle obstacle)
      throws IOException, InterruptedException {
    commands.write(line + "\n");
    commands.flush();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitSeconds);
    String answer = answers.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
    while (answer == null) {
      Optional<String> found = obstacle.find();
      if (found.isPresent()) {
        throw new IOException(found.get());
      }
      if (System.nanoTime() > end) {
        throw new IOException("'" + line + "' was not done within " + limitSeconds + " s");
      }
      answer = answers.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
    if (answer.equals(ENDED)) {
      throw new IOException("the load has ended: " + Servers.lastLine(log));
    }
    if (!answer.startsWith("ok")) {
      throw new IOException("'" + line + "' returned '" + answer + "'");
    }
    return answer.substring("ok".length()).strip();
  }

  long cpuNanos() throws IOException {
    return ProcessStats.of(process.pid()).cpuNanos();
  }

  @Override
  public void close() {
    process.destroyForcibly(); // it has nothing to save
  }
}
