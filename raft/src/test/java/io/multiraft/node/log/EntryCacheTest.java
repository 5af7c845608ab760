package io.multiraft.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.raft.LogEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
      cache.append(1, NodeLogTest.entries(1, 1, 5, 100_000));
      cache.markDurable(5);
    }
    assertThat(budget.bytes()).isBetween(NODE_BYTES / 4L, (long) NODE_BYTES);
    assertThat(has(caches.get(49), 5)).as("the newest").isTrue();
    assertThat(has(caches.get(0), 5)).as("the oldest").isFalse();
  }

  /** A leader may apply an entry that only its followers have on disk. */
  @Test
  void keepsAppliedEntriesUntilTheyAreDurable() {
    EntryCache cache = cache();
    cache.append(1, NodeLogTest.entries(1, 1, 3, 100));
    cache.markDurable(1);
    cache.evictApplied(2, 3);
    assertThat(has(cache, 1)).isFalse();
    assertThat(has(cache, 2)).isTrue();
    cache.markDurable(3);
    cache.evictApplied(2, 3);
    assertThat(has(cache, 2)).isFalse();
    assertThat(has(cache, 3)).isTrue();
    cache.evictApplied(3, 3);
    assertThat(budget.bytes()).isZero();
  }

  @Test
  void keepsMoreForTheStateMachineThanForAFollower() {
    EntryCache cache = cache();
    cache.append(1, NodeLogTest.entries(1, 1, 10, 100_000));
    cache.markDurable(10);

    cache.evictApplied(2, 0);
    assertThat(has(cache, 2)).isFalse();
    assertThat(has(cache, 3)).isTrue();

    cache.evictApplied(10, 0);
    assertThat(has(cache, 9)).isFalse();
    assertThat(has(cache, 10)).isTrue();
  }

  @Test
  void returnsRangesAcrossAppendsOfAnySize() {
    List<LogEntry> entries = NodeLogTest.entries(1, 1, 70, 100);
    for (int split = 6; split < entries.size(); split++) {
      EntryCache cache = cache();
      cache.append(1, entries.subList(0, split));
      cache.compact(6);
      cache.append(split + 1, entries.subList(split, entries.size()));

      assertThat(cache.get(6, 99, Long.MAX_VALUE)).isEqualTo(entries.subList(5, 70));
      assertThat(cache.get(6, 8, Long.MAX_VALUE)).isEqualTo(entries.subList(5, 8));
      assertThat(cache.get(6, 99, 299)).hasSize(2);
      assertThat(cache.get(6, 99, 0)).as("at least one").hasSize(1);
      assertThat(cache.get(5, 99, Long.MAX_VALUE)).isEmpty();
      assertThat(cache.get(71, 99, Long.MAX_VALUE)).isEmpty();
    }
  }

  /** As on a follower whose disk has stalled, where thousands of appends become durable at once. */
  @Test
  void backlogBeyondTheLimitIsNotSearchedForEachAppend() {
    List<EntryCache> caches = IntStream.range(0, 50).mapToObj(i -> cache()).toList();
    caches.forEach(cache -> cache.append(1, NodeLogTest.entries(1, 1, 1, 100_000)));
    caches.get(0).markDurable(1);

    synchronized (caches.get(0)) { // a search would wait for it
      Runnable sync = () -> caches.subList(1, 50).forEach(cache -> cache.markDurable(1));
      assertThat(CompletableFuture.runAsync(sync)).succeedsWithin(Duration.ofMinutes(1));
    }
    assertThat(budget.bytes()).isBetween(NODE_BYTES / 2L, (long) NODE_BYTES);

    EntryCache busy = cache();
    busy.append(1, NodeLogTest.entries(1, 1, 1, 100_000));
    busy.markDurable(1);
    assertThat(has(busy, 1)).as("idle groups make room again").isTrue();
  }

  @Test
  void closedCacheIsNotSearched() {
    EntryCache closed = cache();
    closed.close();
    List<EntryCache> caches = IntStream.range(0, 50).mapToObj(i -> cache()).toList();
    caches.forEach(cache -> cache.append(1, NodeLogTest.entries(1, 1, 1, 100_000)));

    synchronized (closed) { // a search would wait for it
      assertThat(CompletableFuture.runAsync(() -> caches.get(0).markDurable(1)))
          .succeedsWithin(Duration.ofMinutes(1));
    }
  }

  @Test
  void budgetFollowsEachChange() {
    EntryCache cache = cache();
    cache.append(1, NodeLogTest.entries(1, 1, 10, 100));
    long entryBytes = budget.bytes() / 10;
    assertThat(entryBytes).isGreaterThan(100);
    cache.truncate(9);
    assertThat(budget.bytes()).isEqualTo(8 * entryBytes);
    cache.compact(3);
    assertThat(budget.bytes()).isEqualTo(6 * entryBytes);
    cache.markDurable(4);
    cache.evictUnlessRecentlyUsed();
    assertThat(budget.bytes()).isEqualTo(4 * entryBytes);
    cache.close();
    assertThat(budget.bytes()).isZero();
  }

  private static boolean has(EntryCache cache, long index) {
    return !cache.get(index, index, Long.MAX_VALUE).isEmpty();
  }

  private EntryCache cache() {
    EntryCache cache = new EntryCache(NODE_BYTES, budget);
    budget.register(cache);
    return cache;
  }
}
