package io.multiraft.console.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import io.multiraft.console.http.CallException;
import io.multiraft.console.http.JsonCalls;
import io.multiraft.console.keys.GroupKeys;
import io.multiraft.console.model.ClusterModel;
import io.multiraft.console.model.ClusterModel.Located;
import io.multiraft.console.model.GroupInspector;
import io.multiraft.console.source.ClusterSource;
import io.multiraft.console.source.KnownNode;
import io.multiraft.console.source.Restoration;
import io.multiraft.console.source.StoredBackup;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * The JSON interface of the page. Everything is under {@code api/CLUSTER}; what belongs to a group
 * is under {@code groups/KEY}.
 */
public final class Api implements AutoCloseable {
  private static final int THREADS = 32;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int FORBIDDEN = 403;

  /** A node writes or verifies a whole snapshot before it sends the first byte. */
  private static final int BACKUP_TIMEOUT_MILLIS = 30 * 60_000;

  /** What the page shows besides the clusters. */
  private record Overview(String version, boolean readOnly, List<Cluster> clusters) {}

  private record Cluster(String id, boolean restoresFiles) {}

  private record Move(int node) {}

  private record Drain(boolean drain) {}

  private record Put(String key, String value, long expected) {}

  private record Delete(String key, long expected) {}

  private record Restore(StoredBackup backup, String name) {}

