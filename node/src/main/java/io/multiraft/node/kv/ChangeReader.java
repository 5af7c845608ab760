package io.multiraft.node.kv;

import io.etcd.jetcd.api.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * One read of the changes in a range of keys. It scans the store's log, which has those of all
 * keys. If few of them are in the range, the keys' histories tell which revisions to read: clients
 * resume watches of quiet keys from far back.
 */
final class ChangeReader {
  /** Limits the length of the list even if keys and values are tiny. */
  private static final int CHANGE_OVERHEAD_BYTES = 64;

  /** Limits the time of a read. Small, so that a search in vain is a small part of it. */
  private static final int SKIPPED_CHANGE_BYTES = 8;

  /** With so many other changes for each one in the range, the histories are searched. */
  private static final int SPARSE_RATIO = 32;

  /** Of keys and versions. The search is in vain if the range has more. */
  private static final int MAX_SEARCH_STEPS = 16_384;

  private final RevisionStore store;
  private final KeyRange keys;
  private final long maxBytes;
  private final List<KeyValue> changes = new ArrayList<>();
  private long bytes;
  private long skipped;
  private long upToRevision;

  /**
   * @param maxBytes exceeded only by the last revision
   */
  ChangeReader(RevisionStore store, KeyRange keys, long maxBytes) {
    this.store = store;
    this.keys = keys;
    this.maxBytes = maxBytes;
  }

  Changes readFrom(long fromRevision) throws KvException {
    long newest = store.revision();
    store.checkChangesKept(fromRevision);
    upToRevision = fromRevision - 1;
    scan(newest, () -> isFull() || skipped >= SPARSE_RATIO * (changes.size() + 1L));
    if (upToRevision < newest && !isFull()) {
      searchRevisions(newest)
          .ifPresentOrElse(found -> readRevisions(found, newest), () -> scan(newest, this::isFull));
    }
    store.checkChangesKept(fromRevision);
    return new Changes(changes, upToRevision);
  }

  private boolean isFull() {
    return bytes > 0 && bytes >= maxBytes;
  }

  /** Reads on up to a revision, unless it must stop between two earlier ones. */
  private void scan(long lastRevision, BooleanSupplier mustStop) {
    boolean[] stopped = new boolean[1];
    store.forEachChange(
        upToRevision + 1,
        lastRevision,
        change -> {
          stopped[0] = change.getModRevision() > upToRevision && mustStop.getAsBoolean();
          if (!stopped[0]) {
            visit(change);
          }
          return !stopped[0];
        });
    if (!stopped[0]) {
      upToRevision = Math.max(upToRevision, lastRevision);
    }
  }

  private void visit(KeyValue change) {
    upToRevision = change.getModRevision();
    if (keys.contains(change.getKey())) {
      changes.add(change);
      bytes += CHANGE_OVERHEAD_BYTES + change.getKey().size() + change.getValue().size();
    } else {
      skipped++;
      bytes += SKIPPED_CHANGE_BYTES;
    }
  }

  /** Returns the unread revisions that changed the range; empty if the log must be scanned. */
  private Optional<SortedSet<Long>> searchRevisions(long newest) {
    SortedSet<Long> revisions = new TreeSet<>();
    long stepsLeft = Math.min(MAX_SEARCH_STEPS, newest - upToRevision);
    for (KeyHistory history : store.histories(keys)) {
      List<KeyValue> versions = history.between(upToRevision + 1, newest);
      stepsLeft -= 1 + versions.size();
      if (stepsLeft < 0) {
        return Optional.empty();
      }
      versions.forEach(version -> revisions.add(version.getModRevision()));
    }
    // Checked last. Up to the compacted revision, the log may have more than the histories.
    return store.compactedRevision() <= upToRevision ? Optional.of(revisions) : Optional.empty();
  }

  /** Only the log has the order of the changes within a revision. */
  private void readRevisions(SortedSet<Long> revisions, long newest) {
    for (long revision : revisions) {
      if (isFull()) {
        return;
      }
      upToRevision = revision - 1;
      scan(revision, this::isFull);
    }
    upToRevision = newest;
  }
}
