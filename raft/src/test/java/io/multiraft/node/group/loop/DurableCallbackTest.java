package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.loop.GroupEventLoopTest.Member;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DurableCallbackTest {
  @Test
  void reportsEachReadyOfThoseThatWaitTogether() {
    List<Long> reported = new ArrayList<>();
    Member group =
        new Member() {
          @Override
          public void durable(long sequence) {
            reported.add(sequence);
          }
        };
    GroupEventLoop loop =
        new GroupEventLoop(new EmbeddedChannel().eventLoop(), () -> 0, null, 1_000, null);
    DurableCallback own = new DurableCallback(loop, group);
    Runnable first = own.forReady(1);
    Runnable second = own.forReady(2);
    first.run();
    Runnable third = own.forReady(3);
    second.run();
    third.run();
    assertThat(reported).containsExactly(1L, 2L, 3L);
    assertThat(third).isSameAs(first);
  }
}
