package io.multiraft.node.etcd.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class UnreadResponsesTest {
  private static final int HALF = UnreadResponses.MAX_READ_BYTES / 2;

  private final ReadBudget node = new ReadBudget((long) ReadBudget.MIN_RESPONSES * HALF);
  private Executor executor = Runnable::run;
  private final UnreadResponses unread = new UnreadResponses(task -> executor.execute(task), node);
  private final List<String> sent = new ArrayList<>();

  private UnreadResponses.Call read(String name, int answerBytes) {
    UnreadResponses.Call call = unread.new Call();
    read(call, name, answerBytes);
    return call;
  }

  private void read(UnreadResponses.Call call, String name, int answerBytes) {
    if (call.reserveRead(answerBytes, () -> read(call, name, answerBytes))) {
      sent.add(name);
    }
  }

  @Test
  void repeatsDelayedReadsInOrder() {
    UnreadResponses.Call first = read("first", HALF);
    UnreadResponses.Call second = read("second", 10 * HALF);
    read("third", HALF);
    read("fourth", HALF);
    read("fifth", HALF);
    first.release();
    assertThat(sent).containsExactly("first", "second");
    second.release();
    assertThat(sent).containsExactly("first", "second", "third", "fourth");
  }

  @Test
  void endsOfOtherCallsDoNotRepeatReadsInVain() {
    Queue<Runnable> tasks = new ArrayDeque<>();
    executor = tasks::add;
    UnreadResponses.Call first = read("first", 2 * HALF);
    read("second", 2 * HALF);
    read("third", 2 * HALF);

    first.release();
    read("small", 1).release();
    tasks.remove().run();

    assertThat(sent).containsExactly("first", "small", "second");
    assertThat(tasks).isEmpty();
  }

  @Test
  void smallResponseDoesNotWaitForLargeOnes() {
    read("large", 2 * HALF);
    read("small", UnreadResponses.MAX_SMALL_RESPONSE_BYTES);
    assertThat(sent).containsExactly("large", "small");
    assertThat(unread.new Call().reserveWrite(2 * HALF))
        .as("writes have room of their own")
        .isTrue();
  }

  @Test
  void cancelledCallReleasesRoom() {
    UnreadResponses.Call large = read("large", 2 * HALF);
    UnreadResponses.Call givenUp = read("given up", HALF);
    givenUp.release();
    large.release();
    read(givenUp, "made while it was given up", 2 * HALF);
    read("next", HALF);
    assertThat(sent).containsExactly("large", "next");
  }

  @Test
  void writeResponseDoesNotWait() {
    UnreadResponses.Call write = unread.new Call();
    assertThat(write.reserveWrite(UnreadResponses.MAX_WRITE_BYTES)).isTrue();
    assertThat(unread.new Call().reserveWrite(HALF)).isFalse();
    assertThat(unread.new Call().reserveWrite(UnreadResponses.MAX_SMALL_RESPONSE_BYTES)).isTrue();
    write.release();
    assertThat(unread.new Call().reserveWrite(HALF)).isTrue();
  }

  @Test
  void limitsSmallResponses() {
    int fit = UnreadResponses.MAX_SMALL_TOTAL_BYTES / UnreadResponses.MAX_SMALL_RESPONSE_BYTES;
    UnreadResponses.Call first = read("first", UnreadResponses.MAX_SMALL_RESPONSE_BYTES);
    for (int i = 1; i < fit; i++) {
      read("more", UnreadResponses.MAX_SMALL_RESPONSE_BYTES);
    }
    read("one too many", 1);
    assertThat(sent).hasSize(fit).doesNotContain("one too many");
    assertThat(unread.new Call().reserveWrite(1)).isFalse();
    first.release();
    assertThat(sent).endsWith("one too many");
  }

  @Test
  void largeReadsOfAllConnectionsWaitInOrder() {
    List<UnreadResponses.Call> others = fillNode();
    read("cancelled", HALF).release();
    UnreadResponses.Call first = read("first", HALF);
    read("second", HALF);
    read("small", UnreadResponses.MAX_SMALL_RESPONSE_BYTES);
    assertThat(sent).containsExactly("small");

    others.get(0).release();
    assertThat(sent).containsExactly("small", "first");
    first.release();
    assertThat(sent).containsExactly("small", "first", "second");
  }

  @Test
  void clientsThatDoNotReadHoldUpOthersForALimitedTime() {
    List<UnreadResponses.Call> stalled = fillNode();
    UnreadResponses.Call waiting = read("waiting", HALF);
    for (int i = 0; i < ReadBudget.MAX_TICKS; i++) {
      assertThat(sent).isEmpty();
      node.tick();
    }
    assertThat(sent).containsExactly("waiting");

    waiting.release();
    fillNode();
    read("next", HALF);
    stalled.forEach(UnreadResponses.Call::release);
    assertThat(sent).as("their room is not freed twice").containsExactly("waiting");
  }

  @Test
  void responseThatHasGrownMuchReservesAgain() {
    List<UnreadResponses.Call> others = fillNode();
    UnreadResponses.Call call = unread.new Call();
    call.reserveRead(HALF - 1, () -> read(call, "grown", 2 * HALF));
    others.forEach(UnreadResponses.Call::release);

    read("next", HALF);
    assertThat(sent).containsExactly("grown");
    call.release();
    assertThat(sent).containsExactly("grown", "next");
  }

  @Test
  void singleKeysAndLongListsDoNotWaitForEachOther() {
    List<UnreadResponses.Call> lists = fillNode();
    read("list", HALF);
    for (int i = 0; i < 20; i++) {
      read(onOtherConnection(), "key", ReadBudget.MAX_ONE_KEY_BYTES);
    }

    assertThat(sent).containsOnly("key").hasSize(8);
    lists.get(0).release();
    assertThat(sent).endsWith("list");
    for (int i = 0; i <= ReadBudget.MAX_TICKS; i++) {
      node.tick();
    }
    assertThat(sent).as("unread keys count for a limited time, too").hasSize(17);
  }

  private UnreadResponses.Call onOtherConnection() {
    return new UnreadResponses(Runnable::run, node).new Call();
  }

  /** With responses on other connections, each larger than the whole budget. */
  private List<UnreadResponses.Call> fillNode() {
    List<UnreadResponses.Call> calls = new ArrayList<>();
    for (int i = 0; i < ReadBudget.MIN_RESPONSES; i++) {
      calls.add(onOtherConnection());
      assertThat(calls.get(i).reserveRead(100 * HALF, () -> {})).isTrue();
    }
    return calls;
  }
}
