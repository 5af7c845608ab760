package io.multiraft.node.group.snapshot;

import static io.multiraft.node.group.snapshot.SendWindow.PIECE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SendWindowTest {
  private long storedOffset;

  /** Returns the pieces of each round trip. */
  private List<Integer> roundTrips(SendWindow window, int count, long delayMillis) {
    List<Integer> sent = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      sent.add(window.take() / PIECE_BYTES);
      while (storedOffset < window.nextOffset()) {
        storedOffset += PIECE_BYTES;
        window.stored(storedOffset, TimeUnit.MILLISECONDS.toNanos(delayMillis));
      }
    }
    return sent;
  }

  @Test
  void followsTheSpeedOfTheLink() {
    SendWindow window = new SendWindow(0, 1L << 40, 8);
    assertThat(roundTrips(window, 5, 300)).containsExactly(1, 2, 4, 8, 8);
    assertThat(roundTrips(window, 3, 2_000)).containsExactly(8, 1, 1);
    assertThat(roundTrips(window, 3, 300)).containsExactly(1, 2, 4);
  }

  @Test
  void olderNodesGetOnePieceAtATime() {
    assertThat(roundTrips(new SendWindow(0, 1L << 40, 1), 3, 1)).containsOnly(1);
  }

  @Test
  void endsWithTheFile() {
    SendWindow window = new SendWindow(1L << 40, (1L << 40) + 5, 8);
    assertThat(window.take()).isEqualTo(5);
    assertThat(window.take()).isZero();
  }
}
