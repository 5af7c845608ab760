package io.multiraft.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.multiraft.console.source.LocalNodes;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The HTTP side of nodes with generated groups: as many as a test wants, with the names and states
 * that it wants. All groups share their keys.
 */
public final class FakeCluster implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String END = "";

  /** A group with a member on three nodes; changes are seen after {@link #tell}. */
  static final class Group {
    final int id;
    final String namespace;
    final String name;
    final List<Integer> nodes;
    int leader;
    long term = 1;
    int down;
    int behind;
    int usedPercent = 1;
    String failure;
    volatile HttpHandler backup;
    long writes;
    double writesPerSecond;

    Group(int id, String namespace, String name, List<Integer> nodes, int leader) {
      this.id = id;
      this.namespace = namespace;
      this.name = name;
      this.nodes = nodes;
      this.leader = leader;
      this.backup = exchange -> reply(exchange, JSON.createObjectNode().put("backupOf", name));
    }
  }

  private final List<HttpServer> servers = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<Integer, Group> groups = new ConcurrentHashMap<>();
  private final Map<Integer, List<BlockingQueue<String>>> watches = new ConcurrentHashMap<>();
  private final TreeMap<String, ObjectNode> keys = new TreeMap<>();
  private final List<ObjectNode> keyChanges = new ArrayList<>();
  private final List<BlockingQueue<String>> keyWatches = new CopyOnWriteArrayList<>();
  private final Set<Integer> drained = ConcurrentHashMap.newKeySet();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final BlockingQueue<CountDownLatch> heldListings = new LinkedBlockingQueue<>();
  private volatile boolean holdsListings;
  private long revision = 1;
  private final long startNanos = System.nanoTime();

  /** Starts nodes without groups. */
  public FakeCluster(int nodes) throws IOException {
    for (int node = 1; node <= nodes; node++) {
      int id = node;
      watches.put(id, new CopyOnWriteArrayList<>());
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.setExecutor(threads);
      server.createContext("/", exchange -> answer(id, exchange));
      server.start();
      servers.add(server);
    }
  }

  /** Returns the way to them. */
  public LocalNodes source() {
    return source("demo");
  }

  LocalNodes source(String name) {
    return new LocalNodes(
        name,
        servers.stream().map(server -> "127.0.0.1:" + server.getAddress().getPort()).toList(),
        "token");
  }

  /** Requests that change something, as method, path and body. */
  public List<String> requests() {
    return requests;
  }

  Group add(String namespace, String name) {
    int id = groups.size() + 1;
    int count = Math.min(3, servers.size());
    List<Integer> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      nodes.add((id + i) % servers.size() + 1);
    }
    Group group = new Group(id, namespace, name, nodes, nodes.get(id * 7 % count));
    groups.put(id, group);
    tell(group);
    return group;
  }

  Group group(int id) {
    return groups.get(id);
  }

  void moveLeader(Group group, int node) {
    group.leader = node;
    group.term++;
    tell(group);
  }

  void tell(Group group) {
    for (int node : group.nodes) {
      String line = document("group", group, node);
      watches.get(node).forEach(watch -> watch.add(line));
    }
  }

  private String document(String type, Group group, int node) {
    return JSON.createObjectNode()
            .put("type", type)
            .put("sequence", 1)
            .<ObjectNode>set("group", replica(group, node, false))
        + "\n";
  }

  private ObjectNode replica(Group group, int node, boolean indexes) {
    boolean leads = group.leader == node;
    long last = 12_000 + group.writes;
    long here = node == group.behind ? last - 1_204 : last;
    ObjectNode document =
        JSON.createObjectNode()
            .put("groupId", group.id)
            .put("uid", "uid-" + group.id)
            .put("name", group.name)
            .put("namespace", group.namespace)
            .put("state", group.failure == null ? "RUNNING" : "FAILED")
            .put("serverId", node)
            .put("role", leads ? "LEADER" : "FOLLOWER")
            .put("term", group.term)
            .put("caughtUp", node != group.behind)
            .put("snapshotIndex", 10_000)
            .put("quotaUsedPercent", group.usedPercent)
            .put("quotaBytes", 2L << 30)
            .put("failure", group.down == node ? group.failure : null);
    if (group.leader > 0 && group.down != node) {
      document.put("leaderNodeId", group.leader);
    }
    if (indexes) {
      document
          .put("lastIndex", here)
          .put("commitIndex", here)
          .put("appliedIndex", here)
          .put("sizeBytes", size(group));
    }
    ArrayNode members = document.putArray("members");
    ArrayNode progress = document.putArray("progress");
    for (int member : group.nodes) {
      members.addObject().put("serverId", member).put("nodeId", member).put("learner", false);
      if (leads && member != node) {
        ObjectNode one = progress.addObject().put("serverId", member);
        one.put("live", member != group.down).put("caughtUp", member != group.behind);
        if (indexes) {
          one.put("matchIndex", member == group.behind ? last - 1_204 : last);
        }
      }
    }
    return document;
  }

  private static long size(Group group) {
    return group.usedPercent * ((2L << 30) / 100) - 9_000_000L + group.id * 977L % 9_000_000L;
  }

  private void answer(int node, HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      JsonNode body = JSON.readTree(exchange.getRequestBody());
      if (!exchange.getRequestMethod().equals("GET") && !path.startsWith("/v3/kv/range")) {
        requests.add(exchange.getRequestMethod() + " " + path + " " + body);
      }
      if (path.equals("/v1/groups")) {
        watch(node, exchange);
      } else if (path.equals("/v1/usage")) {
        reply(exchange, usage(node));
      } else if (path.equals("/v1/drain")) {
        drained.add(node);
        reply(exchange, JSON.createObjectNode().put("drained", true));
      } else if (path.startsWith("/v1/groups/")) {
        group(node, exchange, path.split("/"), body);
      } else if (path.equals("/v3/watch")) {
        watchKeys(exchange, body.path("create_request").path("start_revision").asLong());
      } else if (holdsListings && body.path("keys_only").asBoolean()) {
        ObjectNode listing = range(body);
        CountDownLatch goesOn = new CountDownLatch(1);
        heldListings.add(goesOn);
        goesOn.await();
        reply(exchange, listing);
      } else {
        reply(exchange, path.equals("/v3/kv/range") ? range(body) : transaction(body));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void group(int node, HttpExchange exchange, String[] path, JsonNode body)
      throws IOException {
    Group group = groups.get(Integer.parseInt(path[3]));
    if (path.length > 4 && path[4].equals("backup")) {
      group.backup.handle(exchange);
      return;
    }
    if (path.length > 4 && path[4].equals("leader")) {
      moveLeader(group, body.path("serverId").asInt());
    }
    reply(exchange, replica(group, node, true));
  }

  private static void reply(HttpExchange exchange, JsonNode document) throws IOException {
    byte[] bytes = JSON.writeValueAsBytes(document);
    exchange.sendResponseHeaders(200, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  private void watch(int node, HttpExchange exchange) throws IOException, InterruptedException {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    exchange.sendResponseHeaders(200, 0);
    OutputStream out = exchange.getResponseBody();
    StringBuilder all = new StringBuilder("{\"type\":\"start\",\"nodeId\":" + node + "}\n");
    watches.get(node).add(lines);
    groups.values().stream()
        .filter(group -> group.nodes.contains(node))
        .forEach(group -> all.append(document("group", group, node)));
    out.write((all + "{\"type\":\"synced\"}\n").getBytes(StandardCharsets.UTF_8));
    send(lines, out, () -> "{\"type\":\"keepalive\",\"drained\":" + drained.contains(node) + "}\n");
  }

  private static void send(
      BlockingQueue<String> lines, OutputStream out, Supplier<String> keepalive)
      throws IOException, InterruptedException {
    out.flush();
    while (true) {
      String line = lines.poll(3, TimeUnit.SECONDS);
      if (END.equals(line)) {
        return;
      }
      out.write((line == null ? keepalive.get() : line).getBytes(StandardCharsets.UTF_8));
      if (lines.isEmpty()) {
        out.flush();
      }
    }
  }

  private ObjectNode usage(int node) {
    ObjectNode usage = JSON.createObjectNode().put("nodeId", node).put("bootNumber", 1);
    ArrayNode all = usage.putArray("groups");
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    for (Group group : groups.values()) {
      if (group.nodes.contains(node)) {
        group.writes = Math.round(group.writesPerSecond * seconds);
        all.addObject()
            .put("groupId", group.id)
            .put("writes", group.writes)
            .put("writtenBytes", group.writes * 310)
            .put("reads", group.writes / 2)
            .put("watchers", group.id % 3)
            .put("lag", node == group.behind ? 1_204 : 0)
            .put("sizeBytes", size(group))
            .put("quotaBytes", 2L << 30);
      }
    }
    return usage;
  }

  /** Keys are kept as text with one character for each byte, which sorts like bytes. */
  public synchronized void put(String key, byte[] value) {
    ObjectNode old = keys.get(key);
    revision++;
    ObjectNode stored =
        JSON.createObjectNode()
            .put("key", encode(key))
            .put("value", Base64.getEncoder().encodeToString(value))
            .put("version", Long.toString(old == null ? 1 : old.path("version").asLong() + 1))
            .put("mod_revision", Long.toString(revision))
            .put("create_revision", Long.toString(revision));
    keys.put(key, stored);
    tellKey(stored);
  }

  /**
   * Does what makes the page read keys, and keeps the answer back.
   *
   * @return lets the answer go on
   */
  CountDownLatch holdListing(Runnable cause) throws InterruptedException {
    holdsListings = true;
    cause.run();
    CountDownLatch goesOn = heldListings.poll(1, TimeUnit.MINUTES);
    holdsListings = false;
    return Objects.requireNonNull(goesOn, "the page has not read its keys");
  }

  private void tellKey(ObjectNode kv) {
    keyChanges.add(kv);
    keyWatches.forEach(watch -> watch.add(event(kv)));
  }

  private static String event(ObjectNode kv) {
    ObjectNode event = JSON.createObjectNode();
    event.putObject("result").putArray("events").addObject().set("kv", kv);
    return event + "\n";
  }

  private static String encode(String key) {
    return Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String decode(JsonNode base64) {
    return new String(Base64.getDecoder().decode(base64.asText()), StandardCharsets.ISO_8859_1);
  }

  private void watchKeys(HttpExchange exchange, long from)
      throws IOException, InterruptedException {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    synchronized (this) {
      keyChanges.stream()
          .filter(kv -> kv.path("mod_revision").asLong() >= from)
          .forEach(kv -> lines.add(event(kv)));
      keyWatches.add(lines);
    }
    exchange.sendResponseHeaders(200, 0);
    exchange
        .getResponseBody()
        .write("{\"result\":{\"created\":true}}\n".getBytes(StandardCharsets.UTF_8));
    send(lines, exchange.getResponseBody(), () -> "\n");
  }

  private synchronized ObjectNode range(JsonNode request) {
    String from = decode(request.path("key"));
    String to = request.has("range_end") ? decode(request.path("range_end")) : from + "\0";
    List<ObjectNode> found =
        List.copyOf((to.equals("\0") ? keys.tailMap(from) : keys.subMap(from, to)).values());
    int limit = request.path("limit").asInt(Integer.MAX_VALUE);
    ObjectNode answer = JSON.createObjectNode();
    answer.putObject("header").put("revision", Long.toString(revision));
    answer.put("count", Integer.toString(found.size())).put("more", found.size() > limit);
    if (!request.path("count_only").asBoolean()) {
      found.stream().limit(limit).forEach(answer.withArray("kvs")::add);
    }
    return answer;
  }

  private synchronized ObjectNode transaction(JsonNode request) {
    JsonNode compare = request.path("compare").get(0);
    ObjectNode now = keys.get(decode(compare.path("key")));
    long seen = now == null ? 0 : now.path("mod_revision").asLong();
    boolean same = seen == compare.path("mod_revision").asLong();
    JsonNode change = request.path("success").get(0);
    if (same && change.has("request_put")) {
      JsonNode put = change.get("request_put");
      put(decode(put.path("key")), Base64.getDecoder().decode(put.path("value").asText()));
    } else if (same) {
      String key = decode(change.path("request_delete_range").path("key"));
      keys.remove(key);
      revision++;
      tellKey(
          JSON.createObjectNode()
              .put("key", encode(key))
              .put("mod_revision", Long.toString(revision)));
    }
    ObjectNode answer = JSON.createObjectNode().put("succeeded", same);
    answer.putObject("header").put("revision", revision);
    return answer;
  }

  /** Ends a node as if its process was killed. */
  void kill(int node) {
    watches.get(node).forEach(watch -> watch.add(END));
    servers.get(node - 1).stop(0);
  }

  @Override
  public void close() {
    watches.values().forEach(all -> all.forEach(watch -> watch.add(END)));
    keyWatches.forEach(watch -> watch.add(END));
    servers.forEach(server -> server.stop(0));
    threads.shutdownNow();
  }

  /** Keys as a kube-apiserver and others would write them. */
  void putExamples() {
    put("/registry/pods/default/web-0", kubernetes("v1", "Pod", "web-0"));
    put("/registry/pods/default/web-1", kubernetes("v1", "Pod", "web-1"));
    put("/registry/services/specs/default/web", kubernetes("v1", "Service", "web"));
    put(
        "config/flags.json",
        "{\"beta\":true,\"limit\":9007199254740993,\"names\":[\"a\",\"b\"],\"none\":{}}"
            .getBytes(StandardCharsets.UTF_8));
    for (int i = 0; i < 300; i++) {
      put("orders/%05d".formatted(i), ("order " + i).getBytes(StandardCharsets.UTF_8));
    }
    put("greeting", "hello".getBytes(StandardCharsets.UTF_8));
    put("\u0001\u00ff", new byte[] {0, 1, 2, (byte) 0xff});
  }

  private static byte[] kubernetes(String version, String kind, String name) {
    byte[] type = join(text(1, version), text(2, kind));
    byte[] object = message(1, join(text(1, name), text(3, "default")));
    return join(new byte[] {'k', '8', 's', 0}, message(1, type), message(2, object));
  }

  private static byte[] text(int field, String text) {
    return message(field, text.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] message(int field, byte[] content) {
    return join(new byte[] {(byte) (field << 3 | 2), (byte) content.length}, content);
  }

  private static byte[] join(byte[]... parts) {
    byte[] all = new byte[Arrays.stream(parts).mapToInt(part -> part.length).sum()];
    int at = 0;
    for (byte[] part : parts) {
      System.arraycopy(part, 0, all, at, part.length);
      at += part.length;
    }
    return all;
  }
}
