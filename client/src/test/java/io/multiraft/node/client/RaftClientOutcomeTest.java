package io.multiraft.node.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.client.RaftClientException.Kind;
import io.multiraft.node.port.ForwardingTransport;
import io.multiraft.node.port.LateTransport;
import io.multiraft.node.port.SocketTransport;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.Frames;
import io.multiraft.node.wire.GoAwayFrame;
import io.multiraft.node.wire.GroupInfo;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RaftFrameDecoder;
import io.multiraft.node.wire.RaftFrameEncoder;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The outcome of requests to a leader that the test simulates. */
@Execution(ExecutionMode.CONCURRENT)
class RaftClientOutcomeTest {
  private static final UUID INCARNATION = new UUID(1, 2);
  private static final int NO_GROUP = 0;
  private static final int UNKNOWN_GROUP = 6;
  private static final int FORBIDDEN_GROUP = 8;

  /** Its lookups are answered in turn as by a member, and as by a node without the group. */
  private static final int LEADERLESS_GROUP = 9;

  /** Longer than a connection may be silent. */
  private static final int SLOW_MILLIS = 4_500;

  private ServerSocket server;
  private RaftClient client;
  private volatile Socket connection;
  private final AtomicInteger lookups = new AtomicInteger();
  private final AtomicInteger writes = new AtomicInteger();
  private final AtomicInteger reads = new AtomicInteger();
  private final AtomicLong skippedNanos = new AtomicLong();
  private final List<ServerConfig> followers = new CopyOnWriteArrayList<>();
  private final Queue<RequestFrame> held = new ArrayDeque<>();

  /** Reads are never answered; it is noted how many lookups came before each. */
  private volatile boolean holdsReads;

  private final Set<Integer> lookupsBeforeReads = ConcurrentHashMap.newKeySet();

  /** Writes are answered after the client has sent this many pings. */
  private final AtomicInteger pingsToAwait = new AtomicInteger();

