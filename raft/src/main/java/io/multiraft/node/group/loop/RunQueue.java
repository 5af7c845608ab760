package io.multiraft.node.group.loop;

import java.util.concurrent.atomic.AtomicReference;

/**
 * The groups of a loop that have pending actions, in the order in which they got them. It is linked
 * through their inboxes and allocates nothing, so a group must not be added while it is in the
 * queue. Filled from any thread, emptied on the loop.
 */
final class RunQueue {
  /** Groups that the loop has not taken yet, the last one first. */
  private final AtomicReference<LoopMember> added = new AtomicReference<>();

  /** Groups that the loop has taken, in their order. */
  private LoopMember first;

  void add(LoopMember group) {
    LoopMember before;
    do {
      before = added.get();
      group.inbox().setNextQueued(before);
    } while (!added.compareAndSet(before, group));
  }

  boolean isEmpty() {
    return first == null && added.get() == null;
  }

  /** Removes and returns the next group, null if there is none. */
  LoopMember poll() {
    if (first == null) {
      take();
    }
    LoopMember group = first;
    if (group != null) {
      first = group.inbox().setNextQueued(null);
    }
    return group;
  }

  private void take() {
    for (LoopMember group = added.getAndSet(null); group != null; ) {
      LoopMember earlier = group.inbox().setNextQueued(first);
      first = group;
      group = earlier;
    }
  }
}
