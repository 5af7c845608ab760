package io.multiraft.node.kv;

import com.google.protobuf.CodedOutputStream;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Writes a key-value snapshot: the state at one revision, with the same bytes on every member.
 * Numbers are big-endian; lengths in bytes are in brackets.
 *
 * <p>Format (4), revision (8), compacted revision (8; -1 if nothing was compacted); in format 2 the
 * length (4) of an {@link AuthRecord} and the record. Then records in the order of their types:
 *
 * <ul>
 *   <li>0, quota: bytes (8), 1 if the alarm NOSPACE is raised (1). Left out if it is the default
 *       and there is no alarm
 *   <li>1, lease, by ascending id: id (8), TTL in seconds (8), index of the entry that granted or
 *       last renewed it (8). Its keys follow from the newest version of each key
 *   <li>2, a version from before the compacted revision that is still readable there, by key:
 *       length (4), etcd's {@code KeyValue}
 *   <li>3, a change at or after the compacted revision, in order: length (4), {@code KeyValue}; a
 *       deletion has only the key and {@code mod_revision}
 *   <li>4, the end: count of records (8), CRC-32C of everything before (4)
 * </ul>
 */
final class StoreSnapshotWriter {
  static final int FORMAT = 1;

  /** Format 1 with users and roles after the compacted revision. */
  static final int FORMAT_2 = 2;

  /** More than users and roles may have, see {@link AuthChange}. */
  static final int MAX_AUTH_BYTES = 32 << 20;

  static final byte QUOTA = 0;
  static final byte LEASE = 1;
  static final byte BASE = 2;
  static final byte CHANGE = 3;
  static final byte END = 4;

  /** Key and value of the largest request, with the overhead of protobuf. */
  static final int MAX_RECORD_BYTES = KvRequests.MAX_REQUEST_BYTES + 1024;

  private static final int BUFFER_BYTES = 16 << 10;

  /** The replicated part of a lease. */
  record LeaseRecord(long id, long ttlSeconds, long renewedIndex) {
    static LeaseRecord of(Lease lease) {
      return new LeaseRecord(lease.id(), lease.ttlSeconds(), lease.renewedIndex());
    }
  }

  private final OutputStream out;
  private final CRC32C checksum = new CRC32C();
  private final CodedOutputStream data;
  private long records;

  StoreSnapshotWriter(OutputStream out) {
    this.out = out;
    data = CodedOutputStream.newInstance(new CheckedOutputStream(out, checksum), BUFFER_BYTES);
  }

  /** Writes format 1 if authentication was never used, so that older releases can read it. */
  void begin(long revision, long compactedRevision, AuthState auth) throws IOException {
    writeInt(auth.isUnused() ? FORMAT : FORMAT_2);
    writeLong(revision);
    writeLong(compactedRevision);
    if (!auth.isUnused()) {
      byte[] encoded = AuthRecord.encode(auth);
      writeInt(encoded.length);
      data.writeRawBytes(encoded);
    }
  }

  void quota(Quota quota) throws IOException {
    data.write(QUOTA);
    writeLong(quota.maxBytes());
    data.writeBoolNoTag(quota.exceeded());
    records++;
  }

  void lease(LeaseRecord lease) throws IOException {
    data.write(LEASE);
    writeLong(lease.id());
    writeLong(lease.ttlSeconds());
    writeLong(lease.renewedIndex());
    records++;
  }

  void base(KeyValue version) {
    keyValue(BASE, version);
  }

  void change(KeyValue change) {
    keyValue(CHANGE, change);
  }

  private void keyValue(byte type, KeyValue kv) {
    try {
      data.write(type);
      writeInt(kv.getSerializedSize());
      kv.writeTo(data);
      records++;
    } catch (IOException e) {
      throw new UncheckedIOException(e); // passes through the visitors of the store
    }
  }

  void end() throws IOException {
    data.write(END);
    writeLong(records);
    data.flush(); // into the checksum
    writeInt((int) checksum.getValue());
    data.flush();
    out.flush();
  }

  private void writeInt(int value) throws IOException {
    data.writeFixed32NoTag(Integer.reverseBytes(value)); // protobuf's are little-endian
  }

  private void writeLong(long value) throws IOException {
    data.writeFixed64NoTag(Long.reverseBytes(value));
  }
}
