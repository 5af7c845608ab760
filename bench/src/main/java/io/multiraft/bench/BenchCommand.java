package io.multiraft.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bench/run}: the systems side by side, in short rounds that take turns. */
@Command(
    name = "bench/run",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description =
        "Measures Multiraft, etcd, SOFAJRaft and Apache Ratis with the same workloads, and prints"
            + " tables in Markdown.")
public final class BenchCommand implements Callable<Integer> {
  private static final String COLD_START = "cold-start";
  private static final String LARGE_STORE = "large-store";
  private static final String ROLLOUT = "rollout";
  private static final String FAILOVER = "failover";
  private static final List<String> TLS_SYSTEMS = List.of("multiraft", "forwarded", "etcd");
  private static final int CLEAN_UP_SECONDS = 30;

  @Option(
      names = "--quick",
      description = "Fewer rounds after a short warm-up, to compare two versions of the code.")
  private boolean quick;

  @Option(
      names = "--only",
      paramLabel = "NAME",
      split = ",",
      description =
          "Only these workloads: one-1, one-64, one-512, one-1024 (puts to one group, with so many"
              + " outstanding), gets-1, gets-64, gets-512, lists-64, txns-1, txns-64, watches-64 (puts with"
              + " 2,000 idle watches), hundred-512, thousand-1024 (for jraft and multiraft only when named here),"
              + " cold-start (the first minute of new servers). Only when named here: large-store (500,000 keys),"
              + " rollout (restarts with these keys), failover (the server that leads fails),"
              + " puts-8k, puts-128k, puts-1m, gets-128k (values of this size),"
              + " neighbour-1, neighbour-512, neighbour-8k, neighbour-128k (puts, and how long those to a quiet group take),"
              + " neighbour-thousand (the same with 999 busy groups),"
              + " clients-512, clients-gets-512 (puts and gets of so many clients, each with its own connections),"
              + " mixed-4, mixed-64 (nine gets to one put), events-1, events-64 (puts until a watch has them), fan-out-1 (until 100 have), new-watches-64,"
              + " renewals-1, renewals-64 (of leases), locks-1, locks-16.")
  private List<String> only = List.of();

  @Option(
      names = "--cold-load",
      paramLabel = "NAME",
      split = ",",
      description = "The workloads of cold-start, each with servers of its own. Default: one-64.")
  private List<String> coldLoad = List.of();

  @Option(
      names = "--rollout-groups",
      paramLabel = "N",
      description = "How many groups share the keys of rollout. Default: 1.")
  private Integer rolloutGroups;

  @Option(
      names = "--failover-groups",
      paramLabel = "N",
      description = "How many groups share the writes of failover. Default: 1.")
  private Integer failoverGroups;

  @Option(
      names = "--systems",
      paramLabel = "NAME",
      split = ",",
      description =
          "Only these systems: multiraft, etcd, library, jraft, ratis. Also single, the library in"
              + " single-group mode; compare it with library for the cost of a shared port. And forwarded:"
              + " as multiraft, but through a fourth node that has no members.")
  private List<String> systems = List.of();

  @Option(
      names = "--tls",
      description =
          "Mutual TLS, as in clusters of the operator. Only for multiraft, forwarded and etcd.")
  private boolean tls;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Number of rounds for each system and workload, and of starts for cold-start, large-store, rollout and failover.")
  private Integer rounds;

  @Option(names = "--millis", paramLabel = "N", description = "Duration of a round.")
  private Integer millis;

  @Option(
      names = "--warm-up-millis",
      paramLabel = "N",
      description =
          "Longest warm-up; half as much more for each further kind of request, and twice as much for"
              + " libraries with many groups. It ends"
              + " earlier once Java's compilers take at most a tenth of the servers' CPU time.")
  private Integer warmUpMillis;

  @Option(
      names = "--server-java-options",
      paramLabel = "OPTIONS",
      description = "JVM options for every server, such as those of a profiler.")
  private String serverJavaOptions = "";

