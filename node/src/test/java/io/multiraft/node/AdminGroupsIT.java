package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Membership, owner, snapshot and backup routes of the admin API. */
@Execution(ExecutionMode.CONCURRENT)
class AdminGroupsIT {
  private static final int GROUP = 1;
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path directory;
  private final HttpClient http = HttpClient.newHttpClient();
  private TestCluster cluster;
  private int leader;
  private int follower;

  @BeforeEach
  void start() throws Exception {
    cluster = TestCluster.withStableLeaders(directory, 4, PortService.ADMIN_API);
    cluster.addGroup(GROUP, three());
    leader = cluster.awaitLeader(GROUP);
    follower = leader % 3 + 1;
    write("a");
  }

  private void write(String command) throws Exception {
    cluster.member(leader, GROUP).append(command.getBytes(UTF_8)).get(30, TimeUnit.SECONDS);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private List<ServerConfig> three() {
    return cluster.members().subList(0, 3);
  }

  private HttpRequest.Builder request(int node, String path) {
    InetSocketAddress address = cluster.address(node);
    return HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + address.getPort() + "/v1/groups/" + GROUP + path))
        .header("Authorization", "Bearer " + TestCluster.TOKEN);
  }

  private HttpResponse<String> post(int node, String path, String body) throws Exception {
    return http.send(
        request(node, path).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private long configurationIndex() throws Exception {
    return group(leader).get("configurationIndex").asLong();
  }

  private HttpResponse<String> delete(int node, String path) throws Exception {
    return http.send(request(node, path).DELETE().build(), HttpResponse.BodyHandlers.ofString());
  }

  private JsonNode group(int node) throws Exception {
    HttpResponse<String> answer =
        http.send(request(node, "").GET().build(), HttpResponse.BodyHandlers.ofString());
    return JSON.readTree(answer.body());
  }

  private static void assertProblem(HttpResponse<String> answer, int status, String reason)
      throws Exception {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(JSON.readTree(answer.body()).get("type").asText())
        .isEqualTo("urn:multiraft:" + reason);
  }

  private String add(int serverId, long configurationIndex) {
    ServerConfig server = cluster.learner(4, serverId);
    NodeRef node = NodeRef.fromAux(server.aux()).orElseThrow();
    return """
        {"uid": "uid-1", "configurationIndex": %d, "change": "add", "member":
          {"serverId": %d, "nodeId": 4, "incarnation": "%s", "address": "%s"}}"""
        .formatted(configurationIndex, serverId, node.incarnation(), server.endpoint());
  }

  @Test
  void memberThatKnowsNoMembersIsNoSurvivor() throws Exception {
    String join =
        """
        {"uid": "uid-1", "name": "g", "namespace": "default", "deletionPolicy": "Delete",
         "mode": "join", "serverId": 4, "members": []}""";
    HttpResponse<String> created =
        http.send(
            request(4, "").PUT(HttpRequest.BodyPublishers.ofString(join)).build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
    String survivor = "{\"uid\": \"uid-1\", \"serverId\": 4, \"configurationIndex\": 0}";
    assertProblem(post(4, "/survivor", survivor), 409, "not-a-member");
  }

  @Test
  void followerNamesLeader() throws Exception {
    HttpResponse<String> answer = post(follower, "/members", add(4, 0));

    assertProblem(answer, 409, "not-leader");
    JsonNode named = JSON.readTree(answer.body()).get("leader");
    assertThat(named.get("nodeId").asInt()).isEqualTo(leader);
    assertThat(named.get("address").asText())
        .isEqualTo("127.0.0.1:" + cluster.address(leader).getPort());
  }

  @Test
  void transferFailsIfAnotherMemberBecomesLeader() throws Exception {
    cluster.stop(follower);
    String body = "{\"uid\": \"uid-1\", \"serverId\": " + follower + "}";
    FutureTask<HttpResponse<String>> answer = new FutureTask<>(() -> post(leader, "/leader", body));
    new Thread(answer).start();
    Awaitility.await("the transfer")
        .pollInterval(Duration.ofMillis(5))
        .atMost(Duration.ofSeconds(60))
        .until(() -> answer.isDone() || isTransferring(leader));
    cluster.handOver(GROUP, follower % 3 + 1);
    assertProblem(answer.get(60, TimeUnit.SECONDS), 503, "transfer-failed");
  }

  /** A transfer to the leader itself has no effect, but is refused during another one. */
  private boolean isTransferring(int node) {
    return cluster
        .member(node, GROUP)
        .transferLeadership(OptionalInt.of(node))
        .handle((next, failure) -> failure != null)
        .join();
  }

  @Test
  void changesMembersIfConfigurationIndexMatches() throws Exception {
    long index = configurationIndex();
    assertProblem(post(leader, "/members", add(4, index + 70)), 409, "stale-configuration");
    assertProblem(post(leader, "/members", add(2, configurationIndex())), 409, "server-id-used");

    String adding = add(4, configurationIndex());
    cluster.join(4, GROUP, 4, three());
    HttpResponse<String> added = post(leader, "/members", adding);
    assertThat(added.statusCode()).as(added.body()).isEqualTo(200);
    assertThat(JSON.readTree(added.body()).get("members")).hasSize(4);
    assertThat(post(leader, "/members", add(4, index)).statusCode())
        .as("the same again, whatever index it expects")
        .isEqualTo(200);
    cluster.change(GROUP, new io.multiraft.node.raft.MembershipChange.Promote(4));
    assertThat(group(leader).get("progress")).hasSize(3);

    String path = "/members/4?uid=uid-1&configurationIndex=" + configurationIndex();
    assertProblem(delete(leader, path.replace("uid-1", "other")), 409, "other-uid");
    HttpResponse<String> removed = delete(leader, path);
    assertThat(removed.statusCode()).as(removed.body()).isEqualTo(200);
    assertThat(JSON.readTree(removed.body()).get("members")).hasSize(3);
    assertThat(delete(leader, path).statusCode()).as("gone already").isEqualTo(200);
  }

  @Test
  void errorsNameInvalidFields() throws Exception {
    assertProblem(post(leader, "/members", "{\"uid\": \"uid-1\"}"), 400, "bad-request");
    assertProblem(
        post(
            leader,
            "/members",
            "{\"uid\": \"uid-1\", \"configurationIndex\": 1, \"change\": \"promote\"}"),
        400,
        "bad-request");
    assertProblem(
        delete(follower, "/members/x?uid=uid-1&configurationIndex=1"), 400, "bad-request");
    assertProblem(delete(follower, "/members/3?uid=uid-1"), 400, "bad-request");
  }

  @Test
  void ownerChangeSurvivesRestart() throws Exception {
    String change = "{\"expectedUid\": \"%s\", \"uid\": \"%s\"}";
    assertProblem(post(follower, "/owner", change.formatted("x", "y")), 409, "other-uid");
    for (int twice = 0; twice < 2; twice++) {
      HttpResponse<String> changed = post(follower, "/owner", change.formatted("uid-1", "uid-2"));
      assertThat(changed.statusCode()).as(changed.body()).isEqualTo(200);
      assertThat(JSON.readTree(changed.body()).get("uid").asText()).isEqualTo("uid-2");
    }
    cluster.stop(follower);
    cluster.start(follower);
    assertThat(group(follower).get("uid").asText()).isEqualTo("uid-2");
  }

  @Test
  void backupContainsLatestWrites() throws Exception {
    for (int i = 0; i < 300; i++) {
      String command = i + "x".repeat(2_000);
      write(command);
    }
    HttpResponse<byte[]> backup = downloadBackup();
    long index =
        Long.parseLong(backup.headers().firstValue("Multiraft-Snapshot-Index").orElseThrow());
    assertThat(index).isGreaterThanOrEqualTo(cluster.member(leader, GROUP).status().commitIndex());
    assertThat(group(follower).get("snapshotIndex").asLong()).isEqualTo(index);
    assertThat(backup.body())
        .hasSizeGreaterThan(600_000)
        .isEqualTo(Files.readAllBytes(snapshotFile()));
  }

  @Test
  void backupOfIdleGroupSurvivesDamageToItsSnapshot() throws Exception {
    write("x".repeat(2_000));
    byte[] intact = downloadBackup().body();
    byte[] damaged = intact.clone();
    damaged[damaged.length / 2] ^= 1;
    Files.write(snapshotFile(), damaged);

    assertThat(downloadBackup().body()).isEqualTo(intact);
  }

  private HttpResponse<byte[]> downloadBackup() throws Exception {
    HttpResponse<byte[]> backup =
        http.send(
            request(follower, "/backup?uid=uid-1").GET().build(),
            HttpResponse.BodyHandlers.ofByteArray());
    assertThat(backup.statusCode()).isEqualTo(200);
    return backup;
  }

  private Path snapshotFile() throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("node-" + follower + "/snapshots"))) {
      return files.findFirst().orElseThrow();
    }
  }

  @Test
  void takesSnapshotOnCalledNode() throws Exception {
    cluster.member(follower, GROUP).readBarrier().get(60, TimeUnit.SECONDS);
    assertThat(group(follower).get("snapshotIndex").asLong()).isZero();
    HttpResponse<String> taken = post(follower, "/snapshot", "{\"uid\": \"uid-1\"}");
    assertThat(taken.statusCode()).as(taken.body()).isEqualTo(200);
    assertThat(JSON.readTree(taken.body()).get("snapshotIndex").asLong()).isPositive();
    assertThat(group(leader).get("snapshotIndex").asLong()).isZero();
  }
}
