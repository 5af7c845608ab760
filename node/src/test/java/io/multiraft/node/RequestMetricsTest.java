package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.multiraft.node.etcd.transport.Http2Client;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.tls.TlsConfig;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of requests, on the page that Prometheus reads. */
class RequestMetricsTest {
  private static final TlsConfig.Provider PLAIN = null;
  private static final ByteString KEY = ByteString.copyFromUtf8("key");

  @TempDir Path directory;

  private static String requests(String method, String code) {
    return "multiraft_etcd_requests_total{code=\"%s\",method=\"%s\"}".formatted(code, method);
  }

  private static void call(Channel channel, String method, String status) {
    MethodDescriptor<Empty, Empty> descriptor =
        MethodDescriptor.<Empty, Empty>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(method)
            .setRequestMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
            .setResponseMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
            .build();
    assertThatThrownBy(
            () ->
                ClientCalls.blockingUnaryCall(
                    channel, descriptor, CallOptions.DEFAULT, Empty.getDefaultInstance()))
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessageStartingWith(status);
  }

  private static int putAsJson(TlsCluster cluster) throws Exception {
    HttpRequest put =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + cluster.address(1).getPort() + "/v3/kv/put"))
            .header("multiraft-group", "team-a")
            .POST(HttpRequest.BodyPublishers.ofString("{\"key\": \"a2V5\"}"))
            .build();
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .build()
        .send(put, HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  /** The group is on node 2 only, so that node 1 forwards the client's requests. */
  @Test
  void countsRequestsWhereTheClientIsConnected() throws Exception {
    try (TlsCluster cluster = new TlsCluster(directory, true, PortLimits.DEFAULT, PLAIN, PLAIN)) {
      cluster.addGroup(7, "team-a", List.of(2));
      cluster.awaitFound(1, "team-a");
      assertThat(cluster.samples(1, cluster.pki))
          .as("a rate needs a first value")
          .containsEntry(requests("KV/Put", "OK"), 0.0)
          .containsKey("multiraft_proposals_refused_total{reason=\"disk-full\"}")
          .containsEntry("multiraft_apply_lag_entries", 0.0);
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
      assertThat(putAsJson(cluster))
          .as("etcd's API over HTTP/1.1 counts the same way")
          .isEqualTo(200);
      assertThatThrownBy(() -> store.put(PutRequest.getDefaultInstance()))
          .hasMessageContaining("key is not provided");
      call(channel, "etcdserverpb.KV/NameOfTheClient", "NOT_FOUND");
      call(channel, "of.the.Client/Name", "UNIMPLEMENTED");
      assertThatThrownBy(
              () ->
                  cluster
                      .node(2)
                      .groups()
                      .byId(7)
                      .orElseThrow()
                      .append(new byte[65 << 20])
                      .get(60, TimeUnit.SECONDS))
          .hasMessageContaining("the command exceeds the limit");

      Awaitility.await("the calls have ended on the node")
          .atMost(60, TimeUnit.SECONDS)
          .untilAsserted(
              () ->
                  assertThat(cluster.samples(1, cluster.pki))
                      .containsEntry(requests("KV/Put", "OK"), 4.0)
                      .containsEntry(requests("KV/Put", "INVALID_ARGUMENT"), 1.0)
                      .containsEntry(requests("unknown", "NOT_FOUND"), 1.0)
                      .containsEntry(requests("unknown", "UNIMPLEMENTED"), 1.0)
                      .containsEntry("multiraft_etcd_request_seconds_count{method=\"KV/Put\"}", 5.0)
                      .containsEntry(
                          "multiraft_etcd_request_seconds_bucket{method=\"KV/Put\",le=\"+Inf\"}",
                          5.0));
      assertThat(cluster.samples(1, cluster.pki).keySet())
          .noneMatch(sample -> sample.contains("Client"));
      assertThat(cluster.samples(2, cluster.pki))
          .containsEntry(requests("KV/Put", "OK"), 0.0)
          .containsEntry("multiraft_proposals_refused_total{reason=\"too-large\"}", 1.0)
          .containsEntry(
              "multiraft_top_groups_writes_total{group=\"team-a.default\",group_id=\"7\"}", 4.0)
          .containsKeys(
              "multiraft_top_groups_size_bytes{group=\"team-a.default\",group_id=\"7\"}",
              "multiraft_top_groups_quota_used_ratio{group=\"team-a.default\",group_id=\"7\"}",
              "multiraft_top_groups_lag_entries{group=\"team-a.default\",group_id=\"7\"}");
      connection.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
    }
  }

  /** As when a program exits. UNAVAILABLE means that the node fails, and has an alert. */
  @Test
  void countsCallsOfAClientThatDisconnectsAsCancelled() throws Exception {
    try (TlsCluster cluster = new TlsCluster(directory, true, PortLimits.DEFAULT, PLAIN, PLAIN)) {
      cluster.addGroup(7, "team-a", List.of(1));
      WatchRequest watch =
          WatchRequest.newBuilder()
              .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
              .build();
      try (Http2Client client = new Http2Client(cluster.address(1).getPort())) {
        client.call(
            1,
            Http2Client.request("")
                .path("/etcdserverpb.Watch/Watch")
                .add("multiraft-group", "team-a"),
            Http2Client.framed(watch.toByteArray()));
        client.awaitMessage();
      }

      Awaitility.await("the watch has ended on the node")
          .atMost(60, TimeUnit.SECONDS)
          .untilAsserted(
              () ->
                  assertThat(cluster.samples(1, cluster.pki))
                      .containsEntry(requests("Watch/Watch", "CANCELLED"), 1.0));
    }
  }
}
