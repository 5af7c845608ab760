package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.core.RaftMessage;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse;
import io.multiraft.node.raft.core.RaftMessage.AppendResponse.Advice;
import io.multiraft.node.raft.core.SampleMessages;
import io.multiraft.node.wire.RequestFrame;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageFramesTest {
  @Test
  void encodesAdviceInAppendResponse() {
    AppendRequest asked = new AppendRequest(5, 3, 2, 7, 6, List.of());
    RequestFrame request = MessageFrames.toFrame(1, 2, asked);
    for (Advice advice : List.of(Advice.TELL_COMMITS, Advice.NONE)) {
      AppendResponse answer = new AppendResponse(5, 3, true, 8, advice, 0);
      assertThat(MessageFrames.toMessage(asked, MessageFrames.toFrame(request, 2, answer)))
          .contains(answer);
    }
  }

  @Test
  void everyRequestThatNodesSendArrivesAsItsKind() {
    for (RaftMessage.Request request : SampleMessages.of(RaftMessage.Request.class)) {
      if (!(request instanceof RaftMessage.NuRaftRequest)) {
        assertThat(MessageFrames.toMessage(MessageFrames.toFrame(1, 2, request), 1))
            .isEqualTo(request);
      }
    }
  }

  @Test
  void everyResponseHasAFrame() {
    RequestFrame request = RequestFrame.readIndex(1, 2, 1);
    for (RaftMessage.Response response : SampleMessages.of(RaftMessage.Response.class)) {
      if (!(response instanceof RaftMessage.NoAnswer)) {
        assertThat(MessageFrames.toFrame(request, 2, response).accepted()).isTrue();
      }
    }
  }
}
