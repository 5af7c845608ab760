package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.group.loop.GroupEventLoopTest.Member;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunQueueTest {
  private final RunQueue queue = new RunQueue();

  @Test
  void groupThatIsAddedAgainWaitsForTheOthers() {
    Member a = new Member();
    Member b = new Member();
    Member c = new Member();
    queue.add(a);
    queue.add(b);
    assertThat(queue.poll()).isSameAs(a);
    assertThat(queue.isEmpty()).isFalse();

    queue.add(c);
    queue.add(a);

    assertThat(Stream.generate(queue::poll).limit(4)).containsExactly(b, c, a, null);
    assertThat(queue.isEmpty()).isTrue();
  }

  @Test
  void keepsTheOrderOfEachThread() {
    List<Member> left = Stream.generate(Member::new).limit(50_000).toList();
    List<Member> right = Stream.generate(Member::new).limit(50_000).toList();
    CompletableFuture<Void> adding = CompletableFuture.allOf(add(left), add(right));

    List<LoopMember> polled = new ArrayList<>();
    while (!adding.isDone() || !queue.isEmpty()) {
      LoopMember next = queue.poll();
      if (next != null) {
        polled.add(next);
      }
    }

    assertThat(polled).hasSize(left.size() + right.size());
    assertThat(polled.stream().filter(new HashSet<>(left)::contains).toList()).isEqualTo(left);
    assertThat(polled.stream().filter(new HashSet<>(right)::contains).toList()).isEqualTo(right);
  }

  private CompletableFuture<Void> add(List<Member> groups) {
    return CompletableFuture.runAsync(
        () -> groups.forEach(queue::add), task -> new Thread(task).start());
  }
}
