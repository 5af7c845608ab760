package io.multiraft.local.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * A process that {@link Children} started.
 *
 * @param logFile receives its output and errors
 * @param logStartBytes how much earlier processes had written to that file
 */
public record Child(String name, Process process, Path logFile, long logStartBytes) {
  /** What this process has written to its log so far. */
  public String output() throws IOException {
    try (InputStream in = Files.newInputStream(logFile)) {
      in.skipNBytes(logStartBytes);
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** The process id. */
  public long pid() {
    return process.pid();
  }

  /** Whether it is still running. */
  public boolean isAlive() {
    return process.isAlive();
  }

  /**
   * Terminates it (SIGTERM), and kills it (SIGKILL) if it has not exited after the grace period or
   * if this thread is interrupted. Returns when it has exited.
   */
  public void stop(long graceMillis) {
    process.destroy();
    try {
      if (process.waitFor(graceMillis, TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    process.destroyForcibly();
    process
        .onExit()
        .orTimeout(KILL_TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .exceptionally(e -> process)
        .join();
  }

  private static final long KILL_TIMEOUT_SECONDS = 10;
}
