package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the data directories of three node processes with older copies. */
class RestoredDisksIT {
  private static final int NODES = 3;
  private static final String GROUP = "/v1/groups/1";
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path directory;

  @Test
  void refusesRolledBackDisksAndRecoversFromNewest() throws Exception {
    try (RealCluster cluster =
        new RealCluster(
            directory,
            RealCluster.onLoopback(NODES),
            Duration.ofMillis(500),
            NodeCommand.javaOptions())) {
      cluster.addGroups(1);
      for (int node = 0; node < NODES; node++) {
        put(cluster, "before-" + node);
        cluster.kill(node);
        copy(directory.resolve("data-" + node), directory.resolve("copy-" + node));
        cluster.launch(node);
        cluster.awaitAlive(node);
        int started = node;
        soon("node " + node + " has a leader")
            .until(() -> !group(cluster, started).get("leaderServerId").isNull());
      }
      for (int node = 0; node < NODES; node++) {
        cluster.kill(node);
      }
      for (int node = 0; node < NODES; node++) {
        Path data = directory.resolve("data-" + node);
        Files.move(data, directory.resolve("gone-" + node));
        Files.move(directory.resolve("copy-" + node), data);
        cluster.launch(node);
      }
      IntStream.range(0, NODES).forEach(cluster::awaitAlive);

      soon("the newest refuses both").until(() -> refused(cluster, 2).equals(List.of(1, 2)));
      soon("the second refuses the oldest").until(() -> refused(cluster, 1).equals(List.of(1)));
      assertThat(refused(cluster, 0)).isEmpty();
      assertThat(cluster.log(2)).contains("Refusing node 1, which ", "its disk is an old copy");
      assertThat(group(cluster, 2).get("leaderServerId").isNull()).isTrue();

      JsonNode newest = group(cluster, 2);
      String body =
          "{\"uid\":\"%s\",\"serverId\":3,\"configurationIndex\":%d}"
              .formatted(newest.get("uid").asText(), newest.get("configurationIndex").asLong());
      HttpResponse<String> survives = cluster.post(2, GROUP + "/survivor", body);
      assertThat(survives.statusCode()).as(survives.body()).isEqualTo(200);
      for (int node = 0; node < NODES; node++) {
        String key = "before-" + node;
        assertThat(answered(() -> count(cluster, key))).as(key).isEqualTo(1);
      }
    }
  }

  private static ConditionFactory soon(String what) {
    return Awaitility.await(what).atMost(Duration.ofMinutes(3));
  }

  private static <T> T answered(Callable<T> call) {
    return soon("an answer")
        .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
        .until(call, answer -> true);
  }

  private static JsonNode group(RealCluster cluster, int node) throws Exception {
    return JSON.readTree(cluster.get(node, GROUP).body());
  }

  /** Returns the ids of the nodes that this one refuses. */
  private static List<Integer> refused(RealCluster cluster, int node) throws Exception {
    return JSON
        .readTree(cluster.get(node, "/v1/node").body())
        .get("refusedNodes")
        .findValues("nodeId")
        .stream()
        .map(JsonNode::asInt)
        .toList();
  }

  private static void put(RealCluster cluster, String key) {
    answered(
        () ->
            client(cluster)
                .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build()));
  }

  private static long count(RealCluster cluster, String key) {
    return client(cluster)
        .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build())
        .getCount();
  }

  private static KVGrpc.KVBlockingStub client(RealCluster cluster) {
    cluster.connectAtOnce();
    return KVGrpc.newBlockingStub(cluster.channel(2, 1)).withDeadlineAfter(10, TimeUnit.SECONDS);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
