package io.multiraft.node.port.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.multiraft.node.port.ForwardingTransport;
import io.multiraft.node.port.LateTransport;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.port.PeerMeta;
import io.multiraft.node.port.SocketTransport;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.Frames;
import io.multiraft.node.wire.GoAwayFrame;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RaftFrameEncoder;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.util.concurrent.Future;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@Execution(ExecutionMode.CONCURRENT)
class OutgoingRaftConnectionTest {
  private static final int PATIENCE_MILLIS = 30_000;
  private static final int RETRY_MILLIS = 10;
  private static final int PING_CODE = 18;
  private static final int VOTE_CODE = 1;
  private static final int SYNC_LOG_CODE = 10;
  private static final int APPEND_BYTES = 8 << 10;

  private final NodeRef peer = new NodeRef(2, new UUID(0, 2));
  private final RaftPeering peering =
      TestPeering.of(new RaftGroupDispatcher(groupId -> ResultCode.UNKNOWN_GROUP), true);
  private final Logger logger = (Logger) LoggerFactory.getLogger(OutgoingRaftConnection.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @BeforeEach
  void listen() {
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(log);
  }

  /**
   * A node may die before it has answered the hello. It must not be taken for a NuRaft server,
   * which knows none, for as long as the next connection lasts (found by simulation, seed 37).
   */
  @Test
  void repeatsHelloAfterLostResponse() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(transport, peering, RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(PATIENCE_MILLIS);
      new Asking(connections, transport.nextLoop(), server.getLocalPort()).run();
      try (Socket first = server.accept()) {
        assertThat(firstType(first)).isEqualTo(PING_CODE);
      }
      int type = 0;
      while (type != PING_CODE) {
        try (Socket later = server.accept()) {
          type = firstType(later); // -1: it was closed without a word
        }
      }
    }
  }

