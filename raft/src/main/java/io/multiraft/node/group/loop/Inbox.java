package io.multiraft.node.group.loop;

import io.multiraft.node.port.shared.MpscQueue;
import io.multiraft.node.raft.core.Prefetched;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

/**
 * Pending actions of one group. A separate queue for each keeps a busy group from delaying others.
 * Filled from any thread, emptied on the group's event loop. A single object, because a turn
 * touches those of thousands of groups.
 */
public final class Inbox extends MpscQueue.Node<Inbox> {
  private static final AtomicReferenceFieldUpdater<Inbox, GroupAction> ADDED =
      AtomicReferenceFieldUpdater.newUpdater(Inbox.class, GroupAction.class, "added");
  private static final AtomicIntegerFieldUpdater<Inbox> QUEUED =
      AtomicIntegerFieldUpdater.newUpdater(Inbox.class, "queued");

  /** For about so many slices of other groups, a group stays in the processor's caches. */
  private static final int CACHED_SLICES = 64;

  /**
   * Finding the working set pays only for a group that needs it this often: well above what an
   * election and a few writes take.
   */
  private static final int BUSY_SLICES = 64;

  /**
   * It is found again, since arrays in it are replaced when they grow. Most do that early, so each
   * interval is this many times as long as the one before.
   */
  private static final int REFRESH_FACTOR = 16;

  private static final int MAX_REFRESH_SLICES = 65_536;

  private final LoopMember group;

  /** Actions that the loop has not taken yet, the last one first. */
  private volatile GroupAction added;

  /** Whether the group is in the loop's queue or being served: 1 or 0. */
  private volatile int queued;

  /** Actions that the loop has taken, in their order. */
  private GroupAction first;

  @Prefetched(afterSync = true)
  private DurableCallback durableCallback;

  private boolean dirty;
  private boolean waiting;
  private boolean inSlice;
  private long lastTurn;
  private int lastSlice;
  private int coldSlices;
  private int refreshSlices = BUSY_SLICES;

  /** See {@link WorkingSet}; null until this is one of many busy groups. */
  private WorkingSet workingSet;

  public Inbox(LoopMember group) {
    this.group = group;
  }

  LoopMember group() {
    return group;
  }

  /** The group's own callback, for a Ready that waits alone. On the loop. */
  DurableCallback durableCallback(DurableCallback.Loop loop) {
    if (durableCallback == null) {
      durableCallback = new DurableCallback(loop, group);
    }
    return durableCallback;
  }

  /** Adds an action; returns whether the group must be added to the loop's queue. */
  boolean add(GroupAction action) {
    do {
      action.next = added;
    } while (!ADDED.compareAndSet(this, action.next, action));
    return queued == 0 && QUEUED.compareAndSet(this, 0, 1);
  }

  /** Takes all added actions; returns the first of them. */
  private GroupAction take() {
    GroupAction reversed = null;
    for (GroupAction action = ADDED.getAndSet(this, null); action != null; ) {
      GroupAction earlier = action.next;
      action.next = reversed;
      reversed = action;
      action = earlier;
    }
    return reversed;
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

  /** Whether {@link #poll} will return an action. */
  boolean hasAction() {
    return first != null || added != null;
  }

  /** Removes and returns the next action, null if there is none. */
  GroupAction poll() {
    GroupAction next = first == null && added != null ? take() : first;
    if (next == null) {
      return null;
    }
    first = next.next;
    next.next = null;
    return next;
  }

  /** Begins the group's slice of this turn; returns false if it had one already. */
  boolean beginSlice(long turn) {
    boolean isFirst = lastTurn != turn;
    lastTurn = turn;
    inSlice = isFirst;
    return isFirst;
  }

  /**
   * Notes that the group is used; returns whether others had pushed it out of the processor's
   * caches.
   *
   * @param slice counts the slices of all groups of the loop
   */
  boolean touch(int slice) {
    boolean cold = slice - lastSlice > CACHED_SLICES;
    lastSlice = slice;
    if (cold && ++coldSlices == refreshSlices) {
      workingSet = new WorkingSet(group);
      coldSlices = 0;
      refreshSlices = Math.min(REFRESH_FACTOR * refreshSlices, MAX_REFRESH_SLICES);
    }
    return cold;
  }

  /** Loads the action that was added last; see {@link WorkingSet}. */
  int prefetchAction() {
    GroupAction last = added;
    return last == null || last.next == null ? 0 : 1;
  }

  WorkingSet workingSet() {
    return workingSet;
  }

  /** The group has other parts now. On the loop. */
  public void forgetWorkingSet() {
    workingSet = null;
    coldSlices = 0;
    refreshSlices = BUSY_SLICES;
  }

  /** Ends a slice of the group; returns whether it must be queued again. */
  boolean endSlice() {
    inSlice = false;
    if (hasAction()) {
      return true;
    }
    queued = 0;
    return added != null && QUEUED.compareAndSet(this, 0, 1);
  }
}
