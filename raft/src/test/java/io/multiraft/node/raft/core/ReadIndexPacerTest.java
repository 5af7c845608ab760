package io.multiraft.node.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReadIndexPacerTest {
  private static final long MILLI = 1_000_000;
  private static final long ROUND_TRIP = 16 * MILLI;

  private final ReadIndexPacer pacer = new ReadIndexPacer();

  /** Overflows after the first round trip. */
  private long now = Long.MAX_VALUE - ROUND_TRIP - MILLI;

  private void exchange(long roundTripNanos) {
    pacer.sent(true, now);
    now += roundTripNanos;
    pacer.answered(now - roundTripNanos, now);
  }

  /** Returns how many more requests leave at this moment. */
  private int burst() {
    int requests = 0;
    for (; requests < 1_000 && pacer.allowsAnother(now); requests++) {
      pacer.sent(false, now);
    }
    return requests;
  }

  /** Returns how many requests leave in this time, if none is answered and reads keep arriving. */
  private int requestsIn(long nanos) {
    pacer.sent(true, now);
    int requests = 1;
    for (long left = nanos; left > 0; left -= MILLI / 10) {
      requests += burst();
      now += MILLI / 10;
    }
    return requests;
  }

  @Test
  void sendsOneAtATimeUntilTheFirstAnswer() {
    assertThat(requestsIn(ROUND_TRIP)).isOne();
  }

  @Test
  void sendsOneAtATimeOverShortLink() {
    exchange(2 * MILLI - 1);

    assertThat(requestsIn(ROUND_TRIP)).isOne();
  }

  @Test
  void sendsThreeAtOnceOverLongLink() {
    exchange(2 * MILLI);
    pacer.sent(true, now);

    assertThat(burst()).isEqualTo(2);
  }

  @Test
  void clockMayStartBelowZero() {
    now = -1_000 * ROUND_TRIP;
    exchange(ROUND_TRIP);

    assertThat(requestsIn(MILLI)).isEqualTo(3);
  }

  @Test
  void sendsEightMoreInEachRoundTrip() {
    exchange(ROUND_TRIP);

    assertThat(requestsIn(ROUND_TRIP + MILLI)).isEqualTo(3 + 8);
  }

  @Test
  void pauseDoesNotEnlargeTheBurst() {
    exchange(ROUND_TRIP);
    pacer.sent(true, now);
    now += ROUND_TRIP;

    assertThat(burst()).isEqualTo(3);
  }

  @Test
  void stopsAfterTwoRoundTripsWithoutAnswer() {
    exchange(ROUND_TRIP);

    assertThat(requestsIn(100 * ROUND_TRIP)).isEqualTo(3 + 15);
  }

  @Test
  void goesOnWhileAnswersArrive() {
    exchange(ROUND_TRIP);
    requestsIn(2 * ROUND_TRIP);

    pacer.answered(now - ROUND_TRIP, now);

    assertThat(burst()).isOne();
  }

  @Test
  void idleTimeIsNotTakenForMissingAnswer() {
    exchange(ROUND_TRIP);
    now += 100 * ROUND_TRIP;

    assertThat(requestsIn(MILLI)).isEqualTo(3);
  }

  @Test
  void sendsOneAtATimeToBusyNode() {
    exchange(ROUND_TRIP);
    exchange(2 * ROUND_TRIP);
    assertThat(requestsIn(ROUND_TRIP)).isOne();

    exchange(2 * ROUND_TRIP - 1);
    assertThat(requestsIn(MILLI)).isEqualTo(3);
  }

  @Test
  void slowFirstAnswerIsCorrectedByTheNext() {
    exchange(ROUND_TRIP);
    exchange(MILLI);

    assertThat(requestsIn(ROUND_TRIP)).isOne();
  }

  @Test
  void noticesThatTheLinkHasBecomeLonger() {
    exchange(MILLI);
    for (int answers = 1; answers < 255; answers++) {
      exchange(ROUND_TRIP);
    }
    assertThat(requestsIn(MILLI)).isOne();

    exchange(ROUND_TRIP);
    assertThat(requestsIn(MILLI)).isEqualTo(3);
  }
}
