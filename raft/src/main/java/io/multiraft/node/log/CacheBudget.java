package io.multiraft.node.log;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the cached entries of all groups together, by second-chance eviction. Any thread. */
final class CacheBudget {
  private final long maxBytes;
  private final AtomicLong bytes = new AtomicLong();
  private final Queue<EntryCache> caches = new ConcurrentLinkedQueue<>();

  /** The size of {@link #caches}, which would count its elements at each call. */
  private final AtomicInteger cacheCount = new AtomicInteger();

  /** How many more calls of {@link #enforce} visit only the caller's cache. */
  private final AtomicInteger skippedSearches = new AtomicInteger();

  CacheBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  void register(EntryCache cache) {
    caches.add(cache);
    cacheCount.incrementAndGet();
  }

  /**
   * Removes a closed cache. {@link #enforce} may put it back concurrently, which is harmless: it is
   * empty.
   */
  void unregister(EntryCache cache) {
    if (caches.remove(cache)) {
      cacheCount.decrementAndGet();
    }
  }

  void addBytes(long delta) {
    bytes.addAndGet(delta);
  }

  long bytes() {
    return bytes.get();
  }

  /**
   * Evicts until the caches are within the limit, or until two rounds over them found nothing more
   * to evict. The caller must not hold the lock of a cache: two callers could deadlock.
   *
   * @param synced has entries that have just become durable
   */
  void enforce(EntryCache synced) {
    if (bytes.get() <= maxBytes) {
      if (skippedSearches.get() != 0) {
        skippedSearches.set(0);
      }
    } else if (skippedSearches.get() > 0) {
      skippedSearches.decrementAndGet();
      synced.evictDurable();
    } else {
      evictFromAll();
      // The rest waits for the disk. Each append of that backlog would search all caches in vain.
      skippedSearches.set(bytes.get() > maxBytes ? cacheCount.get() : 0);
    }
  }

  private void evictFromAll() {
    int visits = 2 * cacheCount.get();
    while (visits-- > 0 && bytes.get() > maxBytes) {
      EntryCache cache = caches.poll();
      if (cache == null) {
        return;
      }
      cache.evictUnlessRecentlyUsed();
      caches.add(cache);
    }
  }
}
