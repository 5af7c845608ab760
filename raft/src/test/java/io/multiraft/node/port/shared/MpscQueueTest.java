package io.multiraft.node.port.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MpscQueueTest {
  private static final class Element extends MpscQueue.Node<Element> {}

  private final MpscQueue<Element> queue = new MpscQueue<>();

  @Test
  void elementThatIsAddedAgainWaitsForTheOthers() {
    Element a = new Element();
    Element b = new Element();
    Element c = new Element();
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
    List<Element> left = Stream.generate(Element::new).limit(50_000).toList();
    List<Element> right = Stream.generate(Element::new).limit(50_000).toList();
    CompletableFuture<Void> adding = CompletableFuture.allOf(add(left), add(right));

    List<Element> polled = new ArrayList<>();
    while (!adding.isDone() || !queue.isEmpty()) {
      Element next = queue.poll();
      if (next != null) {
        polled.add(next);
      }
    }

    assertThat(polled).hasSize(left.size() + right.size());
    assertThat(polled.stream().filter(new HashSet<>(left)::contains).toList()).isEqualTo(left);
    assertThat(polled.stream().filter(new HashSet<>(right)::contains).toList()).isEqualTo(right);
  }

  private CompletableFuture<Void> add(List<Element> elements) {
    return CompletableFuture.runAsync(
        () -> elements.forEach(queue::add), task -> new Thread(task).start());
  }
}
