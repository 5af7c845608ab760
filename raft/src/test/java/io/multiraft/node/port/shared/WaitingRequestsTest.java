package io.multiraft.node.port.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class WaitingRequestsTest {
  private static final int MAX_BYTES = 1_000;

  private static final int SMALL_BYTES = 10 << 10;
  private static final int LARGE_BYTES = 25 << 10;

  private final WaitingRequests waiting = new WaitingRequests(MAX_BYTES);

  private static Outbound request(int bytes) {
    return request(MessageType.APPEND_ENTRIES_REQUEST, entry(bytes));
  }

  private static Outbound request(MessageType type, LogEntry... entries) {
    return request(0, type, entries);
  }

  private static Outbound request(int groupId, MessageType type, LogEntry... entries) {
    return new Outbound(
        Optional.empty(),
        groupId,
        RequestFrame.legacy(type, 1, 2, 1, 0, 0, 0, List.of(entries)),
        null);
  }

  private static Outbound append(int groupId, int bytes) {
    return new Outbound(Optional.empty(), groupId, new UnsentAppend(bytes), null);
  }

  private static LogEntry entry(int bytes) {
    return LogEntry.of(1, EntryType.APP_LOG, new byte[bytes]);
  }

  /** Refused again and again it would keep its group from everything behind it. */
  @Test
  void acceptsOneOversizedAppendAtATime() {
    WaitingRequests partlyFull = new WaitingRequests(4 * LARGE_BYTES);
    assertThat(partlyFull.offer(append(1, LARGE_BYTES))).isTrue();

    assertThat(partlyFull.offer(append(2, 10 * LARGE_BYTES))).isTrue();
    partlyFull.poll();
    assertThat(partlyFull.offer(append(3, LARGE_BYTES))).isFalse();
    partlyFull.poll();
    assertThat(partlyFull.offer(append(3, LARGE_BYTES))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void largeAppendsLeaveRoomForSmallOnesAndOtherRequests(boolean small) {
    assertThat(waiting.offer(append(1, LARGE_BYTES))).isTrue();

    assertThat(waiting.offer(append(2, LARGE_BYTES))).isFalse();
    assertThat(waiting.offer(small ? append(3, SMALL_BYTES) : request(LARGE_BYTES))).isTrue();
  }

  /** They get their half, and the headroom until 10/16 of it are left. */
  @Test
  void smallAppendsLeaveRoomForSmallerOnes() {
    WaitingRequests queue = new WaitingRequests(2 * 100 * SMALL_BYTES);

    assertThat(IntStream.range(0, 200).filter(id -> queue.offer(append(id, SMALL_BYTES))))
        .hasSize(100 + 38);
    assertThat(queue.offer(append(200, SMALL_BYTES / 2))).isTrue();
  }

  @Test
  void onlyTheAppendThatWaitedGetsItsRoom() {
    waiting.offer(append(1, LARGE_BYTES));
    waiting.appendRoom().await(0, LARGE_BYTES, () -> {});
    waiting.poll();
    waiting.offer(request(LARGE_BYTES));

    assertThat(waiting.offer(request(LARGE_BYTES))).as("no append, of the same group").isFalse();
    assertThat(waiting.offer(append(1, LARGE_BYTES))).isFalse();
    assertThat(waiting.offer(append(0, LARGE_BYTES))).isTrue();
  }

  /** Leaders send nothing to a follower that is gone, so its room would stay reserved. */
  @Test
  void failureOfTheConnectionEndsAllWaits() {
    List<Integer> told = new ArrayList<>();
    waiting.appendRoom().await(1, LARGE_BYTES, () -> told.add(1));
    waiting.appendRoom().await(2, LARGE_BYTES, () -> told.add(2));

    waiting.fail();

    assertThat(told).containsExactly(1, 2);
    assertThat(waiting.offer(append(3, LARGE_BYTES))).isTrue();
  }

  @Test
  void entriesLeaveRoomForHeartbeatsAndCommands() {
    waiting.offer(request(MAX_BYTES));

    assertThat(waiting.offer(request(MessageType.APPEND_ENTRIES_REQUEST))).isTrue();
    assertThat(waiting.offer(request(MessageType.CLIENT_REQUEST, entry(1)))).isTrue();
  }

  @Test
  void commandsAndEntriesTakeTurnsByTheirBytes() {
    int twiceAsLarge = (int) request(0).bytes();
    for (int i = 0; i < 4; i++) {
      waiting.offer(request(MessageType.CLIENT_REQUEST, entry(twiceAsLarge)));
    }
    for (int i = 0; i < 4; i++) {
      waiting.offer(request(0));
    }

    StringBuilder order = new StringBuilder();
    while (!waiting.isEmpty()) {
      order.append(waiting.poll().request().isCommand() ? 'c' : 'e');
    }

    assertThat(order).hasToString("eceececc");
  }

  @ParameterizedTest
  @EnumSource(names = {"APPEND_ENTRIES_REQUEST", "CLIENT_REQUEST"})
  void groupsTakeTurnsOnlyOnASaturatedConnection(MessageType type) {
    List<Outbound> sent = offer(type, 1, 1, 1, 2, 2);
    waiting.saturated();
    assertThat(waiting.poll()).isSameAs(sent.get(0));
    Outbound late = offer(type, 3).get(0);

    assertThat(pollAll()).containsExactly(sent.get(3), sent.get(1), late, sent.get(4), sent.get(2));
    assertThat(offer(type, 1, 1, 2)).isEqualTo(pollAll());
  }

  @Test
  void groupThatHadItsLastTurnGetsAnother() {
    List<Outbound> sent = offer(MessageType.CLIENT_REQUEST, 1, 2, 2);
    waiting.saturated();
    waiting.poll();
    Outbound again = offer(MessageType.CLIENT_REQUEST, 1).get(0);

    assertThat(pollAll()).containsExactly(sent.get(1), again, sent.get(2));
  }

  @ParameterizedTest
  @ValueSource(ints = {500, 2_000, 8_000, 32_000})
  void requestOvertakesThoseOfOtherGroupsThatAreFourTimesAsLarge(int bytes) {
    List<Outbound> large = commands(4 * bytes, 1, 2, 3);
    waiting.saturated();
    waiting.poll();
    Outbound small = commands(bytes, 4).get(0);

    assertThat(pollAll()).containsExactly(small, large.get(1), large.get(2));
  }

  @Test
  void smallRequestsDoNotStarveLargeOnes() {
    commands(SMALL_BYTES, 1, 2, 3, 4, 5, 6, 7, 8);
    commands(LARGE_BYTES, 21, 22, 23);
    waiting.saturated();

    assertThat(pollAll())
        .map(Outbound::groupId)
        .containsExactly(1, 21, 2, 3, 22, 4, 5, 23, 6, 7, 8);
  }

  @Test
  void idleSizeClassSavesUpNoShare() {
    commands(LARGE_BYTES, 21, 22, 23, 24, 25);
    waiting.saturated();
    IntStream.range(0, 3).forEach(any -> waiting.poll());
    commands(SMALL_BYTES, 1, 2, 3, 4, 5);

    assertThat(pollAll()).map(Outbound::groupId).containsExactly(1, 2, 3, 24, 4, 5, 25);
  }

  @Test
  void bytesOfAnEarlierSaturationDoNotCount() {
    commands(SMALL_BYTES, 1, 2, 3);
    waiting.saturated();
    pollAll();

    commands(LARGE_BYTES, 21);
    commands(SMALL_BYTES, 1);
    waiting.saturated();

    assertThat(pollAll()).map(Outbound::groupId).containsExactly(1, 21);
  }

  @Test
  void groupKeepsItsOrderAndLinesUpByItsNextRequest() {
    Outbound first = commands(LARGE_BYTES, 1).get(0);
    List<Outbound> others = commands(LARGE_BYTES, 2, 3);
    Outbound second = commands(SMALL_BYTES, 1).get(0);
    Outbound third = commands(LARGE_BYTES, 1).get(0);
    waiting.saturated();

    assertThat(pollAll()).containsExactly(first, second, others.get(0), others.get(1), third);
  }

  private List<Outbound> commands(int bytes, int... groupIds) {
    return offer(MessageType.CLIENT_REQUEST, entry(bytes), groupIds);
  }

  private List<Outbound> offer(MessageType type, int... groupIds) {
    return offer(type, entry(1), groupIds);
  }

  private List<Outbound> offer(MessageType type, LogEntry entry, int... groupIds) {
    List<Outbound> all = IntStream.of(groupIds).mapToObj(id -> request(id, type, entry)).toList();
    all.forEach(request -> assertThat(waiting.offer(request)).isTrue());
    return all;
  }

  private List<Outbound> pollAll() {
    List<Outbound> all = new ArrayList<>();
    while (!waiting.isEmpty()) {
      all.add(waiting.poll());
    }
    return all;
  }
}
