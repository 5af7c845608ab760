package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Measures the cost of many groups on three node processes on this machine. Run it as described in
 * docs/performance.md, in a separate network namespace, so that only the nodes use the loopback
 * device.
 */
public final class ManyGroups {
  private static final int NODES = 3;
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int OUTSTANDING = 256;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final int groups;
  private final int idleSeconds;
  private final Path directory;
  private final RealCluster cluster;
  private final Queue<Long> answeredNanos = new ConcurrentLinkedQueue<>();

  private ManyGroups(int groups, int idleSeconds, Path directory, RealCluster cluster) {
    this.groups = groups;
    this.idleSeconds = idleSeconds;
    this.directory = directory;
    this.cluster = cluster;
  }

  /**
   * Measures, and prints the results.
   *
   * @param args number of groups, seconds to measure them idle, JVM options of the nodes (quoted),
   *     how often a node is killed
   */
  public static void main(String[] args) throws Exception {
    Path directory = Files.createTempDirectory("many-groups");
    List<String> javaOptions = List.of((args.length > 2 ? args[2] : "-Xmx1g").split(" "));
    try (RealCluster cluster =
        new RealCluster(directory, seats(), Duration.ofSeconds(1), javaOptions)) {
      ManyGroups many =
          new ManyGroups(Integer.parseInt(args[0]), Integer.parseInt(args[1]), directory, cluster);
      many.measure();
      for (int kill = 0; kill < (args.length > 3 ? Integer.parseInt(args[3]) : 1); kill++) {
        many.balanceLeaders();
        many.killAndRestart(kill % NODES);
      }
    }
  }

  /** With the default number of event loops, which tests vary. */
  private static List<RealCluster.Seat> seats() {
    List<String> prefix = List.of("env", "-u", "MULTIRAFT_EVENT_LOOPS");
    return RealCluster.onLoopback(NODES).stream()
        .map(seat -> new RealCluster.Seat(seat.host(), seat.port(), prefix))
        .toList();
  }

  private void measure() throws Exception {
    report("groups on each of three nodes", "%d", groups);
    long heapBefore = liveHeapBytes(0);
    long created = System.nanoTime();
    cluster.addGroups(groups);
    report("created after", "%.1f s", secondsSince(created));
    await("leaders of all groups", () -> sumOf("multiraft_groups_led") == groups);
    report("all led after", "%.1f s", secondsSince(created));
    awaitRest();
    report("all at rest after", "%.1f s", secondsSince(created));
    report("until then: processor time of all nodes", "%.1f s", cpuSeconds());
    measureIdle();
    long heapAfter = liveHeapBytes(0);
    report("live heap for each group", "%.1f KiB", (heapAfter - heapBefore) / 1024.0 / groups);
    report("resident memory of a node", "%d MiB", status(0, "VmRSS:") / 1024);
    report("threads of a node", "%d", status(0, "Threads:"));
    writeToAll("a write to each group", IntStream.rangeClosed(1, groups).toArray());
    awaitRest();
    writeToAll("the same again", IntStream.rangeClosed(1, groups).toArray());
    awaitRest();
    report("elections held for each group so far", "%.2f", terms() / (double) groups);
    measureIdle();
  }

  private interface Condition {
    boolean holds() throws Exception;
  }

