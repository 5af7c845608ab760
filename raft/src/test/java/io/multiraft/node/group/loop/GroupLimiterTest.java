package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Everything here runs on the event loop. */
class GroupLimiterTest {
  private static final int SLOTS = 64;

  private final EventLoop netty = new DefaultEventLoop();
  private final GroupEventLoop loop =
      new GroupEventLoop(netty, System::nanoTime, null, TimeUnit.HOURS.toNanos(1), e -> {});
  private final List<LoopMember> groups =
      IntStream.range(0, SLOTS + 3)
          .<LoopMember>mapToObj(i -> new GroupEventLoopTest.Member())
          .toList();
  private final List<Integer> admitted = new ArrayList<>();

  @AfterEach
  void stop() {
    netty.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private void onLoop(Runnable action) throws Exception {
    netty.submit(action).sync();
    netty.submit(() -> {}).sync(); // after the turn that it causes
  }

  /** Starts an election in all groups; returns how many may run at once. */
  private long begin(GroupLimiter campaigns) {
    return IntStream.range(0, groups.size())
        .filter(i -> campaigns.tryStart(groups.get(i), () -> admitted.add(i)))
        .count();
  }

  @Test
  void excessElectionsWaitForFreeSlot() throws Exception {
    GroupLimiter campaigns = loop.electionLimiter();
    int first = SLOTS;
    onLoop(() -> assertThat(begin(campaigns)).isEqualTo(first));
    onLoop(campaigns::expire);
    assertThat(admitted).isEmpty();
    onLoop(() -> campaigns.finish(groups.get(5)));
    assertThat(admitted).containsExactly(first);
    onLoop(
        () -> {
          assertThat(campaigns.tryStart(groups.get(first), () -> {})).as("has a place").isTrue();
          campaigns.finish(groups.get(first + 1)); // heard of a leader while it waited
          campaigns.finish(groups.get(6));
        });
    assertThat(admitted).containsExactly(first, first + 2);
  }

  /** Groups that cannot elect a leader now must not delay those that can. */
  @Test
  void timedOutElectionsQueueAfterOthers() throws Exception {
    GroupLimiter campaigns = new GroupLimiter(loop, SLOTS, 0);
    int first = SLOTS;
    onLoop(
        () -> {
          for (int i = 0; i < first; i++) {
            assertThat(campaigns.tryStart(groups.get(i), () -> {})).isTrue();
          }
          campaigns.expire();
          for (int i = 0; i < first; i++) {
            assertThat(campaigns.tryStart(groups.get(i), () -> {})).as("there is room").isTrue();
          }
          campaigns.expire();
          for (int i = 1; i < groups.size(); i++) {
            int each = i;
            campaigns.tryStart(groups.get(i), () -> admitted.add(each));
          }
        });
    assertThat(admitted).isEmpty();
    onLoop(() -> assertThat(campaigns.tryStart(groups.get(0), () -> admitted.add(0))).isFalse());
    onLoop(() -> IntStream.rangeClosed(1, 3).forEach(i -> campaigns.finish(groups.get(i))));
    assertThat(admitted).containsExactly(first + 1, first + 2, 0);
  }

  /** Otherwise groups without a quorum would block the elections of all others. */
  @Test
  void timedOutElectionFreesItsSlot() throws Exception {
    GroupLimiter campaigns = new GroupLimiter(loop, SLOTS, 0);
    int first = SLOTS;
    onLoop(() -> assertThat(begin(campaigns)).isEqualTo(first));
    onLoop(campaigns::expire);
    assertThat(admitted).containsExactly(first, first + 1, first + 2);
  }
}
