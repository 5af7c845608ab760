package io.multiraft.node.group.loop;

import java.util.Arrays;

/**
 * Loads the {@link WorkingSet}s of several groups into the processor's caches. Each step follows
 * references that the step before has loaded, and is taken for all groups at once, so that their
 * cache misses overlap. Used on the groups' event loop.
 */
final class PrefetchBatch {
  /** So many working sets fit into the cache of one core, besides what their groups allocate. */
  static final int MAX_GROUPS = 16;

  private final WorkingSet[] sets = new WorkingSet[MAX_GROUPS];
  private final boolean afterSync;
  private int size;

  /** The compiler drops reads whose result goes nowhere. */
  @SuppressWarnings("UnusedVariable")
  private long loaded;

  /**
   * @param afterSync whether the groups will only learn that their writes are durable
   */
  PrefetchBatch(boolean afterSync) {
    this.afterSync = afterSync;
  }

  boolean isFull() {
    return size == MAX_GROUPS;
  }

  void add(WorkingSet set) {
    sets[size++] = set;
  }

  /** Loads the working sets that were added, and forgets them. */
  void load() {
    long sum = 0;
    for (int i = 0; i < size; i++) {
      sum += sets[i].loadLength();
    }
    for (int i = 0; i < size; i++) {
      sum += sets[i].loadReferences(afterSync);
    }
    for (int i = 0; i < size; i++) {
      sets[i].loadObjects(afterSync);
    }
    for (int i = 0; i < size; i++) {
      sum += sets[i].loadLatest();
    }
    loaded = sum;
    Arrays.fill(sets, 0, size, null);
    size = 0;
  }
}