  private static void await(String what, Condition condition) throws Exception {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.holds()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("in vain: " + what);
      }
      Thread.sleep(50);
    }
  }

  private double metric(int node, String name) throws Exception {
    return cluster
        .get(node, "/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  private double sumOf(String name) throws Exception {
    double sum = 0;
    for (int node = 0; node < NODES; node++) {
      sum += cluster.process(node).isAlive() ? metric(node, name) : 0;
    }
    return sum;
  }

  private void awaitRest() throws Exception {
    await(
        "all groups at rest",
        () -> {
          long alive = IntStream.range(0, NODES).filter(n -> cluster.process(n).isAlive()).count();
          return sumOf("multiraft_groups_resting") == (double) alive * groups;
        });
  }

  private void measureIdle() throws Exception {
    Thread.sleep(TimeUnit.SECONDS.toMillis(2));
    long[] before = IntStream.range(0, NODES).mapToLong(this::cpuNanos).toArray();
    long bytes = loopbackBytes();
    long start = System.nanoTime();
    Thread.sleep(TimeUnit.SECONDS.toMillis(idleSeconds));
    double seconds = secondsSince(start);
    long wire = loopbackBytes() - bytes;
    for (int node = 0; node < NODES; node++) {
      double share = (cpuNanos(node) - before[node]) / 1e9 / seconds;
      report("idle: processor of node " + (node + 1), "%.2f %% of a core", 100 * share);
    }
    report("idle: bytes on the wire, all nodes", "%.0f bytes/s", wire / seconds);
  }

  private double cpuSeconds() {
    return IntStream.range(0, NODES)
            .filter(node -> cluster.process(node).isAlive())
            .mapToLong(this::cpuNanos)
            .sum()
        / 1e9;
  }

  private long cpuNanos(int node) {
    return cluster.process(node).info().totalCpuDuration().orElseThrow().toNanos();
  }

  /** Includes TCP and IP headers. */
  private static long loopbackBytes() throws IOException {
    return Files.readAllLines(Path.of("/proc/net/dev")).stream()
        .map(String::trim)
        .filter(line -> line.startsWith("lo:"))
        .mapToLong(line -> Long.parseLong(line.substring(3).trim().split("\\s+")[0]))
        .sum();
  }

  private long status(int node, String field) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + cluster.process(node).pid() + "/status")).stream()
        .filter(line -> line.startsWith(field))
        .mapToLong(line -> Long.parseLong(line.substring(field.length()).trim().split("\\s+")[0]))
        .sum();
  }

  /** Heap usage after a full collection. */
  private long liveHeapBytes(int node) throws Exception {
    Process histogram =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                String.valueOf(cluster.process(node).pid()),
                "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    String text = new String(histogram.getInputStream().readAllBytes(), UTF_8);
    histogram.waitFor();
    Files.writeString(directory.resolve("histogram"), text);
    String total = text.lines().filter(line -> line.startsWith("Total")).findFirst().orElse(text);
    return Long.parseLong(total.trim().split("\\s+")[2]);
  }

  /** Completes when each of these groups has accepted a write; retries failures. */
  private void writeToAll(String what, int[] targets) throws Exception {
    double cpuBefore = cpuSeconds();
    answeredNanos.clear();
    long start = System.nanoTime();
    Semaphore free = new Semaphore(OUTSTANDING);
    AtomicInteger tries = new AtomicInteger();
    for (int group : targets) {
      free.acquire();
      write(group, group, free, tries);
    }
    free.acquire(OUTSTANDING);
    report(what, "%.2f s", secondsSince(start));
    long most = answeredNanos.stream().sorted().skip(targets.length * 98L / 100).findFirst().get();
    report(what + ", the first 98 %", "%.2f s", (most - start) / 1e9);
    report(what + ", processor time of all nodes", "%.2f s", cpuSeconds() - cpuBefore);
    report(what + ", tries", "%d", tries.get());
  }

  private void write(int group, int attempt, Semaphore free, AtomicInteger tries) {
    tries.incrementAndGet();
    int node = attempt % NODES;
    while (!cluster.process(node).isAlive()) {
      node = (node + 1) % NODES;
    }
    KVGrpc.newStub(cluster.channel(node, group))
        .withDeadlineAfter(10, TimeUnit.SECONDS)
        .put(
            PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("key"))
                .setValue(ByteString.copyFrom(new byte[256]))
                .build(),
            new StreamObserver<PutResponse>() {
              @Override
              public void onNext(PutResponse response) {
                // completion is reported at the end of the call
              }

              @Override
              public void onError(Throwable t) {
                write(group, attempt + 1, free, tries);
              }

              @Override
              public void onCompleted() {
                answeredNanos.add(System.nanoTime());
                free.release();
              }
            });
  }

  /**
   * Gives each node the same share of the leaders, as the operator does. The first node to create a
   * group tends to lead it, and a restarted node leads none.
   */
  private void balanceLeaders() throws Exception {
    Queue<JsonNode> surplus = new ArrayDeque<>();
    int[] lacking = new int[NODES];
    for (int node = 0; node < NODES; node++) {
      List<JsonNode> led = ledBy(node);
      led.stream().skip(groups / NODES).forEach(surplus::add);
      lacking[node] = groups / NODES - led.size();
    }
    for (int node = 0; node < NODES; node++) {
      for (int i = 0; i < lacking[node]; i++) {
        transferLeadership(surplus.remove(), node);
      }
    }
    awaitRest();
  }

  private void transferLeadership(JsonNode group, int toNode) throws Exception {
    HttpResponse<String> answer =
        cluster.post(
            group.get("leaderNodeId").asInt() - 1,
            "/v1/groups/" + group.get("groupId").asInt() + "/leader",
            JSON.createObjectNode()
                .put("uid", group.get("uid").asText())
                .put("serverId", toNode + 1)
                .toString());
    if (answer.statusCode() != 200) {
      throw new IllegalStateException("a leader was not moved: " + answer.body());
    }
  }

  private void killAndRestart(int node) throws Exception {
    int[] led = ledBy(node).stream().mapToInt(group -> group.get("groupId").asInt()).toArray();
    report("killed with SIGKILL: a node that leads", "%d groups", led.length);
    cluster.kill(node);
    writeToAll("all of these have taken a write after", led);
    awaitRest();
    report("groups led by the others", "%.0f", sumOf("multiraft_groups_led"));
    long start = System.nanoTime();
    cluster.launch(node);
    cluster.awaitAnswer(node, "/livez", PATIENCE);
    report("started again: alive after", "%.1f s", secondsSince(start));
    cluster.awaitAnswer(node, "/readyz", PATIENCE);
    report("started again: ready after", "%.1f s", secondsSince(start));
    awaitRest();
    report("started again: all at rest after", "%.1f s", secondsSince(start));
  }

  private long terms() throws Exception {
    long terms = 0;
    for (JsonNode group : JSON.readTree(cluster.get(0, "/v1/groups").body()).get("groups")) {
      terms += group.get("term").asLong();
    }
    return terms;
  }

  private List<JsonNode> ledBy(int node) throws Exception {
    List<JsonNode> led = new ArrayList<>();
    for (JsonNode group : JSON.readTree(cluster.get(node, "/v1/groups").body()).get("groups")) {
      if (group.path("leaderNodeId").asInt() == node + 1) {
        led.add(group);
      }
    }
    return led;
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  private static void report(String what, String format, Object value) {
    System.out.printf("%-45s " + format + "%n", what, value);
  }
}
