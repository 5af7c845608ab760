package io.multiraft.node.dev;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Creates groups on all nodes through the admin API. */
final class RemoteGroups implements GroupCreator {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int CALL_MILLIS = 30_000;

  private record Answer(int status, JsonNode body) {}

  private final DevCluster cluster;
  private final String token;

  RemoteGroups(DevCluster cluster, String token) {
    this.cluster = cluster;
    this.token = token;
  }

  @Override
  public int add(String name) throws IOException, InterruptedException {
    ObjectNode group = existing(name);
    if (group == null) {
      group = newGroup(name);
    }
    int id = group.remove("groupId").asInt();
    for (int node = 1; node <= cluster.nodes(); node++) {
      if (call(node, "GET", "/v1/groups/" + id, null).status() != HttpURLConnection.HTTP_OK) {
        expectSuccess(call(node, "PUT", "/v1/groups/" + id, group));
      }
    }
    long start = System.nanoTime();
    while (!expectSuccess(call(1, "GET", "/v1/groups/" + id, null)).hasNonNull("leaderServerId")) {
      GroupCreator.pollAgain(start, "group " + name + " has had no leader");
    }
    return id;
  }

  boolean has(String name) throws IOException {
    return existing(name) != null;
  }

  /** Whether the node responds. */
  boolean answers(int node) throws IOException {
    try {
      return call(node, "GET", "/v1/node", null).status() == HttpURLConnection.HTTP_OK;
    } catch (ConnectException e) {
      return false;
    }
  }

  @Override
  public int idOf(String name) throws IOException {
    ObjectNode group = existing(name);
    return group == null ? nextId() : group.get("groupId").asInt();
  }

  private int nextId() throws IOException {
    int highest = 0;
    for (int node = 1; node <= cluster.nodes(); node++) {
      highest = Math.max(highest, node(node).get("highestGroupIdSeen").asInt());
    }
    return highest + 1;
  }

  private ObjectNode existing(String name) throws IOException {
    for (int node = 1; node <= cluster.nodes(); node++) {
      for (JsonNode group : expectSuccess(call(node, "GET", "/v1/groups", null)).get("groups")) {
        if (group.get("name").asText().equals(name)) {
          ObjectNode body = body(group.get("uid").asText(), name);
          body.set("members", group.get("members"));
          return body.put("groupId", group.get("groupId").asInt());
        }
      }
    }
    return null;
  }

  private ObjectNode newGroup(String name) throws IOException {
    ObjectNode body = body(UUID.randomUUID().toString(), name).put("groupId", nextId());
    ArrayNode members = body.putArray("members");
    for (int node = 1; node <= cluster.nodes(); node++) {
      members
          .addObject()
          .put("serverId", node)
          .put("nodeId", node)
          .put("incarnation", node(node).get("incarnation").asText())
          .put("address", cluster.address(node));
    }
    return body;
  }

  private static ObjectNode body(String uid, String name) {
    return JSON.createObjectNode()
        .put("uid", uid)
        .put("name", name)
        .put("namespace", NAMESPACE)
        .put("mode", "bootstrap");
  }

  private JsonNode node(int node) throws IOException {
    return expectSuccess(call(node, "GET", "/v1/node", null));
  }

  private static JsonNode expectSuccess(Answer answer) throws IOException {
    if (answer.status() >= HttpURLConnection.HTTP_BAD_REQUEST) {
      throw new IOException(answer.body().path("detail").asText("status " + answer.status()));
    }
    return answer.body();
  }

  private Answer call(int node, String method, String path, JsonNode body) throws IOException {
    URL url = new URL("http://" + cluster.address(node) + path);
    HttpURLConnection http = (HttpURLConnection) url.openConnection(java.net.Proxy.NO_PROXY);
    http.setConnectTimeout(CALL_MILLIS);
    http.setReadTimeout(CALL_MILLIS);
    http.setRequestMethod(method);
    http.setRequestProperty("Authorization", "Bearer " + token);
    try {
      if (body != null) {
        http.setDoOutput(true);
        http.getOutputStream().write(body.toString().getBytes(StandardCharsets.UTF_8));
      }
      int status = http.getResponseCode();
      try (InputStream in =
          status < HttpURLConnection.HTTP_BAD_REQUEST
              ? http.getInputStream()
              : http.getErrorStream()) {
        return new Answer(status, JSON.readTree(in));
      }
    } catch (ConnectException e) {
      throw new ConnectException("no node responds at " + cluster.address(node));
    }
  }
}
