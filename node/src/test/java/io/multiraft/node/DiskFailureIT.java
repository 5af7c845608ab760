package io.multiraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.raft.MembershipChange.AddLearner;
import io.multiraft.node.raft.MembershipChange.Promote;
import io.multiraft.node.raft.MembershipChange.Remove;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Node processes with full or damaged disks. */
@Execution(ExecutionMode.CONCURRENT)
class DiskFailureIT {
  private static final int GROUP = 1;
  private static final int OTHER_GROUP = 2;

  @TempDir Path directory;
  private final HttpClient http = HttpClient.newHttpClient();
  private TestCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new TestCluster(directory, 3, PortService.ADMIN_API);
    cluster.addGroup(GROUP);
    cluster.awaitLeader(GROUP);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Reason write(int group, int times) throws Exception {
    for (int i = 0; i < times; i++) {
      Reason failure = append(cluster.awaitLeader(group), group, "w" + i);
      if (failure != null) {
        return failure;
      }
    }
    return null;
  }

  private Reason append(int node, int group, String command) throws Exception {
    try {
      cluster.member(node, group).append(command.getBytes(UTF_8)).get(60, TimeUnit.SECONDS);
      return null;
    } catch (ExecutionException e) {
      return ((RaftException) e.getCause()).reason();
    }
  }

  private HttpRequest request(int node, String path) {
    URI uri = URI.create("http://127.0.0.1:" + cluster.address(node).getPort() + path);
    return HttpRequest.newBuilder(uri)
        .header("Authorization", "Bearer " + TestCluster.TOKEN)
        .build();
  }

  /** The list that the operator gets at the start of a watch. */
  private String watched(int node) throws Exception {
    try (Stream<String> lines =
        http.send(request(node, "/v1/groups?watch=true"), HttpResponse.BodyHandlers.ofLines())
            .body()) {
      return lines
          .takeWhile(line -> !line.contains("\"synced\""))
          .collect(Collectors.joining("\n"));
    }
  }

