package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.StatusRuntimeException;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Backs up a group, removes it and restores it as a new one, with node processes. */
@Execution(ExecutionMode.CONCURRENT)
class RestoreIT {
  private static final String UID = "5f0c9a1e-7d3b-4c52-8e6f-000000000001";
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path directory;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @Test
  void restoresKeysRevisionsAndLeases() throws Exception {
    restoresKeysRevisionsAndLeases(this::backup);
  }

  /** The file that {@code etcdctl snapshot save} gets, from a group or a real etcd. */
  @Test
  void importsKeysRevisionsAndLeasesFromEtcdSnapshot() throws Exception {
    restoresKeysRevisionsAndLeases(RestoreIT::etcdSnapshot);
  }

  private interface Saving {
    void save(RealCluster cluster, Path into) throws Exception;
  }

  private void backup(RealCluster cluster, Path into) throws Exception {
    HttpResponse<Path> backup =
        http.send(
            cluster.request(1, "/v1/groups/1/backup?uid=" + UID).build(),
            HttpResponse.BodyHandlers.ofFile(into));
    assertThat(backup.statusCode()).isEqualTo(200);
  }

  private static void etcdSnapshot(RealCluster cluster, Path into) throws Exception {
    // a linearizable read, after which this member has all that was written
    again(() -> kv(cluster, 0, 1).range(RangeRequest.newBuilder().setKey(key(0)).build()));
    try (OutputStream out = Files.newOutputStream(into)) {
      Iterator<SnapshotResponse> pieces =
          MaintenanceGrpc.newBlockingStub(cluster.channel(0, 1))
              .snapshot(SnapshotRequest.getDefaultInstance());
      while (pieces.hasNext()) {
        pieces.next().getBlob().writeTo(out);
      }
    }
  }

  private void restoresKeysRevisionsAndLeases(Saving saving) throws Exception {
    List<String> java = NodeCommand.javaOptions();
    List<RealCluster.Seat> seats = RealCluster.onLoopback(3);
    try (RealCluster cluster = new RealCluster(directory, seats, Duration.ofMillis(500), java)) {
      cluster.addGroups(1);
      long lease = write(cluster);
      List<List<KeyValue>> history = history(cluster, 1);
      Path file = directory.resolve("backup");
      saving.save(cluster, file);
      for (int node = 0; node < 3; node++) {
        send(cluster.request(node, "/v1/groups/1?uid=" + UID).DELETE(), 204);
      }

      restore(cluster, file);
      assertThat(history(cluster, 2)).isEqualTo(history);
      for (int node = 0; node < 3; node++) {
        cluster.kill(node);
        cluster.launch(node);
      }
      assertThat(history(cluster, 2)).as("after a crash of all").isEqualTo(history);
      assertThat(
              again(
                      () ->
                          LeaseGrpc.newBlockingStub(cluster.channel(0, 2))
                              .leaseTimeToLive(
                                  LeaseTimeToLiveRequest.newBuilder()
                                      .setID(lease)
                                      .setKeys(true)
                                      .build()))
                  .getKeysList())
          .containsExactly(key(3));
      assertThat(again(() -> put(cluster, 2, 9))).as("revision").isGreaterThan(history.size());
    }
  }

  /**
   * Writes ten versions of five keys, deletes one and attaches another to a lease; returns the
   * lease.
   */
  private static long write(RealCluster cluster) {
    long lease =
        again(
                () ->
                    LeaseGrpc.newBlockingStub(cluster.channel(0, 1))
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(10_000).build()))
            .getID();
    for (int i = 0; i < 10; i++) {
      int number = i % 5;
      again(() -> put(cluster, 1, number));
    }
    again(() -> kv(cluster, 1).put(PutRequest.newBuilder().setKey(key(3)).setLease(lease).build()));
    again(() -> kv(cluster, 1).deleteRange(DeleteRangeRequest.newBuilder().setKey(key(4)).build()));
    return lease;
  }

  private void restore(RealCluster cluster, Path backup) throws Exception {
    ObjectNode group =
        JSON.createObjectNode()
            .put("uid", "restored")
            .put("name", "restored")
            .put("namespace", "default")
            .put("mode", "bootstrap")
            .set("members", cluster.members());
    send(
        cluster
            .request(0, "/v1/groups/2/backup")
            .header("Multiraft-Group", group.toString())
            .PUT(HttpRequest.BodyPublishers.ofFile(backup)),
        201);
    for (int node = 1; node < 3; node++) {
      group.put("mode", "join").put("serverId", node + 1);
      send(
          cluster
              .request(node, "/v1/groups/2")
              .PUT(HttpRequest.BodyPublishers.ofString(group.toString())),
          201);
    }
  }

  private void send(HttpRequest.Builder request, int status) throws Exception {
    HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
  }

  private static ByteString key(int number) {
    return ByteString.copyFromUtf8("key-" + number);
  }

  private static KVGrpc.KVBlockingStub kv(RealCluster cluster, int group) {
    return kv(cluster, 2, group);
  }

  private static KVGrpc.KVBlockingStub kv(RealCluster cluster, int node, int group) {
    return KVGrpc.newBlockingStub(cluster.channel(node, group))
        .withDeadlineAfter(20, TimeUnit.SECONDS);
  }

  private static long put(RealCluster cluster, int group, int number) {
    ByteString value = ByteString.copyFromUtf8("value");
    return kv(cluster, group)
        .put(PutRequest.newBuilder().setKey(key(number)).setValue(value).build())
        .getHeader()
        .getRevision();
  }

  /** Returns all keys with their versions at each revision. */
  private static List<List<KeyValue>> history(RealCluster cluster, int group) {
    List<List<KeyValue>> history = new ArrayList<>();
    RangeRequest.Builder all =
        RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("\0"))
            .setRangeEnd(ByteString.copyFromUtf8("\0"));
    long last = again(() -> kv(cluster, group).range(all.build())).getHeader().getRevision();
    for (long revision = 1; revision <= last; revision++) {
      RangeRequest then = all.setRevision(revision).build();
      history.add(again(() -> kv(cluster, group).range(then)).getKvsList());
    }
    return history;
  }

  /** Retries, since new groups have no leader yet; duplicate writes do no harm here. */
  private static <T> T again(Supplier<T> call) {
    return Awaitility.await()
        .atMost(120, TimeUnit.SECONDS)
        .ignoreException(StatusRuntimeException.class)
        .until(call::get, answer -> true);
  }
}