  @Option(
      names = "--server-cpus",
      paramLabel = "CORES",
      description = "CPU limit of each server, such as 0.25, by a cgroup as for a pod. Needs root.")
  private Double serverCpus;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description =
          "File for the results, one JSON document for each line, written as they come."
              + " Default: results.json in the directory of --work")
  private Path json;

  @Option(
      names = "--append",
      description = "Add to the results in that file, and print the tables for all of them.")
  private boolean append;

  @Option(
      names = "--tables",
      description = "Measure nothing, only print the tables for the results in that file.")
  private boolean tables;

  @Option(
      names = "--work",
      paramLabel = "DIR",
      description =
          "Directory for data and logs, on the disk to measure. Default: bench/target/run")
  private Path work;

  @Spec private CommandSpec spec;

  private BenchCommand() {}

  /** Runs and ends with an exit code other than 0 when a system could not be measured. */
  public static void main(String[] args) {
    System.exit(new CommandLine(new BenchCommand()).execute(args));
  }

  @Override
  public Integer call() throws Exception {
    Path home = Path.of(System.getProperty("multiraft.home", ".")).toAbsolutePath().normalize();
    Path directory = (work == null ? home.resolve("bench/target/run") : work).toAbsolutePath();
    Path file = json == null ? directory.resolve("results.json") : json;
    if (tables) {
      System.out.println(Report.of(Results.open(file)));
      return CommandLine.ExitCode.OK;
    }
    if (systems.isEmpty()) {
      systems =
          tls
              ? List.of("multiraft", "etcd")
              : List.of("multiraft", "etcd", "library", "jraft", "ratis");
    }
    Plan plan =
        new Plan(
            sheets(),
            newServers(),
            only.contains(LARGE_STORE) ? starts() : 0,
            turns(ROLLOUT, rolloutGroups),
            turns(FAILOVER, failoverGroups),
            kinds(),
            rounds != null ? rounds : quick ? 3 : 5,
            millis != null ? millis : 1_000,
            warmUpMillis != null ? warmUpMillis : quick ? 10_000 : 40_000,
            serverOptions(directory));
    if (plan.sections().isEmpty()
        && plan.coldStarts().isEmpty()
        && plan.largeStoreTurns().isEmpty()
        && plan.rolloutTurns().isEmpty()
        && plan.failoverTurns().isEmpty()) {
      throw new ParameterException(
          spec.commandLine(),
          "none of --systems %s does any of --only %s"
              .formatted(String.join(",", systems), String.join(",", only)));
    }
    Files.createDirectories(directory);
    Results results = append ? Results.open(file) : Results.create(file);
    requireSameOptions(results, plan.serverOptions().cpus());
    int failuresBefore = results.all(Finding.Failure.class).size();
    if (!runUnlessStopped(new Runner(home, directory, plan, results))) {
      return CommandLine.ExitCode.SOFTWARE;
    }
    System.out.println(Report.of(results));
    return results.all(Finding.Failure.class).size() == failuresBefore
        ? CommandLine.ExitCode.OK
        : CommandLine.ExitCode.SOFTWARE;
  }

  /** Returns false after a signal, which waits until the servers' data and cgroups are deleted. */
  private static boolean runUnlessStopped(Runner runner) throws IOException {
    Thread running = Thread.currentThread();
    CompletableFuture<Void> ended = new CompletableFuture<>();
    Runnable stop =
        () -> {
          if (!ended.isDone()) {
            running.interrupt();
            ended.completeOnTimeout(null, CLEAN_UP_SECONDS, TimeUnit.SECONDS).join();
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop));
    try {
      runner.run();
      return true;
    } catch (InterruptedException e) {
      return false;
    } finally {
      ended.complete(null);
    }
  }

  /** The medians would mix the rounds with both settings. */
  private void requireSameOptions(Results results, double cpus) {
    for (Finding.Machine earlier : results.all(Finding.Machine.class)) {
      if (earlier.serverCpus() != cpus) {
        String option =
            earlier.serverCpus() == 0
                ? "without --server-cpus"
                : "with --server-cpus " + earlier.serverCpus();
        throw measuredDifferently(option);
      }
      if (earlier.tls() != tls) {
        throw measuredDifferently(earlier.tls() ? "with --tls" : "without --tls");
      }
    }
  }

  private ParameterException measuredDifferently(String option) {
    return new ParameterException(
        spec.commandLine(),
        "--append: the earlier results were measured %s; do the same, or choose another --json"
            .formatted(option));
  }

  private int starts() {
    return rounds != null ? rounds : quick ? 1 : 3;
  }

  private ServerOptions serverOptions(Path directory) {
    if (serverCpus != null && (!Double.isFinite(serverCpus) || serverCpus < CpuLimit.MIN_CPUS)) {
      throw new ParameterException(
          spec.commandLine(),
          "--server-cpus %s: must be %s or more".formatted(serverCpus, CpuLimit.MIN_CPUS));
    }
    return new ServerOptions(
        serverJavaOptions,
        serverCpus == null ? 0 : serverCpus,
        tls ? Optional.of(new Tls(directory.resolve("tls"))) : Optional.empty());
  }

  private List<Sheet> sheets() {
    List<String> names = new ArrayList<>(Sheet.ALL.stream().map(Sheet::name).toList());
    names.addAll(List.of(COLD_START, LARGE_STORE, ROLLOUT, FAILOVER));
    check("--only", only, names);
    return Sheet.chosen(only);
  }

  /**
   * @param groups the value of the workload's option, or null
   */
  private Plan.Turns turns(String workload, Integer groups) {
    boolean measured = only.contains(workload);
    String option = "--" + workload + "-groups";
    if (!measured && groups != null) {
      throw new ParameterException(
          spec.commandLine(), option + " needs " + workload + " in --only");
    }
    if (groups != null && groups < 1) {
      throw new ParameterException(
          spec.commandLine(), "%s %d: must be 1 or more".formatted(option, groups));
    }
    return new Plan.Turns(measured ? starts() : 0, groups != null ? groups : 1);
  }

  private Plan.NewServers newServers() {
    boolean measured = only.isEmpty() || only.contains(COLD_START);
    if (!measured && !coldLoad.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "--cold-load needs cold-start in --only");
    }
    check(
        "--cold-load",
        coldLoad,
        Sheet.ALL.stream().filter(Sheet::suitsNewServers).map(Sheet::name).toList());
    return new Plan.NewServers(
        Sheet.chosen(coldLoad.isEmpty() ? List.of(Finding.ColdStart.USUAL_SHEET) : coldLoad),
        measured ? starts() : 0);
  }

  private List<SystemKind> kinds() {
    List<String> names = Arrays.stream(SystemKind.values()).map(BenchCommand::name).toList();
    check("--systems", systems, names);
    if (tls) {
      check("--tls with --systems", systems, TLS_SYSTEMS);
    }
    return Arrays.stream(SystemKind.values()).filter(kind -> systems.contains(name(kind))).toList();
  }

  private void check(String option, List<String> given, List<String> known) {
    if (!known.containsAll(given)) {
      throw new ParameterException(
          spec.commandLine(),
          "%s %s: choose from %s"
              .formatted(option, String.join(",", given), String.join(", ", known)));
    }
  }

  private static String name(SystemKind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
