package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.multiraft.node.etcd.WatchClient;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.tls.TlsConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code GET /v1/usage} on a node with key-value stores. */
class UsageTest {
  private static final ByteString KEY = ByteString.copyFromUtf8("key");

  @TempDir Path directory;

  private static JsonNode usage(TlsCluster cluster) throws Exception {
    try (RawClient http = RawClient.plain(cluster.address(1))) {
      String answer = http.http("GET", "/v1/usage", Optional.of(TlsCluster.TOKEN));
      assertThat(answer).startsWith("200");
      return new ObjectMapper().readTree(answer.substring(answer.indexOf('{')));
    }
  }

  /** How much longer the second group has been idle than the first. */
  private static long activityLead(TlsCluster cluster) throws Exception {
    JsonNode groups = usage(cluster).get("groups");
    return groups.get(1).get("idleMillis").asLong() - groups.get(0).get("idleMillis").asLong();
  }

  @Test
  void countsWhatClientsOfEachGroupDo() throws Exception {
    try (TlsCluster cluster =
        new TlsCluster(directory, true, PortLimits.DEFAULT, (TlsConfig.Provider) null)) {
      cluster.addGroup(7, "team-a");
      cluster.addGroup(8, "team-b");
      JsonNode before = usage(cluster);
      ManagedChannel connection =
          NettyChannelBuilder.forAddress(cluster.address(1)).usePlaintext().build();
      Metadata group = new Metadata();
      group.put(Metadata.Key.of("multiraft-group", Metadata.ASCII_STRING_MARSHALLER), "team-a");
      Channel channel =
          ClientInterceptors.intercept(
              connection, MetadataUtils.newAttachHeadersInterceptor(group));
      KVGrpc.KVBlockingStub store =
          KVGrpc.newBlockingStub(channel).withDeadlineAfter(60, TimeUnit.SECONDS);
      for (int i = 0; i < 3; i++) {
        store.put(PutRequest.newBuilder().setKey(KEY).setValue(KEY).build());
      }
      store.range(RangeRequest.newBuilder().setKey(KEY).build());
      store.range(RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build());
      WatchClient watches = new WatchClient(channel, true);
      for (int i = 0; i < 2; i++) {
        watches.create(WatchCreateRequest.newBuilder().setKey(KEY));
        assertThat(watches.next().getCreated()).isTrue();
      }

      JsonNode usage = usage(cluster);
      assertThat(usage.get("nodeId").asInt()).isEqualTo(1);
      assertThat(usage.get("name").asText()).isEqualTo("node-1");
      assertThat(usage.get("bootNumber").asInt()).isEqualTo(1);
      assertThat(usage.get("uptimeMillis").asLong())
          .isGreaterThanOrEqualTo(before.get("uptimeMillis").asLong());
      JsonNode busy = usage.get("groups").get(0);
      assertThat(busy.get("groupId").asInt()).isEqualTo(7);
      assertThat(busy.get("uid").asText()).isEqualTo("uid-7");
      assertThat(busy.get("name").asText()).isEqualTo("team-a");
      assertThat(busy.get("namespace").asText()).isEqualTo("default");
      assertThat(busy.get("leader").asBoolean()).isTrue();
      assertThat(busy.get("writes").asLong()).isEqualTo(3);
      assertThat(busy.get("writtenBytes").asLong()).isBetween(3L * 6, 3L * 100);
      assertThat(busy.get("reads").asLong()).as("two ranges, one new watch stream").isEqualTo(3);
      assertThat(busy.get("watchers").asInt()).isEqualTo(2);
      assertThat(busy.get("lag").asLong()).isZero();
      assertThat(busy.get("sizeBytes").asLong()).isPositive();
      assertThat(busy.get("quotaBytes").asLong()).isEqualTo(2L << 30);
      JsonNode idle = usage.get("groups").get(1);
      assertThat(idle.get("name").asText()).isEqualTo("team-b");
      assertThat(idle.get("writes").asLong() + idle.get("reads").asLong()).isZero();
      // its last activity stays behind that of a group that is written, or only read
      for (Runnable call :
          List.<Runnable>of(
              () -> store.put(PutRequest.newBuilder().setKey(KEY).build()),
              () -> store.range(RangeRequest.newBuilder().setKey(KEY).build()))) {
        long lead = activityLead(cluster);
        await()
            .atMost(60, TimeUnit.SECONDS)
            .until(
                () -> {
                  call.run();
                  return activityLead(cluster) > lead + 300;
                });
      }
      connection.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
    }
  }
}
