package io.multiraft.bench;

import io.multiraft.bench.load.Request;
import io.multiraft.bench.load.RoundResult;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** One system at work: three servers and a load. */
final class Cluster implements AutoCloseable {
  private static final int LIMIT_SECONDS = 90;
  private static final int STEP_LIMIT_SECONDS = 600;
  private static final int DOWN_SECONDS = 10;
  private static final int STEADY_SECONDS = 3;
  private static final int POLL_MILLIS = 20;
  private static final int REST_MILLIS = 250;
  private static final int MAX_REST_LOOKS = 20;

  /** Of one core. */
  private static final int IDLE_PERCENT = 10;

  private final SystemKind kind;
  private final int groups;
  private final Endpoints endpoints;
  private final Http http;
  private final Metrics metrics;
  private final LoadProcess load;
  private final Servers servers;
  private final long startNanos;
  private long startMillis;

  private Cluster(SystemKind kind, Path home, Path directory, int groups, ServerOptions options)
      throws IOException {
    this.kind = kind;
    this.groups = groups;
    endpoints = Endpoints.free(kind.servers());
    http = options.tls().isPresent() ? Http.over(options.tls().get()) : Http.plainText();
    metrics = new Metrics(http);
    Files.createDirectories(directory);
    MultiraftAdmin.writeToken(directory);
    load =
        new LoadProcess(
            kind.loadCommand(home, endpoints, groups, options.tls()),
            directory.resolve("load.log"));
    startNanos = System.nanoTime();
    try {
      servers = Servers.start(kind, home, directory, endpoints, groups, options);
    } catch (IOException e) {
      load.close();
      throw e;
    }
  }

