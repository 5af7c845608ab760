package io.multiraft.local.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Starts child processes and ensures that none outlives this process: {@link #close} stops them, a
 * watchdog (a shell script on a pipe) stops them if this process is killed, and the next run with
 * the same directory stops any that are left. Thread-safe.
 */
public final class Children implements AutoCloseable {
  private static final String WATCHDOG = "watchdog.sh";

  /**
   * A terminal sends Ctrl-C and hangups to all its foreground processes. A child in its own session
   * gets neither, so that this process can stop the children in the right order. The process id
   * stays the same: setsid forks only if it leads a process group, which a new child never does.
   * Empty where there is no setsid, as on macOS.
   */
  private static final List<String> IN_OWN_SESSION =
      Stream.of("/usr/bin/setsid", "/bin/setsid")
          .filter(file -> Files.isExecutable(Path.of(file)))
          .limit(1)
          .toList();

  /**
   * Without setsid, this keeps Ctrl-C from the Java children only. Go programs install their own
   * handler, so on macOS etcd and the API server begin to stop at once.
   */
  private static final List<String> IGNORING_INTERRUPTS =
      List.of("/bin/sh", "-c", "trap '' INT; exec \"$@\"", "sh");

  private static final long CLOSE_GRACE_MILLIS = 5_000;

  private final PidFile pidFile;
  private final Path watchdogLog;
  private final Map<Long, Child> alive = new ConcurrentHashMap<>();
  private final List<String> ended;
  private final Process watchdog;
  private boolean closed;

  /**
   * @param directory for the process ids; the caller ensures that no other process uses it
   */
  public Children(Path directory) {
    try {
      Files.createDirectories(directory);
      this.pidFile = new PidFile(directory.resolve("children.pid"));
      this.watchdogLog = directory.resolve("watchdog.log");
      this.ended = pidFile.stopLeftovers();
      this.watchdog = startWatchdog(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start child processes", e);
    }
  }

  private Process startWatchdog(Path directory) throws IOException {
    Path script = directory.resolve(WATCHDOG);
    try (InputStream source = Children.class.getResourceAsStream(WATCHDOG)) {
      Files.write(script, source.readAllBytes());
    }
    // It must survive a SIGKILL to this process group, as the children do.
    List<String> command = new ArrayList<>(IN_OWN_SESSION);
    command.addAll(List.of("/bin/sh", script.toString()));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(watchdogLog.toFile())
        .start();
  }

  /** Names of the processes of an earlier run that the constructor stopped. */
  public List<String> stoppedLeftovers() {
    return ended;
  }

  /** The running processes, ordered by name. */
  public List<Child> running() {
    return alive.values().stream().sorted(Comparator.comparing(Child::name)).toList();
  }

  /**
   * Starts a process.
   *
   * @param environment all variables of the process; it inherits none
   * @param logFile to append output and errors to
   * @throws IOException if it cannot be started, or after {@link #close}
   */
  public synchronized Child start(
      String name, List<String> command, Map<String, String> environment, Path logFile)
      throws IOException {
    if (closed) {
      throw new IOException("cannot start " + name + " during shutdown");
    }
    Files.createDirectories(logFile.getParent());
    List<String> wrapped = new ArrayList<>(IN_OWN_SESSION);
    wrapped.addAll(IGNORING_INTERRUPTS);
    wrapped.addAll(command);
    ProcessBuilder builder =
        new ProcessBuilder(wrapped)
            .redirectErrorStream(true)
            .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
            .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile.toFile()));
    builder.environment().clear();
    builder.environment().putAll(environment);
    long logStartBytes = logFile.toFile().length();
    Process process = builder.start();
    Child child = new Child(name, process, logFile, logStartBytes);
    pidFile.add(process, name);
    notifyWatchdog("add", process.pid());
    alive.put(process.pid(), child);
    process.onExit().thenAccept(this::exited);
    return child;
  }

  private void exited(Process process) {
    notifyWatchdog("remove", process.pid());
    pidFile.remove(process.pid());
    alive.remove(process.pid());
  }

  private void notifyWatchdog(String verb, long pid) {
    synchronized (watchdog) {
      try {
        OutputStream out = watchdog.getOutputStream();
        out.write((verb + " " + pid + "\n").getBytes(StandardCharsets.US_ASCII));
        out.flush();
      } catch (IOException e) {
        // Without the watchdog, the next run still stops leftovers by the pid file.
      }
    }
  }

  /**
   * Stops all children at the same time, then the watchdog. Returns when all have exited; nothing
   * is written to the directory afterwards.
   */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    List<Child> left = List.copyOf(alive.values());
    left.forEach(child -> child.process().destroy());
    left.forEach(child -> child.stop(CLOSE_GRACE_MILLIS));
    left.stream()
        .filter(child -> !child.isAlive())
        .forEach(child -> exited(child.process())); // the system's own call may come later
    stopWatchdog();
  }

  /** The watchdog exits when its input is closed, since it has no children left to stop. */
  private void stopWatchdog() {
    try {
      watchdog.getOutputStream().close();
      if (watchdog.waitFor(CLOSE_GRACE_MILLIS, TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (IOException e) {
      // The pipe is broken, so the watchdog is exiting.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    new Child(WATCHDOG, watchdog, watchdogLog, 0).stop(0);
  }
}
