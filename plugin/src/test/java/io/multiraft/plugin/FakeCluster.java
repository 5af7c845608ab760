package io.multiraft.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import picocli.CommandLine;

/**
 * A cluster of three nodes, as far as the commands see it: a {@code kubectl} that prints files, and
 * HTTP servers that answer as the admin API does. Each group is led by the node of its id.
 */
final class FakeCluster implements AutoCloseable {
  static final int NODES = 3;

  /**
   * Prints the file for the called command; {@code logs POD} prints POD.log. Just before a patch of
   * the RaftCluster, cluster.next replaces cluster.json. A patch for another resourceVersion than
   * that in version.txt conflicts; the others are added to the file "patches". group.sh runs before
   * each read of one RaftGroup.
   */
  private static final String KUBECTL =
      """
      #!/bin/sh
      cd "$(dirname "$0")" && echo "$*" >>calls
      case "$*" in
        config*current-context*) exec cat context.txt ;;
        *--follow*) echo $$ >>followers; cat "$2.new" || exit 1; exec sleep 60 ;;
        logs*--previous*) echo 'previous terminated container "node" not found' >&2; exit 1 ;;
        logs*) exec cat "$2.log" ;;
        patch?raftcluster*)
          [ -f cluster.next ] && mv cluster.next cluster.json
          case "$*" in
            *resourceVersion?:?"$(cat version.txt)"?}*) ;;
            *resourceVersion*) echo 'Error from server (Conflict): modified' >&2; exit 1 ;;
          esac
          echo "$7" >>patches ;;
        *json?raftcluster\\ *) exec cat cluster.json ;;
        *json*raftclusters*) exec cat resources.json ;;
        *json?raftgroup\\ *) [ -f group.sh ] && . ./group.sh; exec cat group.json ;;
        *json*pods*) exec cat pods.json ;;
        *json*secret*) exec cat secret.json ;;
        get*raftclusters*) exec cat clusters.txt ;;
        get*raftgroups*) exec cat groups.txt ;;
        get*pods*) exec cat pods.txt ;;
        get*namespaces*) exec cat namespaces.txt ;;
        *) echo "error: unexpected: $*" >&2; exit 1 ;;
      esac
      """;

  /** What a command printed. */
  record Result(int exitCode, String out, String err) {}

  /** An answer of a node that refuses a request. */
  record Problem(int status, String type, String title) {}

  private final Path directory;
  private final ObjectMapper json = new ObjectMapper();
  private final List<HttpServer> servers = new ArrayList<>();
  private final Map<String, Supplier<Object>> answers = new ConcurrentHashMap<>();
  private final List<String> groups;
  private Optional<Terminal> terminal = Optional.empty();

