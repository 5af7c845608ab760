package io.multiraft.bench.cost;

import com.sun.management.OperatingSystemMXBean;
import io.multiraft.bench.load.Request;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * {@code bench/cost}: what a request costs, by kind of thread. Other work on the machine disturbs
 * this less than it does any figure in requests a second.
 */
public final class RequestCost {
  /** For each request; kinds of threads that use less are not shown. */
  private static final long MIN_NANOS = 100;

  private static final OperatingSystemMXBean PROCESS =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

  private RequestCost() {}

  /**
   * Prints a line for each round; the first ones are for the compilers.
   *
   * @param args data directory, groups, outstanding requests, rounds, requests in a round, and what
   *     they are: writes (of the Java client), typed-writes, quick-writes or typed-reads (of
   *     members), puts or gets (of an etcd client)
   */
  public static void main(String[] args) throws Exception {
    Path directory = Files.createDirectories(Path.of(args[0]));
    int groups = Integer.parseInt(args[1]);
    int outstanding = Integer.parseInt(args[2]);
    LocalCluster.Api api =
        switch (args[5]) {
          case "writes" -> LocalCluster.Api.LIBRARY;
          case "typed-writes", "typed-reads" -> LocalCluster.Api.TYPED;
          case "quick-writes" -> LocalCluster.Api.TYPED_QUICK;
          case "puts", "gets" -> LocalCluster.Api.ETCD;
          default -> throw new IllegalArgumentException("unknown requests: " + args[5]);
        };
    Request request = Set.of("gets", "typed-reads").contains(args[5]) ? Request.GET : Request.PUT;
    try (LocalCluster cluster = new LocalCluster(directory, api, groups)) {
      for (int round = 0; round < Integer.parseInt(args[3]); round++) {
        measure(cluster, request, outstanding, Long.parseLong(args[4]));
      }
    }
    System.exit(0); // some libraries leave threads behind
  }

  private static void measure(LocalCluster cluster, Request request, int outstanding, long count)
      throws IOException, InterruptedException {
    Map<String, ThreadUse> before = ThreadUse.byKind();
    long processNanos = PROCESS.getProcessCpuTime();
    long startNanos = System.nanoTime();
    long failures = cluster.run(request, outstanding, count);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    double micros = (PROCESS.getProcessCpuTime() - processNanos) / 1e3;
    StringBuilder kinds = new StringBuilder();
    ThreadUse all = ThreadUse.NONE;
    for (Map.Entry<String, ThreadUse> kind : ThreadUse.byKind().entrySet()) {
      ThreadUse use = kind.getValue().since(before.getOrDefault(kind.getKey(), ThreadUse.NONE));
      all = all.plus(use);
      if (use.cpuNanos() > MIN_NANOS * count || use.wakeUps() * 100 > count) {
        kinds.append("\n  ").append(text(kind.getKey(), use, count));
      }
    }
    System.out.printf(
        Locale.ROOT,
        "%,d requests (%d failed), %,.0f a second; each %.1f us with collector and compilers%n  %s%s%n",
        count,
        failures,
        count / seconds,
        micros / count,
        text("all", all, count),
        kinds);
  }

  private static String text(String name, ThreadUse use, long count) {
    return String.format(
        Locale.ROOT,
        "%-15s %7.1f us %,8d bytes %7.3f wake-ups %7.3f sends",
        name,
        use.cpuNanos() / 1e3 / count,
        use.bytes() / count,
        (double) use.wakeUps() / count,
        (double) use.sends() / count);
  }
}
