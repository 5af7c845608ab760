package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.core.RaftMessage.AppendRequest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower learns the commit index from the leader's answer to a command that it forwarded. */
class ForwardedCommandTest {
  private final Scenario s = Scenario.of(3);

  @BeforeEach
  void proposeEntryTwo() {
    s.elect(1);
    s.propose(1, 1);
  }

  @Test
  void commitsUpToTheAnsweredCommand() {
    s.propose(1, 1);
    s.deliver(1, 2);
    s.fresh();
    s.answerForwarded(1, 2, 1, 2);
    s.expect(
        """
        1 -> 2 applied 2, term 1
        2 commits 2
        """);
  }

  @Test
  void commitsEntryThatArrivesAfterTheAnswer() {
    s.answerForwarded(1, 2, 1, 2);
    assertThat(s.core(2).commitIndex()).isEqualTo(1);
    s.deliver(1, 2);
    assertThat(s.core(2).commitIndex()).isEqualTo(2);
  }

  @Test
  void ignoresAnswersOfOtherServersAndTerms() {
    s.deliver(1, 2);
    s.answerForwarded(3, 2, 1, 2);
    s.answerForwarded(1, 2, 2, 2);
    assertThat(s.core(2).commitIndex()).isEqualTo(1);
  }

  /** The new leader has another entry 2. */
  @Test
  void doesNotCommitEntryOfEarlierTerm() {
    s.deliver(1, 2);
    s.inject(3, 2, new AppendRequest(50, 2, 1, 1, 1, List.of()));
    s.answerForwarded(3, 2, 2, 3);
    assertThat(s.core(2).commitIndex()).isEqualTo(1);
  }

  @Test
  void forgetsAnswerWithItsTerm() {
    s.answerForwarded(1, 2, 1, 2);
    LogEntry other = LogEntry.of(2, EntryType.APP_LOG, new byte[] {1});
    s.inject(3, 2, new AppendRequest(50, 2, 1, 1, 1, List.of(other)));
    assertThat(s.core(2).commitIndex()).isEqualTo(1);
  }
}
