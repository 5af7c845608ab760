package io.multiraft.node.port.shared;

import io.multiraft.node.wire.FrameBatch;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes in a queue; below the limit, a request of any size fits. Groups may wait for
 * room, which is reserved first for the one that has waited longest. Thread-safe.
 */
final class QueueRoom {
  private record Waiter(long bytes, Runnable onRoom) {}

  private record Reservation(long bytes, long period) {}

  private final long maxBytes;

  /** Queued and reserved. */
  private final AtomicLong usedBytes = new AtomicLong();

  /** By group id, oldest first. */
  private final Map<Integer, Waiter> waiters = new LinkedHashMap<>();

  private final Map<Integer, Reservation> reservations = new HashMap<>();
  private long period;

  /** False, as nearly always, if there are no waiters and no reservations: no lock is needed. */
  private volatile boolean contended;

  QueueRoom(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Takes room for a request, if there is any. */
  boolean take(long bytes) {
    if (usedBytes.getAndAdd(bytes) < maxBytes) {
      return true;
    }
    release(bytes);
    return false;
  }

  /** Returns 1 if the queue is empty, and 0 or less if it is full. */
  double freeShare() {
    return 1 - (double) usedBytes.get() / maxBytes;
  }

  /** Ends the group's reservation, if any. Returns whether the request has taken its place. */
  boolean takeReserved(int groupId, long bytes) {
    Reservation reserved = contended ? removeReservation(groupId) : null;
    if (reserved == null) {
      return false;
    }
    boolean fits = bytes <= reserved.bytes();
    release(fits ? reserved.bytes() - bytes : reserved.bytes());
    return fits;
  }

  private synchronized Reservation removeReservation(int groupId) {
    return reservations.remove(groupId);
  }

  void release(long bytes) {
    usedBytes.addAndGet(-bytes);
    if (contended) {
      serveWaiters();
    }
  }

  /**
   * Lets a group wait for room. One that waits already keeps its place.
   *
   * @param onRoom runs on any thread and must not block
   */
  void await(int groupId, long bytes, Runnable onRoom) {
    // An append may grow up to a full frame while it waits.
    Waiter waiter = new Waiter(Math.max(bytes, FrameBatch.MAX_FRAME_BYTES), onRoom);
    synchronized (this) {
      waiters.put(groupId, waiter);
      contended = true;
    }
    serveWaiters();
  }

  /** The group does not need the room that is reserved for it. */
  void decline(int groupId) {
    takeReserved(groupId, 0);
  }

  private void serveWaiters() {
    for (Waiter next = reserveForNext(); next != null; next = reserveForNext()) {
      next.onRoom().run();
    }
  }

  /** Returns the waiter that has got room; null if there is no waiter or no room. */
  private synchronized Waiter reserveForNext() {
    if (waiters.isEmpty() || usedBytes.get() >= maxBytes) {
      contended = !waiters.isEmpty() || !reservations.isEmpty();
      return null;
    }
    Integer groupId = waiters.keySet().iterator().next();
    Waiter oldest = waiters.remove(groupId);
    Reservation replaced = reservations.put(groupId, new Reservation(oldest.bytes(), period));
    usedBytes.addAndGet(oldest.bytes() - (replaced == null ? 0 : replaced.bytes()));
    return oldest;
  }

  /** Begins a new period, and ends the reservations that were not used in the whole last one. */
  void expireReservations() {
    synchronized (this) {
      endReservationsBefore(period++);
    }
    serveWaiters();
  }

  /** Tells all waiters to try again, and reserves nothing for them. */
  void dismissWaiters() {
    if (!contended) {
      return;
    }
    List<Waiter> dismissed;
    synchronized (this) {
      dismissed = List.copyOf(waiters.values());
      waiters.clear();
      endReservationsBefore(Long.MAX_VALUE);
      contended = false;
    }
    dismissed.forEach(waiter -> waiter.onRoom().run());
  }

  private void endReservationsBefore(long firstKeptPeriod) {
    for (Iterator<Reservation> all = reservations.values().iterator(); all.hasNext(); ) {
      Reservation reserved = all.next();
      if (reserved.period() < firstKeptPeriod) {
        usedBytes.addAndGet(-reserved.bytes());
        all.remove();
      }
    }
  }
}
