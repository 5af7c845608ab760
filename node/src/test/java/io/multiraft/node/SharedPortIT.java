package io.multiraft.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.multiraft.node.raft.Boot;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A node's responses to unknown clients, NuRaft peers and Multiraft peers. */
@Execution(ExecutionMode.CONCURRENT)
class SharedPortIT {
  private static final int SOCKET_TIMEOUT_MILLIS = 30_000;

  @TempDir Path directory;
  private TestCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new TestCluster(directory, 1, PortService.ADMIN_API, PortService.METRICS);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private RawPeer peer() throws IOException {
    return new RawPeer(cluster.address(1));
  }

  private static RequestFrame vote(int source) {
    return RequestFrame.legacy(MessageType.PRE_VOTE_REQUEST, source, 1, 5, 4, 10, 9, List.of());
  }

  @Test
  void answersHello() throws Exception {
    try (RawPeer peer = peer()) {
      Hello hello = peer.hello(2, UUID.randomUUID(), 1);
      assertThat(new NodeRef(hello.nodeId(), hello.incarnation()))
          .isEqualTo(cluster.node(1).self());
      assertThat(hello.bootNumber()).isEqualTo(1);
    }
  }

  @Test
  void refusesRolledBackDiskAfterRestart() throws Exception {
    UUID incarnation = UUID.randomUUID();
    try (RawPeer peer = peer()) {
      assertThat(peer.hello(2, incarnation, 7)).isNotNull();
    }
    cluster.stop(1);
    cluster.start(1);
    try (RawPeer peer = peer()) {
      assertThat(peer.hello(2, incarnation, 6)).isNull();
    }
    try (RawPeer peer = peer()) {
      assertThat(peer.hello(2, incarnation, 8)).as("started often, but never 7").isNull();
    }
    Boot seen = new Boot(7, 7, 0);
    List<Boot> boots = List.of(new Boot(8, 8, 0), seen);
    try (RawPeer peer = peer()) {
      Hello hello = Hello.of(2, incarnation, boots, FrameLimits.DEFAULT);
      assertThat(peer.hello(hello)).isNotNull();
    }
  }

  @Test
  void answersPlainPing() throws Exception {
    try (RawPeer peer = peer()) {
      peer.send(RequestFrame.legacy(MessageType.PING_REQUEST, 4, 1, 3, 0, 0, 0, List.of()));
      ResponseFrame answer = peer.receive();
      assertThat(answer.type()).isEqualTo(MessageType.PING_RESPONSE);
      assertThat(answer.meta()).isNull();
      assertThat(answer.isExtended()).isFalse();
    }
  }

  @Test
  void reportsUnknownGroupAndKeepsConnection() throws Exception {
    try (RawPeer peer = peer()) {
      peer.hello(2, UUID.randomUUID(), 1);
      for (long request = 1; request <= 3; request++) {
        peer.send(vote(2).extended(99, request));
        ResponseFrame answer = peer.receive();
        assertThat(answer.resultCode()).isEqualTo(ResultCode.UNKNOWN_GROUP);
        assertThat(answer.requestId()).isEqualTo(request);
        assertThat(answer.groupId()).isEqualTo(99);
      }
    }
  }

  @Test
  void reportsRemovedGroup() throws Exception {
    cluster.addGroup(5);
    cluster
        .node(1)
        .groups()
        .remove(5, "uid-5", java.util.OptionalInt.empty())
        .get(30, TimeUnit.SECONDS);
    try (RawPeer peer = peer()) {
      peer.hello(2, UUID.randomUUID(), 1);
      peer.send(vote(2).extended(5, 1));
      assertThat(peer.receive().resultCode()).isEqualTo(ResultCode.REMOVED_GROUP);
    }
  }

  @Test
  void closesNuRaftConnectionWithoutGroupZero() throws Exception {
    try (RawPeer old = peer()) {
      old.send(vote(2));
      assertThat(old.receive()).isNull();
    }
    try (RawPeer capable = peer()) {
      capable.hello(2, UUID.randomUUID(), 1);
      capable.send(vote(2));
      ResponseFrame answer = capable.receive();
      assertThat(answer.resultCode()).isEqualTo(ResultCode.UNKNOWN_GROUP);
      assertThat(answer.isExtended()).isFalse();
    }
  }

  @Test
  void refusesMemberOfOtherIncarnation() throws Exception {
    cluster.addGroup(5);
    cluster.awaitLeader(5);
    try (RawPeer peer = peer()) {
      // server 1 of the group is on node 1, but another node claims to be it
      peer.hello(2, UUID.randomUUID(), 1);
      for (int request = 1; request <= 2; request++) { // other groups share the connection
        peer.send(vote(1).extended(5, request));
        assertThat(peer.receive().resultCode()).isEqualTo(ResultCode.FORBIDDEN);
      }
    }
    try (RawPeer peer = peer()) {
      peer.send(vote(1).extended(5)); // without a hello
      assertThat(peer.receive()).isNull();
    }
  }

  @Test
  void closesConnectionWithUnknownProtocol() throws Exception {
    long seed = Long.getLong("multiraft.seed", System.nanoTime());
    Random random = new Random(seed);
    cluster.addGroup(5);
    cluster.awaitLeader(5);
    for (int i = 0; i < 200; i++) {
      byte[] bytes = new byte[1 + random.nextInt(300)];
      random.nextBytes(bytes);
      if (i % 3 == 0) {
        bytes[0] = 0;
      }
      try (Socket socket =
          new Socket(cluster.address(1).getAddress(), cluster.address(1).getPort())) {
        socket.getOutputStream().write(bytes);
      } catch (IOException e) {
        // the node was quicker to close
      }
    }
    byte[] result =
        cluster.member(1, 5).append("still here".getBytes(US_ASCII)).get(30, TimeUnit.SECONDS);
    assertThat(new String(result, US_ASCII)).as("seed " + seed).isEqualTo("1");
  }

