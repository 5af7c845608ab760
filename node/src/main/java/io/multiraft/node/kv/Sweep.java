package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** One pass over the keys of a store that frees their compacted versions, in steps. Writer only. */
final class Sweep {
  /** A search for one key takes about as long as a scan of this many. */
  private static final int KEYS_SCANNED_PER_SEARCH = 64;

  private final KeyIndex keys;
  private final long upToRevision;
  private final Iterator<KeyHistory> left;

  /**
   * Visits the keys that changed between two revisions, both included. Few are looked up; for many,
   * a scan of all keys is faster.
   */
  Sweep(KeyIndex keys, RevisionLog log, long fromRevision, long upToRevision) {
    this.keys = keys;
    this.upToRevision = upToRevision;
    int maxSearches = keys.size() / KEYS_SCANNED_PER_SEARCH;
    List<ByteString> changed = new ArrayList<>();
    log.forEach(
        fromRevision,
        upToRevision,
        KeyRange.ALL,
        change -> {
          changed.add(change.getKey());
          return changed.size() <= maxSearches;
        });
    left =
        changed.size() <= maxSearches
            ? changed.stream().distinct().map(keys::find).iterator()
            : keys.all().iterator();
  }

  long upToRevision() {
    return upToRevision;
  }

  /** Visits up to so many keys; returns whether these were the last. */
  boolean advance(long maxKeys) {
    for (long i = 0; i < maxKeys && left.hasNext(); i++) {
      keys.compact(left.next(), upToRevision);
    }
    return !left.hasNext();
  }
}
