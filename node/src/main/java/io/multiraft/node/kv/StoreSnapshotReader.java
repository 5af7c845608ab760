package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.KeyValueOrBuilder;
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
  private ByteString lastBaseKey = ByteString.EMPTY;
  private long lastChangeRevision;
  private byte[] buffer = new byte[0];

  /** Keys whose newest version so far has a lease that does not exist. */
  private long keysWithLostLease;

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
    for (byte type = nextType(); type != StoreSnapshotWriter.END; type = nextType()) {
      switch (type) {
        case StoreSnapshotWriter.QUOTA -> quota();
        case StoreSnapshotWriter.LEASE -> lease();
        case StoreSnapshotWriter.BASE -> base(keyValue());
        case StoreSnapshotWriter.CHANGE -> change(keyValue());
        default -> throw damaged("unknown record type " + type);
      }
      records++;
    }
    end();
    return store;
  }

  private byte nextType() throws IOException {
    byte type = data.readByte();
    require(type >= lastType, "records out of order");
    if (lastType <= StoreSnapshotWriter.BASE && type > StoreSnapshotWriter.BASE) {
      restorer.beginChanges();
    }
    lastType = type;
    return type;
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

  private KeyValue.Builder keyValue() throws IOException {
    int size = data.readInt();
    if (size <= 0 || size > StoreSnapshotWriter.MAX_RECORD_BYTES) {
      throw damaged("invalid record length " + size);
    }
    if (size > buffer.length) {
      buffer = new byte[size];
    }
    require(data.readNBytes(buffer, 0, size) == size, "truncated");
    try {
      KeyValue.Builder kv = KeyValue.newBuilder().mergeFrom(buffer, 0, size);
      require(!kv.getKey().isEmpty(), "no key");
      return LargeValues.isLarge(kv.getValue())
          ? kv.setValue(LargeValues.split(kv.getValue()))
          : kv;
    } catch (InvalidProtocolBufferException e) {
      throw new IOException("damaged key-value snapshot: invalid key-value record", e);
    }
  }

  private void base(KeyValue.Builder version) throws IOException {
    require(KeyRange.compare(lastBaseKey, version.getKey()) < 0, "unsorted keys");
    require(version.getModRevision() < compactedRevision, "version after the compacted revision");
    require(isVersion(version), "invalid version");
    lastBaseKey = version.getKey();
    keysWithLostLease += lostLeases(version);
    restorer.base(version);
  }

  private void change(KeyValue.Builder read) throws IOException {
    KeyHistory history = restorer.history(read.getKey());
    KeyValue change = read.setKey(history.key()).build(); // all versions share the bytes
    long modRevision = change.getModRevision();
    boolean follows = modRevision == lastChangeRevision || modRevision == lastChangeRevision + 1;
    boolean kept = modRevision >= Math.max(2, compactedRevision) && modRevision <= revision;
    if (!follows || !kept) {
      throw damaged("unexpected revision " + modRevision);
    }
    lastChangeRevision = modRevision;
    KeyValue previous = history.at(modRevision);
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
    keysWithLostLease += lostLeases(change) - lostLeases(previous);
    restorer.change(history, previous, change);
  }

  private static boolean isVersion(KeyValueOrBuilder version) {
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
    require(keysWithLostLease == 0, "lease of a key is missing");
  }

  /** Returns 1 if there is a version, and it has a lease that does not exist; else 0. */
  private int lostLeases(KeyValueOrBuilder version) {
    long lease = version == null ? 0 : version.getLease();
    return lease == 0 || store.leases().contains(lease) ? 0 : 1;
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