  /** Responds to a write or read; null closes the connection. */
  private volatile Function<RequestFrame, ResponseFrame> leader = request -> null;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    new Thread(this::accept, "leader").start();
    client =
        RaftClient.connect(
            ClientConfig.of(List.of("127.0.0.1:" + server.getLocalPort()))
                .withRequestTimeoutMillis(30_000));
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    server.close();
  }

  private void accept() {
    while (true) {
      try (Socket socket = server.accept()) {
        connection = socket;
        serve(socket);
      } catch (IOException e) {
        if (server.isClosed()) {
          return;
        }
      }
    }
  }

  private void serve(Socket socket) throws IOException {
    RaftFrameDecoder decoder = RaftFrameDecoder.ofRequests(FrameLimits.DEFAULT);
    EmbeddedChannel decoding = new EmbeddedChannel(decoder);
    byte[] chunk = new byte[4_096];
    while (true) {
      int read = socket.getInputStream().read(chunk);
      if (read < 0) {
        return;
      }
      decoding.writeInbound(Unpooled.copiedBuffer(chunk, 0, read));
      for (RequestFrame request = decoding.readInbound();
          request != null;
          request = decoding.readInbound()) {
        if (request.type() == MessageType.CLIENT_REQUEST && pingsToAwait.get() > 0) {
          held.add(request);
          continue;
        }
        if (request.type() == MessageType.READ_REQUEST && holdsReads) {
          lookupsBeforeReads.add(lookups.get());
          continue;
        }
        ResponseFrame answer = answer(request, decoder);
        if (answer == null) {
          return;
        }
        send(answer, socket);
        if (isPing(request) && pingsToAwait.decrementAndGet() == 0) {
          send(leader.apply(held.remove()), socket);
        }
      }
    }
  }

  private static boolean isPing(RequestFrame request) {
    return request.type() == MessageType.GROUP_INFO_REQUEST && request.groupId() == NO_GROUP;
  }

  private static void send(ResponseFrame answer, Socket to) throws IOException {
    to.getOutputStream().write(Frames.encode(answer));
  }

  private ResponseFrame answer(RequestFrame request, RaftFrameDecoder decoder) {
    if (request.type() == MessageType.PING_REQUEST) {
      decoder.markPeerCapable();
      Hello own = Hello.of(1, INCARNATION, 1, FrameLimits.DEFAULT);
      return ResponseFrame.to(request, 0, 0, 0, false).withMeta(own.toBytes());
    }
    if (isPing(request) || request.groupId() == UNKNOWN_GROUP) {
      return ResponseFrame.refusal(request, ResultCode.UNKNOWN_GROUP);
    }
    if (request.type() == MessageType.GROUP_INFO_REQUEST) {
      boolean isEven = lookups.incrementAndGet() % 2 == 0;
      if (request.groupId() == FORBIDDEN_GROUP
          || (request.groupId() == LEADERLESS_GROUP && isEven)) {
        return ResponseFrame.refusal(request, ResultCode.FORBIDDEN);
      }
      String endpoint = "127.0.0.1:" + server.getLocalPort();
      List<ServerConfig> servers = new ArrayList<>(followers);
      servers.add(ServerConfig.voter(1, endpoint, new NodeRef(1, INCARNATION).toAux()));
      ClusterConfig config = ClusterConfig.initial(servers);
      if (request.groupId() == LEADERLESS_GROUP) {
        return ResponseFrame.to(request, 1, 1, 1, false)
            .withContext(new GroupInfo(OptionalInt.empty(), config, config).toBytes());
      }
      return ResponseFrame.to(request, 1, 1, 1, true)
          .withContext(new GroupInfo(OptionalInt.of(1), config, config).toBytes());
    }
    (request.type() == MessageType.READ_REQUEST ? reads : writes).incrementAndGet();
    return leader.apply(request);
  }

  private static ResponseFrame code(RequestFrame request, ResultCode code) {
    return ResponseFrame.to(request, 1, 1, 0, code.equals(ResultCode.OK)).withResultCode(code);
  }

  private static void assertFails(CompletableFuture<byte[]> call, Kind kind) {
    assertThatThrownBy(() -> call.get(60, TimeUnit.SECONDS))
        .cause()
        .isInstanceOfSatisfying(
            RaftClientException.class, why -> assertThat(why.kind()).isEqualTo(kind));
  }

  private CompletableFuture<byte[]> append(String command) {
    return client.append(7, command.getBytes(UTF_8));
  }

  @Test
  void doesNotRetryWriteAfterLostConnection() throws Exception {
    assertFails(append("perhaps"), Kind.UNKNOWN_OUTCOME);
    leader = request -> code(request, ResultCode.OK);
    assertThat(append("another").get(60, TimeUnit.SECONDS)).isEmpty();
    assertThat(writes).as("each write is sent once").hasValue(2);
  }

  /** Its clock is ahead by {@link #skippedNanos}. */
  private RaftClient skippingClient(SocketTransport sockets) {
    return RaftClient.on(
        new ForwardingTransport(sockets) {
          @Override
          public long nanoTime() {
            return super.nanoTime() + skippedNanos.get();
          }
        },
        ClientConfig.of(List.of("127.0.0.1:" + server.getLocalPort()))
            .withRequestTimeoutMillis(30_000));
  }

  private boolean skipUnlessDone(CompletableFuture<?> call) {
    if (!call.isDone()) {
      skippedNanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
    }
    return call.isDone();
  }

  @Test
  void reportsUnknownGroupOnceAFormerMemberIsGone() throws Exception {
    leader = request -> code(request, ResultCode.OK);
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        SocketTransport sockets = new SocketTransport(1);
        RaftClient skipping = skippingClient(sockets)) {
      followers.add(ServerConfig.voter(2, "127.0.0.1:" + silent.getLocalPort(), ""));
      skipping.append(7, new byte[1]).get(60, TimeUnit.SECONDS);
      followers.clear();
      skippedNanos.addAndGet(TimeUnit.HOURS.toNanos(1));
      Awaitility.await()
          .atMost(60, TimeUnit.SECONDS)
          .untilAsserted(
              () -> {
                CompletableFuture<byte[]> write = skipping.append(UNKNOWN_GROUP, new byte[1]);
                Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> skipUnlessDone(write));
                assertFails(write, Kind.PERMANENT);
              });
    }
  }

  @Test
  void forgetsGroupThatItNoLongerUses() throws Exception {
    leader = request -> code(request, ResultCode.OK);
    try (SocketTransport sockets = new SocketTransport(1);
        RaftClient skipping = skippingClient(sockets)) {
      skipping.append(7, new byte[1]).get(60, TimeUnit.SECONDS);
      int lookupsBefore = lookups.get();
      Awaitility.await()
          .atMost(60, TimeUnit.SECONDS)
          .until(
              () -> {
                skipping.append(7, new byte[1]).get(60, TimeUnit.SECONDS);
                skippedNanos.addAndGet(TimeUnit.HOURS.toNanos(1));
                return lookups.get() > lookupsBefore;
              });
    }
  }

  @Test
  void retriesOnlyWritesThatStoppingNodeHasNotHandled() throws Exception {
    leader = request -> GoAwayFrame.of(request.requestId());
    assertFails(append("handled"), Kind.UNKNOWN_OUTCOME);
    leader =
        request ->
            writes.get() == 2
                ? GoAwayFrame.of(request.requestId() - 1)
                : code(request, ResultCode.OK);
    assertThat(append("dropped").get(60, TimeUnit.SECONDS)).isEmpty();
    assertThat(writes).hasValue(3);
  }

  @Test
  void retriedWritesKeepTheirOrder() throws Exception {
    List<String> received = new CopyOnWriteArrayList<>();
    leader =
        request -> {
          received.add(new String(request.entries().get(0).payload(), UTF_8));
          if (received.size() < 3) {
            return code(
                RequestFrame.ofClient(request.type(), 7, 1_000, List.of()),
                ResultCode.OK); // to no request
          }
          return received.size() == 3 ? GoAwayFrame.of(0) : code(request, ResultCode.OK);
        };

    CompletableFuture.allOf(append("a"), append("b"), append("c")).get(60, TimeUnit.SECONDS);

    assertThat(received).containsExactly("a", "b", "c", "a", "b", "c");
  }

  @Test
  void retriesReadAfterLostConnection() throws Exception {
    leader =
        request ->
            reads.get() < 3 ? null : code(request, ResultCode.OK).withContext(new byte[] {42});
    assertThat(client.read(7, new byte[0]).get(60, TimeUnit.SECONDS)).containsExactly(42);
    assertThat(reads).hasValue(3);
  }

  @Test
  void retriesReadWhoseResponseWasWithheld() throws Exception {
    leader =
        request ->
            reads.get() < 3
                ? code(request, ResultCode.OK).rejected(ResultCode.BUSY, "too many are unread")
                : code(request, ResultCode.OK);
    assertThat(client.read(7, new byte[0]).get(60, TimeUnit.SECONDS)).isEmpty();
    assertThat(reads).hasValue(3);
  }

  @Test
  void retriesWriteRejectedByFollower() throws Exception {
    leader = request -> code(request, writes.get() < 3 ? ResultCode.NOT_LEADER : ResultCode.OK);
    assertThat(append("x").get(60, TimeUnit.SECONDS)).isEmpty();
    assertThat(writes).hasValue(3);
  }

  /** So a node answers a group's certificate once the group has moved away. */
  @Test
  void looksForTheLeaderOnceIfAccessIsDenied() throws Exception {
    leader =
        request ->
            writes.get() == 2
                ? code(request, ResultCode.OK)
                : ResponseFrame.refusal(request, ResultCode.FORBIDDEN);
    assertThat(append("moved").get(60, TimeUnit.SECONDS)).isEmpty();
    assertThat(lookups).hasValue(2);
    assertFails(append("denied"), Kind.PERMANENT);
    assertThat(writes).hasValue(4);
  }

  @Test
  void reportsDeniedAccessAlthoughANodeIsSilent() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      client.close();
      List<String> endpoints =
          List.of("127.0.0.1:" + server.getLocalPort(), "127.0.0.1:" + silent.getLocalPort());
      client = RaftClient.connect(ClientConfig.of(endpoints).withRequestTimeoutMillis(1_000));
      Awaitility.await("a request during which the other node has answered")
          .atMost(60, TimeUnit.SECONDS)
          .untilAsserted(
              () -> assertFails(client.append(FORBIDDEN_GROUP, new byte[1]), Kind.PERMANENT));
    }
  }

  @Test
  void doesNotReportDeniedAccessIfAMemberHasAnswered() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      client.close();
      List<String> endpoints =
          List.of("127.0.0.1:" + server.getLocalPort(), "127.0.0.1:" + silent.getLocalPort());
      client = RaftClient.connect(ClientConfig.of(endpoints).withRequestTimeoutMillis(2_000));
      Awaitility.await("a request during which both answers have arrived")
          .atMost(60, TimeUnit.SECONDS)
          .untilAsserted(
              () -> {
                int before = lookups.get();
                assertFails(client.append(LEADERLESS_GROUP, new byte[1]), Kind.PASSING);
                assertThat(lookups.get()).isGreaterThan(before + 2);
              });
    }
  }

  @Test
  void requestThatWaitsForTheLeaderMayBeRetriedAfterClose() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      client.close();
      client =
          RaftClient.connect(
              ClientConfig.of(List.of("127.0.0.1:" + silent.getLocalPort()))
                  .withRequestTimeoutMillis(60_000));
      CompletableFuture<byte[]> write = append("x");
      try (Socket asked = silent.accept()) {
        assertThat(asked.getInputStream().read()).as("a hello").isNotNegative();
        client.close();
        assertFails(write, Kind.PASSING);
      }
    }
  }

  @Test
  void namesFullDiskOfLeader() {
    leader =
        request ->
            ResponseFrame.refusal(request, ResultCode.BUSY).withContext("no space".getBytes(UTF_8));
    CompletableFuture<byte[]> write = append("x");

    assertFails(write, Kind.PASSING);
    assertThatThrownBy(write::join).hasMessageContaining("disk");
  }

  @Test
  void mapsResultCodesToKinds() {
    leader = request -> code(request, ResultCode.TIMEOUT);
    assertFails(append("x"), Kind.UNKNOWN_OUTCOME);
    assertFails(client.read(7, new byte[0]), Kind.PASSING);
    leader = request -> code(request, ResultCode.CANCELLED);
    assertFails(append("x"), Kind.UNKNOWN_OUTCOME);
    leader = request -> ResponseFrame.refusal(request, ResultCode.BUSY);
    assertFails(append("x"), Kind.PASSING);
    leader = request -> ResponseFrame.refusal(request, ResultCode.FORBIDDEN);
    assertFails(append("x"), Kind.PERMANENT);
    leader = request -> code(request, ResultCode.BAD_REQUEST);
    assertFails(append("x"), Kind.PERMANENT);
  }

  /** The leader cannot answer while it has no majority, but it responds to pings. */
  @Test
  void keepsConnectionToSlowLeader() throws Exception {
    pingsToAwait.set(5);
    leader = request -> code(request, ResultCode.OK);
    assertThat(append("x").get(60, TimeUnit.SECONDS)).isEmpty();
    assertThat(pingsToAwait).hasValue(0);
  }

  /** A node whose machine is down does not refuse connections. */
  @Test
  void asksNextNodeWhileOneIsSilent() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        RaftClient other =
            RaftClient.connect(
                ClientConfig.of(
                    List.of(
                        "127.0.0.1:" + silent.getLocalPort(),
                        "127.0.0.1:" + server.getLocalPort())))) {
      leader = request -> code(request, ResultCode.OK);
      CompletableFuture<byte[]> answer = other.append(7, new byte[1]);
      try (Socket connected = silent.accept()) {
        assertThat(answer.get(60, TimeUnit.SECONDS)).isEmpty();
        connected.setSoTimeout(1);
        assertThatThrownBy(() -> connected.getInputStream().readAllBytes())
            .as("the connection stays open")
            .isInstanceOf(SocketTimeoutException.class);
      }
    }
  }

  @Test
  void writeWithoutResponseHasUnknownOutcome() throws Exception {
    assertUnknownWithoutResponse(List.of("127.0.0.1:" + server.getLocalPort()));
  }

  @Test
  void asksForTheLeaderAgainAfterAReadTimedOut() throws Exception {
    List<String> endpoints = List.of("127.0.0.1:" + server.getLocalPort());
    try (RaftClient impatient =
        RaftClient.connect(ClientConfig.of(endpoints).withRequestTimeoutMillis(300))) {
      holdsReads = true;
      Awaitility.await("a read follows a second lookup")
          .atMost(60, TimeUnit.SECONDS)
          .until(
              () -> {
                assertFails(impatient.read(7, new byte[1]), Kind.PASSING);
                return lookupsBeforeReads.size() > 1;
              });
    }
  }

  /** The sweep that times out the silent node also asks the next one. */
  @Test
  void requestsTimeOutAfterASilentNode() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      assertUnknownWithoutResponse(
          List.of("127.0.0.1:" + silent.getLocalPort(), "127.0.0.1:" + server.getLocalPort()));
    }
  }

  private void assertUnknownWithoutResponse(List<String> endpoints) throws Exception {
    CompletableFuture<Void> forever = new CompletableFuture<>();
    try (RaftClient impatient =
        RaftClient.connect(ClientConfig.of(endpoints).withRequestTimeoutMillis(1_000))) {
      leader = request -> code(request, ResultCode.OK);
      Awaitility.await("the client is connected and knows the leader")
          .atMost(60, TimeUnit.SECONDS)
          .ignoreExceptions()
          .until(() -> impatient.append(7, new byte[1]).get(60, TimeUnit.SECONDS) != null);
      int before = writes.get();
      leader =
          request -> {
            forever.join();
            return null;
          };
      assertFails(impatient.append(7, new byte[1]), Kind.UNKNOWN_OUTCOME);
      assertThat(writes.get()).isLessThanOrEqualTo(before + 1);
    } finally {
      forever.complete(null);
    }
  }

  /** The request has timed out long before the silence would be noticed by it. */
  @Test
  void closesConnectionThatStaysSilentAfterATimeout() throws Exception {
    try (RaftClient impatient =
        RaftClient.connect(
            ClientConfig.of(List.of("127.0.0.1:" + server.getLocalPort()))
                .withRequestTimeoutMillis(500))) {
      leader = request -> code(request, ResultCode.OK);
      Awaitility.await("the client is connected and knows the leader")
          .atMost(60, TimeUnit.SECONDS)
          .ignoreExceptions()
          .until(() -> impatient.append(7, new byte[1]).get(60, TimeUnit.SECONDS) != null);
      CompletableFuture<Void> closed = new CompletableFuture<>();
      leader =
          request -> {
            try {
              connection.getInputStream().transferTo(OutputStream.nullOutputStream());
              closed.complete(null);
            } catch (IOException e) {
              closed.completeExceptionally(e);
            }
            return null;
          };

      assertFails(impatient.append(7, new byte[1]), Kind.UNKNOWN_OUTCOME);

      closed.get(60, TimeUnit.SECONDS);
    }
  }

  /** A frozen process or a machine that is down does not refuse the next connection. */
  @Test
  void asksForTheLeaderAfterItsConnectionWasLost() throws Exception {
    assertFails(append("closes the connection"), Kind.UNKNOWN_OUTCOME);
    int before = lookups.get();
    leader = request -> code(request, ResultCode.OK);
    Thread.sleep(100); // longer than the first backoff, during which any request asks again

    assertThat(append("x").get(60, TimeUnit.SECONDS)).isEmpty();
    assertThat(lookups.get()).isGreaterThan(before);
  }

  @Test
  void waitsForResponseThatArrivesSlowly() throws Exception {
    leader =
        request -> {
          ResponseFrame answer = code(request, ResultCode.OK);
          ByteBuf bytes = RaftFrameEncoder.encode(UnpooledByteBufAllocator.DEFAULT, answer);
          try {
            for (int left = bytes.readableBytes(); left > 0; left--) {
              Thread.sleep(SLOW_MILLIS / bytes.writerIndex());
              connection.getOutputStream().write(bytes.readByte());
            }
          } catch (IOException | InterruptedException e) {
            return null;
          }
          return answer; // a second response is ignored
        };

    assertThat(append("x").get(60, TimeUnit.SECONDS)).isEmpty();
  }

  /** The client cannot see how much of it the node has. */
  @Test
  void givesLargeRequestTimeToArrive() throws Exception {
    leader =
        request -> {
          new CompletableFuture<Void>()
              .completeOnTimeout(null, SLOW_MILLIS, TimeUnit.MILLISECONDS)
              .join();
          return code(request, ResultCode.OK);
        };

    assertThat(client.append(7, new byte[8 << 20]).get(60, TimeUnit.SECONDS)).isEmpty();
  }

  @Test
  void continuationHasTheRoomOfItsRequest() throws Exception {
    CompletableFuture<Void> chained = new CompletableFuture<>();
    leader =
        request -> {
          chained.join();
          return code(request, ResultCode.OK);
        };
    ClientConfig config = ClientConfig.of(List.of("127.0.0.1:" + server.getLocalPort()));
    try (RaftClient one = RaftClient.connect(config.withMaxOutstanding(1, 100))) {
      one.append(7, new byte[100]).cancel(false);
      CompletableFuture<byte[]> second =
          one.append(7, new byte[100]).thenCompose(first -> one.append(7, new byte[100]));
      assertFails(one.append(7, new byte[0]), Kind.PASSING);
      chained.complete(null);

      assertThat(second.get(60, TimeUnit.SECONDS)).isEmpty();
    }
  }

  @Test
  void refusesToAskAMalformedEndpoint() {
    assertThatThrownBy(() -> client.ask("no-port", 7).get(60, TimeUnit.SECONDS))
        .hasMessageContaining("the port is missing");
  }

  @Test
  void closesInContinuation() throws Exception {
    leader = request -> code(request, ResultCode.OK);
    append("x").thenRun(client::close).get(60, TimeUnit.SECONDS);
    assertFails(append("y"), Kind.PASSING);
  }

  @Test
  void reconnectsIfClosedBeforeHandover() throws Exception {
    leader = request -> code(request, ResultCode.OK);
    ClientConfig config = ClientConfig.of(List.of("127.0.0.1:" + server.getLocalPort()));
    try (SocketTransport transport = new SocketTransport(1);
        RaftClient late =
            RaftClient.on(new LateTransport(transport), config.withRequestTimeoutMillis(2_000))) {
      Awaitility.await("a write")
          .atMost(60, TimeUnit.SECONDS)
          .ignoreExceptions()
          .until(() -> late.append(7, new byte[1]).get(60, TimeUnit.SECONDS) != null);
    }
  }

  @Test
  void failsRequestsAfterTheEventLoopEnded() throws Exception {
    SocketTransport transport = new SocketTransport(1);
    RaftClient late =
        RaftClient.on(transport, ClientConfig.of(List.of("127.0.0.1:" + server.getLocalPort())));
    transport.close();
    assertFails(late.append(7, new byte[1]), Kind.PASSING);
    assertFails(late.append(7, new byte[1]), Kind.PASSING);
    CompletableFuture.runAsync(late::close).get(60, TimeUnit.SECONDS);
  }
}