  private HttpResponse<String> http(String method, String path, String token, String body)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder()
            .uri(java.net.URI.create("http://127.0.0.1:" + cluster.address(1).getPort() + path))
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (token != null) {
      request.header("Authorization", "Bearer " + token);
    }
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .build()
        .send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void onlyProbesNeedNoToken() throws Exception {
    assertThat(http("GET", "/livez", null, "").statusCode()).isEqualTo(200);
    assertThat(http("GET", "/readyz", null, "").statusCode()).isEqualTo(200);
    assertThat(http("GET", "/metrics", null, "").body()).contains("multiraft_groups");
    for (String token : new String[] {null, "wrong", TestCluster.TOKEN + "x"}) {
      HttpResponse<String> answer = http("GET", "/v1/node", token, "");
      assertThat(answer.statusCode()).isEqualTo(401);
      assertThat(answer.headers().firstValue("content-type")).contains("application/problem+json");
      assertThat(answer.body()).contains("urn:multiraft:unauthorized");
    }
    assertThat(http("GET", "/v1/node", TestCluster.TOKEN, "").body()).contains("\"nodeId\":1");
  }

  @Test
  @SuppressWarnings("ThreadPriorityCheck") // so that the pieces are rather read one by one
  void acceptsFragmentedAndPipelinedRequests() throws Exception {
    byte[] call =
        ("PUT /v1/groups/1 HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer "
                + TestCluster.TOKEN
                + "\r\nContent-Length: 2\r\n\r\n{}")
            .getBytes(US_ASCII);
    for (int cut = 1; cut < call.length; cut++) {
      try (Socket socket =
          new Socket(cluster.address(1).getAddress(), cluster.address(1).getPort())) {
        socket.setSoTimeout(SOCKET_TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        socket.getOutputStream().write(call, 0, cut);
        Thread.yield();
        socket.getOutputStream().write(call, cut, call.length - cut);
        socket.getOutputStream().write(call);
        for (int answer = 0; answer < 2; answer++) {
          assertThat(readAnswer(socket.getInputStream())).contains("members is missing");
        }
      }
    }
  }

  private static String readAnswer(InputStream in) throws IOException {
    StringBuilder answer = new StringBuilder();
    while (!answer.toString().endsWith("}")) {
      int next = in.read();
      assertThat(next).as("the connection ended after: " + answer).isNotNegative();
      answer.append((char) next);
    }
    return answer.toString();
  }

  @Test
  void describesMalformedRequests() throws Exception {
    String token = TestCluster.TOKEN;
    String[][] cases = {
      {"PUT", "/v1/groups/1", "{", "invalid body"},
      {"PUT", "/v1/groups/1", "{\"colour\":1}", "unknown field colour"},
      {"PUT", "/v1/groups/1", "{}", "members is missing"},
      {"PUT", "/v1/groups/x", "{}", "group id must be a number"},
      {"PUT", "/v1/groups", "{\"groups\":[]}", "groups is missing"},
      {"DELETE", "/v1/groups/1", "", "parameter uid is missing"},
      {"GET", "/v1/groups?watch=true&since=x", "", "since must be a number"},
    };
    for (String[] wrong : cases) {
      HttpResponse<String> answer = http(wrong[0], wrong[1], token, wrong[2]);
      assertThat(answer.statusCode()).as(wrong[1] + wrong[2]).isEqualTo(400);
      assertThat(answer.body()).contains(wrong[3]);
    }
    assertThat(http("GET", "/v1/groups?watch=true&since=999", token, "").statusCode())
        .isEqualTo(410);
    assertThat(http("GET", "/v1/groups/3", token, "").statusCode()).isEqualTo(404);
    assertThat(http("PATCH", "/v1/groups/3", token, "").statusCode()).isEqualTo(404);
  }

  /** A newer operator may send fields that this node does not know. */
  @Test
  void unknownFieldFailsOnlyItsGroup() throws Exception {
    String group =
        """
        {"groupId": %d, "uid": "u%1$d", "name": "g%1$d", "namespace": "default", "mode": "bootstrap",
         "members": [{"serverId": 1, "nodeId": 1, "incarnation": "%s", "address": "%s"%s}]%s}""";
    NodeRef self = cluster.node(1).self();
    String address = "127.0.0.1:" + cluster.address(1).getPort();
    String body =
        Stream.of(
                group.formatted(1, self.incarnation(), address, "", ", \"colour\": 1"),
                group.formatted(2, self.incarnation(), address, ", \"colour\": 1", ""),
                group.formatted(3, self.incarnation(), address, "", ""))
            .collect(Collectors.joining(",", "{\"groups\": [", "]}"));
    HttpResponse<String> answer = http("PUT", "/v1/groups", TestCluster.TOKEN, body);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    JsonNode results = new ObjectMapper().readTree(answer.body()).get("results");
    assertThat(results.findValuesAsText("detail"))
        .containsExactly("unknown field colour", "unknown field colour");
    assertThat(results.get(0).get("groupId").asInt()).isEqualTo(1);
    assertThat(results.get(2).get("status").asInt()).isEqualTo(201);
  }

  @Test
  void listsSupportedGroupFields() throws Exception {
    String node = http("GET", "/v1/node", TestCluster.TOKEN, "").body();
    assertThat(new ObjectMapper().readTree(node).get("groupFields"))
        .extracting(JsonNode::asText)
        .contains("deletionPolicy", "members", "members.incarnation");
  }
}
