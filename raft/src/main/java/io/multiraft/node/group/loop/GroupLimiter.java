package io.multiraft.node.group.loop;

import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Limits how many groups of an event loop do something at once. Used on the loop. */
public final class GroupLimiter {
  private final GroupEventLoop loop;
  private final int slots;
  private final long timeoutNanos;

  /** Deadline of each group that has a slot, oldest first. */
  private final Map<LoopMember, Long> running = new LinkedHashMap<>();

  /** Actions of waiting groups, oldest first. */
  private final Map<LoopMember, Runnable> waiting = new LinkedHashMap<>();

  /** Groups whose last slot timed out; served after all others. */
  private final Map<LoopMember, Runnable> waitingAfterTimeout = new LinkedHashMap<>();

  private final Set<LoopMember> timedOut = new HashSet<>();

  /**
   * @param timeoutNanos time after which a group gives up its slot
   */
  GroupLimiter(GroupEventLoop loop, int slots, long timeoutNanos) {
    this.loop = loop;
    this.slots = slots;
    this.timeoutNanos = timeoutNanos;
  }

  /**
   * Reserves a slot; returns whether the group has one now.
   *
   * @param later runs as an action of the group once it gets a slot, if none is free now
   */
  public boolean tryStart(LoopMember group, Runnable later) {
    if (running.containsKey(group)) {
      return true;
    }
    boolean again = timedOut.contains(group);
    if (running.size() < slots && waiting.isEmpty() && (!again || waitingAfterTimeout.isEmpty())) {
      running.put(group, loop.nanoTime() + timeoutNanos);
      return true;
    }
    (again ? waitingAfterTimeout : waiting).putIfAbsent(group, later);
    return false;
  }

  /** Frees the slot of a group, or its place in the line. */
  public void finish(LoopMember group) {
    waiting.remove(group);
    waitingAfterTimeout.remove(group);
    timedOut.remove(group);
    if (running.remove(group) != null) {
      admit();
    }
  }

  /** Frees the slots that have timed out; called periodically. */
  void expire() {
    long now = loop.nanoTime();
    Iterator<Map.Entry<LoopMember, Long>> places = running.entrySet().iterator();
    while (places.hasNext()) {
      Map.Entry<LoopMember, Long> place = places.next();
      if (place.getValue() - now <= 0) {
        places.remove();
        timedOut.add(place.getKey());
      }
    }
    admit();
  }

  private void admit() {
    admit(waiting);
    admit(waitingAfterTimeout);
  }

  private void admit(Map<LoopMember, Runnable> from) {
    Iterator<Map.Entry<LoopMember, Runnable>> next = from.entrySet().iterator();
    while (running.size() < slots && next.hasNext()) {
      Map.Entry<LoopMember, Runnable> admitted = next.next();
      next.remove();
      running.put(admitted.getKey(), loop.nanoTime() + timeoutNanos);
      loop.execute(admitted.getKey(), admitted.getValue());
    }
  }
}