  private final String version;
  private final boolean readOnly;
  private final Map<String, ClusterModel> clusters = new LinkedHashMap<>();
  private final Downloads downloads = new Downloads();
  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          THREADS,
          work -> {
            Thread thread = new Thread(work, "inspector");
            thread.setDaemon(true);
            return thread;
          });

  /**
   * @param version shown in the page
   * @param readOnly whether changes are refused
   */
  public Api(List<? extends ClusterSource> sources, String version, boolean readOnly) {
    this.version = version;
    this.readOnly = readOnly;
    sources.forEach(source -> clusters.put(source.id(), new ClusterModel(source)));
  }

  /** Answers a request below {@code api}; returns false if there is no such address. */
  boolean answer(Request request) throws IOException {
    List<String> path = request.path();
    if (!path.get(1).equals("api")) {
      return false;
    }
    boolean isPost = request.method().equals("POST");
    if (!isGet(request) && !isPost) {
      return false;
    }
    if (isPost && readOnly) {
      throw new CallException(FORBIDDEN, "this console was started with --read-only");
    }
    if (isGet(request) && path.size() == 3 && path.get(2).equals("clusters")) {
      return reply(request, overview());
    }
    ClusterModel cluster = clusters.get(path.size() > 3 ? path.get(2) : "");
    if (cluster == null) {
      return false;
    }
    if (isGet(request) && path.get(3).equals("downloads") && path.size() == 5) {
      return reply(request, downloads.status(path.get(4)));
    }
    if (path.get(3).equals("groups") && path.size() >= 5) {
      if (isGet(request) && path.size() == 6 && path.get(5).equals("backup")) {
        downloads.run(
            request.parameter("download"),
            () -> sendBackup(request.exchange(), cluster.source(), locate(cluster, path.get(4))));
        return true;
      }
      Located group = locate(cluster, path.get(4));
      return path.size() == 5
          ? isGet(request) && reply(request, inspector(cluster).inspect(group))
          : isGet(request)
              ? read(request, cluster.source(), group, path.get(5))
              : change(request, cluster.source(), group, path.get(5));
    }
    if (isGet(request) && path.get(3).equals("stream")) {
      new ClusterStream(cluster).run(request.exchange());
      return true;
    }
    if (!isGet(request) && path.get(3).equals("nodes") && path.size() == 5) {
      return drain(request, cluster, path.get(4));
    }
    return !isGet(request) && path.get(3).equals("restore") && restoreFile(request, cluster);
  }

  private static Located locate(ClusterModel cluster, String key) throws CallException {
    return cluster
        .locate(key)
        .orElseThrow(() -> new CallException(NOT_FOUND, "the group no longer exists"));
  }

  private static boolean isGet(Request request) {
    return request.method().equals("GET");
  }

  private Overview overview() {
    return new Overview(
        version,
        readOnly,
        clusters.values().stream()
            .map(ClusterModel::source)
            .map(
                source ->
                    new Cluster(source.id(), source.restoration() instanceof Restoration.FromFile))
            .toList());
  }

  private GroupInspector inspector(ClusterModel cluster) {
    return new GroupInspector(cluster.source(), threads);
  }

  private static boolean read(Request request, ClusterSource source, Located group, String what)
      throws IOException {
    switch (what) {
      case "events" -> reply(request, source.events(group.group()));
      case "keys" ->
          reply(request, keys(source, group).list(request.bytes("prefix"), request.bytes("from")));
      case "key" ->
          reply(
              request,
              keys(source, group)
                  .get(request.bytes("key"))
                  .orElseThrow(() -> new CallException(NOT_FOUND, "the key no longer exists")));
      case "changes" -> watch(request, keys(source, group));
      case "backups" ->
          reply(
              request,
              source.restoration() instanceof Restoration.FromStored stored
                  ? stored.backups(group.group())
                  : List.of());
      default -> {
        return false;
      }
    }
    return true;
  }

  private static boolean change(Request request, ClusterSource source, Located group, String what)
      throws IOException {
    switch (what) {
      case "leader" -> moveLeader(source, group, request.body(Move.class).node());
      case "put" -> {
        Put put = request.body(Put.class);
        keys(source, group)
            .put(Request.decode(put.key()), Request.decode(put.value()), put.expected());
      }
      case "delete" -> {
        Delete delete = request.body(Delete.class);
        keys(source, group).delete(Request.decode(delete.key()), delete.expected());
      }
      case "restore" -> {
        Restore restore = request.body(Restore.class);
        if (!(source.restoration() instanceof Restoration.FromStored stored)) {
          return false;
        }
        stored.restore(group.group(), restore.backup(), restore.name());
      }
      default -> {
        return false;
      }
    }
    return reply(request, Map.of());
  }

  /** Any node serves any group, but those with a member answer at once; the leader first. */
  private static GroupKeys keys(ClusterSource source, Located group) {
    List<KnownNode> nodes = new ArrayList<>(group.members());
    group
        .leader()
        .ifPresent(
            leader -> {
              nodes.remove(leader);
              nodes.add(0, leader);
            });
    return new GroupKeys(source, group.group(), nodes);
  }

  private static void watch(Request request, GroupKeys keys) throws IOException {
    var watch = keys.watch(request.bytes("prefix"));
    try (EventStream stream = new EventStream(request.exchange())) {
      stream.ping();
      watch.run(
          changes -> {
            if (!changes.isEmpty()) {
              stream.send("changes", changes);
            }
            stream.ping();
          });
    }
  }

  private static KnownNode leader(Located group) throws CallException {
    return group
        .leader()
        .orElseThrow(() -> new CallException(CONFLICT, "the group has no leader at present"));
  }

  private static void moveLeader(ClusterSource source, Located group, int node) throws IOException {
    KnownNode leader = leader(group);
    String path = "/v1/groups/" + group.group().id();
    JsonNode document = JsonCalls.call(source.admin(leader, path), "GET", null, JsonNode.class);
    int server = 0;
    for (JsonNode member : document.path("members")) {
      if (member.path("nodeId").asInt() == node) {
        server = member.path("serverId").asInt();
      }
    }
    if (server == 0) {
      throw new CallException(CONFLICT, "the group no longer has a member on that node");
    }
    JsonCalls.call(
        source.admin(leader, path + "/leader"),
        "POST",
        Map.of("uid", group.group().uid(), "serverId", server),
        JsonNode.class);
  }

  private static boolean drain(Request request, ClusterModel cluster, String id)
      throws IOException {
    KnownNode node =
        Stream.of(id)
            .filter(text -> text.matches("[0-9]{1,9}"))
            .flatMap(text -> cluster.node(Integer.parseInt(text)).stream())
            .findFirst()
            .orElseThrow(() -> new CallException(NOT_FOUND, "there is no such node"));
    boolean drain = request.body(Drain.class).drain();
    JsonNode after =
        JsonCalls.call(
            cluster.source().admin(node, "/v1/drain"),
            drain ? "PUT" : "DELETE",
            null,
            JsonNode.class);
    cluster.drained(node.id(), after.path("drained").asBoolean());
    return reply(request, Map.of());
  }

  /**
   * Passes a backup on as it arrives, with its length, so that a part is not taken for the whole.
   */
  private static void sendBackup(HttpExchange exchange, ClusterSource source, Located group)
      throws IOException {
    String path =
        "/v1/groups/%d/backup?uid=%s"
            .formatted(
                group.group().id(), URLEncoder.encode(group.group().uid(), StandardCharsets.UTF_8));
    HttpURLConnection connection = source.admin(leader(group), path);
    connection.setReadTimeout(BACKUP_TIMEOUT_MILLIS);
    try (InputStream backup = JsonCalls.open(connection, "GET", null)) {
      String file = group.view().name().replaceAll("[^-.a-z0-9]", "_") + ".backup";
      exchange.getResponseHeaders().set("Content-Type", "application/octet-stream");
      exchange
          .getResponseHeaders()
          .set("Content-Disposition", "attachment; filename=\"%s\"".formatted(file));
      long length = connection.getContentLengthLong();
      exchange.sendResponseHeaders(200, length);
      long sent = backup.transferTo(exchange.getResponseBody());
      if (sent < length) {
        throw new IOException("the node sent only %d of %d bytes".formatted(sent, length));
      }
    }
  }

  private static boolean restoreFile(Request request, ClusterModel cluster) throws IOException {
    if (!(cluster.source().restoration() instanceof Restoration.FromFile files)) {
      return false;
    }
    String length = request.exchange().getRequestHeaders().getFirst("Content-Length");
    try (InputStream backup = request.exchange().getRequestBody()) {
      files.restore(request.parameter("name"), backup, length == null ? 0 : Long.parseLong(length));
    }
    return reply(request, Map.of());
  }

  private static boolean reply(Request request, Object answer) throws IOException {
    byte[] bytes = JsonCalls.JSON.writeValueAsBytes(answer);
    HttpExchange exchange = request.exchange();
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, bytes.length);
    exchange.getResponseBody().write(bytes);
    return true;
  }

  @Override
  public void close() {
    clusters.values().forEach(ClusterModel::close);
    threads.shutdownNow();
  }
}
