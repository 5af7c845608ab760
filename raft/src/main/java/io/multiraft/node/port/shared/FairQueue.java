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
  private final MpscQueue<Outbound> added = new MpscQueue<>();

  // Both have the same queues, none of which is empty.
  private final Map<Integer, Queue<Outbound>> byGroup = new HashMap<>();
  private final Queue<Queue<Outbound>> turns = new ArrayDeque<>();

  void add(Outbound request) {
    added.add(request);
  }

  boolean isEmpty() {
    return turns.isEmpty() && added.isEmpty();
  }

  /** Groups take turns with one request each, until the queue is empty. */
  void takeTurns() {
    for (Outbound request = added.poll(); request != null; request = added.poll()) {
      Queue<Outbound> group = byGroup.get(request.groupId());
      if (group == null) {
        group = new ArrayDeque<>(1);
        byGroup.put(request.groupId(), group);
        turns.add(group);
      }
      group.add(request);
    }
  }

  /** Returns the next request, null if there is none. */
  Outbound poll() {
    if (turns.isEmpty()) {
      return added.poll();
    }
    takeTurns();
    Queue<Outbound> group = turns.remove();
    Outbound request = group.remove();
    if (group.isEmpty()) {
      byGroup.remove(request.groupId());
    } else {
      turns.add(group);
    }
    return request;
  }
}
