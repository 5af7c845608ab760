package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.core.Outgoing;
import io.multiraft.node.raft.core.RaftMessage;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Messages that depend on log writes are sent after those are durable. */
class MessageSenderTest {
  private final List<Long> answered = new ArrayList<>();
  private final UnansweredRequests incoming = new UnansweredRequests(1, () -> 42);
  // Responses need neither the core nor a connection.
  private final MessageSender messenger = new MessageSender(1, null, null, null, incoming, null);

  /** A vote request arrives; the core's answer to it, recognized by its term. */
  private List<Outgoing> answerOfTerm(long term) {
    RequestFrame request =
        RequestFrame.legacy(MessageType.REQUEST_VOTE_REQUEST, 2, 1, term, 0, 0, 0, List.of());
    Responder responder =
        new Responder() {
          @Override
          public void respond(ResponseFrame response) {
            answered.add(response.term());
          }

          @Override
          public void drop() {
            throw new AssertionError("nothing is dropped here");
          }
        };
    RaftMessage.Request taken = incoming.register(request, responder);
    return List.of(
        new Outgoing(2, new RaftMessage.VoteResponse(taken.correlation(), term, true, 1)));
  }

  @Test
  void holdsResponseUntilReadyIsDurable() {
    messenger.persisting(3);
    messenger.sendWhenDurable(answerOfTerm(5));
    messenger.durable(2);
    assertThat(answered).isEmpty();
    messenger.durable(3);
    assertThat(answered).containsExactly(5L);
  }

  @Test
  void holdsResponseUntilEarlierReadyIsDurable() {
    messenger.persisting(3);
    messenger.sendWhenDurable(List.of());
    messenger.sendWhenDurable(answerOfTerm(5));
    assertThat(answered).isEmpty();
    messenger.persisting(5);
    messenger.sendWhenDurable(answerOfTerm(6));
    messenger.durable(3);
    assertThat(answered).containsExactly(5L);
    messenger.durable(5);
    assertThat(answered).containsExactly(5L, 6L);
  }

  @Test
  void sendsAtOnceWithoutPendingWrites() {
    messenger.sendWhenDurable(answerOfTerm(5));
    messenger.persisting(1);
    messenger.durable(1);
    messenger.sendWhenDurable(answerOfTerm(6));
    assertThat(answered).containsExactly(5L, 6L);
  }

  @Test
  void discardsHeldMessagesOnStop() {
    messenger.persisting(1);
    messenger.sendWhenDurable(answerOfTerm(5));
    messenger.stop();
    messenger.durable(1);
    assertThat(answered).isEmpty();
  }

  @Test
  void keepsOrderOfHeldResponsesAndActions() {
    messenger.persisting(1);
    messenger.sendWhenDurable(answerOfTerm(5));
    messenger.persisting(2);
    messenger.whenDurable(() -> answered.add(0L));
    messenger.durable(1);
    messenger.sendWhenDurable(answerOfTerm(6));
    assertThat(answered).containsExactly(5L);
    messenger.durable(2);
    assertThat(answered).containsExactly(5L, 0L, 6L);
  }
}
