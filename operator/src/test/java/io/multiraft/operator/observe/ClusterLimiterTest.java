package io.multiraft.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ClusterLimiterTest {
  private final Queue<Runnable> pool = new ArrayDeque<>();
  private final ClusterLimiter limiter = new ClusterLimiter(pool::add, 2);
  private final List<String> ran = new ArrayList<>();

  private void execute(String cluster, int tasks) {
    for (int i = 1; i <= tasks; i++) {
      String name = cluster + i;
      limiter.execute(new ClusterKey("ns", cluster), () -> ran.add(name));
    }
  }

  @Test
  void clustersTakeTurns() {
    execute("a", 5);
    execute("b", 3);
    assertThat(pool).hasSize(4);
    while (!pool.isEmpty()) {
      pool.remove().run();
    }
    assertThat(ran).containsExactly("a1", "a2", "b1", "b2", "a3", "a4", "b3", "a5");
  }

  @Test
  void aRecreatedClusterDoesNotWaitForTheDeletedOne() {
    execute("a", 2);
    limiter.forget(new ClusterKey("ns", "a"));
    execute("a", 3);
    assertThat(pool).hasSize(4);
  }
}
