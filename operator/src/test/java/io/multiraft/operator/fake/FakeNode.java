package io.multiraft.operator.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** One node. All state is guarded by its fleet's lock. */
public final class FakeNode {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String END = "";

  private final FakeFleet fleet;
  private final int ordinal;
  private final String name;
  private String incarnation = UUID.randomUUID().toString();
  private long bootNumber;
  private long highestSeen;
  private long sequence;
  private boolean draining;
  private boolean failsNextStream;
  private volatile boolean lowOnSpace;
  private volatile boolean refusesBackups;
  private volatile boolean refusesQuotas;
  private final List<ObjectNode> refusedNodes = new ArrayList<>();
  private String host = "127.0.0.1";
  private final Map<Integer, ObjectNode> groups = new TreeMap<>();
  private final Map<Integer, String> tombstones = new HashMap<>();
  private final Map<Integer, Integer> removedServers = new HashMap<>();
  private final Map<Integer, String> published = new HashMap<>();
  private final List<LinkedBlockingQueue<String>> watchers = new ArrayList<>();
  private HttpServer server;
  private ExecutorService executor;
  private int port;

  FakeNode(FakeFleet fleet, int ordinal, String name) {
    this.fleet = fleet;
    this.ordinal = ordinal;
    this.name = name;
  }

  /** Listens there from the next boot on. */
  void listenOn(String newHost, int newPort) {
    host = newHost;
    port = newPort;
  }

