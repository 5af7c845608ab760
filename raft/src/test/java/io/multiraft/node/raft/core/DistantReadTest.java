package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Over a long link, a read does not wait for the answer to the request of earlier reads. */
class DistantReadTest {
  private static final Duration FAR = Duration.ofMillis(4);
  private static final Duration NEAR = Duration.ofMillis(1);
  private static final int LEADER = 1;
  private static final int FOLLOWER = 2;

  private final Scenario s = Scenario.of(3);

  /** The member learns the round trip from a first read. */
  private void readOnce(int member, Duration roundTrip) {
    s.elect(LEADER);
    s.read(member, 1);
    s.pass(roundTrip);
    s.deliverAll();
    s.fresh();
  }

  /** Whether a new read makes the member send a request. */
  private boolean asks(int member, long readId) {
    s.fresh();
    s.read(member, readId);
    return s.takes(
        member == LEADER ? "1 -> 2 heartbeat behind 1/1, term 1, commit 1" : "2 -> 1 read index?");
  }

  @ParameterizedTest
  @ValueSource(ints = {LEADER, FOLLOWER})
  void readsShareTheNextRequestOverShortLink(int member) {
    readOnce(member, NEAR);

    assertThat(asks(member, 2)).isTrue();
    assertThat(asks(member, 3)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {LEADER, FOLLOWER})
  void requestsArePacedOverLongLink(int member) {
    readOnce(member, FAR);
    s.pass(FAR.multipliedBy(3));

    assertThat(asks(member, 2)).isTrue();
    assertThat(asks(member, 3)).isTrue();
    assertThat(asks(member, 4)).isTrue();
    assertThat(asks(member, 5)).isFalse();
    s.pass(FAR.dividedBy(8));
    assertThat(asks(member, 6)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {LEADER, FOLLOWER})
  void nothingIsSentWithoutNewRead(int member) {
    readOnce(member, FAR);
    s.read(member, 2);
    s.pass(FAR.dividedBy(2));
    s.fresh();

    s.tick(member);

    s.expect("");
  }

  @Test
  void leaderConfirmsEachReadByItsOwnRound() {
    readOnce(LEADER, FAR);
    s.read(LEADER, 2);
    s.deliver(LEADER, FOLLOWER);
    s.read(LEADER, 3);
    s.fresh();

    s.deliver(FOLLOWER, LEADER);
    s.note("the round for 3 is on its way already");
    s.exchange(LEADER, FOLLOWER);

    s.expect(
        """
        1: Confirmed[readId=2, readIndex=1]
        # the round for 3 is on its way already
        2 -> 1 have 1, term 1
        1: Confirmed[readId=3, readIndex=1]
        """);
  }

  @Test
  void followerDoesNotServeLaterReadAtEarlierIndex() {
    readOnce(FOLLOWER, FAR);
    s.read(FOLLOWER, 2);
    s.deliver(FOLLOWER, LEADER);
    s.propose(LEADER, 1);
    s.exchange(LEADER, 3);
    assertThat(asks(FOLLOWER, 3)).isTrue();

    s.deliver(LEADER, FOLLOWER);
    assertThat(s.takes("2: " + new ReadResult.Confirmed(2, 1))).isTrue();

    s.exchange(FOLLOWER, LEADER);
    assertThat(s.takes("2: " + new ReadResult.Confirmed(3, 2))).isTrue();
  }
}
