package io.multiraft.node.raft;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Lets configurations with equal members share one list. Thousands of groups have the same few, and
 * a leader reads its list for each message. Thread-safe.
 */
final class ServerLists {
  /** By hash code; a list takes the place of another one, which then is not shared any further. */
  private static final AtomicReferenceArray<WeakReference<List<ServerConfig>>> RECENT =
      new AtomicReferenceArray<>(1_021);

  private ServerLists() {}

  /** Returns an immutable list that equals this one. */
  static List<ServerConfig> intern(List<ServerConfig> servers) {
    List<ServerConfig> copy = List.copyOf(servers);
    int slot = Math.floorMod(copy.hashCode(), RECENT.length());
    WeakReference<List<ServerConfig>> recent = RECENT.get(slot);
    List<ServerConfig> shared = recent == null ? null : recent.get();
    if (copy.equals(shared)) {
      return shared;
    }
    RECENT.set(slot, new WeakReference<>(copy));
    return copy;
  }
}
