package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.User;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.bolt.BoltContent;
import io.multiraft.node.bolt.BoltEntry;
import io.multiraft.node.bolt.BoltWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A store survives the way into a snapshot file of etcd and back. */
class EtcdSnapshotTest {
  private static final int ROUNDS = 40;
  private static final int COMMANDS = 300;

  private final long seed = Long.getLong("multiraft.seed", new Random().nextLong());
  private final Random random = new Random(seed);
  private final RandomCommands commands = new RandomCommands(random);
  private long index;

  @TempDir private Path directory;

  private byte[] apply(KeyValueStateMachine machine, KvCommand command) {
    return machine.apply(List.of(new CommittedEntry(++index, 1, command.encode()))).get(0);
  }

  private void put(KeyValueStateMachine machine, String key, ByteString value) {
    apply(
        machine,
        new KvCommand.Put(
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(value).build()));
  }

  private Path write(KeyValueStateMachine machine) throws IOException {
    Path file = directory.resolve("snapshot-" + index);
    try (EtcdSnapshot snapshot = machine.etcdSnapshot(1, index);
        OutputStream out = Files.newOutputStream(file)) {
      snapshot.writeTo(out);
      assertThat(Files.size(file)).isEqualTo(snapshot.fileBytes());
    }
    return file;
  }

  private Path write(BoltContent content) throws IOException {
    Path file = directory.resolve("database");
    try (OutputStream out = Files.newOutputStream(file)) {
      BoltWriter.plan(content).writeTo(out);
    }
    return file;
  }

  private static List<KeyValue> changes(KeyValueStateMachine machine) throws KvException {
    long from = Math.max(0, machine.compactedRevision());
    return new ArrayList<>(machine.changes(KeyRange.ALL, from, Long.MAX_VALUE).changes());
  }

  private static String describe(Lease lease) {
    return lease.id()
        + " for "
        + lease.ttlSeconds()
        + " s: "
        + lease.keys().stream().map(ByteString::toStringUtf8).toList();
  }