  /**
   * @param groups names of the groups, whose ids begin with 7
   */
  FakeCluster(Path directory, List<String> groups) throws IOException {
    this.directory = directory;
    this.groups = groups;
    Path kubectl = Files.writeString(directory.resolve("kubectl"), KUBECTL);
    if (!kubectl.toFile().setExecutable(true)) {
      throw new IOException("cannot make it executable");
    }
    for (int node = 0; node < NODES; node++) {
      servers.add(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
      servers.get(node).start();
    }
    List<Object> resources = new ArrayList<>(List.of(cluster()));
    IntStream.range(0, groups.size()).forEach(i -> resources.add(group(i)));
    write("resources.json", Map.of("items", resources));
    write("pods.json", Map.of("items", IntStream.range(0, NODES).mapToObj(this::pod).toList()));
    write("secret.json", Map.of("data", Map.of("token", "c2VjcmV0")));
    for (int node = 0; node < NODES; node++) {
      int id = node + 1;
      serve(node, "/v1/node", count -> node(id, false));
      serve(node, "/v1/drain", count -> node(id, true));
      serve(node, "/v1/groups", count -> Map.of("groups", replicas(id)));
    }
  }

  private static Map<String, Object> cluster() {
    return Map.of(
        "kind",
        "RaftCluster",
        "metadata",
        Map.of("namespace", "default", "name", "demo"),
        "spec",
        Map.of("replicas", NODES, "tls", Map.of("mode", "Disabled")));
  }

  private Map<String, Object> group(int i) {
    return Map.of(
        "kind",
        "RaftGroup",
        "metadata",
        Map.of("namespace", "default", "name", groups.get(i), "uid", "uid-" + id(i)),
        "spec",
        Map.of("clusterRef", Map.of("name", "demo")),
        "status",
        Map.of("groupId", id(i), "ready", "3/3", "leader", "demo-" + id(i) % NODES));
  }

  static int id(int i) {
    return 7 + i;
  }

  private Map<String, Object> pod(int node) {
    int port = servers.get(node).getAddress().getPort();
    return Map.of(
        "metadata",
        Map.of(
            "namespace",
            "default",
            "name",
            "demo-" + node,
            "labels",
            Map.of(Resources.CLUSTER_LABEL, "demo")),
        "spec",
        Map.of(
            "containers",
            List.of(Map.of("ports", List.of(Map.of("name", "multiraft", "containerPort", port))))),
        "status",
        Map.of(
            "podIP",
            "127.0.0.1",
            "conditions",
            List.of(Map.of("type", "Ready", "status", "True"))));
  }

  private Map<String, Object> node(int id, boolean drained) {
    return Map.of(
        "nodeId",
        id,
        "name",
        "demo-" + (id - 1),
        "version",
        "0.2.0",
        "groups",
        groups.size(),
        "leaders",
        drained ? 0 : 1,
        "drained",
        drained);
  }

  private List<Map<String, Object>> replicas(int nodeId) {
    return IntStream.range(0, groups.size()).mapToObj(i -> replica(nodeId, id(i))).toList();
  }

  private static Map<String, Object> replica(int nodeId, int groupId) {
    int leader = groupId % NODES + 1;
    return Map.ofEntries(
        Map.entry("groupId", groupId),
        Map.entry("uid", "uid-" + groupId),
        Map.entry("state", "RUNNING"),
        Map.entry("serverId", nodeId),
        Map.entry("role", nodeId == leader ? "LEADER" : "FOLLOWER"),
        Map.entry("term", 5),
        Map.entry("leaderNodeId", leader),
        Map.entry("caughtUp", true),
        Map.entry(
            "members",
            IntStream.rangeClosed(1, NODES)
                .mapToObj(id -> Map.of("serverId", id, "nodeId", id))
                .toList()),
        Map.entry("progress", List.of()),
        Map.entry("lastIndex", 12));
  }

  /**
   * Answers calls of a path.
   *
   * @param answer gets the number of earlier calls
   */
  void serve(int node, String path, Function<Integer, Object> answer) {
    int[] calls = {0};
    if (answers.put(node + path, () -> answer.apply(calls[0]++)) == null) {
      servers
          .get(node)
          .createContext(path, exchange -> respond(exchange, answers.get(node + path).get()));
    }
  }

  private void respond(HttpExchange exchange, Object answer) throws IOException {
    byte[] body = json.writeValueAsBytes(answer);
    exchange.getRequestBody().readAllBytes();
    exchange.sendResponseHeaders(
        answer instanceof Problem problem ? problem.status() : 200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private void write(String file, Object content) throws IOException {
    json.writeValue(directory.resolve(file).toFile(), content);
  }

  /** Sets what {@code kubectl} prints. */
  void write(String file, String content) throws IOException {
    Files.writeString(directory.resolve(file), content);
  }

  /** Changes what {@code kubectl} prints of the RaftCluster and the RaftGroups. */
  void replaceInResources(String text, String replacement) throws IOException {
    String resources = Files.readString(directory.resolve("resources.json"));
    write("resources.json", resources.replace(text, replacement));
  }

  Path kubectl() {
    return directory.resolve("kubectl");
  }

  /** Makes the output go to a terminal, though without colours. */
  void useTerminal(int rows, int columns) {
    terminal = Optional.of(new Terminal(rows, columns));
  }

  Result run(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine all =
        KubectlRaft.commandLine(kubectl().toString(), () -> terminal)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err));
    return new Result(all.execute(arguments), out.toString(), err.toString());
  }

  /** The commands that kubectl got, one a line. */
  List<String> calls() throws IOException {
    return Files.readAllLines(directory.resolve("calls"), UTF_8);
  }

  /** Connects to a pod's node, as a command does. */
  NodeApi openNode(String name) {
    Kubectl kubectl = new Kubectl(kubectl().toString(), List.of());
    Resources.Pod pod = Selection.node(Resources.read(kubectl, List.of()), name);
    return NodeApi.open(kubectl, pod, new Credentials("", Optional.empty()));
  }

  @Override
  public void close() {
    servers.forEach(server -> server.stop(0));
  }
}
