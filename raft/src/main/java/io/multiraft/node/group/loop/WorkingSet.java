package io.multiraft.node.group.loop;

import io.multiraft.node.log.MemberLog;
import java.util.List;

/**
 * The objects of a group that every write uses. With a thousand busy groups, none of them is in the
 * processor's caches when the group's slice begins. Code that follows references waits for each in
 * turn; from an array the processor loads many at once.
 *
 * <p>Java has no instruction to prefetch, so this reads from them. The results mean nothing, but
 * the caller must keep them, or the compiler drops the reads.
 */
final class WorkingSet {
  /** So many compressed references share a line of the processor's caches. */
  private static final int REFERENCES_PER_LINE = 16;

  /** Begins with those that are used after a sync. */
  private final Object[] objects;

  private final int afterSyncCount;
  private final Inbox inbox;
  private final MemberLog log;

  WorkingSet(LoopMember group) {
    List<Object> afterSync = PrefetchedFields.follow(List.of(group), true);
    afterSyncCount = afterSync.size();
    objects = PrefetchedFields.follow(afterSync, false).toArray();
    inbox = group.inbox();
    log = group.log();
  }

  private int count(boolean afterSync) {
    return afterSync ? afterSyncCount : objects.length;
  }

  /** Loads this object and the beginning of its array. */
  int loadLength() {
    return objects.length;
  }

  /** Loads the array of objects. */
  int loadReferences(boolean afterSync) {
    int nulls = 0;
    for (int i = count(afterSync) - 1; i >= 0; i -= REFERENCES_PER_LINE) {
      nulls += objects[i] == null ? 1 : 0;
    }
    return nulls;
  }

  /** Loads the header of each object. */
  void loadObjects(boolean afterSync) {
    int count = count(afterSync);
    for (int i = 0; i < count; i++) {
      if (objects[i].getClass() == WorkingSet.class) { // never, but the compiler must look
        throw new AssertionError();
      }
    }
  }

  /** Loads the objects that each write replaces. */
  long loadLatest() {
    return log.prefetchTail() + inbox.prefetchAction();
  }
}
