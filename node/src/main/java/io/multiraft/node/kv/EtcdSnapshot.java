package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.etcd.jetcd.api.KeyValue;
import io.multiraft.node.bolt.BoltContent;
import io.multiraft.node.bolt.BoltEntry;
import io.multiraft.node.bolt.BoltWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The state of a store as a snapshot file of etcd: its database, then the SHA-256 of it. What is
 * readable at the revision stays in memory until this is closed.
 */
public final class EtcdSnapshot implements AutoCloseable {
  /** Length of the SHA-256 behind the database. */
  static final int CHECKSUM_BYTES = 32;

  /** The database is a multiple of this, by which etcd notices that a checksum follows. */
  static final int SECTOR_BYTES = 512;

  /** What etcd 3.6 writes, and what it needs to know which fields to expect. */
  private static final String STORAGE_VERSION = "3.6.0";

  /** The order of a bucket. For names in UTF-8 it differs from the order of strings. */
  private static final Comparator<BoltEntry> BY_KEY =
      Comparator.comparing(BoltEntry::key, Arrays::compareUnsigned);

  private final RevisionStore store;
  private final RevisionStore.Pin pin;
  private final long revision;

  /** In the order of their keys in the database. */
  private final NavigableMap<Long, EtcdLease> leases = new TreeMap<>(Long::compareUnsigned);

  private final AuthState auth;
  private final long term;
  private final long appliedIndex;
  private final BoltWriter database;

  /** Takes over the state's pin. The store may be written meanwhile. */
  EtcdSnapshot(StoreSnapshot state, long term, long appliedIndex) throws IOException {
    this.store = state.store();
    this.term = term;
    this.appliedIndex = appliedIndex;
    this.pin = state.pin();
    this.revision = state.revision();
    this.auth = state.auth();
    try {
      for (StoreSnapshotWriter.LeaseRecord lease : state.leases()) {
        leases.put(lease.id(), new EtcdLease(lease.id(), lease.ttlSeconds()));
      }
      this.database = BoltWriter.plan(this::describe);
    } catch (IOException | RuntimeException | Error e) {
      pin.close();
      throw e;
    }
  }

  /** The length of the file. */
  public long fileBytes() {
    return database.fileBytes() + CHECKSUM_BYTES;
  }

  /** The newest revision in the file. */
  public long revision() {
    return revision;
  }

  /** The users and roles in the snapshot. */
  public AuthState auth() {
    return auth;
  }

  /** Writes the file. Any thread. */
  public void writeTo(OutputStream out) throws IOException {
    DigestOutputStream hashed = new DigestOutputStream(out, newChecksum());
    database.writeTo(hashed);
    out.write(hashed.getMessageDigest().digest());
    out.flush();
  }

  static MessageDigest newChecksum() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every Java has it
    }
  }

  @Override
  public void close() {
    pin.close();
  }

  private void describe(BoltContent.Buckets buckets) throws IOException {
    buckets.add("alarm", nothing -> {});
    buckets.add("auth", this::authSettings);
    buckets.add("authRoles", this::roles);
    buckets.add("authUsers", this::users);
    buckets.add(
        "cluster", entries -> entries.accept(entry("clusterVersion", text(STORAGE_VERSION))));
    buckets.add("key", this::versions);
    buckets.add(
        "lease",
        entries ->
            leases
                .values()
                .forEach(
                    lease -> entries.accept(BoltEntry.of(number(lease.id()), lease.encode()))));
    buckets.add("members", nothing -> {});
    buckets.add("members_removed", nothing -> {});
    buckets.add("meta", this::meta);
  }

  private void authSettings(Consumer<BoltEntry> entries) {
    entries.accept(entry("authEnabled", new byte[] {(byte) (auth.isEnabled() ? 1 : 0)}));
    entries.accept(entry("authRevision", number(auth.revision())));
  }

  private void roles(Consumer<BoltEntry> entries) {
    auth.roles().stream()
        .map(role -> BoltEntry.of(role.getName().toByteArray(), role.toByteArray()))
        .sorted(BY_KEY)
        .forEachOrdered(entries);
  }

  private void users(Consumer<BoltEntry> entries) {
    auth.users().stream()
        .map(user -> entry(user.name(), AuthRecord.toEtcd(user).toByteArray()))
        .sorted(BY_KEY)
        .forEachOrdered(entries);
  }

  private void meta(Consumer<BoltEntry> entries) {
    entries.accept(entry("consistent_index", number(appliedIndex)));
    if (pin.compactedRevision > 0) {
      byte[] compacted = EtcdRevision.encode(pin.compactedRevision, 0, false);
      entries.accept(entry("finishedCompactRev", compacted));
      entries.accept(entry("scheduledCompactRev", compacted));
    }
    entries.accept(entry("storageVersion", text(STORAGE_VERSION)));
    entries.accept(entry("term", number(term)));
  }

  private void versions(Consumer<BoltEntry> entries) {
    VersionEntries versions = new VersionEntries(entries);
    List<KeyValue> base = new ArrayList<>();
    store.forEachHistory(
        history -> {
          KeyValue version = history.at(pin.compactedRevision);
          // a version of the compacted revision itself is among the changes
          if (version != null && version.getModRevision() < pin.compactedRevision) {
            base.add(version);
          }
        });
    base.sort(Comparator.comparingLong(KeyValue::getModRevision));
    base.forEach(versions::add);
    store.forEachChange(
        Math.max(0, pin.compactedRevision),
        revision,
        change -> {
          versions.add(change);
          return true;
        });
  }

  /** Numbers the changes of each revision. */
  private static final class VersionEntries {
    private final Consumer<BoltEntry> entries;
    private long lastRevision;
    private long next;

    VersionEntries(Consumer<BoltEntry> entries) {
      this.entries = entries;
    }

    void add(KeyValue version) {
      next = version.getModRevision() == lastRevision ? next + 1 : 0;
      lastRevision = version.getModRevision();
      boolean deleted = KeyHistory.isDeletion(version);
      KeyValue value = deleted ? deletion(version.getKey()) : version;
      entries.accept(
          new BoltEntry(
              EtcdRevision.encode(lastRevision, next, deleted),
              value.getSerializedSize(),
              out -> write(value, out)));
    }

    private static KeyValue deletion(ByteString key) {
      return KeyValue.newBuilder().setKey(key).build();
    }

    private static void write(KeyValue value, ByteBuffer out) {
      try {
        CodedOutputStream coded = CodedOutputStream.newInstance(out);
        value.writeTo(coded);
        coded.flush();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static BoltEntry entry(String key, byte[] value) {
    return BoltEntry.of(text(key), value);
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] number(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }
}
