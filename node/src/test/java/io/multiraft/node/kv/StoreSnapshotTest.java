package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Writing and reading a snapshot restores the same store. */
class StoreSnapshotTest {
  private static final int ROUNDS = 60;
  private static final int COMMANDS = 200;

  private final long seed = Long.getLong("multiraft.seed", new Random().nextLong());
  private final Random random = new Random(seed);
  private final RandomCommands commands = new RandomCommands(random);

  private static byte[] apply(KeyValueStateMachine machine, long index, KvCommand command) {
    return machine.apply(List.of(new CommittedEntry(index, 1, command.encode()))).get(0);
  }

  private static byte[] write(KeyValueStateMachine machine) throws IOException {
    try (StateMachine.Snapshot snapshot = machine.snapshot()) {
      return write(snapshot);
    } catch (IOException e) {
      throw e;
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static byte[] write(StateMachine.Snapshot snapshot) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshot.writeTo(out);
    return out.toByteArray();
  }

  private static KeyValueStateMachine restored(byte[] bytes) throws IOException {
    KeyValueStateMachine machine = new KeyValueStateMachine();
    machine.restore(new ByteArrayInputStream(bytes));
    return machine;
  }

  private long applyRandom(KeyValueStateMachine machine, long index, int count) {
    long last = index;
    for (int i = 0; i < count; i++) {
      apply(machine, ++last, commands.next(machine));
    }
    return last;
  }

  private static List<KeyValue> history(KeyValueStateMachine machine) throws KvException {
    List<KeyValue> all = new ArrayList<>();
    long next = Math.max(0, machine.hash(0).compactRevision());
    while (next <= machine.revision()) {
      Changes changes = machine.changes(KeyRange.ALL, next, 200);
      all.addAll(changes.changes());
      next = changes.upToRevision() + 1;
    }
    return all;
  }

  /** Changes that a slow watch still has to read are not part of the state. */
  private static void readSlowly(KeyValueStateMachine machine) {
    new SlowListener(() -> machine.revision() / 2).listenTo(machine);
  }

  @Test
  void restoredStoreBehavesLikeTheOriginal() throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      KeyValueStateMachine original = new KeyValueStateMachine();
      readSlowly(original);
      long index = applyRandom(original, 0, random.nextInt(COMMANDS));
      KeyValueStateMachine restored = new KeyValueStateMachine();
      applyRandom(restored, 0, 3); // what it held is replaced
      restored.restore(new ByteArrayInputStream(write(original)));
      assertThat(history(restored)).as("seed %d", seed).isEqualTo(history(original));
      for (int i = 0; i < COMMANDS; i++) {
        KvCommand command = commands.next(original);
        assertThat(apply(restored, ++index, command))
            .as("seed %d, command %d %s", seed, i, command)
            .isEqualTo(apply(original, index, command));
        assertThat(restored.stateHash()).as("seed %d", seed).isEqualTo(original.stateHash());
        assertThat(restored.bytes()).as("seed %d", seed).isEqualTo(original.bytes());
      }
      assertThat(write(restored)).as("seed %d", seed).isEqualTo(write(original));
      assertThat(history(restored)).as("seed %d", seed).isEqualTo(history(original));
      assertThat(restored.hash(0)).as("seed %d", seed).isEqualTo(original.hash(0));
    }
  }

  @Test
  void stateHashDependsOnlyOnExistingKeys() {
    KeyValueStateMachine one = new KeyValueStateMachine();
    KeyValueStateMachine other = new KeyValueStateMachine();
    long none = one.stateHash();
    apply(one, 1, put("a", "1"));
    apply(other, 1, put("a", "2"));
    assertThat(one.stateHash()).isNotEqualTo(none).isNotEqualTo(other.stateHash());
    apply(one, 2, put("a", "3"));
    apply(other, 2, put("a", "3"));
    assertThat(one.stateHash()).as("the same keys").isEqualTo(other.stateHash());
    apply(one, 3, put("b", "3"));
    apply(other, 3, put("b", "3"));
    apply(one, 4, delete("a"));
    assertThat(one.stateHash()).isNotEqualTo(other.stateHash());
    apply(one, 5, delete("b"));
    assertThat(one.stateHash()).as("an empty store").isEqualTo(none);
  }

  @Test
  void restoresKeyPutAndDeletedByOneTransaction() throws Exception {
    for (long compacted = 1; compacted <= 4; compacted++) {
      KeyValueStateMachine original = new KeyValueStateMachine();
      apply(original, 1, put("other", "1"));
      apply(original, 2, putAndDelete("k"));
      apply(original, 3, put("other", "2"));
      apply(
          original,
          4,
          new KvCommand.Compact(CompactionRequest.newBuilder().setRevision(compacted).build()));
      KeyValueStateMachine restored = restored(write(original));
      assertThat(history(restored)).as("compacted %d", compacted).isEqualTo(history(original));
      assertThat(restored.stateHash()).isEqualTo(original.stateHash());
      assertThat(restored.bytes()).isEqualTo(original.bytes());
      assertThat(restored.hash(0)).isEqualTo(original.hash(0));
    }
  }

  /** Two nested transactions, since a single one may not write a key twice. */
  private static KvCommand putAndDelete(String key) {
    ByteString bytes = ByteString.copyFromUtf8(key);
    return new KvCommand.Txn(
        TxnRequest.newBuilder()
            .addSuccess(
                nested(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(bytes))))
            .addSuccess(
                nested(
                    RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes))))
            .build());
  }

  private static RequestOp nested(RequestOp.Builder op) {
    return RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addSuccess(op)).build();
  }

  private static KvCommand put(String key, String value) {
    return new KvCommand.Put(
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFromUtf8(value))
            .build());
  }

  private static KvCommand delete(String key) {
    return new KvCommand.DeleteRange(
        DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
  }

  /** Applies random commands while the snapshot is being written. */
  private OutputStream interleaved(KeyValueStateMachine machine, OutputStream out, long index) {
    return new OutputStream() {
      private long last = index;

      @Override
      public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        if (random.nextInt(8) == 0) {
          last = applyRandom(machine, last, 1 + random.nextInt(4));
        }
        out.write(bytes, offset, length);
      }
    };
  }

  @Test
  void snapshotExcludesConcurrentWrites() throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      KeyValueStateMachine machine = new KeyValueStateMachine();
      long index = applyRandom(machine, 0, random.nextInt(COMMANDS));
      byte[] before = write(machine);
      KvHash hash = machine.hash(0);
      ByteArrayOutputStream written = new ByteArrayOutputStream();
      try (StateMachine.Snapshot snapshot = machine.snapshot()) {
        snapshot.writeTo(interleaved(machine, written, index));
        assertThat(written.toByteArray()).as("seed %d", seed).isEqualTo(before);
        assertThat(write(snapshot)).as("seed %d, again", seed).isEqualTo(before);
      }
      KeyValueStateMachine restored = restored(before);
      assertThat(restored.hash(0)).as("seed %d", seed).isEqualTo(hash);
      // the versions pinned by the snapshot are freed with the next batch
      long now = index + 100_000;
      apply(machine, now, put("a"));
      KeyValueStateMachine twin = restored(write(machine));
      assertThat(twin.bytes()).as("seed %d", seed).isEqualTo(machine.bytes());
      assertThat(twin.hash(0)).as("seed %d", seed).isEqualTo(machine.hash(0));
    }
  }

  /** There may always be an open hash or snapshot. */
  @Test
  void overlappingReadersPinOnlyReadableVersions() throws Exception {
    RevisionStore store = new RevisionStore();
    RevisionStore.Pin pin = store.pin();
    for (int i = 0; i < 100; i++) {
      store.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build());
      store.publish();
      store.compact(store.revision());
      RevisionStore.Pin next = store.pin();
      pin.close();
      pin = next;
      store.freeCompacted();
    }
    List<KeyValue> kept = new ArrayList<>();
    store.forEachHistory(history -> kept.addAll(history.all()));
    assertThat(kept).hasSize(1);
  }

  @Test
  void openSnapshotsNeitherChangeNorCountAgainstTheQuota() throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      KeyValueStateMachine machine = new KeyValueStateMachine();
      KeyValueStateMachine other = new KeyValueStateMachine();
      Map<StateMachine.Snapshot, byte[]> open = new HashMap<>();
      for (long index = 1; index <= COMMANDS; index++) {
        KvCommand command = commands.next(machine);
        apply(machine, index, command);
        apply(other, index, command);
        assertThat(machine.bytes()).as("seed %d", seed).isEqualTo(other.bytes());
        if (random.nextInt(8) == 0) {
          StateMachine.Snapshot snapshot = machine.snapshot();
          open.put(snapshot, write(snapshot));
        } else if (random.nextInt(8) == 0 && !open.isEmpty()) {
          StateMachine.Snapshot some = List.copyOf(open.keySet()).get(random.nextInt(open.size()));
          assertThat(write(some)).as("seed %d", seed).isEqualTo(open.remove(some));
          some.close();
        }
      }
    }
  }

  private static KvCommand put(String key) {
    return new KvCommand.Put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
  }

  @Test
  void readersSeeStateBeforeOrAfterRestore() throws Exception {
    KeyValueStateMachine machine = new KeyValueStateMachine();
    apply(machine, 1, put("a"));
    byte[] one = write(machine);
    apply(machine, 2, put("b"));
    machine.restore(new ByteArrayInputStream(one));
    assertThat(machine.revision()).isEqualTo(2);
    RangeRequest b = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("b")).build();
    assertThat(machine.range(b).getCount()).isZero();
  }

  @Test
  void rejectsDamagedSnapshotAndKeepsState() throws Exception {
    KeyValueStateMachine source = new KeyValueStateMachine();
    applyRandom(source, 0, COMMANDS);
    byte[] good = write(source);
    KeyValueStateMachine machine = new KeyValueStateMachine();
    apply(machine, 1, put("a"));
    byte[] state = write(machine);
    for (int i = 0; i < good.length; i++) {
      byte[] bad = good.clone();
      bad[i] ^= (byte) (1 << random.nextInt(8));
      assertRefused(machine, bad, "seed " + seed + ", byte " + i);
      if (i % 7 == 0) {
        assertRefused(machine, java.util.Arrays.copyOf(good, i), "length " + i);
      }
    }
    assertRefused(machine, java.util.Arrays.copyOf(good, good.length + 1), "longer");
    assertThat(write(machine)).isEqualTo(state);
  }

  private static void assertRefused(KeyValueStateMachine machine, byte[] bad, String what) {
    assertThatThrownBy(() -> machine.restore(new ByteArrayInputStream(bad)))
        .as(what)
        .isInstanceOf(IOException.class);
  }

  @Test
  void rejectsInvalidRecordsWithValidChecksum() throws Exception {
    KeyValue made =
        KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8("a"))
            .setCreateRevision(2)
            .setModRevision(2)
            .setVersion(1)
            .build();
    KeyValue deleted =
        KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("b")).setModRevision(3).build();
    assertThat(restored(forged(2, -1, made)).revision()).isEqualTo(2);
    assertForged("changes are missing", forged(3, -1, made));
    assertForged("revision", forged(2, -1, made.toBuilder().setModRevision(4).build()));
    assertForged("does not follow", forged(2, -1, made.toBuilder().setVersion(2).build()));
    assertForged("no key", forged(2, -1, made.toBuilder().clearKey().build()));
    assertForged("lease of a key is missing", forged(2, -1, made.toBuilder().setLease(7).build()));
    assertForged(
        "lease of a key is missing", forged(3, 3, made.toBuilder().setLease(7).build(), deleted));
    assertForged("unsorted keys", forged(3, 3, made, made, deleted));
    assertForged("changed twice", forged(2, -1, made, made));
    assertForged(
        "deletion of a missing key", forged(2, -1, made.toBuilder().clearVersion().build()));
    assertForged("compacted revision", forged(2, 3, made));
    assertForged("revision below 1", forged(0, -1));
  }

  private static byte[] forged(long revision, long compacted, KeyValue... versions)
      throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    StoreSnapshotWriter writer = new StoreSnapshotWriter(out);
    writer.begin(revision, compacted, AuthState.UNUSED);
    for (KeyValue version : versions) {
      if (version.getModRevision() < compacted) {
        writer.base(version);
      } else {
        writer.change(version);
      }
    }
    writer.end();
    return out.toByteArray();
  }

  private static void assertForged(String message, byte[] bytes) {
    assertThatThrownBy(() -> restored(bytes))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(message);
  }
}