  @Test
  void randomStoresSurviveTheWayThroughAnEtcdSnapshot() throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      KeyValueStateMachine machine = new KeyValueStateMachine();
      for (int i = random.nextInt(COMMANDS); i >= 0; i--) {
        apply(machine, commands.next(machine));
      }
      KeyValueStateMachine back = EtcdFile.read(write(machine));
      String description = "seed " + seed + ", round " + round;
      assertThat(back.hash(0)).as(description).isEqualTo(machine.hash(0));
      assertThat(changes(back)).as(description).isEqualTo(changes(machine));
      assertThat(back.leases().stream().map(EtcdSnapshotTest::describe))
          .as(description)
          .containsExactlyElementsOf(
              machine.leases().stream().map(EtcdSnapshotTest::describe).toList());
    }
  }

  /** Without its lease, a lock would be held for ever. */
  @Test
  void keysKeepLeasesThatAreRevokedMeanwhile() throws Exception {
    KeyValueStateMachine machine = new KeyValueStateMachine();
    for (long id = 2; id < 1_000; id++) { // reading them takes a while
      apply(machine, grant(id));
    }
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              while (!done.get()) {
                lockAndUnlock(machine, 1);
              }
            });
    try {
      for (int round = 0; round < 100; round++) {
        assertThat(changes(EtcdFile.read(write(machine))))
            .allMatch(change -> KeyHistory.isDeletion(change) || change.getLease() == 1);
      }
    } finally {
      done.set(true);
      writer.join();
    }
  }

  private void lockAndUnlock(KeyValueStateMachine machine, long lease) {
    ByteString key = ByteString.copyFromUtf8("lock");
    apply(machine, grant(lease));
    apply(machine, new KvCommand.Put(PutRequest.newBuilder().setKey(key).setLease(lease).build()));
    apply(
        machine,
        new KvCommand.Compact(
            CompactionRequest.newBuilder().setRevision(machine.revision()).build()));
    apply(machine, new KvCommand.LeaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build()));
  }

  private static KvCommand grant(long id) {
    return new KvCommand.LeaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(60).build());
  }

  @Test
  void valuesLargerThanAPageAndTreesOfSeveralLevelsSurvive() throws Exception {
    KeyValueStateMachine machine = new KeyValueStateMachine();
    byte[] large = new byte[1_500_000];
    random.nextBytes(large);
    put(machine, "large", ByteString.copyFrom(large));
    for (int i = 0; i < 20_000; i++) {
      put(machine, "key-" + i, ByteString.copyFromUtf8("value " + i));
    }
    KeyValueStateMachine back = EtcdFile.read(write(machine));
    assertThat(back.hash(0)).isEqualTo(machine.hash(0));
  }

  /** Until 3.5, a compaction of etcd also removes a deletion at the compacted revision. */
  @ParameterizedTest
  @ValueSource(bytes = {'b', 0})
  void keepsACompactedRevisionWhoseDeletionEtcdHasForgotten(byte key) throws Exception {
    KeyValue version =
        KeyValue.newBuilder()
            .setKey(ByteString.copyFrom(new byte[] {key}))
            .setCreateRevision(3)
            .setModRevision(3)
            .setVersion(1)
            .build();
    Path file =
        write(
            buckets -> {
              buckets.add(
                  "key",
                  entries ->
                      entries.accept(
                          BoltEntry.of(EtcdRevision.encode(3, 0, false), version.toByteArray())));
              buckets.add(
                  "meta",
                  entries ->
                      entries.accept(
                          BoltEntry.of(
                              "finishedCompactRev".getBytes(StandardCharsets.US_ASCII),
                              EtcdRevision.encode(4, 0, false))));
            });
    KeyValueStateMachine store = EtcdFile.read(file);
    assertThat(store.revision()).isEqualTo(4);
    assertThat(store.range(RangeRequest.newBuilder().setKey(version.getKey()).build()).getKvsList())
        .containsExactly(version);
  }

  @Test
  void usersAndRolesSurvive() throws Exception {
    KeyValueStateMachine machine = new KeyValueStateMachine();
    Permission permission =
        Permission.newBuilder()
            .setKey(ByteString.copyFromUtf8("a"))
            .setPermType(Permission.Type.READWRITE)
            .build();
    change(machine, AuthChange.USER_ADD, AuthUserAddRequest.newBuilder().setName("root"));
    change(
        machine,
        AuthChange.USER_ADD,
        AuthUserAddRequest.newBuilder().setName("ann").setPassword("hash"));
    change(machine, AuthChange.ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("one"));
    change(
        machine,
        AuthChange.ROLE_GRANT_PERMISSION,
        AuthRoleGrantPermissionRequest.newBuilder().setName("one").setPerm(permission));
    change(
        machine,
        AuthChange.USER_GRANT_ROLE,
        AuthUserGrantRoleRequest.newBuilder().setUser("ann").setRole("one"));
    change(
        machine,
        AuthChange.USER_GRANT_ROLE,
        AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
    apply(machine, new KvCommand.Auth(AuthChange.ENABLE, AuthState.newTokenKey()));
    assertThat(machine.auth().isEnabled()).isTrue();
    KeyValueStateMachine back = EtcdFile.read(write(machine));
    assertThat(back.auth().isEnabled()).isTrue();
    assertThat(back.auth().revision()).isEqualTo(machine.auth().revision());
    assertThat(back.auth().roles()).containsExactlyElementsOf(machine.auth().roles());
    assertThat(back.auth().user("ann").orElseThrow().roles()).containsExactly("one");
    assertThat(back.auth().user("ann").orElseThrow().passwordHash().toStringUtf8())
        .isEqualTo("hash");
    assertThat(back.auth().user("root").orElseThrow().passwordHash()).as("no_password").isEmpty();
    assertThat(back.auth().tokenKey())
        .as("tokens of the old store do not count")
        .isNotEqualTo(machine.auth().tokenKey());
  }

  /** etcd stores an empty hash when a password is changed to the empty one. */
  @Test
  void importedUserWithAnEmptyHashCanGetAPassword() throws Exception {
    User user = User.newBuilder().setName(ByteString.copyFromUtf8("ann")).build();
    Path file =
        write(
            buckets -> {
              buckets.add(
                  "authUsers",
                  entries ->
                      entries.accept(
                          BoltEntry.of(user.getName().toByteArray(), user.toByteArray())));
              buckets.add("key", entries -> {});
              buckets.add("meta", entries -> {});
            });
    KeyValueStateMachine store = EtcdFile.read(file);
    change(
        store,
        AuthChange.USER_CHANGE_PASSWORD,
        AuthUserChangePasswordRequest.newBuilder().setName("ann").setPassword("hash"));
    assertThat(store.auth().user("ann").orElseThrow().passwordHash().toStringUtf8())
        .isEqualTo("hash");
  }

  @Test
  void negativeAndPositiveLeaseIdsSurvive() throws Exception {
    KeyValueStateMachine machine = new KeyValueStateMachine();
    for (long id : new long[] {-1, 1}) {
      apply(machine, grant(id));
    }
    assertThat(EtcdFile.read(write(machine)).leases().stream().map(Lease::id))
        .containsExactly(-1L, 1L);
  }

  @Test
  void namesThatSortDifferentlyInUtf8AndUtf16Survive() throws Exception {
    KeyValueStateMachine machine = new KeyValueStateMachine();
    List<String> names = List.of(Character.toString(0x1F600), Character.toString(0xFF21));
    for (String name : names) {
      change(machine, AuthChange.USER_ADD, AuthUserAddRequest.newBuilder().setName(name));
      change(machine, AuthChange.ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(name));
    }
    AuthState back = EtcdFile.read(write(machine)).auth();
    assertThat(back.users().stream().map(AuthUser::name)).containsExactlyElementsOf(names);
    assertThat(back.roles()).hasSize(2).containsExactlyElementsOf(machine.auth().roles());
  }

  private void change(
      KeyValueStateMachine machine, AuthChange change, MessageLite.Builder request) {
    apply(machine, new KvCommand.Auth(change, request.build().toByteString()));
  }

  @Test
  void refusesDamagedSnapshot() throws Exception {
    KeyValueStateMachine machine = new KeyValueStateMachine();
    put(machine, "a", ByteString.copyFromUtf8("value"));
    Path file = write(machine);
    byte[] bytes = Files.readAllBytes(file);
    bytes[random.nextInt(bytes.length)] ^= 1;
    Files.write(file, bytes);
    assertThatThrownBy(() -> EtcdFile.read(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("checksum");
    Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
    assertThatThrownBy(() -> EtcdFile.read(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("truncated");
  }

  /** Pages behind the damage need not show it: in etcd's files, a large value is often last. */
  @ParameterizedTest
  @CsvSource({"-1, truncated", "1, checksum"})
  void refusesSnapshotThatLostOrGainedAByte(int more, String cause) throws Exception {
    Path file = write(new KeyValueStateMachine());
    byte[] bytes = Files.readAllBytes(file);
    int checksum = bytes.length - EtcdSnapshot.CHECKSUM_BYTES;
    byte[] changed = Arrays.copyOf(bytes, bytes.length + more);
    System.arraycopy(
        bytes, checksum - 2, changed, checksum - 2 + more, bytes.length - checksum + 2);
    Files.write(file, changed);
    assertThatThrownBy(() -> EtcdFile.read(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void ignoresBytesAfterTheChecksum() throws Exception {
    KeyValueStateMachine machine = new KeyValueStateMachine();
    put(machine, "a", ByteString.copyFromUtf8("value"));
    Path file = Files.writeString(write(machine), "\n", StandardOpenOption.APPEND);
    assertThat(EtcdFile.read(file).hash(0)).isEqualTo(machine.hash(0));
  }

  @Test
  void refusesDatabaseOfAnotherProgram() throws Exception {
    Path file = write(buckets -> buckets.add("logs", entries -> {}));
    assertThatThrownBy(() -> EtcdFile.read(file))
        .isInstanceOf(IOException.class)
        .hasMessage("not an etcd database file: it has no bucket 'key'");
  }

  @Test
  void namesTheKeyThatIsTooLarge() throws Exception {
    byte[] version =
        KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8("/large\n" + "x".repeat(2 << 20)))
            .build()
            .toByteArray();
    BoltEntry entry = BoltEntry.of(EtcdRevision.encode(7, 0, false), version);
    Path file = write(buckets -> buckets.add("key", entries -> entries.accept(entry)));
    assertThatThrownBy(() -> EtcdFile.read(file))
        .isInstanceOf(IOException.class)
        .message()
        .hasSizeLessThan(1_000)
        .contains("'/large\\nx", "revision 7", "compact");
  }

  /** A database from a data directory has no checksum, so anything may be in it. */
  @Test
  void readingAnyDatabaseEnds() throws Exception {
    KeyValueStateMachine machine = new KeyValueStateMachine();
    for (int i = 0; i < 500; i++) {
      put(machine, "key-" + i, ByteString.copyFromUtf8("value " + i));
    }
    byte[] snapshot = Files.readAllBytes(write(machine));
    byte[] bytes = Arrays.copyOf(snapshot, snapshot.length - EtcdSnapshot.CHECKSUM_BYTES);
    int refused = 0;
    for (int round = 0; round < 300; round++) {
      byte[] changed = bytes.clone();
      changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(8));
      Path file = Files.write(directory.resolve("changed"), changed);
      try {
        EtcdFile.read(file); // a changed value cannot be noticed
      } catch (IOException e) {
        refused++;
      }
    }
    assertThat(refused).as("seed " + seed).isPositive();
  }
}
