package io.multiraft.bench;

import io.multiraft.bench.load.Request;
import io.multiraft.bench.load.RoundResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Carries a plan out. What disturbs the machine for a while should disturb all systems that are
 * compared, so they take turns, round by round. A system that fails is reported and left out from
 * then on.
 */
final class Runner {
  /** So many turns of a warm-up are followed by a pause, in which groups become quiescent. */
  private static final int WARM_UP_PAUSES = 3;

  private static final int PAUSE_MILLIS = 500;

  /** Ctrl-C may end the servers and the load before it interrupts the run. That is no failure. */
  private static final int SIGNAL_MILLIS = 500;

  private static final int FAILOVER_WARM_UP_OUTSTANDING = 64;
  private static final int FAILOVER_WARM_UP_MILLIS = 5_000;

  private final Path home;
  private final Path directory;
  private final Plan plan;
  private final Results results;
  private final long startNanos = System.nanoTime();

  Runner(Path home, Path directory, Plan plan, Results results) {
    this.home = home;
    this.directory = directory;
    this.plan = plan;
    this.results = results;
  }

  void run() throws IOException, InterruptedException {
    Optional<Tls> tls = plan.serverOptions().tls();
    if (tls.isPresent()) {
      tls.get().writeCertificates();
    }
    results.add(
        new Finding.Machine(
            Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
            Runtime.version().toString(),
            Runtime.getRuntime().availableProcessors(),
            Floor.measure(home, directory),
            plan.serverOptions().cpus(),
            tls.isPresent()));
    for (Plan.Section section : plan.sections()) {
      run(section);
    }
    runColdStarts();
    for (SystemKind kind : plan.largeStoreTurns()) {
      attempt(kind, "large store", () -> measureLargeStore(kind));
    }
    for (SystemKind kind : plan.rolloutTurns()) {
      attempt(kind, "rollout", () -> measureRollout(kind));
    }
    for (SystemKind kind : plan.failoverTurns()) {
      attempt(kind, "failover", () -> measureFailovers(kind));
    }
  }

  void runColdStarts() throws IOException, InterruptedException {
    Set<SystemKind> failed = EnumSet.noneOf(SystemKind.class);
    for (Plan.Start start : plan.coldStarts()) {
      SystemKind kind = start.system();
      if (!failed.contains(kind) && !attempt(kind, "new servers", () -> measure(start))) {
        failed.add(kind);
      }
    }
  }

  private void run(Plan.Section section) throws IOException, InterruptedException {
    Map<Plan.Setup, Cluster> clusters = new LinkedHashMap<>();
    try {
      for (Plan.Setup setup : section.setups()) {
        attempt(setup.system(), setup.work(), () -> clusters.put(setup, start(setup, section)));
      }
      for (int round = 0; round < plan.rounds(); round++) {
        List<Plan.Setup> turns = new ArrayList<>(clusters.keySet());
        Collections.rotate(turns, -round); // each round another system begins
        for (Plan.Setup setup : turns) {
          Cluster cluster = clusters.get(setup);
          if (!attempt(setup.system(), setup.work(), () -> takeTurn(cluster, setup, section))) {
            clusters.remove(setup).close();
          }
        }
      }
      for (Plan.Setup setup : clusters.keySet()) {
        attempt(setup.system(), setup.work(), () -> verify(clusters.get(setup)));
      }
    } finally {
      for (Cluster cluster : clusters.values()) {
        cluster.close();
      }
    }
  }

  private interface Action {
    void run() throws IOException, InterruptedException;
  }

  /** Returns whether it went well; if not, the results say why. */
  private boolean attempt(SystemKind kind, String work, Action action)
      throws IOException, InterruptedException {
    try {
      action.run();
      return true;
    } catch (IOException | RuntimeException e) {
      Thread.sleep(SIGNAL_MILLIS);
      say("%s, %s: failed: %s", kind.title(), work, e.getMessage());
      results.add(new Finding.Failure(kind, work, String.valueOf(e.getMessage())));
      return false;
    }
  }

