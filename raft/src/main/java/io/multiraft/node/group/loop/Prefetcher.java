package io.multiraft.node.group.loop;

import java.util.Iterator;
import java.util.Optional;

/**
 * Decides when an event loop loads which groups into the processor's caches. That changes only its
 * speed, and happens only while many groups are busy. Used on the loop.
 */
final class Prefetcher {
  private final PrefetchBatch beforeSlices = new PrefetchBatch(false);

  /** The last one that was added to this turn's batch of the log; null if there is none. */
  private PrefetchBatch afterSync;

  /** Whether a group had to be loaded since the last batch; else few are busy. */
  private boolean loadedAny;

  private int slices;

  /** A group's slice begins. If it must be loaded, so are the groups that are queued after it. */
  void beforeSlice(Inbox inbox, RunQueue queued) {
    slices++;
    if (!addIfEvicted(inbox)) {
      return;
    }
    Iterator<Inbox> next = queued.iterator();
    for (int i = 1; i < PrefetchBatch.MAX_GROUPS && next.hasNext(); i++) {
      addIfEvicted(next.next());
    }
    beforeSlices.load();
    loadedAny = true;
  }

  private boolean addIfEvicted(Inbox inbox) {
    WorkingSet set = inbox.touch(slices) ? inbox.workingSet() : null;
    if (set != null) {
      beforeSlices.add(set);
    }
    return set != null;
  }

  /**
   * Has the group loaded again when this turn's batch is durable.
   *
   * @return what the batch must run then; empty if that was returned for an earlier group, or is
   *     not needed
   */
  Optional<Runnable> afterSync(Inbox inbox) {
    WorkingSet set = inbox.workingSet();
    if (set == null || !loadedAny) {
      return Optional.empty();
    }
    boolean isFirst = afterSync == null || afterSync.isFull();
    if (isFirst) {
      afterSync = new PrefetchBatch(true);
    }
    afterSync.add(set);
    return isFirst ? Optional.of(afterSync::load) : Optional.empty();
  }

  /** The turn's batch was submitted. */
  void batchSubmitted() {
    afterSync = null;
    loadedAny = false;
  }
}
