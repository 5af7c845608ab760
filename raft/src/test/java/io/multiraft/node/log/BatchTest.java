package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.log.record.LifecycleRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchTest {
  @Test
  void isUsedAgainOnlyWhenCompleteAndThenEmpty() {
    List<String> durable = new ArrayList<>();
    Batch first = new Batch(Runnable::run).add(removal(1)).add(removal(2));
    first.onDurable(() -> durable.add("first")).encode();
    Batch second = first.next();
    assertThat(second.next()).isNotSameAs(first);

    first.complete(0);
    Batch again = second.next();
    assertThat(again).isSameAs(first);
    assertThat(again.isEmpty()).isTrue();
    again.add(removal(3)).onDurable(() -> durable.add("again"));
    assertThat(again.encode()).isEqualTo(new Batch(Runnable::run).add(removal(3)).encode());
    again.complete(0);
    assertThat(durable).containsExactly("first", "again");
  }

  private static LifecycleRecord removal(int groupId) {
    return new LifecycleRecord.GroupRemoved(groupId, "uid");
  }
}
