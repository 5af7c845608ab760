package io.multiraft.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** What the operator does in a cluster: makes the groups, through the admin API. */
final class MultiraftAdmin {
  static final String TOKEN_FILE = "token";
  private static final String TOKEN = "of-the-benchmark";
  private static final int GROUPS_PER_CALL = 500;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Http http;
  private final List<String> addresses;

  MultiraftAdmin(Http http, List<String> addresses) {
    this.http = http;
    this.addresses = addresses;
  }

  static void writeToken(Path directory) throws IOException {
    Files.writeString(directory.resolve(TOKEN_FILE), TOKEN);
  }

  /** Makes groups 1 to {@code count} on all nodes. */
  void createGroups(int count) throws IOException, InterruptedException {
    ArrayNode members = JSON.createArrayNode();
    List<JsonNode> nodes = callAll("GET", "/v1/node", null);
    for (int i = 0; i < addresses.size(); i++) {
      JsonNode node = nodes.get(i);
      members
          .addObject()
          .put("serverId", i + 1)
          .put("nodeId", node.get("nodeId").asInt())
          .put("incarnation", node.get("incarnation").asText())
          .put("address", addresses.get(i));
    }
    for (int first = 1; first <= count; first += GROUPS_PER_CALL) {
      ObjectNode body = JSON.createObjectNode();
      ArrayNode groups = body.putArray("groups");
      for (int id = first; id < Math.min(first + GROUPS_PER_CALL, count + 1); id++) {
        groups
            .addObject()
            .put("groupId", id)
            .put("uid", UUID.nameUUIDFromBytes(new byte[] {(byte) id, (byte) (id >> 8)}).toString())
            .put("name", "group-" + id)
            .put("namespace", "default")
            .put("mode", "bootstrap")
            .put("deletionPolicy", "Delete")
            .set("members", members);
      }
      for (JsonNode answer : callAll("PUT", "/v1/groups", body)) {
        for (JsonNode result : answer.get("results")) {
          if (result.get("status").asInt() != 201) {
            throw new IOException("a group was not created: " + result);
          }
        }
      }
    }
  }

  /** Calls all nodes at once; returns their answers in the order of their addresses. */
  private List<JsonNode> callAll(String method, String path, JsonNode body)
      throws IOException, InterruptedException {
    HttpRequest.BodyPublisher content =
        body == null
            ? HttpRequest.BodyPublishers.noBody()
            : HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body));
    List<Future<HttpResponse<byte[]>>> calls = new ArrayList<>();
    for (String address : addresses) {
      HttpRequest request =
          http.request(address, path)
              .header("Authorization", "Bearer " + TOKEN)
              .method(method, content)
              .build();
      calls.add(http.client().sendAsync(request, HttpResponse.BodyHandlers.ofByteArray()));
    }
    List<JsonNode> answers = new ArrayList<>();
    for (Future<HttpResponse<byte[]>> call : calls) {
      answers.add(answer(path, call));
    }
    return answers;
  }

  private static JsonNode answer(String path, Future<HttpResponse<byte[]>> call)
      throws IOException, InterruptedException {
    HttpResponse<byte[]> response;
    try {
      response = call.get();
    } catch (ExecutionException e) {
      throw new IOException(path + ": " + e.getCause(), e);
    }
    if (response.statusCode() / 100 != 2) {
      throw new IOException(
          path + ": " + response.statusCode() + new String(response.body(), UTF_8));
    }
    return JSON.readTree(response.body());
  }
}
