package io.multiraft.node.port.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.wire.FrameLimits;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IncomingRaftConnectionTest {
  private final RaftGroupDispatcher dispatcher =
      new RaftGroupDispatcher(groupId -> ResultCode.UNKNOWN_GROUP);
  private final RaftPeering peering = TestPeering.of(dispatcher, false);

  /** A member says in it which server it is, and its group's term. */
  @Test
  void answersPingOfGroupOnlyToNodes() {
    List<RequestFrame> heard = new ArrayList<>();
    dispatcher.register(7, (request, caller, responder) -> heard.add(request));
    assertThat(isAnswered(new Identity.GroupClient("default", "team-a")))
        .as("by the node")
        .isTrue();
    assertThat(heard).isEmpty();
    isAnswered(new Identity.Node(2));
    assertThat(heard).hasSize(1);
  }

  /** Twice in the queue of responses, it would cut off those before it. */
  @Test
  void ignoresSecondResponse() {
    dispatcher.register(
        7,
        (request, caller, responder) -> {
          responder.respond(ResponseFrame.to(request, 1, 5, 0, true));
          responder.respond(ResponseFrame.to(request, 1, 6, 0, true));
        });
    EmbeddedChannel client = new EmbeddedChannel(RaftFrameDecoder.ofResponses(FrameLimits.DEFAULT));
    client.writeInbound(ping(new Identity.Node(2)).outboundMessages().toArray());
    assertThat(client.inboundMessages())
        .singleElement()
        .returns(5L, frame -> ((ResponseFrame) frame).term());
  }

  /** All of these requests were read before the first response showed that the client is slow. */
  @Test
  void largeResponsesAreReplacedWhileClientHasTooManyUnread() {
    byte[] large = new byte[1 << 20];
    int fitting = IncomingRaftConnection.MAX_UNREAD_BYTES / large.length;
    dispatcher.register(
        7,
        (request, caller, responder) ->
            responder.respond(
                ResponseFrame.to(request, 1, 0, 0, true)
                    .withContext(request.entries().isEmpty() ? new byte[1] : large)
                    .withResultCode(ResultCode.OK)));
    ClientRules clients = new ClientRules(true, group -> Optional.empty(), Optional.empty());
    EmbeddedChannel connection = new EmbeddedChannel();
    IncomingRaftConnection.install(
        connection.pipeline(),
        TestPeering.of(dispatcher, true, clients),
        new Identity.PlainText(true));
    connection.writeInbound(bytes(RequestFrame.hello(Hello.ofClient(FrameLimits.DEFAULT))));
    connection.releaseOutbound();

    List<ByteBuf> requests = new ArrayList<>();
    List<LogEntry> question = List.of(LogEntry.checked(EntryType.APP_LOG, new byte[1]));
    for (int id = 1; id <= fitting + 2; id++) {
      requests.add(bytes(RequestFrame.ofClient(MessageType.READ_REQUEST, 7, id, question)));
    }
    for (int id = 101; id <= 100 + fitting + 2; id++) {
      requests.add(bytes(RequestFrame.ofClient(MessageType.CLIENT_REQUEST, 7, id, question)));
    }
    requests.add(bytes(RequestFrame.ofClient(MessageType.GROUP_INFO_REQUEST, 7, 200, List.of())));
    connection.writeInbound(Unpooled.wrappedBuffer(requests.toArray(ByteBuf[]::new)));

    RaftFrameDecoder decoder = RaftFrameDecoder.ofResponses(FrameLimits.DEFAULT);
    decoder.markPeerCapable();
    EmbeddedChannel client = new EmbeddedChannel(decoder);
    client.writeInbound(connection.outboundMessages().toArray());
    assertThat(client.inboundMessages())
        .map(frame -> ((ResponseFrame) frame).resultCode())
        .startsWith(Collections.nCopies(fitting, ResultCode.OK).toArray(ResultCode[]::new))
        .containsSequence(ResultCode.BUSY, ResultCode.OK)
        .endsWith(ResultCode.CANCELLED, ResultCode.OK);
  }

  private static ByteBuf bytes(RequestFrame request) {
    return RaftFrameEncoder.encode(UnpooledByteBufAllocator.DEFAULT, request);
  }

  private boolean isAnswered(Identity identity) {
    return ping(identity).readOutbound() != null;
  }

  private EmbeddedChannel ping(Identity identity) {
    EmbeddedChannel connection = new EmbeddedChannel();
    IncomingRaftConnection.install(connection.pipeline(), peering, identity);
    RequestFrame ping = RequestFrame.legacy(MessageType.PING_REQUEST, 0, 0, 0, 0, 0, 0, List.of());
    connection.writeInbound(bytes(ping.extended(7, 1)));
    connection.runPendingTasks();
    return connection;
  }
}
