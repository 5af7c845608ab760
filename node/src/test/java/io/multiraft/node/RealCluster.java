package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** A cluster of node processes with separate data directories. */
final class RealCluster implements AutoCloseable {
  private static final String TOKEN = "test-token";

  /** The command's class in every release. */
  private static final String MAIN = "io.multiraft.node.Main";

  private static final int GROUPS_AT_ONCE = 500;

  private static final Duration CALL_TIMEOUT = Duration.ofMinutes(5);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Metadata.Key<String> GROUP =
      Metadata.Key.of("multiraft-group", Metadata.ASCII_STRING_MARSHALLER);

  /**
   * Where a node runs.
   *
   * @param prefix prefix of the node's command, for example to enter a network namespace
   */
  record Seat(String host, int port, List<String> prefix) {
    String address() {
      return host + ":" + port;
    }
  }

  private final Path directory;
  private final List<Seat> seats;
  private final Duration electionTimeout;
  private final List<String> javaOptions;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Process[] processes;
  private final List<ManagedChannel> channels = new ArrayList<>();
  private String classPath;

  /** Starts all nodes and waits until they are alive. */
  RealCluster(Path directory, List<Seat> seats, Duration electionTimeout, List<String> javaOptions)
      throws IOException {
    this(directory, seats, electionTimeout, javaOptions, NodeCommand.CLASS_PATH);
  }

  /**
   * Starts all nodes and waits until they are alive.
   *
   * @param classPath the class path of the nodes' version
   */
  RealCluster(
      Path directory,
      List<Seat> seats,
      Duration electionTimeout,
      List<String> javaOptions,
      String classPath)
      throws IOException {
    this.classPath = classPath;
    this.directory = directory;
    this.seats = List.copyOf(seats);
    this.electionTimeout = electionTimeout;
    this.javaOptions = List.copyOf(javaOptions);
    this.processes = new Process[seats.size()];
    Files.writeString(directory.resolve("token"), TOKEN);
    for (int node = 0; node < nodes(); node++) {
      launch(node);
      Seat seat = seats.get(node);
      channels.add(NettyChannelBuilder.forAddress(seat.host(), seat.port()).usePlaintext().build());
    }
    for (int node = 0; node < nodes(); node++) {
      awaitAlive(node);
    }
  }

  /** On free ports of the loopback address. */
  static List<Seat> onLoopback(int nodes) {
    return FreePorts.next(nodes).stream()
        .map(port -> new Seat("127.0.0.1", port, List.of()))
        .toList();
  }

  int nodes() {
    return seats.size();
  }

  Process process(int node) {
    return processes[node];
  }

  /** Uses another version for nodes that are started from now on. */
  void changeVersion(String otherClassPath) {
    classPath = otherClassPath;
  }

