package io.multiraft.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code kubectl raft import} reads from a RaftGroup and sends to a node. */
class ImportTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MEMBERS =
      """
      [{"serverId": 2, "nodeId": 3, "incarnation": "i3", "address": "a3", "node": "demo-2"},
       {"serverId": 1, "nodeId": 1, "incarnation": "i1", "address": "a1", "node": "demo-0"}]""";

  private HttpServer node;
  private final List<String> received = new ArrayList<>();
  private String answer = "{}";
  private int status = 201;

  @BeforeEach
  void start() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", this::handle);
    node.start();
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  private void handle(HttpExchange exchange) throws IOException {
    received.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
    received.add(exchange.getRequestHeaders().getFirst("Multiraft-Group"));
    received.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    byte[] body = answer.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private static JsonNode group(String restoreFrom, String status) throws IOException {
    return JSON.readTree(
        """
        {"metadata": {"name": "team-a", "namespace": "ns", "uid": "u"},
         "spec": {"clusterRef": {"name": "demo"}, "deletionPolicy": "Retain"%s}, "status": {%s}}"""
            .formatted(restoreFrom, status));
  }

  private static UploadTarget target() throws IOException {
    return UploadTarget.of(
            group(
                "",
                "\"groupId\": 7, \"restoredFrom\": \"upload\", \"bootstrapMembers\": " + MEMBERS))
        .orElseThrow();
  }

  private boolean send(InputStream file, long bytes) throws IOException {
    Resources.Pod pod =
        new Resources.Pod(
            "ns", "demo-0", "demo", "", "127.0.0.1", node.getAddress().getPort(), true, false, "");
    Credentials credentials = new Credentials("token", Optional.empty());
    try (NodeApi api = NodeApi.open(new Kubectl("kubectl", List.of()), pod, credentials)) {
      return api.restore(target(), file, bytes, sent -> {});
    }
  }

  @Test
  void readsWhereTheDataGoes() throws IOException {
    String upload = ", \"restoreFrom\": {\"upload\": true}";
    assertThat(UploadTarget.of(group(upload, ""))).as("not planned yet").isEmpty();
    assertThat(target().node()).isEqualTo("demo-0");
    assertThatThrownBy(() -> UploadTarget.of(group("", "")))
        .isInstanceOf(CommandFailure.class)
        .hasMessageContaining("does not wait for data");
    assertThatThrownBy(() -> UploadTarget.of(group(upload, "\"groupId\": 7")))
        .as("planned before the spec was changed")
        .hasMessageContaining("does not wait for data");
    assertThatThrownBy(
            () -> UploadTarget.of(group(upload, "\"members\": [{}], \"restoredFrom\": \"upload\"")))
        .hasMessageContaining("has its data already");
  }

  @Test
  void sendsTheFileToTheFirstMember() throws IOException {
    assertThat(send(new ByteArrayInputStream("data".getBytes(UTF_8)), 4)).as("created").isTrue();
    assertThat(received.get(0)).isEqualTo("PUT /v1/groups/7/backup");
    assertThat(JSON.readTree(received.get(1)))
        .isEqualTo(
            JSON.readTree(
                """
                {"uid": "u", "name": "team-a", "namespace": "ns", "mode": "bootstrap", "deletionPolicy": "Retain",
                 "members": [{"serverId": 2, "nodeId": 3, "incarnation": "i3", "address": "a3"},
                             {"serverId": 1, "nodeId": 1, "incarnation": "i1", "address": "a1"}]}"""));
    assertThat(received.get(2)).isEqualTo("data");
  }

  @Test
  void reportsABadFileAndABrokenUpload() throws IOException {
    status = 400;
    answer =
        "{\"type\": \"urn:multiraft:bad-backup\", \"title\": \"t\", \"detail\": \"truncated\"}";
    InputStream file = new ByteArrayInputStream("data".getBytes(UTF_8));
    assertThatThrownBy(() -> send(file, 4))
        .isInstanceOf(CommandFailure.class)
        .hasMessage("demo-0 refused the request: truncated");
    assertThatThrownBy(() -> send(new ByteArrayInputStream(new byte[3]), 4))
        .isInstanceOf(CommandFailure.class)
        .hasMessageContaining("ended after 3 of 4 bytes")
        .hasMessageEndingWith("Run the command again");
  }

  /** The answer to the first try was lost. */
  @Test
  void aGroupThatIsThereHasItsData() throws IOException {
    status = 409;
    answer = "{\"type\": \"urn:multiraft:group-exists\", \"title\": \"t\"}";
    assertThat(send(new ByteArrayInputStream("data".getBytes(UTF_8)), 4)).as("created").isFalse();
    assertThat(received).hasSize(3);
  }
}
