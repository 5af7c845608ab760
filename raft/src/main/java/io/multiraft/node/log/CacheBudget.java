package io.multiraft.node.log;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the cached entries of all groups together, by second-chance eviction. Any thread. */
final class CacheBudget {
  private final long maxBytes;
  private final AtomicLong bytes = new AtomicLong();

  /** The next one to evict from is first. Guarded by this. */
  private final Set<EntryCache> caches = new LinkedHashSet<>();

  /** How many more calls of {@link #enforce} visit only the caller's cache. */
  private final AtomicInteger skippedSearches = new AtomicInteger();

  CacheBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  synchronized void register(EntryCache cache) {
    caches.add(cache);
  }

  synchronized void unregister(EntryCache cache) {
    caches.remove(cache);
  }

  private synchronized int cacheCount() {
    return caches.size();
  }

  /** Moves the first cache to the end, and returns it; null if there is none. */
  private synchronized EntryCache next() {
    if (caches.isEmpty()) {
      return null;
    }
    EntryCache first = caches.iterator().next();
    caches.remove(first);
    caches.add(first);
    return first;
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
      skippedSearches.set(bytes.get() > maxBytes ? cacheCount() : 0);
    }
  }

  private void evictFromAll() {
    int visits = 2 * cacheCount();
    while (visits-- > 0 && bytes.get() > maxBytes) {
      EntryCache cache = next();
      if (cache == null) {
        return;
      }
      cache.evictUnlessRecentlyUsed();
    }
  }
}
