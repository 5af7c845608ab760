package io.multiraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.tls.TlsConfig;
import io.multiraft.node.raft.ServerConfig;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The spans of writes that take different ways. Isolated, since OpenTelemetry is global. */
@Isolated
class TracingTest {
  private static final TlsConfig.Provider PLAIN = null;
  private static final String PUT = "etcdserverpb.KV/Put";
  private static final String CLIENT_SPAN = "00f067aa0ba902b7";
  private static final Metadata.Key<String> TRACEPARENT = key("traceparent");

  @TempDir Path directory;

  private final InMemorySpanExporter spans = InMemorySpanExporter.create();
  private OpenTelemetrySdk sdk;

  @BeforeEach
  void setUpOpenTelemetry() {
    GlobalOpenTelemetry.resetForTest();
    sdk =
        OpenTelemetrySdk.builder()
            .setTracerProvider(
                SdkTracerProvider.builder()
                    .addSpanProcessor(SimpleSpanProcessor.create(spans))
                    .build())
            .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
            .buildAndRegisterGlobal();
  }

  @AfterEach
  void reset() {
    sdk.close();
    GlobalOpenTelemetry.resetForTest();
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  /**
   * Returns the spans of a write through a node: each one's name after those of its parents.
   *
   * @param calls how many the write takes until it is at a member
   */
  private List<String> write(TlsCluster cluster, int nodeId, int calls) throws Exception {
    String trace = "4bf92f3577b34da6a3ce929d0e0e47" + (10 + nodeId);
    ManagedChannel connection =
        NettyChannelBuilder.forAddress(cluster.address(nodeId)).usePlaintext().build();
    Metadata headers = new Metadata();
    headers.put(key("multiraft-group"), "team-a");
    headers.put(TRACEPARENT, "00-%s-%s-01".formatted(trace, CLIENT_SPAN));
    KVGrpc.newBlockingStub(connection)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
        .withDeadlineAfter(60, TimeUnit.SECONDS)
        .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build());
    connection.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
    List<SpanData> found = new ArrayList<>();
    Awaitility.await("spans through node " + nodeId)
        .atMost(60, TimeUnit.SECONDS)
        .until(
            () -> {
              found.clear();
              spans.getFinishedSpanItems().stream()
                  .filter(span -> span.getTraceId().equals(trace))
                  .forEach(found::add);
              boolean forwarded =
                  found.stream().anyMatch(span -> span.getName().equals("raft.forward"));
              return found.size() == calls + (forwarded ? 2 : 3);
            });
    return found.stream()
        .sorted(Comparator.comparingLong(SpanData::getStartEpochNanos))
        .map(span -> path(span, found))
        .toList();
  }

  private static String path(SpanData span, List<SpanData> all) {
    return span.getParentSpanId().equals(CLIENT_SPAN)
        ? span.getName()
        : all.stream()
            .filter(parent -> parent.getSpanId().equals(span.getParentSpanId()))
            .map(parent -> path(parent, all) + " > " + span.getName())
            .findFirst()
            .orElse("lost " + span.getName());
  }

  /** Node 2 leads for certain, since node 3 only learns. */
  private static void addGroup(TlsCluster cluster) throws Exception {
    List<ServerConfig> members = List.of(member(cluster, 2), member(cluster, 3).asLearner());
    GroupSpec spec = GroupSpec.bootstrap(7, "uid", "team-a", "default", members);
    for (int nodeId : List.of(2, 3)) {
      cluster.node(nodeId).groups().add(List.of(spec)).get(60, TimeUnit.SECONDS);
    }
    for (int nodeId : List.of(2, 3)) {
      Awaitility.await("node " + nodeId + " reads")
          .atMost(60, TimeUnit.SECONDS)
          .ignoreException(ExecutionException.class)
          .until(
              () -> {
                RaftServer server = cluster.node(nodeId).groups().byId(7).orElseThrow();
                server.readBarrier().get(60, TimeUnit.SECONDS);
                return true;
              });
    }
  }

  private static ServerConfig member(TlsCluster cluster, int nodeId) {
    return ServerConfig.voter(
        nodeId,
        "127.0.0.1:" + cluster.address(nodeId).getPort(),
        cluster.node(nodeId).self().toAux());
  }

  @Test
  void continuesTheTraceOfAJsonClient() throws Exception {
    try (TlsCluster cluster = new TlsCluster(directory, true, PortLimits.DEFAULT, PLAIN, PLAIN)) {
      cluster.addGroup(1, "team-a", List.of(1));
      String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
      HttpRequest put =
          HttpRequest.newBuilder(
                  URI.create("http://127.0.0.1:" + cluster.address(1).getPort() + "/v3/kv/put"))
              .header("Multiraft-Group", "team-a")
              .header("traceparent", "00-%s-%s-01".formatted(trace, CLIENT_SPAN))
              .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}"))
              .build();

      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .build()
          .send(put, HttpResponse.BodyHandlers.discarding());

      Awaitility.await()
          .atMost(60, TimeUnit.SECONDS)
          .untilAsserted(
              () ->
                  assertThat(spans.getFinishedSpanItems())
                      .filteredOn(span -> span.getName().equals(PUT))
                      .extracting(SpanData::getTraceId)
                      .contains(trace));
    }
  }

  @Test
  void followsWritesFromTheClientToTheStateMachine() throws Exception {
    try (TlsCluster cluster =
        new TlsCluster(directory, true, PortLimits.DEFAULT, PLAIN, PLAIN, PLAIN)) {
      addGroup(cluster);
      cluster.awaitFound(1, "team-a");
      assertThat(write(cluster, 2, 1))
          .containsExactly(
              PUT, PUT + " > raft.propose", PUT + " > raft.commit", PUT + " > raft.apply");
      assertThat(write(cluster, 3, 1))
          .as("a member that does not lead forwards the command")
          .containsExactly(PUT, PUT + " > raft.propose", PUT + " > raft.forward");
      assertThat(write(cluster, 1, 2))
          .as("a node without a member forwards the call")
          .startsWith(PUT, PUT + " > " + PUT, PUT + " > " + PUT + " > raft.propose");
      List<SpanData> before = raftSpans();
      cluster.node(2).groups().byId(7).orElseThrow().append(new byte[0]).get(60, TimeUnit.SECONDS);
      assertThat(raftSpans())
          .as("a write without a trace of its caller begins none")
          .hasSameSizeAs(before);
    }
  }

  /** Other spans may end at any time, such as those of a forwarding node's probes. */
  private List<SpanData> raftSpans() {
    return spans.getFinishedSpanItems().stream()
        .filter(span -> span.getName().startsWith("raft."))
        .toList();
  }
}
