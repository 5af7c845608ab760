package io.multiraft.console.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.multiraft.console.http.CallException;
import io.multiraft.console.http.JsonCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Nodes on this machine without certificates, such as those of {@code multiraft-node dev}. */
public final class LocalNodes implements ClusterSource, Restoration.FromFile {
  private static final String NAMESPACE = "default";

  /** A large backup is read from disk by the first member before it answers. */
  private static final int RESTORE_TIMEOUT_MILLIS = 600_000;

  private final String id;
  private final List<String> addresses;
  private final String token;

  /**
   * @param id name of the cluster
   * @param addresses {@code host:port} of the nodes 1, 2, …
   * @param token of the admin API
   */
  public LocalNodes(String id, List<String> addresses, String token) {
    this.id = id;
    this.addresses = List.copyOf(addresses);
    this.token = token;
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public void start(Listener listener) {
    listener.nodes(nodes());
  }

  private List<KnownNode> nodes() {
    return IntStream.rangeClosed(1, addresses.size())
        .mapToObj(node -> new KnownNode(node, "node-" + node, ""))
        .toList();
  }

  @Override
  public HttpURLConnection admin(KnownNode node, String path) throws IOException {
    HttpURLConnection connection = open(node, path);
    connection.setRequestProperty("Authorization", "Bearer " + token);
    return connection;
  }

  @Override
  public HttpURLConnection etcd(KnownNode node, GroupRef group, String path) throws IOException {
    HttpURLConnection connection = open(node, path);
    connection.setRequestProperty("multiraft-group", group.qualifiedName());
    return connection;
  }

  private HttpURLConnection open(KnownNode node, String path) throws IOException {
    URI uri = URI.create("http://" + addresses.get(node.id() - 1) + path);
    return (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
  }

  @Override
  public List<GroupEvent> events(GroupRef group) {
    return List.of();
  }

  @Override
  public Restoration restoration() {
    return this;
  }

  /** The first node restores the backup; the others get the data from it (docs/admin-api.md). */
  @Override
  public void restore(String name, InputStream backup, long bytes) throws IOException {
    ObjectNode group = JsonCalls.JSON.createObjectNode();
    group.put("uid", UUID.randomUUID().toString()).put("name", name).put("namespace", NAMESPACE);
    ArrayNode members = group.putArray("members");
    int groupId = 1;
    List<KnownNode> nodes = nodes();
    for (KnownNode node : nodes) {
      JsonNode about = JsonCalls.call(admin(node, "/v1/node"), "GET", null, JsonNode.class);
      if (about.path("drained").asBoolean()) { // it would refuse to join, after the upload
        throw new CallException(
            HttpURLConnection.HTTP_CONFLICT,
            node.name() + " is drained and takes no new groups; end the drain first");
      }
      requireFreeName(node, name);
      groupId = Math.max(groupId, about.path("highestGroupIdSeen").asInt() + 1);
      members
          .addObject()
          .put("serverId", node.id())
          .put("nodeId", node.id())
          .put("incarnation", about.path("incarnation").asText())
          .put("address", about.path("address").asText());
    }
    String path = "/v1/groups/" + groupId;
    upload(admin(nodes.get(0), path + "/backup"), group.put("mode", "bootstrap"), backup, bytes);
    group.put("mode", "join");
    for (KnownNode node : new ArrayList<>(nodes.subList(1, nodes.size()))) {
      JsonCalls.call(
          admin(node, path), "PUT", group.deepCopy().put("serverId", node.id()), JsonNode.class);
    }
  }

  /** Nodes take a second group of the same name, and would send all clients to it. */
  private void requireFreeName(KnownNode node, String name) throws IOException {
    JsonNode list = JsonCalls.call(admin(node, "/v1/groups"), "GET", null, JsonNode.class);
    for (JsonNode group : list.path("groups")) {
      if (group.path("name").asText().equals(name)
          && group.path("namespace").asText().equals(NAMESPACE)) {
        throw new CallException(
            HttpURLConnection.HTTP_CONFLICT, "group " + name + " exists; choose another name");
      }
    }
  }

  private static void upload(
      HttpURLConnection connection, ObjectNode group, InputStream backup, long bytes)
      throws IOException {
    connection.setRequestMethod("PUT");
    connection.setRequestProperty("Multiraft-Group", group.toString());
    connection.setReadTimeout(RESTORE_TIMEOUT_MILLIS);
    connection.setDoOutput(true);
    connection.setFixedLengthStreamingMode(bytes);
    try (OutputStream out = connection.getOutputStream()) {
      backup.transferTo(out);
    }
    JsonCalls.answer(connection).close();
  }

  @Override
  public void close() {}
}
