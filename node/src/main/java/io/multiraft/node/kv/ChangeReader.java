package io.multiraft.node.kv;

import io.etcd.jetcd.api.KeyValue;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * One read of the changes of some keys. It scans the store's log, which has those of all keys. If
 * few of them are wanted, the keys' histories tell which revisions to read: watches of quiet keys
 * resume from far back, or fall behind.
 */
final class ChangeReader {
  /** Limits the length of the list even if keys and values are tiny. */
  private static final int CHANGE_OVERHEAD_BYTES = 64;

  /** Limits the time of a read. */
  private static final int SKIPPED_CHANGE_BYTES = 8;

  /** With so many other changes for each wanted one, the histories may be searched. */
  private static final int SPARSE_RATIO = 32;

  /**
   * A search may take so many steps for each change that was skipped. The scan goes on until then,
   * since the read may soon be full.
   */
  private static final int STEPS_PER_SKIPPED_CHANGE = 8;

  /** Steps to find the first key of a range. Each key and each change in the log take one. */
  private static final int STEPS_PER_RANGE = 16;

  private final RevisionStore store;
  private final KeySet keys;
  private final long maxBytes;
  private final List<KeyValue> changes = new ArrayList<>();
  private long bytes;
  private long skipped;
  private long upToRevision;

  /**
   * @param maxBytes exceeded only by the last revision
   */
  ChangeReader(RevisionStore store, KeySet keys, long maxBytes) {
    this.store = store;
    this.keys = keys;
    this.maxBytes = maxBytes;
  }

  Changes readFrom(long fromRevision) throws KvException {
    long newest = store.revision();
    store.checkChangesKept(fromRevision);
    upToRevision = fromRevision - 1;
    for (long enough = SPARSE_RATIO; hasMore(newest); enough = 2 * skipped) {
      scanUntilSkipped(enough, newest);
      if (hasMore(newest) && historiesHaveUnread() && isSearchFaster(fromRevision, newest)) {
        searchRevisions(newest).ifPresent(found -> readRevisions(found, newest));
      }
    }
    store.checkChangesKept(fromRevision);
    return new Changes(changes, upToRevision);
  }

  private void scanUntilSkipped(long enough, long newest) {
    scan(
        newest,
        () -> isFull() || skipped >= Math.max(enough, SPARSE_RATIO * (changes.size() + 1L)));
  }

  private boolean isSearchFaster(long fromRevision, long newest) {
    long changesLeft = skipped * (newest - upToRevision) / (upToRevision - fromRevision + 1);
    long stepsLeft = Math.min(changesLeft, STEPS_PER_SKIPPED_CHANGE * skipped);
    for (Iterator<KeyRange> ranges = keys.ranges().iterator();
        stepsLeft > 0 && ranges.hasNext(); ) {
      stepsLeft -= STEPS_PER_RANGE + store.estimateHistories(ranges.next());
    }
    return stepsLeft > 0;
  }

  private boolean hasMore(long newest) {
    return upToRevision < newest && !isFull();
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
        keys,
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

  /** Up to the compacted revision, the log may have more than the histories. */
  private boolean historiesHaveUnread() {
    return store.compactedRevision() <= upToRevision;
  }

  /** Returns the unread revisions that changed the keys; empty if the scan must go on. */
  private Optional<SortedSet<Long>> searchRevisions(long newest) {
    SortedSet<Long> revisions = new TreeSet<>();
    long versionsLeft = skipped; // so that a search in vain costs about as much as the scan so far
    for (KeyRange range : keys.ranges()) {
      for (KeyHistory history : store.histories(range)) {
        List<KeyValue> versions = history.between(upToRevision + 1, newest);
        versionsLeft -= versions.size();
        if (versionsLeft < 0) {
          return Optional.empty();
        }
        versions.forEach(version -> revisions.add(version.getModRevision()));
      }
    }
    return historiesHaveUnread() ? Optional.of(revisions) : Optional.empty(); // compacted meanwhile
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