  void launch(int node) throws IOException {
    Seat seat = seats.get(node);
    List<String> command = new ArrayList<>(seat.prefix());
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(javaOptions);
    command.addAll(
        List.of(
            "-cp",
            classPath,
            MAIN,
            "--data",
            directory.resolve("data-" + node).toString(),
            "--node-id",
            String.valueOf(node + 1),
            "--listen",
            seat.address(),
            "--advertise",
            seat.address(),
            "--token-file",
            directory.resolve("token").toString(),
            "--plaintext-peers",
            "--election-timeout-millis",
            String.valueOf(electionTimeout.toMillis()),
            "--heartbeat-millis",
            String.valueOf(electionTimeout.toMillis() / 10)));
    ProcessBuilder process = new ProcessBuilder(command);
    // one and several on any machine; not an option, which the first release would refuse
    process.environment().put("MULTIRAFT_EVENT_LOOPS", String.valueOf(node + 1));
    processes[node] =
        process
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile(node).toFile()))
            .start();
  }

  private Path logFile(int node) {
    return directory.resolve("node-" + node + ".log");
  }

  String log(int node) throws IOException {
    return Files.readString(logFile(node));
  }

  /** SIGKILL. */
  void kill(int node) throws InterruptedException {
    processes[node].destroyForcibly().waitFor();
  }

  /** SIGSTOP or SIGCONT. */
  void signal(int node, String name) throws Exception {
    new ProcessBuilder("kill", "-" + name, String.valueOf(processes[node].pid())).start().waitFor();
  }

  void awaitAlive(int node) {
    awaitAnswer(node, "/livez", Duration.ofMinutes(2));
  }

  /** Waits until a probe of the node succeeds; fails with its log and thread dump. */
  void awaitAnswer(int node, String probe, Duration atMost) {
    try {
      Awaitility.await(probe + " of node " + node)
          .atMost(atMost)
          .pollInterval(100, TimeUnit.MILLISECONDS)
          .until(
              () -> {
                assertThat(processes[node].isAlive()).as(log(node)).isTrue();
                try {
                  return get(node, probe).statusCode() == 200;
                } catch (IOException e) {
                  return false;
                }
              });
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(e.getMessage() + "\n" + logWithThreads(node), e);
    }
  }

  private String logWithThreads(int node) {
    try {
      signal(node, "QUIT"); // prints a thread dump
      Awaitility.await()
          .atMost(30, TimeUnit.SECONDS)
          .until(() -> log(node).contains("JNI global refs"));
      return log(node);
    } catch (Exception e) {
      return "its threads are not known: " + e;
    }
  }

  HttpResponse<String> get(int node, String path) throws IOException, InterruptedException {
    return http.send(request(node, path).GET().build(), HttpResponse.BodyHandlers.ofString());
  }

  HttpResponse<String> post(int node, String path, String body)
      throws IOException, InterruptedException {
    return http.send(
        request(node, path).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Calls a node's admin API with the token. */
  HttpRequest.Builder request(int node, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + seats.get(node).address() + path))
        .timeout(CALL_TIMEOUT)
        .header("Authorization", "Bearer " + TOKEN);
  }

  /** Creates groups 1 to {@code count} with a member on each node. */
  void addGroups(int count) throws Exception {
    ArrayNode members = members();
    for (int first = 1; first <= count; first += GROUPS_AT_ONCE) {
      addGroups(first, Math.min(count, first + GROUPS_AT_ONCE - 1), members);
    }
  }

  /** The initial members of a new group, one on each node. */
  ArrayNode members() throws Exception {
    ArrayNode members = JSON.createArrayNode();
    for (int node = 0; node < nodes(); node++) {
      JsonNode self = JSON.readTree(get(node, "/v1/node").body());
      members
          .addObject()
          .put("serverId", node + 1)
          .put("nodeId", node + 1)
          .put("incarnation", self.get("incarnation").asText())
          .put("address", seats.get(node).address());
    }
    return members;
  }

  private void addGroups(int first, int last, ArrayNode members) {
    ObjectNode many = JSON.createObjectNode();
    for (int group = first; group <= last; group++) {
      many.withArray("groups")
          .addObject()
          .put("groupId", group)
          .put("uid", "5f0c9a1e-7d3b-4c52-8e6f-%012d".formatted(group))
          .put("name", "group-" + group)
          .put("namespace", "default")
          .put("mode", "bootstrap")
          .set("members", members);
    }
    List<CompletableFuture<HttpResponse<String>>> made = new ArrayList<>();
    for (int node = 0; node < nodes(); node++) {
      made.add(
          http.sendAsync(
              request(node, "/v1/groups")
                  .PUT(HttpRequest.BodyPublishers.ofString(many.toString()))
                  .build(),
              HttpResponse.BodyHandlers.ofString()));
    }
    for (CompletableFuture<HttpResponse<String>> each : made) {
      HttpResponse<String> response = each.join();
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      assertThat(response.body()).doesNotContain("\"problem\"");
    }
  }

  /** Waits until calls through this node reach the group. */
  Channel channel(int node, int group) {
    Metadata headers = new Metadata();
    headers.put(GROUP, String.valueOf(group));
    return ClientInterceptors.intercept(
        channels.get(node), MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /** Makes clients reconnect at once instead of after their backoff. */
  void connectAtOnce() {
    channels.forEach(ManagedChannel::resetConnectBackoff);
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    for (Process process : processes) {
      if (process != null) {
        process.destroyForcibly().onExit().join();
      }
    }
  }
}
