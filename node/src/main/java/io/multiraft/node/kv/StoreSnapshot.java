package io.multiraft.node.kv;

import io.etcd.jetcd.api.KeyValue;
import io.multiraft.node.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * A snapshot of a store at one revision. Only the leases are copied: what is readable at a revision
 * never changes, and the pin keeps it in memory. {@link StoreSnapshotWriter} has the format.
 */
record StoreSnapshot(
    RevisionStore store,
    RevisionStore.Pin pin,
    long revision,
    Quota quota,
    AuthState auth,
    List<StoreSnapshotWriter.LeaseRecord> leases)
    implements StateMachine.Snapshot {
  /** Takes a snapshot of the current state. Called by the writer. */
  static StoreSnapshot of(RevisionStore store) {
    return new StoreSnapshot(
        store,
        store.pin(),
        store.revision(),
        store.quota(),
        store.auth(),
        store.leases().all().stream().map(StoreSnapshotWriter.LeaseRecord::of).toList());
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    StoreSnapshotWriter writer = new StoreSnapshotWriter(out);
    writer.begin(revision, pin.compactedRevision, auth);
    if (!quota.equals(Quota.DEFAULT)) {
      writer.quota(quota);
    }
    for (StoreSnapshotWriter.LeaseRecord lease : leases) {
      writer.lease(lease);
    }
    try {
      store.forEachHistory(
          history -> {
            KeyValue version = history.at(pin.compactedRevision);
            // a version of the compacted revision itself is written as a change
            if (version != null && version.getModRevision() < pin.compactedRevision) {
              writer.base(version);
            }
          });
      store.forEachChange(
          Math.max(0, pin.compactedRevision),
          revision,
          change -> {
            writer.change(change);
            return true;
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    writer.end();
  }

  static RevisionStore read(InputStream in, long nowNanos) throws IOException {
    return new StoreSnapshotReader(in, nowNanos).read();
  }

  @Override
  public void close() {
    pin.close();
  }
}
