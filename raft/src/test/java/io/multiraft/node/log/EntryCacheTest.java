package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cached entries are limited for each group and for all groups together. */
class EntryCacheTest {
  private static final int NODE_BYTES = 1 << 20;

  private final CacheBudget budget = new CacheBudget(NODE_BYTES);

  @Test
  void evictsEntriesOfIdleGroups() {
    List<EntryCache> caches = IntStream.range(0, 50).mapToObj(i -> cache()).toList();
    for (EntryCache cache : caches) {
      for (int index = 1; index <= 5; index++) {
        cache.append(index, NodeLogTest.entries(1, index, 1, 100_000).get(0));
      }
      cache.markDurable(5);
    }
    assertThat(budget.bytes()).isBetween(NODE_BYTES / 4L, (long) NODE_BYTES);
    assertThat(caches.get(49).get(5)).as("the newest").isNotNull();
    assertThat(caches.get(0).get(5)).as("the oldest").isNull();
  }

  /** A leader may apply an entry that only its followers have on disk. */
  @Test
  void keepsAppliedEntriesUntilTheyAreDurable() {
    EntryCache cache = cache();
    for (int index = 1; index <= 3; index++) {
      cache.append(index, NodeLogTest.entries(1, index, 1, 100).get(0));
    }
    cache.markDurable(1);
    cache.evictApplied(2, 3);
    assertThat(cache.get(1)).isNull();
    assertThat(cache.get(2)).isNotNull();
    cache.markDurable(3);
    cache.evictApplied(2, 3);
    assertThat(cache.get(2)).isNull();
    assertThat(cache.get(3)).isNotNull();
    cache.evictApplied(3, 3);
    assertThat(budget.bytes()).isZero();
  }

  @Test
  void keepsMoreForTheStateMachineThanForAFollower() {
    EntryCache cache = cache();
    for (int index = 1; index <= 10; index++) {
      cache.append(index, NodeLogTest.entries(1, index, 1, 100_000).get(0));
    }
    cache.markDurable(10);

    cache.evictApplied(2, 0);
    assertThat(cache.get(2)).isNull();
    assertThat(cache.get(3)).isNotNull();

    cache.evictApplied(10, 0);
    assertThat(cache.get(9)).isNull();
    assertThat(cache.get(10)).isNotNull();
  }

  private EntryCache cache() {
    EntryCache cache = new EntryCache(NODE_BYTES, budget);
    budget.register(cache);
    return cache;
  }
}
