package io.multiraft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.replica.RefusedProposals.Cause;
import io.multiraft.node.group.replica.ReplicaInspector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A group with many large writes shares its nodes with a quiet one. Times are simulated. */
@ExtendWith(SilentLog.class)
class BusyNeighbourTest {
  private static final int TIMEOUT_MILLIS = 7_000;
  private static final int COMMAND_BYTES = 64 << 10;
  private static final int OUTSTANDING = 64;

  /** All outstanding writes take 210 ms on such a link. */
  private static final long BYTES_PER_SECOND = 20_000_000;

  private final ThreeNodes nodes = new ThreeNodes(false, 64 << 20, TIMEOUT_MILLIS, 64 << 20);
  private final List<Long> acknowledged = new ArrayList<>();
  private final List<Reason> failures = new ArrayList<>();
  private final RaftServer busy;
  private final RaftServer quiet;
  private long lastValue;

  BusyNeighbourTest() throws IOException {
    nodes.leadGroupsOnFirstNode(3);
    busy = nodes.member(1);
    quiet = nodes.nodes.get(1).groups().byId(2).orElseThrow();
    writeQuietly();
  }

  private void pass(long millis) {
    long until = nodes.world.nowNanos() + millis * World.MILLI;
    while (nodes.world.step(until)) {
      continue;
    }
  }

  /** Returns how many milliseconds it took. */
  private long writeQuietly() {
    long start = nodes.world.nowNanos();
    CompletableFuture<byte[]> write = quiet.append(new Command(0, --lastValue).encode());
    while (!write.isDone()) {
      nodes.world.step(Long.MAX_VALUE);
    }
    assertThat(write).isCompleted();
    return (nodes.world.nowNanos() - start) / World.MILLI;
  }

  private CompletableFuture<byte[]> writeLarge() {
    long value = --lastValue;
    return busy.append(new Command(0, value).encode(COMMAND_BYTES))
        .whenComplete(
            (result, failure) -> {
              if (failure == null) {
                acknowledged.add(value);
              } else {
                failures.add(((RaftException) failure).reason());
              }
            });
  }

  private void writeAtOnce() {
    for (int i = 0; i < OUTSTANDING; i++) {
      writeLarge();
    }
  }

  private void keepBusy() {
    for (int i = 0; i < OUTSTANDING; i++) {
      writeOneAfterTheOther();
    }
  }

  private void writeOneAfterTheOther() {
    writeLarge().thenRun(this::writeOneAfterTheOther);
  }

  /** Returns how many writes of the busy group are acknowledged meanwhile. */
  private int writesIn(long millis) {
    int before = acknowledged.size();
    pass(millis);
    return acknowledged.size() - before;
  }

  private long uncommitted() {
    return ReplicaInspector.log(busy).lastIndex() - ReplicaInspector.core(busy).commitIndex();
  }

  private List<Long> applied() {
    return ((Registers) busy.stateMachine()).applied().stream().filter(value -> value < 0).toList();
  }

  @Test
  void quietGroupDoesNotWaitForAllWritesOfTheBusyOne() {
    nodes.network.limitBandwidth(BYTES_PER_SECOND);
    keepBusy();

    for (int i = 0; i < 10; i++) {
      pass(50);
      assertThat(writeQuietly()).isLessThan(80);
    }
    assertThat(writesIn(500)).as("of 152 that the link can take").isGreaterThan(140);
    assertThat(failures).isEmpty();
  }

  @Test
  void busyGroupFillsALinkThatIsLongAndNarrow() {
    nodes.network.limitBandwidth(BYTES_PER_SECOND);
    nodes.network.weather(0, 20 * World.MILLI);
    keepBusy();
    pass(500);

    assertThat(writesIn(1_000)).as("of 305 that the link can take").isGreaterThan(280);
  }

