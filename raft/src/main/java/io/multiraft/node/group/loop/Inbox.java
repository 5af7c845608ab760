package io.multiraft.node.group.loop;

import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

/**
 * Pending actions of one group. A separate queue for each keeps a busy group from delaying others.
 * Filled from any thread, emptied on the group's event loop. A single object, because a turn
 * touches those of thousands of groups.
 */
public final class Inbox {
  private static final AtomicReferenceFieldUpdater<Inbox, Action> ADDED =
      AtomicReferenceFieldUpdater.newUpdater(Inbox.class, Action.class, "added");
  private static final AtomicIntegerFieldUpdater<Inbox> QUEUED =
      AtomicIntegerFieldUpdater.newUpdater(Inbox.class, "queued");

  private static final class Action {
    private final Runnable run;
    private Action next;

    Action(Runnable run) {
      this.run = run;
    }
  }

  /** Actions that the loop has not taken yet, the last one first. */
  private volatile Action added;

  /** Whether the group is in the loop's queue or being served: 1 or 0. */
  private volatile int queued;

  /** Actions that the loop has taken, in their order. */
  private Action first;

  /** The group after this one in the loop's {@link RunQueue}. */
  private LoopMember nextQueued;

  private boolean dirty;
  private boolean waiting;
  private boolean inSlice;
  private long lastTurn;

  /** Adds an action; returns whether the group must be added to the loop's queue. */
  boolean add(Runnable run) {
    Action action = new Action(run);
    do {
      action.next = added;
    } while (!ADDED.compareAndSet(this, action.next, action));
    return queued == 0 && QUEUED.compareAndSet(this, 0, 1);
  }

  /** Links the group to another one in the loop's queue; returns the one that it was linked to. */
  LoopMember setNextQueued(LoopMember next) {
    LoopMember was = nextQueued;
    nextQueued = next;
    return was;
  }

  /** Takes all added actions, once there are none left from before. */
  private void take() {
    for (Action action = ADDED.getAndSet(this, null); action != null; ) {
      Action earlier = action.next;
      action.next = first;
      first = action;
      action = earlier;
    }
  }

  /**
   * Marks the group for {@link LoopMember#collect}; returns whether the loop must remember that. It
   * need not during a slice, after which it looks at the mark. On the loop.
   */
  boolean markDirty() {
    boolean was = dirty;
    dirty = true;
    return !was && !inSlice;
  }

  /** Whether the group is marked. On the loop. */
  boolean isDirty() {
    return dirty;
  }

  /** Clears the mark before the group is collected. On the loop. */
  void clearDirty() {
    dirty = false;
  }

  /** Marks the group for {@link LoopMember#expire}; returns whether that is new. On the loop. */
  boolean markWaiting() {
    boolean was = waiting;
    waiting = true;
    return !was;
  }

  /** Clears that mark. On the loop. */
  void clearWaiting() {
    waiting = false;
  }

  /** Removes and returns the next action, null if there is none. */
  Runnable poll() {
    if (first == null) {
      take();
    }
    Action next = first;
    if (next == null) {
      return null;
    }
    first = next.next;
    return next.run;
  }

  /** Begins the group's slice of this turn; returns false if it had one already. */
  boolean beginSlice(long turn) {
    boolean isFirst = lastTurn != turn;
    lastTurn = turn;
    inSlice = isFirst;
    return isFirst;
  }

  /** Ends a slice of the group; returns whether it must be queued again. */
  boolean endSlice() {
    inSlice = false;
    if (first != null || added != null) {
      return true;
    }
    queued = 0;
    return added != null && QUEUED.compareAndSet(this, 0, 1);
  }
}
