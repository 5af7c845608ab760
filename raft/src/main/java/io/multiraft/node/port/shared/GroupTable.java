package io.multiraft.node.port.shared;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A map by group id for what is looked up for each frame. Thread-safe. A lookup takes no lock and,
 * unlike one in the JDK's maps, neither allocates a key nor loads an entry from memory.
 *
 * @param <V> what is known of a group
 */
public final class GroupTable<V> {
  private static final int MIN_SLOTS = 16;

  /** The value of a removed group. Its slot is kept for it, so that no lookup sees an id change. */
  private static final Object REMOVED = new Object();

  /** Open addressing. A slot is free while its value is null; setting that publishes its id. */
  private static final class Slots {
    final int[] groupIds;
    final AtomicReferenceArray<Object> values;
    int used;

    Slots(int powerOfTwo) {
      groupIds = new int[powerOfTwo];
      values = new AtomicReferenceArray<>(powerOfTwo);
    }

    Object get(int groupId) {
      for (int slot = first(groupId); ; slot = after(slot)) {
        Object value = values.get(slot);
        if (value == null || groupIds[slot] == groupId) {
          return value;
        }
      }
    }

    void set(int groupId, Object value) {
      int slot = first(groupId);
      while (values.get(slot) != null && groupIds[slot] != groupId) {
        slot = after(slot);
      }
      if (values.get(slot) == null) {
        groupIds[slot] = groupId;
        used++;
      }
      values.set(slot, value);
    }

    /** Fibonacci hashing, which also spreads ids that are multiples of a power of two. */
    private int first(int groupId) {
      return (groupId * 0x9e3779b9) >>> Integer.numberOfLeadingZeros(groupIds.length - 1);
    }

    private int after(int slot) {
      return (slot + 1) & (groupIds.length - 1);
    }
  }

  private volatile Slots slots = new Slots(MIN_SLOTS);
  private int size;

  /** Returns the group's value, null if it has none. */
  @SuppressWarnings("unchecked") // all values but REMOVED come from put
  public V get(int groupId) {
    Object value = slots.get(groupId);
    return REMOVED.equals(value) ? null : (V) value;
  }

  /** Sets the group's value. */
  public synchronized void put(int groupId, V value) {
    Objects.requireNonNull(value);
    if (slots.used >= slots.groupIds.length / 2) {
      rehash();
    }
    size += get(groupId) == null ? 1 : 0;
    slots.set(groupId, value);
  }

  /** Removes the group's value; returns whether it had one. */
  public synchronized boolean remove(int groupId) {
    if (get(groupId) == null) {
      return false;
    }
    size--;
    slots.set(groupId, REMOVED);
    return true;
  }

  /** Drops the removed groups. The others fill at most a third of the new slots. */
  private void rehash() {
    Slots next = new Slots(Math.max(MIN_SLOTS, Integer.highestOneBit(6 * size)));
    for (int slot = 0; slot < slots.groupIds.length; slot++) {
      Object value = slots.values.get(slot);
      if (value != null && !REMOVED.equals(value)) {
        next.set(slots.groupIds[slot], value);
      }
    }
    slots = next;
  }
}
