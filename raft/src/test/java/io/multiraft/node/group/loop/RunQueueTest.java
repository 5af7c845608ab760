package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunQueueTest {
  /** Otherwise groups that are busy on the loop could starve those with work from other threads. */
  @Test
  void keepsOrderWhicheverThreadAdds() {
    List<Inbox> groups = Stream.generate(() -> new Inbox(null)).limit(4).toList();
    RunQueue queue = new RunQueue();
    queue.addFromAnyThread(groups.get(0));
    assertThat(queue.peek()).isSameAs(groups.get(0));
    queue.addFromAnyThread(groups.get(1));
    queue.add(groups.get(2));
    queue.addFromAnyThread(groups.get(3));
    for (Inbox group : groups) {
      assertThat(queue.poll()).isSameAs(group);
    }
    assertThat(queue.poll()).isNull();
  }
}
