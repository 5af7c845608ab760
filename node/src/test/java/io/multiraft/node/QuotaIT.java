package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.PutRequest;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group's quota, as set by the operator. */
class QuotaIT {
  private static final int GROUP = 1;

  private final HttpClient http = HttpClient.newHttpClient();

  private HttpResponse<String> setQuota(TestCluster cluster, int node, String bytes)
      throws Exception {
    URI uri =
        URI.create(
            "http://127.0.0.1:%d/v1/groups/%d/quota"
                .formatted(cluster.address(node).getPort(), GROUP));
    String body = "{\"uid\":\"uid-%d\",\"quotaBytes\":%s}".formatted(GROUP, bytes);
    return http.send(
        HttpRequest.newBuilder(uri)
            .header("Authorization", "Bearer " + TestCluster.TOKEN)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static void awaitShown(TestCluster cluster, long bytes, List<String> alarms) {
    Awaitility.await("all members show a quota of %d and %s".formatted(bytes, alarms))
        .atMost(60, TimeUnit.SECONDS)
        .until(
            () ->
                List.of(1, 2, 3).stream()
                    .map(node -> cluster.member(node, GROUP).status().described())
                    .map(Map::entrySet)
                    .allMatch(
                        shown ->
                            shown.containsAll(
                                Map.of("quotaBytes", bytes, "alarms", alarms).entrySet())));
  }

  @Test
  void replicatesQuota(@TempDir Path directory) throws Exception {
    try (TestCluster cluster =
        new TestCluster(
            directory,
            3,
            SnapshotConfig.DEFAULT,
            group -> new KeyValueStateMachine(),
            PortService.ADMIN_API)) {
      cluster.addGroup(GROUP);
      int follower = cluster.awaitLeader(GROUP) % 3 + 1;
      awaitShown(cluster, 2L << 30, List.of());
      for (int bytes = 5_100; bytes >= 5_000; bytes--) {
        HttpResponse<String> set = setQuota(cluster, follower, String.valueOf(bytes));
        assertThat(set.statusCode()).as(set.body()).isEqualTo(200);
        assertThat(set.body()).contains("\"quotaBytes\":" + bytes).contains("\"sizeBytes\":0");
      }
      awaitShown(cluster, 5_000, List.of());
      PutRequest large =
          PutRequest.newBuilder()
              .setKey(ByteString.copyFromUtf8("a"))
              .setValue(ByteString.copyFrom(new byte[5_000]))
              .build();
      cluster
          .member(follower, GROUP)
          .append(new KvCommand.Put(large).encode())
          .get(30, TimeUnit.SECONDS);
      awaitShown(cluster, 5_000, List.of("NOSPACE"));
      assertThat(setQuota(cluster, follower, "0").statusCode()).isEqualTo(400);
      assertThat(setQuota(cluster, follower, "20000").statusCode()).isEqualTo(200);
      awaitShown(cluster, 20_000, List.of());

      cluster.stop(follower % 3 + 1);
      cluster.stop((follower + 1) % 3 + 1);
      assertThat(setQuota(cluster, follower, "20000").body())
          .as("alone, it cannot know that this is still the group's quota")
          .contains("quota-not-set");
    }
  }
}
