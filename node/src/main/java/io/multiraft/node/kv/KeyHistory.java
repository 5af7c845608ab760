package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The versions of one key by ascending revision. A deletion has version 0.
 *
 * <p>One writer, many readers without a lock: the writer appends after the last visible slot, and
 * then publishes a new pair of array and size. Visible slots never change.
 */
final class KeyHistory {
  private record Versions(KeyValue[] array, int size) {}

  /** Approximate size of a version's objects without key and value. */
  private static final int VERSION_BYTES = 128;

  private final ByteString key;
  private volatile Versions versions = new Versions(new KeyValue[1], 0);

  /** The key exists at all revisions from this one on; the largest number if it is deleted. */
  private volatile long existsSince = Long.MAX_VALUE;

  KeyHistory(ByteString key) {
    this.key = key;
  }

  /** The key, to be shared by its versions. */
  ByteString key() {
    return key;
  }

  /** The size of a version, as it counts against the quota. */
  static long bytes(KeyValue version) {
    return (long) VERSION_BYTES + version.getKey().size() + version.getValue().size();
  }

  /**
   * The size of what a compaction frees once it reaches a change: the previous version, if not
   * null, and a deletion itself.
   */
  static long obsoleteBytes(KeyValue previous, KeyValue change) {
    return (previous == null ? 0 : bytes(previous)) + (isDeletion(change) ? bytes(change) : 0);
  }

  /** Returns the version at this revision, or null if the key did not exist. */
  KeyValue at(long revision) {
    Versions seen = versions;
    int index = lastAtOrBelow(seen, revision);
    if (index < 0 || isDeletion(seen.array[index])) {
      return null;
    }
    return seen.array[index];
  }

  /** Whether the key exists after its last change. */
  boolean exists() {
    return existsSince != Long.MAX_VALUE;
  }

  /** Whether the key existed at this revision. Mostly that takes no look at its versions. */
  boolean existsAt(long revision) {
    return existsSince <= revision || at(revision) != null;
  }

  /** The versions and deletions between two revisions, both included. */
  List<KeyValue> between(long from, long to) {
    Versions seen = versions;
    int first = lastAtOrBelow(seen, from - 1) + 1;
    return first == seen.size
        ? List.of()
        : Arrays.asList(seen.array).subList(first, lastAtOrBelow(seen, to) + 1);
  }

  void append(KeyValue version) {
    Versions old = versions;
    KeyValue[] array = old.array;
    if (old.size == array.length) {
      array = Arrays.copyOf(array, Math.max(4, old.size * 2));
    }
    array[old.size] = version;
    versions = new Versions(array, old.size + 1);
    existsSince = isDeletion(version) ? Long.MAX_VALUE : version.getCreateRevision();
  }

  /** Removes the versions that no read at this revision or a later one can see. */
  void compact(long revision) {
    Versions old = versions;
    int first = firstReadable(old, revision);
    if (first > 0) {
      KeyValue[] rest = Arrays.copyOfRange(old.array, first, Math.max(old.size, first + 1));
      versions = new Versions(rest, old.size - first);
    }
  }

  private static int firstReadable(Versions seen, long revision) {
    int first = Math.max(0, lastAtOrBelow(seen, revision));
    boolean gone =
        first < seen.size
            && isDeletion(seen.array[first])
            && seen.array[first].getModRevision() <= revision;
    return gone ? first + 1 : first;
  }

  /** All versions, including deletions, by ascending revision. */
  List<KeyValue> all() {
    Versions seen = versions;
    return Collections.unmodifiableList(Arrays.asList(seen.array).subList(0, seen.size));
  }

  boolean isEmpty() {
    return versions.size == 0;
  }

  private static int lastAtOrBelow(Versions seen, long revision) {
    int low = 0;
    int high = seen.size;
    if (high > 0 && seen.array[high - 1].getModRevision() <= revision) {
      return high - 1; // the common case, without a search
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (seen.array[middle].getModRevision() <= revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - 1;
  }

  static boolean isDeletion(KeyValue version) {
    return version.getVersion() == 0;
  }
}
