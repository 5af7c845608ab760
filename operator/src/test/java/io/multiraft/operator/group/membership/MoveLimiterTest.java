package io.multiraft.operator.group.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.observe.ClusterKey;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MoveLimiterTest {
  private static final ClusterKey DEMO = new ClusterKey("ns", "demo");
  private final AtomicLong now = new AtomicLong(5);
  private final List<String> woken = new ArrayList<>();
  private final MoveLimiter moves = new MoveLimiter(group -> woken.add(group.name()), now::get);

  private void fill() {
    IntStream.range(0, MoveLimiter.MAX_AT_ONCE)
        .forEach(i -> assertThat(moves.tryBegin(DEMO, "u" + i)).isTrue());
  }

  @Test
  void limitsConcurrentMovesOfACluster() {
    fill();
    assertThat(moves.tryBegin(DEMO, "next")).isFalse();
    assertThat(moves.tryBegin(new ClusterKey("ns", "other"), "elsewhere")).isTrue();
    assertThat(moves.tryBegin(DEMO, "u3")).as("goes on").isTrue();
    moves.end("u3");
    assertThat(moves.tryBegin(DEMO, "next")).isTrue();
    assertThat(moves.tryBegin(DEMO, "u3")).isFalse();
  }

  @Test
  void limitsGroupsThatTookAnotherStepFirst() {
    int groups = 3 * MoveLimiter.MAX_AT_ONCE;
    IntStream.range(0, groups).forEach(i -> moves.recordProgress(DEMO, "u" + i, "removes"));
    assertThat(IntStream.range(0, groups).filter(i -> moves.tryBegin(DEMO, "u" + i)).count())
        .isEqualTo(MoveLimiter.MAX_AT_ONCE);
  }

  @Test
  void aGroupKeepsItsPlaceForItsNextMember() {
    fill();
    moves.recordProgress(DEMO, "u3", "removes");
    assertThat(moves.tryBegin(DEMO, "next")).isFalse();
    assertThat(moves.tryBegin(DEMO, "u3")).isTrue();
  }

  @Test
  void countsMovesOfAFormerOperator() {
    IntStream.range(0, MoveLimiter.MAX_AT_ONCE)
        .forEach(i -> moves.recordProgress(DEMO, "u" + i, "catches up"));
    assertThat(moves.tryBegin(DEMO, "next")).isFalse();
  }

  @Test
  void stuckMovesStopCounting() {
    fill();
    now.addAndGet(MoveLimiter.COUNTS_FOR.toNanos() - 1);
    moves.recordProgress(DEMO, "u0", "catches up");
    assertThat(moves.tryBegin(DEMO, "next")).isFalse();
    now.addAndGet(1);
    moves.recordProgress(DEMO, "u1", "begins");
    IntStream.range(0, MoveLimiter.MAX_AT_ONCE - 1)
        .forEach(i -> assertThat(moves.tryBegin(DEMO, "next" + i)).isTrue());
    assertThat(moves.tryBegin(DEMO, "last")).as("u0 made progress").isFalse();
  }

  private void enqueue(int groups) {
    IntStream.range(0, groups).forEach(i -> moves.enqueue(DEMO, new GroupName("ns", "w" + i)));
  }

  @Test
  void freedSlotWakesTheFirstWaitingGroup() {
    fill();
    enqueue(4);
    moves.cancel(DEMO, new GroupName("ns", "w0"));
    moves.end("had-no-slot");
    moves.wakeWaiting();
    assertThat(woken).isEmpty();
    moves.end("u3");
    assertThat(woken).containsExactly("w1");
    moves.wakeWaiting();
    assertThat(woken).as("w1 did not take it").containsExactly("w1", "w2");
  }

  @Test
  void slotsOfStuckMovesGoToWaitingGroups() {
    fill();
    enqueue(100);
    now.addAndGet(MoveLimiter.COUNTS_FOR.toNanos());
    moves.wakeWaiting();
    assertThat(woken).hasSize(MoveLimiter.MAX_AT_ONCE);
  }
}
