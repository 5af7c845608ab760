package io.multiraft.bench;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The server processes of one system, with their data and logs in one directory. */
final class Servers implements AutoCloseable {
  /** Of each group. */
  static final int MEMBERS = 3;

  private static final int STOP_SECONDS = 30;

  /** How a server fails. */
  enum Fault {
    /** Its connections and its port close. */
    KILLED("KILL"),

    /** It falls silent, as does a machine that loses power. */
    FROZEN("STOP");

    private final String signal;

    Fault(String signal) {
      this.signal = signal;
    }
  }

  private final SystemKind kind;
  private final Path directory;
  private final List<ProcessBuilder> builders = new ArrayList<>();
  private final List<Process> processes = new ArrayList<>();
  private final List<CpuLimit> limits = new ArrayList<>();

  /** One that is frozen would not end on SIGTERM. */
  private final List<Process> failed = new ArrayList<>();

  private Servers(SystemKind kind, Path directory) {
    this.kind = kind;
    this.directory = directory;
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> processes.forEach(Process::destroyForcibly)));
  }

  /** Starts all of them at once, without data. */
  static Servers start(
      SystemKind kind,
      Path home,
      Path directory,
      Endpoints endpoints,
      int groups,
      ServerOptions options)
      throws IOException {
    Servers servers = new Servers(kind, directory);
    try {
      for (int id = 1; id <= kind.servers(); id++) {
        Path data = directory.resolve("data-" + id);
        deleteAll(data); // of a run that was cut off
        servers.start(
            id, kind.serverCommand(home, id, data, endpoints, groups, options.tls()), options);
      }
    } catch (IOException e) {
      servers.close();
      throw e;
    }
    return servers;
  }

  private void start(int id, List<String> command, ServerOptions options) throws IOException {
    ProcessBuilder server =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log(id).toFile());
    server.environment().put("JAVA_HOME", System.getProperty("java.home"));
    if (!options.javaOptions().isEmpty()) {
      server.environment().put("JAVA_TOOL_OPTIONS", options.javaOptions());
    }
    if (options.cpus() > 0) {
      String name = "multiraft-bench-" + directory.getFileName() + "-" + id;
      CpuLimit limit = CpuLimit.create(options.cgroups(), name, options.cpus());
      limits.add(limit);
      server.command(limit.around(command));
    }
    builders.add(server);
    processes.add(server.start());
  }

  /** Stops a server as a kubelet does: with SIGTERM, and with SIGKILL after a grace period. */
  void stop(int id) throws InterruptedException {
    Process process = processes.get(id - 1);
    process.destroy();
    awaitExit(process);
  }

  void fail(int id, Fault fault) throws IOException, InterruptedException {
    failed.add(processes.get(id - 1));
    String kill = "kill -%s %d".formatted(fault.signal, processes.get(id - 1).pid());
    if (new ProcessBuilder("sh", "-c", kill).inheritIO().start().waitFor() != 0) {
      throw new IOException(kill + " has failed");
    }
  }

  /** Starts a stopped or failed server with its data. */
  void restart(int id) throws IOException, InterruptedException {
    processes.get(id - 1).destroyForcibly().waitFor();
    Redirect log = Redirect.appendTo(log(id).toFile());
    processes.set(id - 1, builders.get(id - 1).redirectOutput(log).start());
  }

  private static void awaitExit(Process process) throws InterruptedException {
    if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
    }
  }

  private Path log(int id) {
    return directory.resolve("server-" + id + ".log");
  }

  /** Says which server has ended and why, if one has. */
  Optional<String> obstacle() throws IOException {
    for (int id = 1; id <= processes.size(); id++) {
      Process process = processes.get(id - 1);
      if (!process.isAlive()) {
        return Optional.of(
            "server %d has ended with exit code %d: %s"
                .formatted(id, process.exitValue(), lastLine(log(id))));
      }
    }
    return Optional.empty();
  }

  /** Of a log file, as far as it fits into a table. */
  static String lastLine(Path file) throws IOException {
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
    String line = text.substring(text.lastIndexOf('\n') + 1);
    return line.isEmpty() ? "its log is empty" : line.substring(0, Math.min(200, line.length()));
  }

  List<ProcessStats> stats() throws IOException {
    List<ProcessStats> all = new ArrayList<>();
    for (Process process : processes) {
      try {
        all.add(ProcessStats.of(process.pid()));
      } catch (IOException e) {
        throw new IOException(obstacle().orElse(e.toString()), e);
      }
    }
    return all;
  }

  /** Ends the processes; their data goes, their logs stay. */
  @Override
  public void close() throws IOException {
    failed.forEach(Process::destroyForcibly);
    // etcd would wait for seconds to hand over its leadership; Java may have a profile to write
    processes.forEach(kind == SystemKind.ETCD ? Process::destroyForcibly : Process::destroy);
    try {
      for (Process process : processes) {
        awaitExit(process);
      }
    } catch (InterruptedException e) {
      processes.forEach(Process::destroyForcibly);
      Thread.currentThread().interrupt();
    }
    for (int id = 1; id <= kind.servers(); id++) {
      deleteAll(directory.resolve("data-" + id));
    }
    for (CpuLimit limit : limits) {
      limit.close();
    }
  }

  private static void deleteAll(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
