package io.multiraft.node.kv;

import com.google.protobuf.InvalidProtocolBufferException;
import io.etcd.jetcd.api.KeyValue;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Reads a key-value snapshot into a new store. Besides the checksum, it validates every record
 * against the previous ones, and every length.
 */
final class StoreSnapshotReader {
  private final CRC32C checksum = new CRC32C();
  private final DataInputStream data;
  private final long nowNanos;
  private final RevisionStore store = new RevisionStore();
  private RevisionStore.Restorer restorer;
  private long revision;
  private long compactedRevision;
  private long records;
  private byte lastType;
  private long lastLeaseId;
  private boolean anyLease;
  private KeyValue lastBase;
  private long lastChangeRevision;

  StoreSnapshotReader(InputStream in, long nowNanos) {
    this.data = new DataInputStream(new CheckedInputStream(in, checksum));
    this.nowNanos = nowNanos;
  }

  RevisionStore read() throws IOException {
    int format = data.readInt();
    if (format != StoreSnapshotWriter.FORMAT && format != StoreSnapshotWriter.FORMAT_2) {
      throw new IOException("unsupported key-value snapshot format " + format);
    }
    revision = data.readLong();
    compactedRevision = data.readLong();
    require(revision >= 1, "revision below 1");
    require(compactedRevision >= -1 && compactedRevision <= revision, "invalid compacted revision");
    if (format == StoreSnapshotWriter.FORMAT_2) {
      store.setAuth(auth());
    }
    restorer = store.new Restorer(revision, compactedRevision);
    // revision 1 is the empty store, without a change
    lastChangeRevision = Math.max(1, compactedRevision - 1);
    byte type = data.readByte();
    while (type != StoreSnapshotWriter.END) {
      require(type >= lastType, "records out of order");
      lastType = type;
      switch (type) {
        case StoreSnapshotWriter.QUOTA -> quota();
        case StoreSnapshotWriter.LEASE -> lease();
        case StoreSnapshotWriter.BASE -> base(keyValue());
        case StoreSnapshotWriter.CHANGE -> change(keyValue());
        default -> throw damaged("unknown record type " + type);
      }
      records++;
      type = data.readByte();
    }
    end();
    return store;
  }

  private AuthState auth() throws IOException {
    int size = data.readInt();
    require(size > 0 && size <= StoreSnapshotWriter.MAX_AUTH_BYTES, "invalid users and roles");
    byte[] bytes = data.readNBytes(size);
    require(bytes.length == size, "truncated");
    return AuthRecord.decode(bytes);
  }

  private void quota() throws IOException {
    require(records == 0, "more than one quota");
    Quota quota = new Quota(data.readLong(), data.readByte() != 0);
    require(quota.maxBytes() > 0 && !quota.equals(Quota.DEFAULT), "invalid quota");
    store.setQuota(quota);
  }

  private void lease() throws IOException {
    long id = data.readLong();
    long ttlSeconds = data.readLong();
    long renewedIndex = data.readLong();
    require(id != 0 && (!anyLease || id > lastLeaseId), "invalid lease id");
    require(
        ttlSeconds >= LeaseTable.MIN_TTL_SECONDS && ttlSeconds <= LeaseTable.MAX_TTL_SECONDS,
        "invalid time to live");
    anyLease = true;
    lastLeaseId = id;
    try {
      store.leases().grant(id, ttlSeconds, renewedIndex, nowNanos);
    } catch (KvException e) {
      throw new IOException(e);
    }
  }

  private KeyValue keyValue() throws IOException {
    int size = data.readInt();
    require(
        size > 0 && size <= StoreSnapshotWriter.MAX_RECORD_BYTES, "invalid record length " + size);
    byte[] bytes = data.readNBytes(size);
    require(bytes.length == size, "truncated");
    try {
      KeyValue kv = KeyValue.parseFrom(bytes);
      require(!kv.getKey().isEmpty(), "no key");
      return kv;
    } catch (InvalidProtocolBufferException e) {
      throw new IOException("damaged key-value snapshot: invalid key-value record", e);
    }
  }

  private void base(KeyValue version) throws IOException {
    require(
        lastBase == null || KeyRange.compare(lastBase.getKey(), version.getKey()) < 0,
        "unsorted keys");
    require(version.getModRevision() < compactedRevision, "version after the compacted revision");
    require(isVersion(version), "invalid version");
    lastBase = version;
    restorer.base(version);
  }

  private void change(KeyValue change) throws IOException {
    long modRevision = change.getModRevision();
    boolean follows = modRevision == lastChangeRevision || modRevision == lastChangeRevision + 1;
    boolean kept = modRevision >= Math.max(2, compactedRevision) && modRevision <= revision;
    require(follows && kept, "unexpected revision " + modRevision);
    lastChangeRevision = modRevision;
    KeyValue previous = store.get(change.getKey(), modRevision);
    // a nested transaction may delete a key that the previous one has put
    require(
        previous == null
            || previous.getModRevision() < modRevision
            || KeyHistory.isDeletion(change),
        "key changed twice in one revision");
    if (KeyHistory.isDeletion(change)) {
      require(previous != null || modRevision <= compactedRevision, "deletion of a missing key");
      require(change.getValue().isEmpty() && change.getLease() == 0, "invalid deletion");
    } else {
      require(isVersion(change), "invalid version");
      require(
          modRevision <= compactedRevision || isNext(previous, change),
          "version does not follow the previous one");
    }
    restorer.change(change, previous);
  }

  private static boolean isVersion(KeyValue version) {
    return version.getVersion() >= 1
        && version.getCreateRevision() >= 2
        && version.getModRevision() >= version.getCreateRevision();
  }

  private static boolean isNext(KeyValue previous, KeyValue change) {
    return previous == null
        ? change.getVersion() == 1 && change.getCreateRevision() == change.getModRevision()
        : change.getVersion() == previous.getVersion() + 1
            && change.getCreateRevision() == previous.getCreateRevision();
  }

  private void end() throws IOException {
    require(lastChangeRevision == revision, "changes are missing");
    require(data.readLong() == records, "records are missing");
    int expected = (int) checksum.getValue();
    require(data.readInt() == expected, "checksum mismatch");
    require(data.read() < 0, "data after the end");
    boolean[] lost = new boolean[1];
    store.forEachHistory(history -> lost[0] |= lacksLease(history.at(revision)));
    require(!lost[0], "lease of a key is missing");
  }

  private boolean lacksLease(KeyValue version) {
    return version != null
        && version.getLease() != 0
        && !store.leases().contains(version.getLease());
  }

  private static void require(boolean holds, String what) throws IOException {
    if (!holds) {
      throw damaged(what);
    }
  }

  private static IOException damaged(String what) {
    return new IOException("damaged key-value snapshot: " + what);
  }
}
