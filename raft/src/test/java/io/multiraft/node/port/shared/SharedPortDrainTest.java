package io.multiraft.node.port.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.port.SocketTransport;
import io.multiraft.node.port.TrustedProxies;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.Frames;
import io.multiraft.node.wire.GoAwayFrame;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RaftFrameDecoder;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The steps of a drain in their order, over a real socket. */
class SharedPortDrainTest {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final long SLOW_ID = 1;

  private final RaftFrameDecoder decoder = RaftFrameDecoder.ofResponses(FrameLimits.DEFAULT);
  private final EmbeddedChannel received = new EmbeddedChannel(decoder);
  private final CompletableFuture<Void> slowCommand = new CompletableFuture<>();

  @Test
  void answersRunningCommandBeforeGoAway() throws Exception {
    try (SocketTransport transport = new SocketTransport(1);
        SharedPort port = bind(transport);
        Socket client = new Socket("127.0.0.1", port.address().getPort())) {
      client.setSoTimeout(TIMEOUT_MILLIS);
      send(client, RequestFrame.hello(Hello.ofClient(FrameLimits.DEFAULT)));
      receive(client);
      decoder.markPeerCapable();
      send(client, command(SLOW_ID));
      long id = SLOW_ID + 1;
      ResultCode code = execute(client, id);

      CompletableFuture<Void> drained =
          CompletableFuture.runAsync(() -> port.drain(TIMEOUT_MILLIS));
      while (ResultCode.OK.equals(code) && !drained.isDone()) {
        code = execute(client, ++id);
      }
      assertThat(code).isEqualTo(ResultCode.NOT_LEADER);

      slowCommand.complete(null);
      assertThat(receive(client).requestId()).isEqualTo(SLOW_ID);
      assertThat(receive(client)).isEqualTo(GoAwayFrame.of(id));
      client.shutdownOutput();
      drained.get(TIMEOUT_MILLIS / 2, TimeUnit.MILLISECONDS);
    }
  }

  private SharedPort bind(SocketTransport transport) throws IOException {
    RaftGroupDispatcher dispatcher = new RaftGroupDispatcher(groupId -> ResultCode.UNKNOWN_GROUP);
    dispatcher.register(
        7,
        (request, caller, responder) -> {
          ResponseFrame ok = ResponseFrame.to(request, 1, 1, 0, true).withResultCode(ResultCode.OK);
          if (request.requestId() == SLOW_ID) {
            slowCommand.thenRun(() -> responder.respond(ok));
          } else {
            responder.respond(ok);
          }
        });
    RaftPeering peering = TestPeering.withClients(dispatcher);
    PortProtocols onlyRaft = new PortProtocols(peering::install, http1 -> {}, http2 -> {});
    return SharedPort.bind(
        new InetSocketAddress("127.0.0.1", 0),
        transport,
        new PortRules(
            onlyRaft, TrustedProxies.NONE, Optional.empty(), peering.limits(), peering.metrics()));
  }

  private static RequestFrame command(long requestId) {
    return RequestFrame.ofClient(MessageType.CLIENT_REQUEST, 7, requestId, List.of());
  }

  private ResultCode execute(Socket client, long requestId) throws IOException {
    send(client, command(requestId));
    return receive(client).resultCode();
  }

  private static void send(Socket client, RequestFrame request) throws IOException {
    client.getOutputStream().write(Frames.encode(request));
  }

  private ResponseFrame receive(Socket client) throws IOException {
    while (received.inboundMessages().isEmpty()) {
      byte[] next = client.getInputStream().readNBytes(1);
      assertThat(next).as("the connection is open").isNotEmpty();
      received.writeInbound(Unpooled.wrappedBuffer(next));
    }
    return received.readInbound();
  }
}
