package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The core throws for a kind of message that it has no handler for. */
class EveryMessageTest {
  @Test
  void handlesEveryKindOfMessage() {
    List<RaftMessage> messages = SampleMessages.of(RaftMessage.class);
    assertThat(messages).hasAtLeastOneElementOfType(RaftMessage.PingRequest.class);
    for (RaftMessage message : messages) {
      RaftCore follower = Scenario.of(3).core(1);
      assertThatCode(() -> follower.step(2, message, 0))
          .as("%s", message)
          .doesNotThrowAnyException();
    }
  }
}
