package io.multiraft.node.port.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RaftFrameDecoder;
import io.multiraft.node.wire.RaftFrameEncoder;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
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

  private boolean isAnswered(Identity identity) {
    return ping(identity).readOutbound() != null;
  }

  private EmbeddedChannel ping(Identity identity) {
    EmbeddedChannel connection = new EmbeddedChannel();
    IncomingRaftConnection.install(connection.pipeline(), peering, identity);
    EmbeddedChannel encoder = new EmbeddedChannel(new RaftFrameEncoder(1 << 20));
    encoder.writeOutbound(
        RequestFrame.legacy(MessageType.PING_REQUEST, 0, 0, 0, 0, 0, 0, List.of()).extended(7, 1));
    ByteBuf ping = encoder.readOutbound();
    connection.writeInbound(ping);
    connection.runPendingTasks();
    return connection;
  }
}
