package io.multiraft.node.group.loop;

import io.multiraft.node.port.shared.MpscQueue;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;

/**
 * The groups of an event loop that have pending actions, in the order in which they got them. Each
 * is here at most once. Used on the loop, except {@link #addFromAnyThread}.
 */
final class RunQueue {
  /** An array, so that the next groups are known without loading one after the other. */
  private final Queue<Inbox> queued = new ArrayDeque<>();

  /** Follow those in {@link #queued}. */
  private final MpscQueue<Inbox> arrived = new MpscQueue<>();

  void add(Inbox inbox) {
    takeArrived();
    queued.add(inbox);
  }

  void addFromAnyThread(Inbox inbox) {
    arrived.add(inbox);
  }

  /** Returns the first group, null if there is none. */
  Inbox peek() {
    takeArrived();
    return queued.peek();
  }

  /** Removes and returns the first group, null if there is none. */
  Inbox poll() {
    takeArrived();
    return queued.poll();
  }

  /** Returns the groups from the first on, as of the last call of another method. */
  Iterator<Inbox> iterator() {
    return queued.iterator();
  }

  private void takeArrived() {
    for (Inbox inbox = arrived.poll(); inbox != null; inbox = arrived.poll()) {
      queued.add(inbox);
    }
  }
}
