package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The first round begins at time 0 and ends at index 100; a short one takes 10. */
class CatchUpRoundsTest {
  private final CatchUpRounds catchUp = new CatchUpRounds(100, 10, 0);

  @Test
  void endsAfterShortRound() {
    assertThat(catchUp.advance(99, 200, 5)).isFalse();
    assertThat(catchUp.advance(100, 200, 10)).isTrue();
  }

  @Test
  void endsAfterLongRoundWithoutWrites() {
    assertThat(catchUp.advance(100, 100, 1_000)).isTrue();
  }

  @Test
  void alsoAppliesTheWritesOfLongRound() {
    assertThat(catchUp.advance(100, 200, 1_000)).isFalse();
    assertThat(catchUp.advance(199, 201, 1_005)).isFalse();
    assertThat(catchUp.advance(200, 202, 1_010)).isTrue();
  }

  @Test
  void endsIfMemberComesNoCloser() {
    assertThat(catchUp.advance(100, 200, 1_000)).isFalse();
    assertThat(catchUp.advance(200, 300, 2_000)).isTrue();
  }

  @Test
  void limitsRounds() {
    long now = 0;
    for (long round = 1; round <= CatchUpRounds.MAX_ROUNDS; round++) {
      now += 1_000 - round;
      assertThat(catchUp.advance(100 * round, 100 * round + 100, now))
          .isEqualTo(round == CatchUpRounds.MAX_ROUNDS);
    }
  }
}