  @Test
  void windowGrowsOnALongLink() {
    nodes.network.weather(0, 20 * World.MILLI);
    keepBusy();
    pass(300);

    // The smallest window would allow 160: eight in each of at most 20 round trips.
    assertThat(writesIn(400)).isGreaterThan(320);
  }

  @Test
  void windowAdaptsToALinkThatHasBecomeLonger() {
    writeAtOnce();
    pass(100);
    nodes.network.weather(0, 60 * World.MILLI);
    keepBusy();
    pass(8_000);
    int before = writesIn(1_000);

    pass(2_000);

    assertThat(writesIn(1_000)).isGreaterThan(3 * before);
  }

  @Test
  void groupIsNotHeldBackOnceTheOtherHasBeenIdleForAMinute() {
    nodes.network.limitBandwidth(BYTES_PER_SECOND);
    pass(50_000);
    writeAtOnce();
    pass(2);
    assertThat(uncommitted()).isEqualTo(8);

    pass(20_000);
    writeAtOnce();
    pass(2);

    assertThat(uncommitted()).isEqualTo(OUTSTANDING);
  }

  @Test
  void commitMakesRoomBeforeItIsApplied() {
    nodes.nodes.get(1).workers().slowDownApplying(500 * World.MILLI);
    ((Registers) busy.stateMachine()).slowDown(() -> {});
    long before = ReplicaInspector.core(busy).commitIndex();

    writeAtOnce();
    pass(10); // less than the interval at which held-back writes are looked at anyway

    assertThat(acknowledged).isEmpty();
    assertThat(ReplicaInspector.core(busy).commitIndex()).isEqualTo(before + OUTSTANDING);
  }

  @Test
  void writesThatAreHeldBackGoToTheNextLeader() {
    nodes.network.limitBandwidth(BYTES_PER_SECOND);
    writeAtOnce();
    pass(2);

    busy.transferLeadership(OptionalInt.of(2));
    pass(2_000);

    assertThat(nodes.leader()).isSameAs(nodes.member(2));
    assertThat(acknowledged).hasSize(OUTSTANDING);
    assertThat(applied()).isEqualTo(acknowledged);
  }

  @Test
  void writesThatTheLinkCannotTakeInTimeAreRefusedAndNeverApplied() {
    nodes.network.limitBandwidth(BYTES_PER_SECOND / 4);
    for (int i = 0; i < 8; i++) {
      writeAtOnce();
    }
    pass(TIMEOUT_MILLIS);

    assertThat(failures).containsOnly(Reason.OVERLOADED);
    assertThat(ReplicaInspector.refused(busy).of(Cause.LOG_OVERLOADED))
        .isEqualTo(failures.size())
        .isEqualTo(8 * OUTSTANDING - acknowledged.size());
    assertThat(applied()).isEqualTo(acknowledged).isSortedAccordingTo(Comparator.reverseOrder());
  }

  @Test
  void busyGroupsShareOneLimitForWhatTheyHoldBack() {
    nodes.network.limitBandwidth(BYTES_PER_SECOND);
    RaftServer alsoBusy = nodes.nodes.get(1).groups().byId(3).orElseThrow();
    for (int i = 0; i < 600; i++) {
      writeLarge();
      alsoBusy.append(new Command(0, --lastValue).encode(COMMAND_BYTES));
    }
    pass(2);

    assertThat(writeLarge()).isCompletedExceptionally();
    assertThat(failures).containsExactly(Reason.OVERLOADED);
    writeQuietly();

    nodes.nodes.get(1).groups().remove(3, "uid-3", OptionalInt.empty());
    pass(20);
    assertThat(writeLarge()).isNotDone();
  }

  @Test
  void urgentCommandOvertakesThoseThatAreHeldBack() {
    nodes.network.limitBandwidth(BYTES_PER_SECOND);
    writeAtOnce();
    pass(2);

    CompletableFuture<byte[]> urgent =
        busy.append(new Command(Registers.URGENT_KEY, 1_000_000).encode());
    pass(80);

    assertThat(urgent).isCompleted();
  }
}
