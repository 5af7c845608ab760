package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.log.FakeMemberLog;
import io.multiraft.node.log.MemberLog;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PrefetcherTest {
  private final Prefetcher prefetcher = new Prefetcher();
  private final RunQueue queue = new RunQueue();
  private final List<Inbox> groups = IntStream.range(0, 200).mapToObj(i -> group()).toList();
  private final List<Inbox> loaded = new ArrayList<>();
  private final List<Runnable> callbacks = new ArrayList<>();

  private Inbox group() {
    return new GroupEventLoopTest.Member() {
      @Override
      public MemberLog log() {
        return FakeMemberLog.of(
            (proxy, prefetchTail, arguments) -> {
              loaded.add(inbox);
              return 0L;
            });
      }
    }.inbox();
  }

  @BeforeEach
  void keepAllGroupsBusy() {
    for (int i = 0; i < 70; i++) {
      turn(groups);
    }
  }

  /** Each group writes. What was recorded before is dropped. */
  private void turn(List<Inbox> busy) {
    loaded.clear();
    callbacks.clear();
    busy.forEach(queue::add);
    for (Inbox inbox = queue.poll(); inbox != null; inbox = queue.poll()) {
      prefetcher.beforeSlice(inbox, queue);
      prefetcher.afterSync(inbox).ifPresent(callbacks::add);
    }
    prefetcher.batchSubmitted();
  }

  @Test
  void loadsEachGroupOnceForItsSliceAndOnceAfterTheSync() {
    assertThat(loaded).isEqualTo(groups);
    loaded.clear();
    callbacks.forEach(Runnable::run);
    assertThat(loaded).isEqualTo(groups);
  }

  @Test
  void loadsQueuedGroupsWithTheFirst() {
    loaded.clear();
    groups.forEach(queue::add);
    prefetcher.beforeSlice(queue.poll(), queue);
    assertThat(loaded).isEqualTo(groups.subList(0, PrefetchBatch.MAX_GROUPS));
  }

  @Test
  void findsWorkingSetAgainLessAndLessOften() {
    Inbox inbox = group();
    assertThat(slicesThatFindWorkingSet(inbox, 150_000))
        .containsExactly(64, 1_088, 17_472, 83_008, 148_544);

    inbox.forgetWorkingSet();
    assertThat(slicesThatFindWorkingSet(inbox, 1_100)).containsExactly(64, 1_088);
  }

  /** Between two of them, a thousand other groups are served. */
  private static List<Integer> slicesThatFindWorkingSet(Inbox inbox, int slices) {
    List<Integer> found = new ArrayList<>();
    inbox.touch(0);
    for (int slice = 1; slice <= slices; slice++) {
      WorkingSet before = inbox.workingSet();
      inbox.touch(1_000 * slice);
      if (inbox.workingSet() != before) {
        found.add(slice);
      }
    }
    return found;
  }

  @Test
  void loadsNothingOnceFewGroupsAreBusy() {
    turn(groups.subList(0, 10));
    turn(groups.subList(0, 10));
    assertThat(loaded).isEmpty();
    assertThat(callbacks).isEmpty();
  }
}
