package io.multiraft.node.group.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.core.Prefetched;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkingSetTest {
  private static final class Part {
    @Prefetched Object marked;
    Object other;
  }

  private final Part group = new Part();
  private final Part part = new Part();

  @Test
  void followsOnlyMarkedFields() {
    group.marked = part;
    group.other = new Part();
    assertThat(WorkingSet.of(group)).containsExactly(group, part).doesNotContain(group.other);
  }

  @Test
  void endsAtACycle() {
    group.marked = part;
    part.marked = group;
    assertThat(WorkingSet.of(group)).containsExactly(group, part);
  }

  /** Lists of commands are marked, and a command must not be kept. */
  @Test
  void takesOnlyElementsWithMarkedFields() {
    group.marked = List.of("a command", part);
    assertThat(WorkingSet.of(group)).containsExactly(group, group.marked, part);
  }
}