  @Test
  void unusedRoomGoesToTheNextGroup() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(transport, peering, RandomGenerator::getDefault)) {
      String neverDialed = "127.0.0.1:1";
      CountDownLatch told = new CountDownLatch(1);

      connections.awaitRoom(neverDialed, 1, peering.limits().maxPendingBytesPerPeer(), () -> {});
      connections.awaitRoom(neverDialed, 2, 1, told::countDown);

      assertThat(told.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).isTrue();
    }
  }

  /** A failure would count as the loss of entries, and hide that of earlier ones. */
  @Test
  void appendThatMustWaitForRoomHasNoResult() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(transport, peering, RandomGenerator::getDefault)) {
      String neverDialed = "127.0.0.1:1";
      int bytes = peering.limits().maxPendingBytesPerPeer();
      AtomicInteger results = new AtomicInteger();
      PeerResponse counting =
          new PeerResponse() {
            @Override
            public void onResponse(ResponseFrame response) {
              results.incrementAndGet();
            }

            @Override
            public void onFailure(boolean surelyNotSent) {
              results.incrementAndGet();
            }
          };
      Callable<Boolean> sendWithoutRoom =
          () -> {
            connections.awaitRoom(neverDialed, 1, bytes, () -> {});
            return connections.send(
                neverDialed, Optional.of(peer), 2, new UnsentAppend(bytes), counting);
          };

      // On the loop, the reservation cannot expire in between.
      assertThat(transport.nextLoop().submit(sendWithoutRoom).get()).isFalse();
      assertThat(transport.nextLoop().submit(results::get).get()).isZero();
    }
  }

  @Test
  void silentPeerIsNotTakenForANuRaftServer() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(transport, peering, RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(PATIENCE_MILLIS);
      new Asking(connections, transport.nextLoop(), server.getLocalPort()).run();
      try (Socket unanswered = server.accept();
          Socket next = server.accept()) {
        assertThat(firstType(unanswered)).isEqualTo(PING_CODE);
        assertThat(firstType(next)).isEqualTo(PING_CODE);
      }
    }
  }

  @Test
  void requestsStopWaitingForALookupThatHangs() throws Exception {
    try (SocketTransport sockets = new SocketTransport(1)) {
      ManualClock clock = new ManualClock(sockets);
      NodeTransport hanging =
          new ForwardingTransport(clock) {
            @Override
            public Future<Channel> connect(
                EventLoop loop, String host, int port, ChannelHandler initializer) {
              clock.advanceSeconds(6);
              return loop.newPromise();
            }
          };
      try (PeerConnections connections =
          new PeerConnections(hanging, peering, RandomGenerator::getDefault)) {
        Once request = new Once();
        connections.send("127.0.0.1:1", Optional.of(peer), 7, vote(), request);
        assertThat(request.outcome.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS))
            .isEqualTo("failed, surely not sent: true");
      }
    }
  }

  /** Then its end is over before anybody can be told of it. */
  @Test
  void reconnectsWhenPeerClosesImmediately() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(
                new LateTransport(transport), peering, RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(PATIENCE_MILLIS);
      new Asking(connections, transport.nextLoop(), server.getLocalPort()).run();
      server.accept().close();
      try (Socket second = server.accept()) {
        assertThat(firstType(second)).isEqualTo(PING_CODE);
      }
    }
  }

  /**
   * A node may be gone without a word, its disk replaced. What groups have for the new incarnation
   * is never sent to the old one, so only a question of the connection's own finds out (found by
   * simulation, seed 525).
   */
  @Test
  void repeatsHelloWhenGroupsExpectAnotherIncarnation() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(transport, peering, RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(PATIENCE_MILLIS);
      new Asking(connections, transport.nextLoop(), server.getLocalPort()).run();
      try (Socket socket = server.accept()) {
        assertThat(readFrame(socket)).isEqualTo(PING_CODE);
        Hello former = Hello.of(2, new UUID(0, 99), 1, FrameLimits.DEFAULT);
        socket.getOutputStream().write(answer(former));
        assertThat(readFrame(socket))
            .as("asked again, on the same connection")
            .isEqualTo(PING_CODE);
        Hello successor = Hello.of(2, new UUID(0, 2), 1, FrameLimits.DEFAULT);
        socket.getOutputStream().write(answer(successor));
        assertThat(socket.getInputStream().read())
            .as("another one answers: it is closed")
            .isEqualTo(-1);
      }
    }
  }

  /**
   * The other end may have lost a connection without a word, and with it the answer that is waited
   * for: nothing else may be due there, as on a connection for snapshots (found by simulation, seed
   * 428).
   */
  @Test
  void probesSilentPeerBeforeReconnecting() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(transport, peering, RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(PATIENCE_MILLIS);
      new Asking(connections, transport.nextLoop(), server.getLocalPort()).run();
      try (Socket socket = server.accept()) {
        assertThat(readFrame(socket)).isEqualTo(PING_CODE);
        Hello expected = Hello.of(2, peer.incarnation(), 1, FrameLimits.DEFAULT);
        socket.getOutputStream().write(answer(expected));
        assertThat(readExtendedFrame(socket)).isEqualTo(VOTE_CODE);
        assertThat(readFrame(socket)).as("nothing was answered").isEqualTo(PING_CODE);
        socket.getOutputStream().write(answer(expected));
        assertThat(readFrame(socket)).as("it lives, but still").isEqualTo(PING_CODE);
        InputStream in = socket.getInputStream();
        while (in.read() >= 0) {
          // more questions
        }
      }
    }
  }

  /** The peer cannot answer a probe before it has the whole entry. */
  @Test
  void largeEntryHasTimeToArrive() throws Exception {
    try (SocketTransport sockets = new SocketTransport(1);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      ManualClock clock = new ManualClock(sockets);
      Once large = new Once();
      try (PeerConnections connections =
          new PeerConnections(clock, peering, RandomGenerator::getDefault)) {
        String endpoint = "127.0.0.1:" + server.getLocalPort();
        connections.send(endpoint, Optional.of(peer), 7, append(15 << 20), large);
        try (Socket socket = acceptFirstRequest(server)) {
          clock.advanceSeconds(32);
          assertThat(readFrame(socket)).as("still probed").isEqualTo(PING_CODE);
          assertThat(large.outcome).as("still awaited").isNotDone();

          clock.advanceSeconds(2);
          assertThat(large.outcome.get(60, TimeUnit.SECONDS)).startsWith("failed");
        }
      }
    }
  }

  @Test
  void partOfResponseShowsThatThePeerLives() throws Exception {
    try (SocketTransport sockets = new SocketTransport(1);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      ManualClock clock = new ManualClock(sockets);
      try (PeerConnections connections =
          new PeerConnections(clock, peering, RandomGenerator::getDefault)) {
        String endpoint = "127.0.0.1:" + server.getLocalPort();
        connections.send(endpoint, Optional.of(peer), 7, vote(), new Once());
        try (Socket socket = acceptFirstRequest(server)) {
          clock.advanceSeconds(2);
          assertThat(readFrame(socket)).isEqualTo(PING_CODE);
          byte[] response = answer(Hello.of(2, peer.incarnation(), 1, FrameLimits.DEFAULT));
          socket.getOutputStream().write(response, 0, 1);
          // a task that the event loop itself schedules runs after it has read its sockets
          EventLoop loop = sockets.nextLoop();
          loop.submit(() -> loop.schedule(() -> {}, 1, TimeUnit.MILLISECONDS)).get().get();

          clock.advanceSeconds(2);
          assertThat(readFrame(socket)).as("still probed").isEqualTo(PING_CODE);
        }
      }
    }
  }

  @Test
  void voteWaitsBehindFewEntriesForPeerThatReadsSlowly() throws Exception {
    assertThat(bytesAheadOf(7, vote(), VOTE_CODE)).isLessThan(768 << 10);
  }

  @Test
  void anotherGroupWaitsBehindFewEntriesForPeerThatReadsSlowly() throws Exception {
    RequestFrame entries =
        RequestFrame.legacy(MessageType.SYNC_LOG_REQUEST, 1, 2, 1, 0, 0, 0, append().entries());

    assertThat(bytesAheadOf(8, entries, SYNC_LOG_CODE)).isLessThan(768 << 10);
  }

  /**
   * Sends a request after many entries of group 7, and returns how many bytes of them precede it.
   */
  private int bytesAheadOf(int groupId, RequestFrame request, int typeCode) throws Exception {
    assumeTrue(Epoll.isAvailable());
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(new ManualClock(transport), peering, RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket()) {
      server.setReceiveBufferSize(32 << 10);
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String endpoint = "127.0.0.1:" + server.getLocalPort();
      try (Socket socket = acceptFullQueue(server, connections, endpoint)) {
        transport.nextLoop().submit(() -> {}).get(); // the buffers have been filled
        connections.send(endpoint, Optional.of(peer), groupId, request, new Once());

        int appendsBefore = 0;
        while (readExtendedFrame(socket) != typeCode) {
          appendsBefore++;
        }
        return appendsBefore * APPEND_BYTES;
      }
    }
  }

  @Test
  void warnsOnceOfConnectionThatFailsWithUnwrittenEntries() throws Exception {
    String endpoint;
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(new ManualClock(transport), peering, RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      endpoint = "127.0.0.1:" + server.getLocalPort();
      Once last = new Once();
      try (Socket socket = acceptFullQueue(server, connections, endpoint)) {
        connections.send(endpoint, Optional.of(peer), 7, append(), last);
        socket.setSoLinger(true, 0);
      }
      last.outcome.get(60, TimeUnit.SECONDS);
    }

    assertThat(logged())
        .filteredOn(line -> line.startsWith("Connection to " + endpoint + " failed"))
        .hasSize(1);
  }

  /** A node closes the connection at the hello of one whose disk is an old copy. */
  @Test
  void saysOnceThatPeerClosesAtEachHello() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(transport, peering, RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(PATIENCE_MILLIS);
      new Asking(connections, transport.nextLoop(), server.getLocalPort()).run();
      for (int hellos = 0; hellos < 3; ) {
        try (Socket socket = server.accept()) {
          hellos += firstType(socket) == PING_CODE ? 1 : 0;
        }
      }

      assertThat(logged())
          .filteredOn(line -> line.contains("127.0.0.1:" + server.getLocalPort()))
          .singleElement()
          .asString()
          .contains("its log says why");
    }
  }

  @Test
  void tryWithoutHelloAddsNoBackoff() throws Exception {
    try (SocketTransport sockets = new SocketTransport(1);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(PATIENCE_MILLIS);
      ManualClock clock = new ManualClock(sockets);
      try (PeerConnections connections =
          new PeerConnections(clock, peering, RandomGenerator::getDefault)) {
        assertThat(closeAtFirstFrame(server, connections, sockets)).isEqualTo(PING_CODE);
        clock.advanceSeconds(1);
        assertThat(closeAtFirstFrame(server, connections, sockets)).isEqualTo(VOTE_CODE);

        assertThat(closeAtFirstFrame(server, connections, sockets)).isEqualTo(PING_CODE);
      }
    }
  }

  /** Sends a vote request, and returns the type of the first frame of its new connection. */
  private static int closeAtFirstFrame(
      ServerSocket server, PeerConnections connections, NodeTransport transport) throws Exception {
    Once request = new Once();
    connections.send("127.0.0.1:" + server.getLocalPort(), Optional.empty(), 0, vote(), request);
    int type;
    try (Socket socket = server.accept()) {
      type = firstType(socket);
    }
    request.outcome.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    transport.nextLoop().submit(() -> {}).get(); // until then, a new request would fail with it
    return type;
  }

  private List<String> logged() {
    synchronized (log) { // other tests log meanwhile
      return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
  }

  @Test
  void requestsAfterThoseOfGoAwayCountAsUnsent() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(new ManualClock(transport), peering, RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      Once handled = new Once();
      Once dropped = new Once();
      for (Once each : List.of(handled, dropped)) {
        connections.send(
            "127.0.0.1:" + server.getLocalPort(), Optional.of(peer), 7, append(), each);
      }
      try (Socket socket = acceptFirstRequest(server)) {
        readExtendedFrame(socket);
        socket.getOutputStream().write(Frames.encode(GoAwayFrame.of(SentRequests.ID_STEP)));
        assertThat(socket.getInputStream().read()).as("closed").isEqualTo(-1);
      }
      assertThat(handled.outcome).isCompletedWithValue("failed, surely not sent: false");
      assertThat(dropped.outcome).isCompletedWithValue("failed, surely not sent: true");
    }
  }

  @Test
  void doesNotSendCommandThatHasTimedOut() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(new ManualClock(transport), peering, RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      String endpoint = "127.0.0.1:" + server.getLocalPort();
      Once late =
          new Once() {
            @Override
            public boolean expireUnsent(long nowNanos) {
              return true;
            }
          };
      RequestFrame command =
          RequestFrame.legacy(MessageType.CLIENT_REQUEST, 0, 0, 0, 0, 0, 0, append().entries());
      connections.send(endpoint, Optional.of(peer), 7, command, late);
      connections.send(endpoint, Optional.of(peer), 7, command, new Once());

      try (Socket socket = acceptFirstRequest(server)) {
        connections.send(endpoint, Optional.of(peer), 7, vote(), new Once());
        assertThat(readExtendedFrame(socket)).isEqualTo(VOTE_CODE);
      }
    }
  }

  /** Else a peer that refuses this node would get a handshake for each of its heartbeats. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void signOfLifeEndsTheBackoffOnlyIfThePeerWasUnreachable(boolean reachable) throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    try (SocketTransport sockets = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(
                new ForwardingTransport(new ManualClock(sockets)) {
                  @Override
                  public Future<Channel> connect(
                      EventLoop loop, String host, int port, ChannelHandler initializer) {
                    attempts.incrementAndGet();
                    return reachable
                        ? super.connect(loop, host, port, initializer)
                        : loop.newFailedFuture(new ConnectException("refused"));
                  }
                },
                peering,
                RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      String endpoint = "127.0.0.1:" + server.getLocalPort();
      Once request = new Once();
      connections.send(endpoint, Optional.of(peer), 7, vote(), request);
      if (reachable) {
        server.setSoTimeout(PATIENCE_MILLIS);
        server.accept().close();
      }
      request.outcome.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);

      connections.connectNow(endpoint);
      sockets.nextLoop().submit(() -> {}).get();

      assertThat(attempts).hasValue(reachable ? 1 : 2);
    }
  }

  /** While it stands, a connection neither probes nor gives up a peer that is silent. */
  private static final class ManualClock extends ForwardingTransport {
    private final AtomicLong nanos = new AtomicLong();

    ManualClock(NodeTransport sockets) {
      super(sockets);
    }

    void advanceSeconds(int seconds) {
      nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    @Override
    public long nanoTime() {
      return nanos.get();
    }
  }

  /** Returns a connection on which the first of many more appends than fit has arrived. */
  private Socket acceptFullQueue(ServerSocket server, PeerConnections connections, String endpoint)
      throws Exception {
    for (int i = 0; i < 2_000; i++) {
      connections.send(endpoint, Optional.of(peer), 7, append(), new Once());
    }
    return acceptFirstRequest(server);
  }

  private Socket acceptFirstRequest(ServerSocket server) throws Exception {
    server.setSoTimeout(PATIENCE_MILLIS);
    Socket socket = server.accept();
    assertThat(readFrame(socket)).isEqualTo(PING_CODE);
    socket.getOutputStream().write(answer(Hello.of(2, peer.incarnation(), 1, FrameLimits.DEFAULT)));
    readExtendedFrame(socket);
    return socket;
  }

  private static RequestFrame append() {
    return append(APPEND_BYTES);
  }

  private static RequestFrame append(int bytes) {
    List<LogEntry> entries = List.of(LogEntry.of(1, EntryType.APP_LOG, new byte[bytes]));
    return RequestFrame.legacy(MessageType.APPEND_ENTRIES_REQUEST, 1, 2, 1, 0, 0, 0, entries);
  }

  /** Records what became of one request. */
  private static class Once implements PeerResponse {
    final java.util.concurrent.CompletableFuture<String> outcome =
        new java.util.concurrent.CompletableFuture<>();

    @Override
    public void onResponse(ResponseFrame response) {
      outcome.complete("answered");
    }

    @Override
    public void onFailure(boolean surelyNotSent) {
      outcome.complete("failed, surely not sent: " + surelyNotSent);
    }
  }

  /** A NuRaft leader is silent while nothing is asked of it; a command takes a while to commit. */
  @Test
  void idleNuRaftServerHasTimeToAnswer() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        PeerConnections connections =
            new PeerConnections(transport, peering, RandomGenerator::getDefault);
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(PATIENCE_MILLIS);
      String endpoint = "127.0.0.1:" + server.getLocalPort();
      Once first = new Once();
      connections.send(endpoint, Optional.empty(), 0, vote(), first);
      try (Socket socket = server.accept()) {
        assertThat(readFrame(socket)).isEqualTo(PING_CODE);
        socket.getOutputStream().write(Frames.encode(ResponseFrame.to(vote(), 2, 0, 0, false)));
        assertThat(readFrame(socket)).isEqualTo(VOTE_CODE);
        socket.getOutputStream().write(Frames.encode(ResponseFrame.to(vote(), 2, 1, 0, true)));
        assertThat(first.outcome.get(60, TimeUnit.SECONDS)).isEqualTo("answered");
        Thread.sleep(11_000);
        Once second = new Once();
        connections.send(endpoint, Optional.empty(), 0, vote(), second);
        assertThat(readFrame(socket)).isEqualTo(VOTE_CODE);
        Thread.sleep(1_500);
        socket.getOutputStream().write(Frames.encode(ResponseFrame.to(vote(), 2, 1, 0, true)));
        assertThat(second.outcome.get(60, TimeUnit.SECONDS)).isEqualTo("answered");
      }
    }
  }

  /** A group has one request at a time with such a peer, and would wait for its end for ever. */
  @Test
  void sendsFrameToNuRaftServerWhenMetaThrows() {
    PeerMeta broken =
        new PeerMeta() {
          @Override
          public byte[] write(boolean isRequest) {
            throw new AssertionError("asked to throw");
          }

          @Override
          public boolean read(boolean isRequest, byte[] meta) {
            return true;
          }
        };
    RaftPeering withMeta =
        new RaftPeering(
            peering.dispatcher(),
            peering.ownHello(),
            peering.admission(),
            true,
            Optional.empty(),
            peering.limits(),
            peering.incomplete(),
            peering.metrics(),
            peering.clients(),
            broken);
    ResponseFrame granted = ResponseFrame.to(vote(), 2, 1, 0, true);
    assertThat(withMeta.forNuRaftServer(vote())).isEqualTo(vote());
    assertThat(withMeta.forNuRaftServer(granted)).isEqualTo(granted);
  }

  /** Reads a whole request that has a group id and a request id, and returns its type. */
  private static int readExtendedFrame(Socket socket) throws Exception {
    return readFrame(socket, 66);
  }

  private static byte[] answer(Hello hello) {
    EmbeddedChannel encoder = new EmbeddedChannel(new RaftFrameEncoder(1 << 20));
    encoder.writeOutbound(
        ResponseFrame.to(RequestFrame.hello(hello), 0, 0, 0, false).withMeta(hello.toBytes()));
    ByteBuf bytes = encoder.readOutbound();
    return ByteBufUtil.getBytes(bytes);
  }

  /** Reads a whole legacy request and returns its type. */
  private static int readFrame(Socket socket) throws Exception {
    return readFrame(socket, 54);
  }

  private static int readFrame(Socket socket, int headerBytes) throws Exception {
    socket.setSoTimeout(PATIENCE_MILLIS);
    byte[] header = socket.getInputStream().readNBytes(headerBytes);
    int bodyBytes = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt(42);
    socket.getInputStream().readNBytes(bodyBytes);
    return header[1];
  }

  /** Sends a request, and another one soon after each that failed. */
  private final class Asking implements PeerResponse, Runnable {
    private final PeerConnections connections;
    private final EventLoop loop;
    private final int port;

    Asking(PeerConnections connections, EventLoop loop, int port) {
      this.connections = connections;
      this.loop = loop;
      this.port = port;
    }

    @Override
    public void run() {
      connections.send("127.0.0.1:" + port, Optional.of(peer), 7, vote(), this);
    }

    @Override
    public void onResponse(ResponseFrame response) {
      throw new AssertionError("nobody answers here");
    }

    @Override
    public void onFailure(boolean surelyNotSent) {
      if (!loop.isShuttingDown()) {
        loop.schedule(this, RETRY_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }

  private static RequestFrame vote() {
    return RequestFrame.legacy(MessageType.REQUEST_VOTE_REQUEST, 1, 2, 1, 0, 0, 0, List.of());
  }

  /** The type of the first frame on a connection: its second byte. */
  private static int firstType(Socket socket) throws Exception {
    socket.setSoTimeout(PATIENCE_MILLIS);
    byte[] start = socket.getInputStream().readNBytes(2);
    return start.length < 2 ? -1 : start[1];
  }
}
