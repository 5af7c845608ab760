package io.multiraft.bench.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.bench.cost.LocalCluster.Api;
import io.multiraft.bench.load.Request;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a request may cost at most, where that depends little on the machine: three nodes and the
 * client run in this process, which the build limits to two processors. The limits are at least
 * half above what was counted, as threads of a busy one go to sleep more often. What nodes do by
 * the clock, such as heartbeats, weighs more the slower the machine is, so a round above the limits
 * is followed by others. When a change makes requests cheaper, lower the limits: {@code bench/cost}
 * shows what is left.
 */
class RequestCostTest {
  private static final int MAX_ROUNDS = 10;

  /** Its threads also wait in the kernel, as often as the file system likes. */
  private static final String LOG = "log-writer";

  /**
   * For each request, on all nodes and the client together.
   *
   * @param bytes allocated
   * @param wakeUps of threads that waited for others
   * @param sends system calls that write frames, answers or the log, or wake an event loop
   * @param syncs of the nodes' logs
   */
  private record Cost(double bytes, double wakeUps, double sends, double syncs) {
    private static final double ANY = Double.POSITIVE_INFINITY;
    static final Cost UNKNOWN = new Cost(ANY, ANY, ANY, ANY);

    Cost min(Cost other) {
      return new Cost(
          Math.min(bytes, other.bytes),
          Math.min(wakeUps, other.wakeUps),
          Math.min(sends, other.sends),
          Math.min(syncs, other.syncs));
    }

    boolean isWithin(Cost limit) {
      return bytes <= limit.bytes
          && wakeUps <= limit.wakeUps
          && sends <= limit.sends
          && syncs <= limit.syncs;
    }

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%,.0f bytes, %.2f wake-ups, %.2f sends, %.3f syncs",
          bytes,
          wakeUps,
          sends,
          syncs);
    }
  }

  @TempDir private Path directory;

  @Test
  void oneWriteAtATime() throws Exception {
    try (LocalCluster cluster = new LocalCluster(directory, Api.LIBRARY, 1)) {
      check(cluster, Request.PUT, 1, 100, new Cost(15_000, 13, 9, 4));
    }
  }

  @Test
  void aWriteToEachOfManyGroups() throws Exception {
    try (LocalCluster cluster = new LocalCluster(directory, Api.LIBRARY, 100)) {
      check(cluster, Request.PUT, 100, 1_000, new Cost(7_000, 1, 1, 0.4));
    }
  }

  @Test
  void aTypedWriteToEachOfManyGroups() throws Exception {
    try (LocalCluster cluster = new LocalCluster(directory, Api.TYPED, 100)) {
      check(cluster, Request.PUT, 100, 1_000, new Cost(12_000, 1.5, 1.2, 0.4));
    }
  }

  @Test
  void oneRequestOfAnEtcdClientAtATime() throws Exception {
    try (LocalCluster cluster = new LocalCluster(directory, Api.ETCD, 1)) {
      check(cluster, Request.PUT, 1, 100, new Cost(50_000, 19, 13, 4));
      check(cluster, Request.GET, 1, 100, new Cost(27_000, 10, 4, 0.5));
    }
  }

  private static void check(
      LocalCluster cluster, Request request, int outstanding, int count, Cost limit)
      throws Exception {
    cluster.run(request, outstanding, count); // loads classes
    Cost least = measure(cluster, request, outstanding, count);
    for (int round = 1; round < MAX_ROUNDS && !least.isWithin(limit); round++) {
      least = least.min(measure(cluster, request, outstanding, count));
    }
    assertThat(least).matches(cost -> cost.isWithin(limit), "is at most " + limit);
  }

  private static Cost measure(LocalCluster cluster, Request request, int outstanding, double count)
      throws Exception {
    long syncs = cluster.syncs();
    Map<String, ThreadUse> before = ThreadUse.byKind();
    if (cluster.run(request, outstanding, (long) count) > 0) {
      return Cost.UNKNOWN; // an election on a busy machine
    }
    ThreadUse all = ThreadUse.NONE;
    long logWakeUps = 0;
    for (Map.Entry<String, ThreadUse> kind : ThreadUse.byKind().entrySet()) {
      ThreadUse use = kind.getValue().since(before.getOrDefault(kind.getKey(), ThreadUse.NONE));
      if (use.bytes() > 0) { // others are the virtual machine's own
        all = all.plus(use);
        logWakeUps += kind.getKey().equals(LOG) ? use.wakeUps() : 0;
      }
    }
    return new Cost(
        all.bytes() / count,
        (all.wakeUps() - logWakeUps) / count,
        all.sends() / count,
        (cluster.syncs() - syncs) / count);
  }
}