  private Cluster start(Plan.Setup setup, Plan.Section section)
      throws IOException, InterruptedException {
    SystemKind kind = setup.system();
    Cluster cluster = start(kind, setup.groups());
    try {
      long millis = cluster.startMillis();
      ProcessStats server = cluster.largestServer();
      results.add(
          new Finding.Started(
              kind, setup.groups(), millis, server.residentBytes(), server.threads()));
      say("%s, groups: %d, started in %d ms", kind.title(), setup.groups(), millis);
      warmUp(cluster, setup);
      makeRoom(cluster, section);
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private Cluster start(SystemKind kind, int groups) throws IOException, InterruptedException {
    Path place = directory.resolve(kind.name().toLowerCase(Locale.ROOT) + "-" + groups);
    return Cluster.start(kind, home, place, groups, plan.serverOptions());
  }

  /**
   * With turns like those that are measured. Java compiles a method again when it takes a branch
   * for the first time, as it does for single requests or for a group that wakes up.
   */
  private void warmUp(Cluster cluster, Plan.Setup setup) throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(plan.maxWarmUpMillis(setup));
    WarmUp warmUp = new WarmUp();
    boolean warm = false;
    int turns = 0;
    for (; !warm && System.nanoTime() < end; turns++) {
      for (Sheet sheet : setup.sheets()) {
        if (turns == 0 || System.nanoTime() < end) {
          warmUp.add(cluster.run(sheet, plan.millis()));
        }
      }
      if (setup.system().runsNodeProgram() && System.nanoTime() < end) {
        warmUp.addPause(cluster.compilerNanosAtRest());
      }
      warm = warmUp.isDone();
      if (turns < WARM_UP_PAUSES) {
        Thread.sleep(PAUSE_MILLIS);
        end += TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS);
      }
    }
    say(
        "%s: warmed up with %d turns%s",
        cluster.kind().title(), turns, warm ? "" : ", until the time was up");
  }

  private void takeTurn(Cluster cluster, Plan.Setup setup, Plan.Section section)
      throws IOException, InterruptedException {
    for (Sheet sheet : setup.sheets()) {
      if (setup.system() == SystemKind.LIBRARY && sheet.isSingleWrite()) {
        results.add(new Finding.FloorRound(Floor.measure(home, directory)));
      }
      Finding.Round round = cluster.run(sheet, plan.millis());
      results.add(round);
      say(
          "%s, %s: %.0f a second, p50 %d us, p99 %d us%s",
          cluster.kind().title(),
          sheet.title(),
          round.load().requestsPerSecond(),
          round.load().p50Nanos() / 1_000,
          round.load().p99Nanos() / 1_000,
          round.load().failures() == 0 ? "" : ", " + round.load().failures() + " failures");
    }
    makeRoom(cluster, section);
  }

  /** What a system still has to do must not take the processors from the next. */
  private void makeRoom(Cluster cluster, Plan.Section section)
      throws IOException, InterruptedException {
    if (section.setups().size() > 1 && !cluster.rest()) {
      say("%s: still busy while the next system is measured", cluster.kind().title());
    }
  }

  private void verify(Cluster cluster) throws IOException, InterruptedException {
    say("%s: verified %d keys", cluster.kind().title(), cluster.verify());
  }

  private void measure(Plan.Start start) throws IOException, InterruptedException {
    SystemKind kind = start.system();
    try (Cluster cluster = start(kind, 1)) {
      say("%s: new servers ready after %d ms", kind.title(), cluster.startMillis());
      Sheet sheet = start.sheet();
      List<RoundResult> stretches = new ArrayList<>();
      int seconds = Finding.ColdStart.STRETCH_SECONDS;
      for (int i = 0; i < start.seconds() / seconds; i++) {
        stretches.add(cluster.load(sheet.request(), sheet.outstanding(), seconds * 1_000));
      }
      results.add(new Finding.ColdStart(sheet.name(), kind, cluster.startMillis(), stretches));
    }
  }

  private void measureLargeStore(SystemKind kind) throws IOException, InterruptedException {
    try (Cluster cluster = start(kind, 1)) {
      for (var next = cluster.nextStep(); next.isPresent(); next = cluster.nextStep()) {
        record(next.get());
        cluster.rest();
      }
    }
  }

  private void measureRollout(SystemKind kind) throws IOException, InterruptedException {
    try (Cluster cluster = start(kind, plan.rollouts().groups())) {
      cluster.fill();
      for (int id = 1; id <= Servers.MEMBERS; id++) {
        cluster.rest();
        record(cluster.restart(id));
      }
    }
  }

  private void measureFailovers(SystemKind kind) throws IOException, InterruptedException {
    try (Cluster cluster = start(kind, plan.failovers().groups())) {
      for (Servers.Fault fault : Servers.Fault.values()) {
        cluster.load(Request.PUT, FAILOVER_WARM_UP_OUTSTANDING, FAILOVER_WARM_UP_MILLIS);
        cluster.rest();
        record(cluster.failLeader(fault));
      }
    }
  }

  private void record(Finding.Step step) throws IOException {
    results.add(step);
    say(
        "%s, %s: %d ms, longest wait %d ms%s",
        step.system().title(),
        step.title(),
        step.nanos() / 1_000_000,
        step.longestPutNanos() / 1_000_000,
        step.failedPuts() == 0 ? "" : ", " + step.failedPuts() + " failures");
  }

  private void say(String format, Object... arguments) {
    System.err.printf("[%6.1f s] ", (System.nanoTime() - startNanos) / 1e9);
    System.err.printf(format + "%n", arguments);
  }
}
