package io.multiraft.node.port.shared;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Requests in the order of their arrival, until {@link #takeTurns}. Those of one group always keep
 * their order. Filled by any thread, emptied by one.
 */
final class FairQueue {
  /** The groups whose next request has at most so many bytes, and fits no smaller class. */
  private static final class SizeClass {
    final long maxBytes;
    final Queue<Queue<Outbound>> groups = new ArrayDeque<>();

    /** When it may send next, in virtual time. */
    long startTag;

    SizeClass(long maxBytes) {
      this.maxBytes = maxBytes;
    }
  }

  private final MpscQueue<Outbound> added = new MpscQueue<>();

  /** No queue is empty, and each is in one class. */
  private final Map<Integer, Queue<Outbound>> byGroup = new HashMap<>();

  private final SizeClass[] classes = {
    new SizeClass(1 << 10),
    new SizeClass(4 << 10),
    new SizeClass(16 << 10),
    new SizeClass(64 << 10),
    new SizeClass(Long.MAX_VALUE)
  };

  /** In bytes: the start tag of the last request. */
  private long virtualTime;

  void add(Outbound request) {
    added.add(request);
  }

  boolean isEmpty() {
    return byGroup.isEmpty() && added.isEmpty();
  }

  /**
   * Until the queue is empty, size classes get equal bytes (start-time fair queueing), and the
   * groups of a class take turns with one request each. So a small request does not wait for a
   * large one of each busy group.
   */
  void takeTurns() {
    for (Outbound request = added.poll(); request != null; request = added.poll()) {
      Queue<Outbound> group = byGroup.get(request.groupId());
      if (group == null) {
        group = new ArrayDeque<>(1);
        group.add(request);
        byGroup.put(request.groupId(), group);
        lineUp(group);
      } else {
        group.add(request);
      }
    }
  }

  private void lineUp(Queue<Outbound> group) {
    long bytes = group.element().bytes();
    for (SizeClass sizeClass : classes) {
      if (bytes <= sizeClass.maxBytes) {
        sizeClass.startTag = Math.max(sizeClass.startTag, virtualTime); // idle time earns nothing
        sizeClass.groups.add(group);
        return;
      }
    }
  }

  /** Returns the next request, null if there is none. */
  Outbound poll() {
    if (byGroup.isEmpty()) {
      return added.poll();
    }
    takeTurns();
    SizeClass next = nextClass();
    Queue<Outbound> group = next.groups.remove();
    Outbound request = group.remove();
    virtualTime = next.startTag;
    next.startTag += request.bytes();
    if (group.isEmpty()) {
      byGroup.remove(request.groupId());
    } else {
      lineUp(group);
    }
    if (byGroup.isEmpty()) {
      forgetShares();
    }
    return request;
  }

  private SizeClass nextClass() {
    SizeClass next = null;
    for (SizeClass sizeClass : classes) {
      if (!sizeClass.groups.isEmpty() && (next == null || sizeClass.startTag < next.startTag)) {
        next = sizeClass;
      }
    }
    return next;
  }

  private void forgetShares() {
    virtualTime = 0;
    for (SizeClass sizeClass : classes) {
      sizeClass.startTag = 0;
    }
  }
}
