package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TextFormat;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.Role;
import io.multiraft.node.StateImporter;
import io.multiraft.node.bolt.BoltReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Converts a database or snapshot file of etcd into a key-value snapshot. Revisions, the history
 * since the last compaction, and leases stay as they are; every lease begins anew.
 *
 * <p>The oldest version of each key is kept in memory until it is written, since a key-value
 * snapshot has them in the order of the keys.
 */
public final class EtcdImport {
  private static final int BUFFER_BYTES = 1 << 18;

  /** How much of a key an error shows. */
  private static final int SHOWN_KEY_BYTES = 200;

  private final BoltReader database;
  private final NavigableMap<Long, EtcdLease> leases = new TreeMap<>();
  private final NavigableMap<ByteString, KeyValue> base = new TreeMap<>(KeyRange.ORDER);

  /** Keys whose newest version has a lease that is missing, with the revision of that version. */
  private final Map<ByteString, Long> withoutTheirLease = new HashMap<>();

  private AuthState auth = AuthState.UNUSED;
  private long compactedRevision = -1;
  private long revision = 1;

  private EtcdImport(BoltReader database) {
    this.database = database;
  }

  /**
   * Writes the file's content as a key-value snapshot.
   *
   * @throws IOException if the file is damaged, or has something that a group cannot store
   */
  public static void convert(StateImporter.SourceFile file, OutputStream out) throws IOException {
    BoltReader database = BoltReader.open(file);
    verifyChecksum(file);
    if (!database.contains("key")) {
      throw new IOException("not an etcd database file: it has no bucket 'key'");
    }
    EtcdImport source = new EtcdImport(database);
    source.readMeta();
    source.readAuth();
    source.readLeases();
    source.readBase();
    try {
      source.writeTo(new StoreSnapshotWriter(out));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** A database from a data directory has only whole sectors; in a snapshot its SHA-256 follows. */
  private static void verifyChecksum(StateImporter.SourceFile file) throws IOException {
    long end = file.size() - file.size() % EtcdSnapshot.SECTOR_BYTES;
    if (end == file.size()) {
      return;
    }
    MessageDigest checksum = EtcdSnapshot.newChecksum();
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    for (long position = 0; position < end; position += buffer.limit()) {
      buffer.clear().limit((int) Math.min(BUFFER_BYTES, end - position));
      readFully(file, buffer, position);
      checksum.update(buffer);
    }
    buffer.clear().limit(EtcdSnapshot.CHECKSUM_BYTES);
    readFully(file, buffer, end);
    if (!buffer.equals(ByteBuffer.wrap(checksum.digest()))) {
      throw new IOException("damaged etcd snapshot: its checksum does not match");
    }
  }

  private static void readFully(StateImporter.SourceFile file, ByteBuffer into, long position)
      throws IOException {
    while (into.hasRemaining()) {
      if (file.read(into, position + into.position()) < 0) {
        throw new IOException("the etcd snapshot is truncated");
      }
    }
    into.flip();
  }

  private void readMeta() throws IOException {
    database.forEach(
        "meta",
        (key, value) -> {
          String name = new String(key, StandardCharsets.UTF_8);
          // a compaction that was scheduled but not finished is finished by leaving out its
          // versions
          if (name.equals("finishedCompactRev") || name.equals("scheduledCompactRev")) {
            compactedRevision = Math.max(compactedRevision, EtcdRevision.decode(value).main());
          }
        });
    revision = Math.max(revision, compactedRevision);
  }

  private void readAuth() throws IOException {
    Map<String, byte[]> settings = new HashMap<>();
    database.forEach(
        "auth", (key, value) -> settings.put(new String(key, StandardCharsets.UTF_8), value));
    NavigableMap<String, Role> roles = new TreeMap<>();
    database.forEach(
        "authRoles",
        (key, value) ->
            roles.put(new String(key, StandardCharsets.UTF_8), AuthRecord.parseRole(value)));
    byte[] storedRevision = settings.getOrDefault("authRevision", new byte[0]);
    long authRevision =
        storedRevision.length == Long.BYTES ? ByteBuffer.wrap(storedRevision).getLong() : 1;
    NavigableMap<String, AuthUser> users = new TreeMap<>();
    database.forEach(
        "authUsers",
        (key, value) -> {
          AuthUser user = AuthRecord.fromEtcd(AuthRecord.parseUser(value), authRevision);
          users.put(user.name(), user);
        });
    boolean enabled = Arrays.equals(settings.get("authEnabled"), new byte[] {1});
    boolean unused = !enabled && users.isEmpty() && roles.isEmpty();
    if (!unused) {
      // tokens of the etcd do not count here
      ByteString tokenKey = enabled ? AuthState.newTokenKey() : ByteString.EMPTY;
      auth = new AuthState(enabled, Math.max(2, authRevision), tokenKey, users, roles);
    }
  }

  private void readLeases() throws IOException {
    database.forEach(
        "lease",
        (key, value) -> {
          EtcdLease lease = EtcdLease.decode(value);
          leases.put(lease.id(), lease);
        });
  }

  /** Finds the last revision, and the versions that are readable at the compacted one. */
  private void readBase() throws IOException {
    forEachVersion(
        (at, version) -> {
          revision = Math.max(revision, at.main());
          if (version.getLease() != 0 && !leases.containsKey(version.getLease())) {
            withoutTheirLease.put(version.getKey(), at.main());
          } else {
            withoutTheirLease.remove(version.getKey());
          }
          if (at.main() < compactedRevision && !at.isDeletion()) {
            base.put(version.getKey(), version);
          } else if (at.main() <= compactedRevision) {
            base.remove(version.getKey()); // its change there follows
          }
        });
  }

  private void writeTo(StoreSnapshotWriter out) throws IOException {
    out.begin(revision, compactedRevision, auth);
    for (EtcdLease lease : leases.values()) {
      long ttlSeconds =
          Math.min(
              LeaseTable.MAX_TTL_SECONDS, Math.max(LeaseTable.MIN_TTL_SECONDS, lease.ttlSeconds()));
      out.lease(new StoreSnapshotWriter.LeaseRecord(lease.id(), ttlSeconds, 0));
    }
    base.values().forEach(version -> out.base(withKnownLease(version)));
    ByteString unusedKey = unusedKey();
    base.clear();
    boolean[] anyAtCompaction = new boolean[1];
    forEachVersion(
        (at, version) -> {
          if (at.main() < compactedRevision) {
            return;
          }
          if (at.main() > compactedRevision && !anyAtCompaction[0]) {
            writeMissingChange(out, unusedKey);
          }
          anyAtCompaction[0] = true;
          out.change(at.isDeletion() ? deletion(version.getKey(), at) : withKnownLease(version));
        });
    if (!anyAtCompaction[0]) {
      writeMissingChange(out, unusedKey);
    }
    out.end();
  }

  /** A key that does not exist before the compacted revision. */
  private ByteString unusedKey() {
    ByteString zero = ByteString.copyFrom(new byte[1]);
    ByteString key = zero;
    while (base.containsKey(key)) {
      key = key.concat(zero);
    }
    return key;
  }

  /**
   * Stands for a compacted revision without a change in the file: etcd up to 3.5 forgets deletions
   * there, and {@code etcdutl snapshot restore --bump-revision} makes up a revision.
   */
  private void writeMissingChange(StoreSnapshotWriter out, ByteString unusedKey) {
    if (compactedRevision > 1) {
      out.change(KeyValue.newBuilder().setKey(unusedKey).setModRevision(compactedRevision).build());
    }
  }

  private static KeyValue deletion(ByteString key, EtcdRevision at) {
    return KeyValue.newBuilder().setKey(key).setModRevision(at.main()).build();
  }

  private KeyValue withKnownLease(KeyValue version) {
    Long newest = withoutTheirLease.get(version.getKey());
    return newest != null && newest == version.getModRevision()
        ? version.toBuilder().clearLease().build()
        : version;
  }

  private interface VersionVisitor {
    void accept(EtcdRevision at, KeyValue version) throws IOException;
  }

  private void forEachVersion(VersionVisitor visitor) throws IOException {
    database.forEach(
        "key",
        (key, value) -> {
          EtcdRevision at = EtcdRevision.decode(key);
          KeyValue version = parse(value);
          if (value.length > StoreSnapshotWriter.MAX_RECORD_BYTES) {
            throw tooLarge(version.getKey(), at, value.length);
          }
          if (!version.getKey().isEmpty()) { // empty for a revision that etcdutl has made up
            visitor.accept(at, version);
          }
        });
  }

  private static IOException tooLarge(ByteString key, EtcdRevision at, int bytes) {
    String shown = TextFormat.escapeBytes(key.substring(0, Math.min(key.size(), SHOWN_KEY_BYTES)));
    return new IOException(
        ("the key '%s' with its value of revision %d has %d bytes, more than the limit of %d:"
                + " delete or shrink it in etcd, compact, and save a new snapshot")
            .formatted(shown, at.main(), bytes, KvRequests.MAX_REQUEST_BYTES));
  }

  private static KeyValue parse(byte[] value) throws IOException {
    try {
      return KeyValue.parseFrom(value);
    } catch (InvalidProtocolBufferException e) {
      throw new IOException("damaged etcd database file: invalid key-value", e);
    }
  }
}
