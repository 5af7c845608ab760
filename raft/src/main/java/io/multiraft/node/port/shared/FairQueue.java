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
  private static final int MAX_SMALL_BYTES = 16 << 10;

  private final MpscQueue<Outbound> added = new MpscQueue<>();

  /** No queue is empty. Each is in one of the two lines, by the size of its next request. */
  private final Map<Integer, Queue<Outbound>> byGroup = new HashMap<>();

  private final Queue<Queue<Outbound>> small = new ArrayDeque<>();
  private final Queue<Queue<Outbound>> large = new ArrayDeque<>();

  /** After a large request, small ones may take as many bytes before the next. */
  private long smallCreditBytes;

  static boolean isSmall(long bytes) {
    return bytes <= MAX_SMALL_BYTES;
  }

  void add(Outbound request) {
    added.add(request);
  }

  boolean isEmpty() {
    return byGroup.isEmpty() && added.isEmpty();
  }

  /**
   * Groups take turns with one request each, until the queue is empty. Small requests have a line
   * of their own, or they would wait for a large one of each busy group.
   */
  void takeTurns() {
    for (Outbound request = added.poll(); request != null; request = added.poll()) {
      Queue<Outbound> group = byGroup.get(request.groupId());
      if (group == null) {
        group = new ArrayDeque<>(1);
        byGroup.put(request.groupId(), group);
        lineFor(request).add(group);
      }
      group.add(request);
    }
  }

  private Queue<Queue<Outbound>> lineFor(Outbound request) {
    return isSmall(request.bytes()) ? small : large;
  }

  /** Returns the next request, null if there is none. */
  Outbound poll() {
    if (byGroup.isEmpty()) {
      return added.poll();
    }
    takeTurns();
    boolean takesSmall = large.isEmpty() || (smallCreditBytes > 0 && !small.isEmpty());
    Queue<Outbound> group = (takesSmall ? small : large).remove();
    Outbound request = group.remove();
    smallCreditBytes = takesSmall ? smallCreditBytes - request.bytes() : request.bytes();
    if (group.isEmpty()) {
      byGroup.remove(request.groupId());
    } else {
      lineFor(group.element()).add(group);
    }
    return request;
  }
}
