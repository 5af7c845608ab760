package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.core.RaftMessage.ReadIndexResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower learns the commit index from the read index. */
class CommittedReadIndexTest {
  private final Scenario s = Scenario.of(3);

  @BeforeEach
  void commitEntryTwoWithoutServerTwo() {
    s.elect(1);
    s.slowDisk(2);
    s.propose(1, 1);
    s.exchange(1, 3);
  }

  @Test
  void readDoesNotWaitForTheDiskOfItsFollower() {
    s.deliver(1, 2);
    s.fresh();
    s.read(2, 7);
    s.exchange(2, 1);
    s.expect(
        """
        2 -> 1 read index?
        1 -> 2 read index 2
        2: Confirmed[readId=7, readIndex=2]
        2 commits 2
        """);
  }

  @Test
  void commitsEntryThatArrivesAfterTheReadIndex() {
    s.inject(1, 2, new ReadIndexResponse(50, 1, true, 2));
    assertThat(s.core(2).commitIndex()).isEqualTo(1);
    s.deliver(1, 2);
    assertThat(s.core(2).commitIndex()).isEqualTo(2);
  }

  @Test
  void ignoresRefusalsAndAnswersOfOtherServersAndTerms() {
    s.deliver(1, 2);
    s.inject(1, 2, new ReadIndexResponse(50, 1, false, 2));
    s.inject(3, 2, new ReadIndexResponse(51, 1, true, 2));
    s.inject(1, 2, new ReadIndexResponse(52, 2, true, 2));
    assertThat(s.core(2).commitIndex()).isEqualTo(1);
  }
}
