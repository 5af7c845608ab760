package io.multiraft.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.tls.TlsConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Limits for clients that are silent or slow, announce large messages, or do not read. */
@Execution(ExecutionMode.CONCURRENT)
class PortLimitsTest {
  private static final int PLAIN = 1;
  private static final int SECURED = 2;

  @TempDir Path directory;
  private TlsCluster cluster;
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  private void start(
      int maxConnections,
      int maxUndetected,
      int detectionMillis,
      long maxIncompleteBytes,
      int maxMessageSeconds)
      throws Exception {
    PortLimits limits =
        new PortLimits(
            maxConnections,
            maxConnections / 2,
            maxUndetected,
            detectionMillis,
            64 << 20,
            maxIncompleteBytes,
            maxMessageSeconds,
            4_096,
            32 << 20);
    cluster = new TlsCluster(directory, true, limits, null, TlsConfig.Provider.JDK);
  }

  private RawClient connect(int node) throws IOException {
    RawClient client = RawClient.plain(cluster.address(node));
    open.add(client);
    return client;
  }

  private RawClient connect(int node, byte[] first) throws IOException {
    RawClient client = connect(node);
    client.send(first);
    return client;
  }

  private RawClient secure(RawClient plain) throws Exception {
    RawClient secured =
        plain.secure(cluster.pki.clientContext(cluster.pki.admin()), "TLSv1.3", Optional.empty());
    open.add(secured);
    return secured;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(US_ASCII);
  }

  private static byte[] frameWith(int payloadBytes) {
    LogEntry entry = LogEntry.of(1, EntryType.APP_LOG, new byte[payloadBytes]);
    return RawClient.encode(
        RequestFrame.legacy(MessageType.APPEND_ENTRIES_REQUEST, 2, 1, 1, 1, 1, 1, List.of(entry)));
  }

  @Test
  void closesSilentConnections() throws Exception {
    start(1_000, 100, 5_000, 64 << 20, 30);
    byte[] proxy = RawClient.proxyHeader("team-a.default");
    List<RawClient> halfOpen =
        List.of(
            connect(SECURED),
            connect(SECURED, ascii("GE")),
            connect(SECURED, ascii("PRI * HTTP/2.0\r\n\r\nSM")),
            connect(SECURED, Arrays.copyOf(proxy, 20)),
            connect(SECURED, proxy),
            connect(SECURED, new byte[] {0x16}),
            connect(SECURED, new byte[] {0x16, 0x03, 0x01, 0x02, 0x00, 0x01}),
            secure(connect(SECURED)),
            secure(connect(SECURED, proxy)));
    RawClient begun = secure(connect(SECURED));
    begun.send(ascii("PUT"));
    for (RawClient client : halfOpen) {
      client.awaitClose();
    }
    begun.awaitClose();
    assertThat(cluster.refused(SECURED, "silent")).isEqualTo(halfOpen.size() + 1);
  }

