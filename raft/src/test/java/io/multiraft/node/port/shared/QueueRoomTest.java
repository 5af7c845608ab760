package io.multiraft.node.port.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.wire.FrameBatch;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The queue holds two full frames, and is full. */
class QueueRoomTest {
  private static final int FRAME = FrameBatch.MAX_FRAME_BYTES;

  private final QueueRoom room = new QueueRoom(2 * FRAME);
  private final List<Integer> told = new ArrayList<>();

  QueueRoomTest() {
    assertThat(room.take(2 * FRAME)).isTrue();
  }

  private void await(int... groupIds) {
    for (int groupId : groupIds) {
      room.await(groupId, 1, () -> told.add(groupId));
    }
  }

  private void assertEmpty() {
    assertThat(room.take(2 * FRAME - 1)).isTrue();
    assertThat(room.take(1)).isTrue();
    assertThat(room.take(1)).isFalse();
  }

  @Test
  void reservesFreedRoomForTheGroupsThatWaitedLongest() {
    await(3, 1, 2);
    assertThat(told).isEmpty();

    room.release(FRAME);

    assertThat(told).containsExactly(3);
    assertThat(room.take(1)).as("a newcomer").isFalse();
    assertThat(room.takeReserved(1, 1)).as("the next in line").isFalse();
    assertThat(room.takeReserved(3, FRAME)).isTrue();
    assertThat(room.takeReserved(3, 1)).as("a second request").isFalse();
    assertThat(told).containsExactly(3);
  }

  @Test
  void roomThatWasFreedBeforeTheWaitIsReservedAtOnce() {
    room.release(FRAME);

    await(1);

    assertThat(told).containsExactly(1);
  }

  @Test
  void groupThatAsksAgainKeepsItsPlace() {
    await(1, 2, 1, 3);

    room.release(2 * FRAME);

    assertThat(told).containsExactly(1, 2);
  }

  @Test
  void groupHasOneReservation() {
    room.release(2 * FRAME);
    await(1, 1);

    room.decline(1);

    assertEmpty();
  }

  @Test
  void roomThatIsNotNeededGoesToTheNext() {
    await(1, 2, 3);
    room.release(FRAME);

    room.decline(1);
    assertThat(told).containsExactly(1, 2);
    room.takeReserved(2, FRAME / 2);
    assertThat(told).containsExactly(1, 2, 3);
  }

  @Test
  void reservationFitsAnEntryLargerThanTheQueue() {
    room.await(1, 10 * FRAME, () -> {});
    room.release(1);

    assertThat(room.takeReserved(1, 10 * FRAME)).isTrue();
  }

  @Test
  void requestLargerThanItsReservationLosesIt() {
    await(1);
    room.release(2 * FRAME);

    assertThat(room.takeReserved(1, FRAME + 1)).isFalse();
    assertEmpty();
  }

  @Test
  void unusedReservationLastsForOneWholePeriod() {
    await(1, 2);
    room.release(FRAME);

    room.expireReservations();
    assertThat(told).containsExactly(1);
    room.expireReservations();

    assertThat(told).containsExactly(1, 2);
    assertThat(room.takeReserved(1, 1)).isFalse();
  }

  @Test
  void dismissedWaitersAreToldAndHaveNoRoom() {
    await(1, 2, 3, 4);
    room.release(2 * FRAME);

    room.dismissWaiters();

    assertThat(told).containsExactly(1, 2, 3, 4);
    assertEmpty();
  }
}