  private JsonNode get(int node, String path, int expectedStatus) throws Exception {
    HttpResponse<String> answer =
        http.send(request(node, path), HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(expectedStatus);
    return new ObjectMapper().readTree(answer.body());
  }

  @Test
  void refusesOnlyWritesWhenDisksAreNearlyFull() throws Exception {
    assertThat(write(GROUP, 3)).isNull();
    for (int node = 1; node <= 3; node++) {
      cluster.files(node).nearlyFull(true);
    }
    Awaitility.await("it is seen")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> write(GROUP, 1) != null);
    assertThat(write(GROUP, 1)).isEqualTo(Reason.NO_SPACE);

    int leader = cluster.awaitLeader(GROUP);
    cluster.member(leader, GROUP).readBarrier().get(60, TimeUnit.SECONDS);
    long term = cluster.member(leader, GROUP).status().term();
    int other = leader % 3 + 1;
    cluster.handOver(GROUP, other);
    assertThat(cluster.member(other, GROUP).status().term())
        .as("votes are kept")
        .isGreaterThan(term);
    cluster
        .node(leader)
        .groups()
        .remove(GROUP, "uid-" + GROUP, OptionalInt.empty())
        .get(60, TimeUnit.SECONDS);
    assertThat(cluster.node(leader).groups().isRemoved(GROUP)).as("removal works").isTrue();

    for (int node = 1; node <= 3; node++) {
      cluster.files(node).nearlyFull(false);
    }
    cluster.addGroup(OTHER_GROUP);
    Awaitility.await("writes are taken again")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> write(OTHER_GROUP, 1) == null);
  }

  @Test
  void tellsTheOperatorThatItsDiskIsNearlyFull() throws Exception {
    Callable<String> node =
        () -> http.send(request(1, "/v1/node"), HttpResponse.BodyHandlers.ofString()).body();
    assertThat(node.call()).contains("\"lowOnSpace\":false");
    cluster.files(1).nearlyFull(true);
    Awaitility.await("it is seen")
        .atMost(60, TimeUnit.SECONDS)
        .until(node, body -> body.contains("\"lowOnSpace\":true"));
    try (Stream<String> lines =
        http.send(request(1, "/v1/groups?watch=true"), HttpResponse.BodyHandlers.ofLines())
            .body()) {
      assertThat(lines.filter(line -> line.contains("keepalive")).findFirst().orElseThrow())
          .contains("\"lowOnSpace\":true");
    }
  }

  @Test
  void followerReportsFullDiskOfLeader() {
    cluster.files(1).nearlyFull(true);

    Awaitility.await("it is seen")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> forward(2, 1), Reason.NO_SPACE::equals);
  }

  /** It would fill its disk, stop, and lack the space to start again. */
  @Test
  void followerWithFullDiskFallsBehindUntilItHasSpace() throws Exception {
    cluster.handOver(GROUP, 1);
    RaftServer follower = cluster.member(2, GROUP);
    cluster.files(2).fill();
    Awaitility.await("it is seen")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> append(2, GROUP, "early"), Reason.NO_SPACE::equals);

    for (int i = 0; i < 20; i++) {
      assertThat(append(1, GROUP, "w" + i)).isNull();
    }

    assertThat(cluster.commands(2, GROUP)).doesNotContain("w0");
    Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> !follower.status().caughtUp());
    cluster.files(2).nearlyFull(false);
    Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> follower.status().caughtUp());
    follower.readBarrier().get(60, TimeUnit.SECONDS);
    assertThat(cluster.commands(2, GROUP)).contains("w19");
  }

  /** Returns why a write at the follower fails, null if it succeeds. */
  private Reason forward(int follower, int leader) throws Exception {
    if (cluster.awaitLeader(GROUP) != leader) {
      cluster.handOver(GROUP, leader);
    }
    return append(follower, GROUP, "forwarded");
  }

  @Test
  void replacesGroupWithCorruptLogWhileOthersKeepRunning() throws Exception {
    write(GROUP, 20);
    int node = cluster.awaitLeader(GROUP) % 3 + 1;
    cluster.member(node, GROUP).readBarrier().get(60, TimeUnit.SECONDS);
    for (int restarts = 2; restarts > 0; restarts--) { // each starts another segment
      cluster.stop(node);
      cluster.start(node);
    }
    cluster.addGroup(OTHER_GROUP);
    write(OTHER_GROUP, 3);
    cluster.member(node, GROUP).snapshot().get(60, TimeUnit.SECONDS);
    cluster.stop(node);
    damageFirstSegment(node);
    cluster.start(node);

    Path snapshots = directory.resolve("node-" + node + "/snapshots");
    assertThat(snapshots).as("it may be the last copy").isDirectoryContaining("glob:**.snap");
    JsonNode failed = get(node, "/v1/groups/" + GROUP, 200);
    assertThat(failed.get("state").asText()).isEqualToIgnoringCase("failed");
    assertThat(failed.get("failure").asText()).contains(".seg", "offset");
    JsonNode listed = get(node, "/v1/groups", 200).get("groups");
    assertThat(listed.findValuesAsText("failure")).contains(failed.get("failure").asText());
    assertThat(get(node, "/v1/groups/" + GROUP + "/backup?uid=uid-1", 409).get("type").asText())
        .isEqualTo("urn:multiraft:failed-group");
    assertThat(watched(node)).contains("\"failure\":" + failed.get("failure"));
    assertThat(write(GROUP, 3)).isNull();
    assertThat(write(OTHER_GROUP, 3)).isNull();

    cluster.change(GROUP, new Remove(node));
    cluster
        .node(node)
        .groups()
        .remove(GROUP, "uid-" + GROUP, OptionalInt.of(node))
        .get(60, TimeUnit.SECONDS);
    get(node, "/v1/groups/" + GROUP, 404);
    assertThat(snapshots).isEmptyDirectory();
    assertThat(cluster.node(node).groups().feed().since(0, 100))
        .anyMatch(change -> change.groupId() == GROUP && change.isRemoval());
    cluster.join(node, GROUP, 4, cluster.members());
    cluster.change(GROUP, new AddLearner(cluster.learner(node, 4)));
    cluster.change(GROUP, new Promote(4));
    cluster.member(node, GROUP).readBarrier().get(60, TimeUnit.SECONDS);
    assertThat(cluster.commands(node, GROUP)).hasSize(23);
  }

  /** Flips a bit in the middle of the used part. */
  private void damageFirstSegment(int node) throws IOException {
    Path first;
    try (Stream<Path> segments = Files.list(directory.resolve("node-" + node + "/wal"))) {
      first = segments.filter(file -> file.toString().endsWith(".seg")).sorted().findFirst().get();
    }
    byte[] bytes = Files.readAllBytes(first);
    int used = bytes.length;
    while (bytes[used - 1] == 0) {
      used--;
    }
    bytes[used / 2] ^= 1;
    Files.write(first, bytes);
  }
}