  @Test
  void newConnectionsReplaceSilentOnes() throws Exception {
    start(1_000, 10, 60_000, 64 << 20, 30);
    for (int i = 0; i < 50; i++) {
      connect(PLAIN);
    }
    Awaitility.await("the oldest are closed")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> cluster.refused(PLAIN, "too-many-undetected") >= 40);
    assertThat(connect(PLAIN).http("GET", "/readyz", Optional.empty())).startsWith("200");
  }

  @Test
  void limitsConnections() throws Exception {
    start(30, 1_000, 60_000, 64 << 20, 30);
    RawClient first = connect(PLAIN);
    Awaitility.await("the first is there, beside the one that asks")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> cluster.metric(PLAIN, cluster.pki, "multiraft_port_connections") == 2);
    List<RawClient> all = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      all.add(connect(PLAIN));
    }
    Awaitility.await("those beyond the 30th are closed")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> all.stream().filter(RawClient::isClosedByNode).count() >= 11);
    assertThat(first.http("GET", "/readyz", Optional.empty())).startsWith("200");
    for (RawClient client : all) {
      client.close();
    }
    Awaitility.await("there is room again")
        .atMost(60, TimeUnit.SECONDS)
        .ignoreExceptions()
        .until(() -> cluster.refused(PLAIN, "too-many-connections") >= 11);
  }

  @Test
  void limitsConnectionsPerAddress() throws Exception {
    start(40, 1_000, 60_000, 64 << 20, 30);
    List<RawClient> all = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      all.add(RawClient.plain(cluster.address(PLAIN), "127.0.0.2"));
    }
    open.addAll(all);
    Awaitility.await("those beyond the 20th are closed")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> all.stream().filter(RawClient::isClosedByNode).count() == 10);
    assertThat(connect(PLAIN).http("GET", "/readyz", Optional.empty())).startsWith("200");
    assertThat(cluster.refused(PLAIN, "too-many-of-one-address")).isEqualTo(10);
  }

  /** From a trusted proxy, only the limit for all connections applies. */
  @ParameterizedTest
  @CsvSource({"127.0.0.1, 100, too-many-connections", "127.0.0.2, 50, too-many-of-one-address"})
  void clientsCannotLockOutPeersAndProbes(String source, int limit, String reason)
      throws Exception {
    start(100, 1_000, 60_000, 64 << 20, 30);
    for (int i = 0; i < limit; i++) {
      connectFrom(source).send(IncompleteCalls.PREFACE);
    }

    awaitOpenConnections(limit);
    RawClient grpc = connectFrom(source);
    grpc.send(IncompleteCalls.PREFACE);
    grpc.awaitClose();
    awaitOpenConnections(limit);
    assertThat(connectFrom(source).http("POST", "/v3/kv/range", Optional.empty())).isEmpty();
    assertThat(refusedAt(reason)).isEqualTo(2);

    awaitOpenConnections(limit);
    assertThat(connectFrom(source).http("GET", "/readyz", Optional.empty())).startsWith("200");
    awaitOpenConnections(limit);
    for (int i = 0; i < limit / 50; i++) {
      assertThat(connectFrom(source).hello(10 + i)).isPresent();
    }
    connectFrom(source).awaitClose();
    assertThat(refusedAt(reason)).as("the reserve is used up").isEqualTo(3);
  }

  @Test
  void silentConnectionsCannotFillTheReserve() throws Exception {
    start(200, 1_000, 600_000, 64 << 20, 30);
    for (int i = 0; i < 100; i++) {
      connectFrom("127.0.0.2");
    }
    awaitOpenConnections(100);
    List<RawClient> silent = List.of(connectFrom("127.0.0.2"), connectFrom("127.0.0.2"));
    Awaitility.await("one replaces the other")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> silent.stream().anyMatch(RawClient::isClosedByNode));
    awaitOpenConnections(101);

    assertThat(connectFrom("127.0.0.2").http("GET", "/readyz", Optional.empty())).startsWith("200");
  }

  private RawClient connectFrom(String source) throws IOException {
    RawClient client = RawClient.plain(cluster.address(PLAIN), source);
    open.add(client);
    return client;
  }

  private void awaitOpenConnections(int count) {
    Gauge connections = cluster.meters(PLAIN).get("multiraft.port.connections").gauge();
    Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> connections.value() == count);
  }

  private double refusedAt(String reason) {
    MeterRegistry meters = cluster.meters(PLAIN);
    return meters.get("multiraft.port.refused").tag("reason", reason).counter().count();
  }

  @Test
  void closesConnectionWithUnfinishedFrame() throws Exception {
    start(1_000, 100, 60_000, 64 << 20, 2);
    byte[] frame = frameWith(1_000);
    RawClient half = connect(PLAIN, Arrays.copyOf(frame, 500));
    RawClient header = connect(PLAIN, Arrays.copyOf(frame, 10));
    RawClient drop = connect(PLAIN, ascii("GET /livez HTTP/1.1\r\nHost: "));
    Thread dripping =
        new Thread(
            () -> {
              try {
                while (true) {
                  drop.send(ascii("a"));
                  Thread.sleep(50);
                }
              } catch (IOException | InterruptedException e) {
                // closed, as expected
              }
            });
    dripping.start();
    half.awaitClose();
    header.awaitClose();
    drop.awaitClose();
    dripping.interrupt();
    dripping.join(30_000);
    assertThat(cluster.refused(PLAIN, "unfinished-frame")).isEqualTo(2);
    assertThat(cluster.refused(PLAIN, "http-unfinished-request")).isEqualTo(1);
  }

  @Test
  void limitsMemoryOfIncompleteFrames() throws Exception {
    start(1_000, 100, 60_000, 1 << 20, 60);
    byte[] frame = frameWith(400_000);
    List<RawClient> halves = List.of(connect(PLAIN), connect(PLAIN), connect(PLAIN));
    for (RawClient half : halves) {
      assertThat(cluster.refused(PLAIN, "no-room-for-frames")).isZero();
      half.sendUntilClosed(Arrays.copyOf(frame, 390_000));
    }
    Awaitility.await("there is room for two")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> cluster.refused(PLAIN, "no-room-for-frames") == 1);
    for (RawClient half : halves) {
      half.close();
    }
    Awaitility.await("the half frames are given back")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> cluster.metric(PLAIN, cluster.pki, "multiraft_port_connections") == 1);
    RawClient whole = connect(PLAIN, Arrays.copyOf(frame, 390_000));
    whole.send(Arrays.copyOfRange(frame, 390_000, frame.length));
    whole.awaitClose();
    assertThat(cluster.refused(PLAIN, "raft-not-allowed")).as("read to its end").isEqualTo(1);
  }

  @Test
  void limitsMemoryOfIncompleteCalls() throws Exception {
    start(1_000, 100, 60_000, 600_000, 60);
    cluster.addGroup(IncompleteCalls.GROUP_ID, "team-a", List.of(PLAIN));
    RawClient one = connect(PLAIN, IncompleteCalls.PREFACE);
    one.send(IncompleteCalls.put(1, 1_000_000, 250_000));
    one.send(IncompleteCalls.put(3, 1_000_000, 250_000));
    RawClient other = connect(PLAIN, IncompleteCalls.PREFACE);
    other.send(IncompleteCalls.put(1, 50_000, 50_000));
    other.send(IncompleteCalls.put(3, 50_000, 50_000));
    other.send(IncompleteCalls.put(5, 50_000, 50_000));
    assertThat(cluster.refused(PLAIN, "no-room-for-requests")).as("whole ones hold none").isZero();
    one.sendUntilClosed(IncompleteCalls.put(5, 1_000_000, 250_000));
    one.awaitClose();
    assertThat(cluster.refused(PLAIN, "no-room-for-requests")).isEqualTo(1);
  }

  @Test
  void closesConnectionWithUnfinishedRequest() throws Exception {
    start(1_000, 100, 60_000, 64 << 20, 2);
    cluster.addGroup(IncompleteCalls.GROUP_ID, "team-a", List.of(PLAIN));
    RawClient client = connect(PLAIN, IncompleteCalls.PREFACE);
    client.send(IncompleteCalls.put(1, 1_000, 500));
    client.awaitClose();
    assertThat(cluster.refused(PLAIN, "unfinished-request")).isEqualTo(1);
  }

  @Test
  void closesConnectionWithInvalidProxyHeader() throws Exception {
    start(1_000, 100, 60_000, 64 << 20, 60);
    int refused = 0;
    for (int mistakeAt : new int[] {12, 13}) {
      for (int cut = 1; cut < 40; cut++) {
        byte[] header = RawClient.proxyHeader("team-a.default");
        header[mistakeAt] = 0x77;
        RawClient client = connect(PLAIN, Arrays.copyOf(header, cut));
        client.send(Arrays.copyOfRange(header, cut, header.length));
        client.awaitClose();
        refused++;
      }
    }
    assertThat(cluster.refused(PLAIN, "bad-proxy-header")).isEqualTo(refused);
  }

  @Test
  void rejectsUnauthorizedBodyBeforeReadingIt() throws Exception {
    start(1_000, 100, 60_000, 64 << 20, 60);
    RawClient client =
        connect(
            PLAIN, ascii("PUT /v1/groups HTTP/1.1\r\nHost: a\r\nContent-Length: 8000000\r\n\r\n"));
    assertThat(new String(client.receiveAll(), US_ASCII)).contains(" 401 ");
    assertThat(cluster.refused(PLAIN, "http-body-without-right")).isEqualTo(1);
    // a reset here would discard the response, which a real client reads later
    client.send(new byte[8_000_000]);
  }

  @Test
  void closesConnectionAfterRejectedBody() throws Exception {
    start(1_000, 100, 60_000, 64 << 20, 2);
    RawClient client =
        connect(
            PLAIN, ascii("PUT /v1/groups HTTP/1.1\r\nHost: a\r\nContent-Length: 8000000\r\n\r\n"));
    assertThat(new String(client.receiveAll(), US_ASCII)).contains(" 401 ");
    Awaitility.await("the node does not wait for the other side for ever")
        .atMost(60, TimeUnit.SECONDS)
        .until(() -> cluster.refused(PLAIN, "http-unfinished-request") == 1);
  }

  @Test
  void limitsPipelinedRequests() throws Exception {
    start(1_000, 100, 60_000, 64 << 20, 60);
    byte[] ping =
        RawClient.encode(
            RequestFrame.legacy(MessageType.PING_REQUEST, 4, 1, 3, 0, 0, 0, List.of()));
    assertThat(bytesTakenWithoutAnAnswerRead(ping)).isLessThan(MANY_BYTES);
    byte[] get = ascii("GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n");
    assertThat(bytesTakenWithoutAnAnswerRead(get)).isLessThan(MANY_BYTES);
  }

  /** More than the socket buffers of both sides. */
  private static final long MANY_BYTES = 64 << 20;

  private long bytesTakenWithoutAnAnswerRead(byte[] request) throws Exception {
    try (SocketChannel channel = SocketChannel.open()) {
      channel.setOption(StandardSocketOptions.SO_RCVBUF, 16 << 10);
      channel.setOption(StandardSocketOptions.SO_SNDBUF, 64 << 10);
      channel.connect(cluster.address(PLAIN));
      channel.configureBlocking(false);
      ByteBuffer many = ByteBuffer.allocate(request.length * 1_000);
      while (many.hasRemaining()) {
        many.put(request);
      }
      long taken = 0;
      int stalledRounds = 0;
      while (stalledRounds < 20 && taken < MANY_BYTES) {
        if (!many.hasRemaining() || taken == 0) {
          many.flip().position(0).limit(many.capacity());
        }
        int written;
        try {
          written = channel.write(many);
        } catch (IOException e) {
          return taken; // closed because of too many pipelined requests
        }
        taken += written;
        stalledRounds = written == 0 ? stalledRounds + 1 : 0;
        if (written == 0) {
          Thread.sleep(50);
        }
      }
      return taken;
    }
  }
}