  void boot() throws IOException {
    if (server != null) {
      return;
    }
    bootNumber++;
    draining = false;
    sequence = 0;
    published.clear();
    for (ObjectNode group : groups.values()) {
      group.putNull("leaderServerId").putNull("leaderNodeId").put("caughtUp", false);
      group.put("role", "FOLLOWER");
    }
    InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host), port);
    server = fleet.listen(address, name);
    port = server.getAddress().getPort();
    executor = Executors.newCachedThreadPool();
    server.setExecutor(executor);
    server.createContext("/", this::handle);
    server.start();
  }

  /** Ends the process; what it holds stays on its disk. */
  public void stop() {
    synchronized (fleet) {
      if (server == null) {
        return;
      }
      watchers.forEach(watcher -> watcher.add(END));
      watchers.clear();
      InetSocketAddress address = server.getAddress();
      server.stop(0);
      executor.shutdownNow();
      awaitReleased(address);
      server = null;
      fleet.settle();
    }
  }

  /** A process that another test starts holds a copy of each socket, until it runs its program. */
  private static void awaitReleased(InetSocketAddress address) {
    Awaitility.await("the release of " + address)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(1))
        .dontCatchUncaughtExceptions()
        .until(() -> !isListening(address));
  }

  private static boolean isListening(InetSocketAddress address) throws IOException {
    try (Socket probe = new Socket()) {
      probe.setReuseAddress(true);
      probe.bind(address);
      return false;
    } catch (BindException e) {
      return true;
    }
  }

  /** The disk is lost: stops, forgets all, becomes another incarnation. */
  public void loseDisk() {
    stop();
    synchronized (fleet) {
      incarnation = UUID.randomUUID().toString();
      bootNumber = 0;
      highestSeen = 0;
      groups.clear();
      tombstones.clear();
      removedServers.clear();
    }
  }

  /** Somebody removes a group past the operator. */
  public void removeBehindTheBack(int groupId) {
    synchronized (fleet) {
      remove(groupId, groups.get(groupId).path("uid").asText());
      fleet.settle();
    }
  }

  /** This node remembers more of the other than that has on its disk, which is an old copy. */
  public void refuse(FakeNode other) {
    synchronized (fleet) {
      refusedNodes.add(
          JSON.createObjectNode()
              .put("nodeId", other.nodeId())
              .put("incarnation", other.incarnation)
              .put("reason", "its disk is an old copy"));
    }
  }

  /** While the node is stopped: a group vanishes from its disk without a trace. */
  public void removeFromDisk(int groupId) {
    synchronized (fleet) {
      groups.remove(groupId);
    }
  }

  /** The record of whose the group is cannot be read any more: that shows at the next start. */
  public void damageCreation(int groupId) {
    synchronized (fleet) {
      ObjectNode group = groups.get(groupId);
      for (String field : List.of("uid", "name", "namespace", "deletionPolicy")) {
        group.put(field, "");
      }
      group.put("state", "FAILED").put("failure", "a block of the log is damaged");
      group.put("serverId", 0).put("highestServerId", 0).putArray("members");
    }
  }

  /** Ends every stream; nothing else happens. */
  public void cutStreams() {
    synchronized (fleet) {
      watchers.forEach(watcher -> watcher.add(END));
      watchers.clear();
    }
  }

  /** The next stream fails before its first line. */
  public void failNextStream() {
    synchronized (fleet) {
      failsNextStream = true;
    }
  }

  /** How many streams are open. */
  public int watchers() {
    synchronized (fleet) {
      return watchers.size();
    }
  }

  /** A group that no RaftGroup names. */
  public void plant(int groupId, String uid, String namespace, String groupName, String policy) {
    plant(groupId, uid, namespace, groupName, policy, List.of(this));
  }

  /** This node's member of such a group, which has a voter on each of these nodes. */
  public void plant(
      int groupId,
      String uid,
      String namespace,
      String groupName,
      String policy,
      List<FakeNode> voters) {
    synchronized (fleet) {
      ObjectNode request = JSON.createObjectNode();
      request.put("groupId", groupId).put("uid", uid).put("name", groupName);
      request.put("namespace", namespace).put("deletionPolicy", policy).put("mode", "bootstrap");
      ArrayNode members = request.putArray("members");
      for (FakeNode voter : voters) {
        members
            .addObject()
            .put("serverId", voters.indexOf(voter) + 1)
            .put("nodeId", voter.nodeId())
            .put("incarnation", voter.incarnation)
            .put("address", voter.address());
      }
      add(request);
      fleet.settle();
    }
  }

  /** Raises what the disk remembers, as if older groups had been here. */
  public void remember(long groupId) {
    synchronized (fleet) {
      highestSeen = Math.max(highestSeen, groupId);
    }
  }

  public void setDraining(boolean now) {
    synchronized (fleet) {
      draining = now;
      fleet.settle();
    }
  }

  /** From now on it reports a disk that is nearly full. */
  public void fillDisk() {
    lowOnSpace = true;
  }

  public boolean isDraining() {
    synchronized (fleet) {
      return draining;
    }
  }

  private Answer drain(boolean now) {
    fleet.count(now ? "DRAIN" : "UNDRAIN");
    setDraining(now);
    return nodeDocument();
  }

  public int nodeId() {
    return ordinal + 1;
  }

  public String host() {
    return host;
  }

  public int port() {
    return port;
  }

  public String incarnation() {
    return incarnation;
  }

  public boolean isRunning() {
    synchronized (fleet) {
      return server != null;
    }
  }

  boolean hasMember(int groupId, int serverId) {
    ObjectNode group = groups.get(groupId);
    return group != null
        && group.path("serverId").asInt() == serverId
        && !group.path("state").asText().equals("FAILED");
  }

  boolean holds(int groupId, String uid, int serverId) {
    ObjectNode group = groups.get(groupId);
    return group != null
        && (group.path("uid").asText().isEmpty()
            || (group.path("uid").asText().equals(uid)
                && group.path("serverId").asInt() == serverId));
  }

  Map<Integer, ObjectNode> groups() {
    return groups;
  }

  /** The ids of the groups that live here. */
  public List<Integer> groupIds() {
    synchronized (fleet) {
      return List.copyOf(groups.keySet());
    }
  }

  private String address() {
    return name + ".nodes.test.svc:2379";
  }

  /** Tells watchers what changed since the last time. */
  void publish() {
    if (server == null) {
      return;
    }
    for (ObjectNode group : groups.values()) {
      int id = group.path("groupId").asInt();
      String text = group.toString();
      if (!text.equals(published.put(id, text))) {
        tell("{\"type\":\"group\",\"sequence\":" + ++sequence + ",\"group\":" + text + "}");
      }
    }
    for (Integer id : List.copyOf(published.keySet())) {
      if (!groups.containsKey(id)) {
        published.remove(id);
        String uid = tombstones.getOrDefault(id, "");
        tell(
            "{\"type\":\"removed\",\"sequence\":%d,\"groupId\":%d,\"uid\":\"%s\"}"
                .formatted(++sequence, id, uid));
      }
    }
  }

  private void tell(String line) {
    watchers.forEach(watcher -> watcher.add(line));
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      if (path.startsWith("/v1")
          && !("Bearer " + fleet.token())
              .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
        answer(exchange, problem(401, "unauthorized", "the token is not this cluster's"));
        return;
      }
      String query =
          exchange.getRequestURI().getQuery() == null ? "" : exchange.getRequestURI().getQuery();
      switch (exchange.getRequestMethod() + " " + path.replaceAll("/\\d+(?=/|$)", "/{id}")) {
        case "GET /v1/node" -> answer(exchange, nodeDocument());
        case "GET /v1/groups" -> watch(exchange, query);
        case "PUT /v1/drain" -> answer(exchange, drain(true));
        case "DELETE /v1/drain" -> answer(exchange, drain(false));
        case "PUT /v1/groups" -> answer(exchange, put(JSON.readTree(exchange.getRequestBody())));
        case "DELETE /v1/groups/{id}" -> {
          int id = Integer.parseInt(path.substring(path.lastIndexOf('/') + 1));
          String uid = query.replaceAll(".*uid=([^&]*).*", "$1");
          answer(
              exchange,
              query.contains("serverId=")
                  ? deleteMember(
                      id, uid, Integer.parseInt(query.replaceAll(".*serverId=(\\d+).*", "$1")))
                  : delete(id, uid));
        }
        case "PUT /v1/groups/{id}" ->
            answer(exchange, join(JSON.readTree(exchange.getRequestBody()), last(path)));
        case "GET /v1/groups/{id}/backup" -> backup(exchange);
        case "PUT /v1/groups/{id}/backup" -> {
          byte[] backup = exchange.getRequestBody().readAllBytes();
          String group = exchange.getRequestHeaders().getFirst("Multiraft-Group");
          answer(exchange, restore(JSON.readTree(group), backup));
        }
        case "POST /v1/groups/{id}/members" ->
            answer(
                exchange,
                change(
                    JSON.readTree(exchange.getRequestBody()), last(path.replace("/members", ""))));
        case "GET /v1/groups/{id}" -> answer(exchange, logEnd(last(path)));
        case "POST /v1/groups/{id}/survivor" ->
            answer(
                exchange,
                survive(
                    JSON.readTree(exchange.getRequestBody()), last(path.replace("/survivor", ""))));
        case "POST /v1/groups/{id}/owner" ->
            answer(
                exchange,
                own(JSON.readTree(exchange.getRequestBody()), last(path.replace("/owner", ""))));
        case "POST /v1/groups/{id}/quota" ->
            answer(
                exchange,
                limit(JSON.readTree(exchange.getRequestBody()), last(path.replace("/quota", ""))));
        case "POST /v1/groups/{id}/clients" ->
            answer(
                exchange,
                know(JSON.readTree(exchange.getRequestBody()), last(path.replace("/clients", ""))));
        case "POST /v1/groups/{id}/leader" ->
            answer(
                exchange,
                transfer(
                    JSON.readTree(exchange.getRequestBody()), last(path.replace("/leader", ""))));
        case "DELETE /v1/groups/{id}/members/{id}" -> answer(exchange, expel(path, query));
        default -> answer(exchange, problem(404, "not-found", path));
      }
    }
  }

  /** Sets whether its disk is too full for a backup. */
  public void refuseBackups(boolean on) {
    refusesBackups = on;
  }

  /** Every group has the same state: what a real node once sent. */
  private void backup(HttpExchange exchange) throws IOException {
    fleet.count("BACKUP");
    if (refusesBackups) {
      answer(exchange, problem(503, "backup-failed", "not enough disk space for a snapshot"));
      return;
    }
    byte[] backup = FakeFleet.backup();
    exchange.sendResponseHeaders(200, backup.length);
    exchange.getResponseBody().write(backup);
  }

  private Answer restore(JsonNode group, byte[] backup) throws IOException {
    fleet.count("RESTORE");
    synchronized (fleet) {
      if (groups.containsKey(group.path("groupId").asInt())) {
        return problem(409, "group-exists", "only a new group can begin with a backup");
      }
      if (!java.util.Arrays.equals(backup, FakeFleet.backup())) {
        return problem(400, "bad-backup", "%d bytes of something else".formatted(backup.length));
      }
      Answer made = add(group);
      fleet.settle();
      return made;
    }
  }

  private record Answer(int status, String type, String body) {}

  private static Answer problem(int status, String reason, String detail) {
    ObjectNode body = JSON.createObjectNode();
    body.put("type", "urn:multiraft:" + reason).put("title", reason).put("status", status);
    body.put("detail", detail);
    return new Answer(status, "application/problem+json", body.toString());
  }

  private static void answer(HttpExchange exchange, Answer answer) throws IOException {
    byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", answer.type());
    exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
    if (body.length > 0) {
      exchange.getResponseBody().write(body);
    }
  }

  private Answer nodeDocument() {
    synchronized (fleet) {
      ObjectNode body = JSON.createObjectNode();
      body.put("nodeId", nodeId()).put("name", name).put("incarnation", incarnation);
      body.put("bootNumber", bootNumber).put("version", "test").put("address", address());
      body.put("highestGroupIdSeen", highestSeen).put("groups", groups.size());
      body.put("leaders", 0).put("drained", draining).put("lowOnSpace", lowOnSpace);
      body.putArray("refusedNodes").addAll(refusedNodes);
      return new Answer(200, "application/json", body.toString());
    }
  }

  private void watch(HttpExchange exchange, String query) throws IOException {
    fleet.count("WATCH");
    LinkedBlockingQueue<String> lines = new LinkedBlockingQueue<>();
    synchronized (fleet) {
      if (failsNextStream) {
        failsNextStream = false;
        answer(exchange, problem(500, "internal-error", "as the test wants"));
        return;
      }
      boolean resumes = query.contains("since=");
      if (resumes && Long.parseLong(query.replaceAll(".*since=(\\d+).*", "$1")) != sequence) {
        answer(exchange, problem(410, "cursor-too-old", "ask again without"));
        return;
      }
      lines.add(
          "{\"type\":\"start\",\"nodeId\":%d,\"name\":\"%s\",\"incarnation\":\"%s\",\"bootNumber\":%d,\"sequence\":%d,\"highestGroupIdSeen\":%d}"
              .formatted(nodeId(), name, incarnation, bootNumber, sequence, highestSeen));
      if (!resumes) {
        groups
            .values()
            .forEach(
                group ->
                    lines.add(
                        "{\"type\":\"group\",\"sequence\":%d,\"group\":%s}"
                            .formatted(sequence, group)));
      }
      lines.add("{\"type\":\"synced\",\"sequence\":" + sequence + "}");
      watchers.add(lines);
    }
    exchange.getResponseHeaders().set("Content-Type", "application/x-ndjson");
    exchange.sendResponseHeaders(200, 0);
    try (OutputStream body = exchange.getResponseBody()) {
      stream(lines, body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      synchronized (fleet) {
        watchers.remove(lines);
      }
    }
  }

  private void stream(LinkedBlockingQueue<String> lines, OutputStream body)
      throws IOException, InterruptedException {
    while (true) {
      String line = lines.poll(1, TimeUnit.SECONDS);
      if (END.equals(line)) {
        return;
      }
      if (line == null) {
        synchronized (fleet) {
          line =
              "{\"type\":\"keepalive\",\"sequence\":%d,\"drained\":%b,\"lowOnSpace\":%b,\"refusedNodes\":%s}"
                  .formatted(sequence, draining, lowOnSpace, refusedNodes);
        }
      }
      body.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      body.flush();
    }
  }

  private Answer put(JsonNode request) {
    fleet.count("PUT");
    synchronized (fleet) {
      ArrayNode results = JSON.createArrayNode();
      for (JsonNode one : request.path("groups")) {
        int id = one.path("groupId").asInt();
        boolean joins = "join".equals(one.path("mode").asText());
        Answer answer = joins ? join(one, id) : add(one);
        ObjectNode result = results.addObject();
        result.put("groupId", id).put("status", answer.status());
        try {
          result.set(answer.status() < 300 ? "group" : "problem", JSON.readTree(answer.body()));
        } catch (IOException e) {
          throw new IllegalStateException(e);
        }
      }
      fleet.settle();
      return new Answer(
          200, "application/json", JSON.createObjectNode().set("results", results).toString());
    }
  }

  private Answer add(JsonNode request) {
    int id = request.path("groupId").asInt();
    String uid = request.path("uid").asText();
    fleet.noteBootstrap(id, uid, request.path("members").toString());
    if (tombstones.containsKey(id)) {
      return problem(409, "tombstone", "group " + id + " was removed here");
    }
    ObjectNode there = groups.get(id);
    if (there != null && !there.path("uid").asText().equals(uid)) {
      return problem(409, "other-uid", "group " + id + " belongs to " + there.path("uid").asText());
    }
    if (there != null && !there.path("bootstrap").equals(request.path("members"))) {
      return problem(409, "other-members", "group " + id + " was made with other members");
    }
    if (there != null) {
      return new Answer(200, "application/json", there.toString());
    }
    if (draining) {
      return problem(409, "node-draining", "takes no groups now");
    }
    JsonNode self = null;
    for (JsonNode member : request.path("members")) {
      if (member.path("nodeId").asInt() == nodeId()) {
        self = member;
      }
    }
    if (self == null) {
      return problem(409, "not-a-member", "the list does not name node " + nodeId());
    }
    if (!self.path("incarnation").asText().equals(incarnation)) {
      return problem(409, "other-incarnation", "this node is " + incarnation);
    }
    ObjectNode group = JSON.createObjectNode();
    group.put("groupId", id).put("uid", uid).put("name", request.path("name").asText());
    group.put("namespace", request.path("namespace").asText());
    group.put("deletionPolicy", request.path("deletionPolicy").asText());
    group.put("state", "RUNNING").put("serverId", self.path("serverId").asInt());
    group.put("role", "FOLLOWER").put("term", 0);
    group.putNull("leaderServerId").putNull("leaderNodeId");
    group.put("caughtUp", false).put("configurationIndex", 1);
    group.put("quotaBytes", 2L << 30).putArray("alarms");
    group.set("members", request.path("members"));
    group.set("bootstrap", request.path("members"));
    group.putNull("failure");
    groups.put(id, group);
    highestSeen = Math.max(highestSeen, id);
    return new Answer(201, "application/json", group.toString());
  }

  private static int last(String path) {
    return Integer.parseInt(path.substring(path.lastIndexOf('/') + 1));
  }

  /** Makes an empty member. */
  private Answer join(JsonNode request, int id) {
    fleet.count("JOIN");
    synchronized (fleet) {
      int serverId = request.path("serverId").asInt();
      if (tombstones.containsKey(id) || removedServers.getOrDefault(id, 0) >= serverId) {
        return problem(409, "tombstone", "removed here");
      }
      ObjectNode there = groups.get(id);
      if (there != null) {
        return there.path("serverId").asInt() == serverId
            ? new Answer(200, "application/json", there.toString())
            : problem(409, "other-members", "another member is here");
      }
      if (draining) {
        return problem(409, "node-draining", "takes no groups now");
      }
      if (!"join".equals(request.path("mode").asText())) {
        return problem(400, "bad-request", "mode");
      }
      ObjectNode group = JSON.createObjectNode();
      for (String field : List.of("uid", "name", "namespace", "deletionPolicy")) {
        group.set(field, request.get(field));
      }
      group.put("groupId", id).put("state", "RUNNING").put("serverId", serverId);
      group.put("role", "LEARNER").put("term", 0);
      group.putNull("leaderServerId").putNull("leaderNodeId").put("caughtUp", false);
      group.put("configurationIndex", 0).set("members", request.path("members"));
      group.putNull("failure");
      groups.put(id, group);
      fleet.settle();
      return new Answer(201, "application/json", group.toString());
    }
  }

  /** What a leader does with a change of its members. */
  private Answer change(JsonNode request, int id) {
    fleet.count("CHANGE");
    synchronized (fleet) {
      ObjectNode group = groups.get(id);
      if (group == null || !"LEADER".equals(group.path("role").asText())) {
        return problem(409, "not-leader", "ask another");
      }
      if (group.path("configurationIndex").asLong()
          != request.path("configurationIndex").asLong()) {
        return problem(409, "stale-configuration", "look again");
      }
      ArrayNode members = group.withArray("members").deepCopy();
      int highest = highest(group);
      if ("add".equals(request.path("change").asText())) {
        ObjectNode member = request.path("member").deepCopy();
        if (member.path("serverId").asInt() <= highest) {
          return problem(409, "server-id-used", "up to " + highest);
        }
        highest = member.path("serverId").asInt();
        members.add(member.put("learner", true));
      } else {
        members.forEach(
            member -> {
              if (member.path("serverId").asInt() == request.path("serverId").asInt()) {
                ((ObjectNode) member).put("learner", false);
              }
            });
      }
      fleet.reconfigure(id, members, highest, group.path("configurationIndex").asLong() + 1);
      return new Answer(200, "application/json", group.toString());
    }
  }

  private Answer logEnd(int id) {
    synchronized (fleet) {
      ObjectNode group = groups.get(id);
      return group == null
          ? problem(
              404,
              tombstones.containsKey(id) ? "removed-group" : "unknown-group",
              "group " + id + " is not here")
          : new Answer(
              200,
              "application/json",
              group.deepCopy().put("lastTerm", 1).put("lastIndex", nodeId()).toString());
    }
  }

  /** What a member does that is to go on alone. */
  private Answer survive(JsonNode request, int id) {
    fleet.count("SURVIVE");
    synchronized (fleet) {
      ObjectNode group = groups.get(id);
      if (group == null || group.path("leaderServerId").isInt()) {
        return problem(409, "has-quorum", "there is a leader");
      }
      ArrayNode alone = JSON.createArrayNode();
      group
          .withArray("members")
          .forEach(
              member -> {
                if (member.path("serverId").equals(request.path("serverId"))) {
                  alone.add(((ObjectNode) member).put("learner", false)); // as a real node does
                }
              });
      long index = group.path("configurationIndex").asLong() + 1;
      fleet.reconfigure(id, alone, highest(group), index);
      return new Answer(200, "application/json", group.toString());
    }
  }

  private Answer own(JsonNode request, int id) {
    fleet.count("OWNER");
    synchronized (fleet) {
      ObjectNode group = groups.get(id);
      if (group == null) {
        return problem(404, "unknown-group", "group " + id + " is not here");
      }
      if (group.path("state").asText().equals("FAILED")) {
        return problem(409, "failed-group", "the member has failed and can only be removed");
      }
      String owner = group.path("uid").asText();
      if (!owner.equals(request.path("uid").asText())
          && !owner.equals(request.path("expectedUid").asText())) {
        return problem(409, "other-uid", "group " + id + " belongs to " + owner);
      }
      group.put("uid", request.path("uid").asText());
      fleet.settle();
      return new Answer(200, "application/json", group.toString());
    }
  }

  /** Sets whether calls that set a quota fail. */
  public void refuseQuotas(boolean on) {
    refusesQuotas = on;
  }

  private Answer limit(JsonNode request, int id) {
    fleet.count("QUOTA");
    if (refusesQuotas) {
      return problem(503, "unavailable", "try again");
    }
    synchronized (fleet) {
      ObjectNode group = groups.get(id);
      if (group == null || !group.path("uid").equals(request.path("uid"))) {
        return problem(409, "other-uid", "group " + id + " belongs to another");
      }
      group.set("quotaBytes", request.path("quotaBytes"));
      fleet.settle();
      return new Answer(200, "application/json", group.toString());
    }
  }

  private Answer know(JsonNode request, int id) {
    fleet.count("CLIENTS");
    synchronized (fleet) {
      ObjectNode group = groups.get(id);
      if (group == null || !group.path("uid").equals(request.path("uid"))) {
        return problem(409, "other-uid", "group " + id + " belongs to another");
      }
      if (fleet.isOldRelease()) {
        return problem(404, "no-such-call", "unknown route");
      }
      fleet.setClients(id, request);
      return new Answer(200, "application/json", group.toString());
    }
  }

  /** The group refuses writes: its state has reached its quota. */
  public void fill(int groupId) {
    synchronized (fleet) {
      groups.get(groupId).withArray("alarms").add("NOSPACE");
      fleet.settle();
    }
  }

  /** To whom each group here belongs. */
  public Map<Integer, String> owners() {
    synchronized (fleet) {
      Map<Integer, String> owners = new TreeMap<>();
      groups.forEach((id, group) -> owners.put(id, group.path("uid").asText()));
      return owners;
    }
  }

  private Answer transfer(JsonNode request, int id) {
    fleet.count("TRANSFER");
    synchronized (fleet) {
      ObjectNode group = groups.get(id);
      if (group == null || !"LEADER".equals(group.path("role").asText())) {
        return problem(409, "not-leader", "ask another");
      }
      fleet.preferLeader(id, request.path("serverId").asInt());
      return new Answer(200, "application/json", group.toString());
    }
  }

  private static int highest(ObjectNode group) {
    int highest = group.path("highestServerId").asInt();
    for (JsonNode member : group.path("members")) {
      highest = Math.max(highest, member.path("serverId").asInt());
    }
    return highest;
  }

  private Answer expel(String path, String query) {
    fleet.count("EXPEL");
    synchronized (fleet) {
      String[] parts = path.split("/");
      ObjectNode group = groups.get(Integer.parseInt(parts[3]));
      if (group == null || !"LEADER".equals(group.path("role").asText())) {
        return problem(409, "not-leader", "ask another");
      }
      if (!query.contains("configurationIndex=" + group.path("configurationIndex").asLong())) {
        return problem(409, "stale-configuration", "look again");
      }
      ArrayNode left = JSON.createArrayNode();
      for (JsonNode member : group.path("members")) {
        if (member.path("serverId").asInt() != Integer.parseInt(parts[5])) {
          left.add(member);
        }
      }
      fleet.reconfigure(
          Integer.parseInt(parts[3]),
          left,
          highest(group),
          group.path("configurationIndex").asLong() + 1);
      return new Answer(200, "application/json", group.toString());
    }
  }

  private Answer deleteMember(int id, String uid, int serverId) {
    fleet.count("CLEAN");
    synchronized (fleet) {
      if (holds(id, uid, serverId)) {
        groups.remove(id);
        removedServers.merge(id, serverId, Math::max);
        fleet.settle();
      }
      return new Answer(204, "application/json", "");
    }
  }

  /** A member with this server id was begun here and given up. */
  public void hadMember(int groupId, int serverId) {
    synchronized (fleet) {
      removedServers.merge(groupId, serverId, Math::max);
    }
  }

  /** The group's member here falls behind, or catches up. */
  public void lag(int groupId, boolean behind) {
    synchronized (fleet) {
      groups.get(groupId).put("caughtUp", !behind);
      fleet.settle();
    }
  }

  /** The group's member here fails for good. */
  public void fail(int groupId) {
    synchronized (fleet) {
      groups.get(groupId).put("state", "FAILED").put("failure", "the disk is damaged");
      fleet.settle();
    }
  }

  private Answer delete(int id, String uid) {
    fleet.count("DELETE");
    synchronized (fleet) {
      ObjectNode there = groups.get(id);
      String owner = there == null ? "" : there.path("uid").asText();
      if (!owner.isEmpty() && !owner.equals(uid)) {
        return problem(409, "other-uid", "group " + id + " belongs to another");
      }
      remove(id, uid);
      fleet.settle();
      return new Answer(204, "application/json", "");
    }
  }

  private void remove(int id, String uid) {
    groups.remove(id);
    tombstones.put(id, uid);
    highestSeen = Math.max(highestSeen, id);
  }
}