  /** Starts everything and returns when every group takes requests. */
  static Cluster start(
      SystemKind kind, Path home, Path directory, int groups, ServerOptions options)
      throws IOException, InterruptedException {
    Cluster cluster = new Cluster(kind, home, directory, groups, options);
    try {
      cluster.awaitReady();
      cluster.startMillis = (System.nanoTime() - cluster.startNanos) / 1_000_000;
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private void awaitReady() throws IOException, InterruptedException {
    if (Sheet.ETCD_API.contains(kind)) {
      for (String server : endpoints.clients()) {
        awaitPort(server);
      }
    }
    if (kind.runsNodeProgram()) {
      new MultiraftAdmin(http, endpoints.members()).createGroups(groups);
    }
    command("ready");
  }

  /** This takes less of the processors from starting servers than their clients would. */
  private void awaitPort(String server) throws IOException, InterruptedException {
    URI address = URI.create("tcp://" + server);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
    while (true) {
      try {
        new Socket(address.getHost(), address.getPort()).close();
        return;
      } catch (ConnectException e) {
        Optional<String> obstacle = servers.obstacle();
        if (obstacle.isPresent() || System.nanoTime() > end) {
          throw new IOException(obstacle.orElse(server + " does not listen"), e);
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  /** From the start of the servers until they were ready. */
  long startMillis() {
    return startMillis;
  }

  SystemKind kind() {
    return kind;
  }

  /** One round: what the load saw, and what it cost all the while. */
  Finding.Round run(Sheet sheet, int millis) throws IOException, InterruptedException {
    if (Sheet.ETCD_API.contains(kind)) {
      command("values " + sheet.valueBytes());
    }
    if (sheet.hasOwnClients()) {
      command("clients " + sheet.outstanding());
    }
    if (sheet.watches() > 0) {
      command("watch " + sheet.watches());
    }
    long syncs = syncs(); // first: reading metrics takes CPU time
    List<ProcessStats> before = servers.stats();
    long loadCpu = load.cpuNanos();
    RoundResult result = load(sheet.request(), sheet.outstanding(), millis);
    double requests = Math.max(1, result.requests());
    List<ProcessStats> after = servers.stats();
    Finding.Round round =
        new Finding.Round(
            sheet.name(),
            kind,
            result,
            (cpuNanos(after) - cpuNanos(before)) / requests / 1e3,
            Math.max(0, compilerNanos(after) - compilerNanos(before)) / requests / 1e3,
            (load.cpuNanos() - loadCpu) / requests / 1e3,
            (wakeUps(after) - wakeUps(before)) / requests,
            kind.syncsMetric().isPresent()
                ? (syncs() - syncs) / (double) Servers.MEMBERS / requests
                : Double.NaN);
    if (sheet.watches() > 0) {
      command("watch 0");
    }
    if (sheet.hasOwnClients()) {
      command("clients 0");
    }
    if (sheet.request().changesKeys()) {
      compact();
    }
    return round;
  }

  /** Has the load work for a time. */
  RoundResult load(Request request, int outstanding, int millis)
      throws IOException, InterruptedException {
    String line = "run " + request + " " + outstanding + " " + millis;
    return RoundResult.parse(load.command(line, millis / 1_000 + LIMIT_SECONDS, servers::obstacle));
  }

  /** Does the next step of the work with a large store; empty after the last one. */
  Optional<Finding.Step> nextStep() throws IOException, InterruptedException {
    String line = load.command("step", STEP_LIMIT_SECONDS, servers::obstacle);
    return line.isEmpty()
        ? Optional.empty()
        : Optional.of(Finding.Step.parse(kind, line, largestServer().residentBytes()));
  }

  /** Puts the keys of a large store, which the groups share. */
  void fill() throws IOException, InterruptedException {
    load.command("fill", STEP_LIMIT_SECONDS, servers::obstacle);
  }

  /**
   * Restarts a server under steady writes. The step lasts from its start until it answers a
   * linearizable read from its own data; the writes go on a little longer.
   */
  Finding.Step restart(int id) throws IOException, InterruptedException {
    command("start-writes");
    servers.stop(id);
    TimeUnit.SECONDS.sleep(DOWN_SECONDS);
    long start = System.nanoTime();
    servers.restart(id);
    command("own-data " + id);
    long nanos = System.nanoTime() - start;
    TimeUnit.SECONDS.sleep(STEADY_SECONDS);
    return step("restart server " + id, nanos, command("stop-writes"));
  }

  /**
   * Lets the server that leads the first group fail under steady writes to the others. The step
   * lasts until linearizable reads succeed there. Afterwards the server is restarted.
   */
  Finding.Step failLeader(Servers.Fault fault) throws IOException, InterruptedException {
    int id = Integer.parseInt(command("start-failover"));
    TimeUnit.SECONDS.sleep(STEADY_SECONDS);
    servers.fail(id, fault);
    long start = System.nanoTime();
    load.command("others-read", LIMIT_SECONDS, Optional::empty);
    long nanos = System.nanoTime() - start;
    TimeUnit.SECONDS.sleep(STEADY_SECONDS);
    String writes = load.command("stop-failover", LIMIT_SECONDS, Optional::empty);
    servers.restart(id);
    command("ready");
    return step("the leader is " + fault.name().toLowerCase(Locale.ROOT), nanos, writes);
  }

  private Finding.Step step(String what, long nanos, String writes) throws IOException {
    String title = what + (groups == 1 ? "" : ", " + groups + " groups");
    String line = "%d %s %s".formatted(nanos, writes, title);
    return Finding.Step.parse(kind, line, largestServer().residentBytes());
  }

  private static long cpuNanos(List<ProcessStats> all) {
    return all.stream().mapToLong(ProcessStats::cpuNanos).sum();
  }

  private static long compilerNanos(List<ProcessStats> all) {
    return all.stream().mapToLong(ProcessStats::compilerNanos).sum();
  }

  private static long wakeUps(List<ProcessStats> all) {
    return all.stream().mapToLong(ProcessStats::wakeUps).sum();
  }

  private long syncs() throws IOException, InterruptedException {
    long syncs = 0;
    if (kind.syncsMetric().isPresent()) {
      for (String server : endpoints.clients()) {
        syncs += metrics.read(server, kind.syncsMetric().get());
      }
    }
    return syncs;
  }

  /** The largest of the servers, by memory. */
  ProcessStats largestServer() throws IOException {
    return servers.stats().stream()
        .max(Comparator.comparingLong(ProcessStats::residentBytes))
        .orElseThrow();
  }

  /** Reads everything back that was written; throws when something is not as it must be. */
  int verify() throws IOException, InterruptedException {
    command("ready"); // a leader may have changed since the last write
    return Integer.parseInt(command("verify"));
  }

  /** Drops all but the last version of each key, as the libraries' state machines do at once. */
  private void compact() throws IOException, InterruptedException {
    if (Sheet.ETCD_API.contains(kind)) {
      command("compact");
    }
  }

  /**
   * Waits until the servers and the load use hardly any CPU time, for a few seconds at most. They
   * are not stopped with a signal, since they would elect new leaders afterwards.
   *
   * @return false if they are still busy
   */
  boolean rest() throws IOException, InterruptedException {
    long used = cpuNanos(servers.stats()) + load.cpuNanos();
    for (int look = 0; look < MAX_REST_LOOKS; look++) {
      long before = used;
      Thread.sleep(REST_MILLIS);
      used = cpuNanos(servers.stats()) + load.cpuNanos();
      if (used - before <= TimeUnit.MILLISECONDS.toNanos(REST_MILLIS) * IDLE_PERCENT / 100) {
        return true;
      }
    }
    return false;
  }

  /** Rests, and returns the CPU time that the servers' compilers took meanwhile. */
  long compilerNanosAtRest() throws IOException, InterruptedException {
    long before = compilerNanos(servers.stats());
    rest();
    return Math.max(0, compilerNanos(servers.stats()) - before);
  }

  private String command(String line) throws IOException, InterruptedException {
    return load.command(line, LIMIT_SECONDS, servers::obstacle);
  }

  @Override
  public void close() throws IOException {
    load.close();
    servers.close();
  }
}
