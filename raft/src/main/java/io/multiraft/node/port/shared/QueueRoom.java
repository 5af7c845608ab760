package io.multiraft.node.port.shared;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes in a queue; below the limit, a request of any size fits. Groups may wait for
 * room. It is then reserved for them in the order of their arrival. Thread-safe.
 */
final class QueueRoom {
  /** An append may grow up to a full frame while it waits (wire protocol, section 12.4). */
  static final int MIN_RESERVED_BYTES = 256 << 10;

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

  /** Ends the group's reservation, if any. Returns whether the request has taken its place. */
  boolean takeReserved(int groupId, long bytes) {
    if (!contended) {
      return false;
    }
    synchronized (this) {
      Reservation reserved = reservations.remove(groupId);
      if (reserved == null) {
        return false;
      }
      boolean fits = bytes <= reserved.bytes();
      release(fits ? reserved.bytes() - bytes : reserved.bytes());
      return fits;
    }
  }

  void release(long bytes) {
    usedBytes.addAndGet(-bytes);
    if (contended) {
      reserveForWaiters();
    }
  }

  /**
   * Lets a group wait for room. One that waits already keeps its place.
   *
   * @param onRoom runs on any thread and must not block
   */
  synchronized void await(int groupId, long bytes, Runnable onRoom) {
    waiters.put(groupId, new Waiter(Math.max(bytes, MIN_RESERVED_BYTES), onRoom));
    contended = true;
    reserveForWaiters();
  }

  /** The group does not need the room that is reserved for it. */
  void decline(int groupId) {
    takeReserved(groupId, 0);
  }

  private synchronized void reserveForWaiters() {
    Iterator<Map.Entry<Integer, Waiter>> oldestFirst = waiters.entrySet().iterator();
    while (oldestFirst.hasNext() && usedBytes.get() < maxBytes) {
      Map.Entry<Integer, Waiter> next = oldestFirst.next();
      long bytes = next.getValue().bytes();
      Reservation replaced = reservations.put(next.getKey(), new Reservation(bytes, period));
      usedBytes.addAndGet(replaced == null ? bytes : bytes - replaced.bytes());
      next.getValue().onRoom().run();
      oldestFirst.remove();
    }
    contended = !waiters.isEmpty() || !reservations.isEmpty();
  }

  /** Begins a new period, and ends the reservations that were not used in the whole last one. */
  synchronized void expireReservations() {
    endReservationsBefore(period++);
  }

  /** Tells all waiters to try again, and reserves nothing for them. */
  synchronized void dismissWaiters() {
    waiters.values().forEach(waiter -> waiter.onRoom().run());
    waiters.clear();
    endReservationsBefore(Long.MAX_VALUE);
  }

  private void endReservationsBefore(long firstKeptPeriod) {
    for (Iterator<Reservation> all = reservations.values().iterator(); all.hasNext(); ) {
      Reservation reserved = all.next();
      if (reserved.period() < firstKeptPeriod) {
        usedBytes.addAndGet(-reserved.bytes());
        all.remove();
      }
    }
    reserveForWaiters();
  }
}
