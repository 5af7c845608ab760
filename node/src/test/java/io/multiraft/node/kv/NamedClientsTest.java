package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands and reads of clients that a group knows by name. */
class NamedClientsTest {
  private static final String GROUP = "group-uid";
  private static final byte[] DENIED = KvResult.refusal(KvError.PERMISSION_DENIED);
  private static final ByteString NO_END = ByteString.copyFrom(new byte[1]);

  private static final ClientId READER = new ClientId("reader", "r");
  private static final ClientId BILLING = new ClientId("billing", "b");
  private static final ClientId FULL = new ClientId("full", "f");
  private static final ClientId STRANGER = new ClientId("stranger", "");

  private final KeyValueStateMachine store = new KeyValueStateMachine();
  private long index;

  @BeforeEach
  void list() {
    set(
        NamedClient.of("reader", "r", true, List.of("/shared/")),
        NamedClient.of("billing", "b", false, List.of("/billing/", "/shared/")),
        NamedClient.of("full", "f", false, List.of()));
  }

  private void set(NamedClient... clients) {
    apply(new KvCommand.SetClients(ClientList.of(GROUP, "v" + index, List.of(clients))));
  }

  private byte[] apply(KvCommand command) {
    return store.apply(List.of(new CommittedEntry(++index, 1, command.encode()))).get(0);
  }

  private boolean isDenied(ClientId client, KvCommand command) {
    byte[] result = apply(new KvCommand.AsClient(client, command));
    assertThat(result[1]).as("it is done or denied").isIn((byte) 0, DENIED[1]);
    return result[1] != 0;
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private static PutRequest.Builder put(String key) {
    return PutRequest.newBuilder().setKey(bytes(key));
  }

  private static KvCommand putOf(String key) {
    return new KvCommand.Put(put(key).build());
  }

  private static KvCommand delete(String from, ByteString to) {
    return new KvCommand.DeleteRange(
        DeleteRangeRequest.newBuilder().setKey(bytes(from)).setRangeEnd(to).build());
  }

  private static KvCommand txn(RequestOp.Builder... ops) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    List.of(ops).forEach(txn::addFailure);
    txn.addCompare(Compare.newBuilder().setKey(bytes("/billing/a")).setVersion(7));
    return new KvCommand.Txn(txn.build());
  }

  @Test
  void clientWritesOnlyUnderItsPrefixes() {
    assertThat(isDenied(BILLING, putOf("/billing/a"))).isFalse();
    assertThat(isDenied(BILLING, putOf("/shared/a"))).isFalse();
    for (String other : List.of("/billing", "/billing0", "/a", "/z")) {
      assertThat(isDenied(BILLING, putOf(other))).as(other).isTrue();
    }
    assertThat(isDenied(BILLING, delete("/billing/", bytes("/billing0")))).isFalse();
    assertThat(isDenied(BILLING, delete("/billing/", bytes("/billing0a")))).isTrue();
    assertThat(isDenied(BILLING, delete("/billing/", NO_END))).isTrue();
    assertThat(isDenied(FULL, delete("/", NO_END))).isFalse();
  }

  @Test
  void transactionsAreCheckedInEveryBranch() {
    RequestOp.Builder own = RequestOp.newBuilder().setRequestPut(put("/billing/b"));
    RequestOp.Builder other = RequestOp.newBuilder().setRequestPut(put("/other"));
    RequestOp.Builder read =
        RequestOp.newBuilder()
            .setRequestRange(RangeRequest.newBuilder().setKey(bytes("/other")).build());
    assertThat(isDenied(BILLING, txn(own))).isFalse();
    assertThat(isDenied(BILLING, txn(own, other))).isTrue();
    assertThat(isDenied(BILLING, txn(own, read))).isTrue();
    TxnRequest inner = TxnRequest.newBuilder().addSuccess(other).build();
    assertThat(isDenied(BILLING, txn(RequestOp.newBuilder().setRequestTxn(inner)))).isTrue();
    assertThat(isDenied(READER, txn(own))).isTrue();
    assertThat(isDenied(FULL, txn(own, read))).isFalse();
  }

  @Test
  void onlyUnlimitedClientsChangeWhatConcernsAllKeys() {
    apply(putOf("/a"));
    KvCommand compaction =
        new KvCommand.Compact(CompactionRequest.newBuilder().setRevision(1).build());
    for (KvCommand command : List.of(compaction, new KvCommand.SpaceAlarm(false))) {
      assertThat(isDenied(READER, command)).isTrue();
      assertThat(isDenied(BILLING, command)).isTrue();
      assertThat(isDenied(FULL, command)).isFalse();
    }
  }

  @Test
  void leaseWithForeignKeysCannotBeRevoked() {
    KvCommand grant =
        new KvCommand.LeaseGrant(LeaseGrantRequest.newBuilder().setID(5).setTTL(60).build());
    KvCommand revoke = new KvCommand.LeaseRevoke(LeaseRevokeRequest.newBuilder().setID(5).build());
    assertThat(isDenied(READER, grant)).isTrue();
    assertThat(isDenied(BILLING, grant)).isFalse();
    apply(new KvCommand.Put(put("/other").setLease(5).build()));
    assertThat(isDenied(BILLING, revoke)).isTrue();
    assertThat(isDenied(READER, revoke)).isTrue();
    apply(delete("/other", ByteString.EMPTY));
    assertThat(isDenied(BILLING, revoke)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "/billing/a /billing/b, false",
    "/billing/a /shared/b, false",
    "/billing/a /other /shared/b, true",
    "/a /billing/b, true",
    "/billing/a /billing0, true"
  })
  void leaseNeedsPermissionForEachOfItsKeys(String keys, boolean denied) {
    grantWithKeys(Stream.of(keys.split(" ")));

    assertThat(isDenied(BILLING, new KvCommand.Put(put("/billing/new").setLease(5).build())))
        .isEqualTo(denied);
  }

  /** Each check copies its key, so allocated memory shows how many there are. */
  @Test
  void keysOfALeaseWithinOnePrefixAreCheckedTogether() {
    grantWithKeys(IntStream.range(0, 10_000).mapToObj(i -> "/billing/" + i));
    KvCommand put = new KvCommand.Put(put("/billing/new").setLease(5).build());
    assertThat(isDenied(BILLING, put)).isFalse(); // also loads classes
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    apply(new KvCommand.AsClient(BILLING, put));

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(200_000);
  }

  private void grantWithKeys(Stream<String> keys) {
    apply(new KvCommand.LeaseGrant(LeaseGrantRequest.newBuilder().setID(5).setTTL(60).build()));
    keys.forEach(key -> apply(new KvCommand.Put(put(key).setLease(5).build())));
  }

  @Test
  void readsAreLimitedToPrefixes() throws Exception {
    AuthChecks reader = new AuthChecks(store.auth(), Optional.empty(), Optional.of(READER));
    reader.check(range("/shared/", "/shared0"));
    reader.check(range("/shared/a", ""));
    for (RangeRequest other :
        List.of(range("/shared", ""), range("/shared/", "/shared1"), range("/a", "/z"))) {
      assertThatThrownBy(() -> reader.check(other)).hasMessageContaining("permission denied");
    }
    assertThatThrownBy(reader::requireRootForAllKeys).hasMessageContaining("permission denied");
    assertThatThrownBy(reader::requireRoot).hasMessageContaining("permission denied");
    new AuthChecks(store.auth(), Optional.empty(), Optional.of(FULL)).requireRoot();
  }

  private static RangeRequest range(String key, String end) {
    return RangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(end)).build();
  }

  @Test
  void removedClientAndFormerCertificateAreRefused() {
    assertThat(isDenied(STRANGER, putOf("/billing/a"))).isTrue();
    assertThat(isDenied(new ClientId("billing", "former"), putOf("/billing/a"))).isTrue();
    set(NamedClient.of("full", "f", false, List.of()));
    assertThat(isDenied(BILLING, putOf("/billing/a"))).isTrue();
    set(NamedClient.of("billing", "", false, List.of()));
    assertThat(isDenied(BILLING, putOf("/billing/a"))).as("any certificate will do").isFalse();
  }

  /** The list of a backup is that of the group which was backed up. */
  @Test
  void restoredListLetsNobodyIntoAnotherGroup() throws Exception {
    ByteArrayOutputStream state = new ByteArrayOutputStream();
    try (StateMachine.Snapshot snapshot = store.snapshot()) {
      snapshot.writeTo(state);
    }
    KeyValueStateMachine restored = new KeyValueStateMachine();
    restored.restore(new ByteArrayInputStream(state.toByteArray()));
    ClientList clients = restored.auth().clients();
    assertThat(clients.find(BILLING, GROUP)).isEqualTo(store.auth().clients().find(BILLING));
    assertThat(clients.find(BILLING, GROUP)).isPresent();
    assertThat(clients.find(BILLING, "another")).isEmpty();
    assertThat(restored.standing()).isEqualTo(store.standing()).containsKey("clientsVersion");
  }

  /** Older releases cannot read such a snapshot. */
  @Test
  void snapshotIsAsBeforeOnceThereAreNoClients() throws Exception {
    set();
    assertThat(store.auth().isUnused()).isTrue();
    assertThat(store.standing()).doesNotContainKey("clientsVersion");
  }

  @Test
  void usersAreAlsoLimitedByTheClientTheyUse() {
    apply(
        new KvCommand.Auth(
            AuthChange.USER_ADD,
            io.etcd.jetcd.api.AuthUserAddRequest.newBuilder()
                .setName("root")
                .build()
                .toByteString()));
    apply(
        new KvCommand.Auth(
            AuthChange.USER_GRANT_ROLE,
            io.etcd.jetcd.api.AuthUserGrantRoleRequest.newBuilder()
                .setUser("root")
                .setRole("root")
                .build()
                .toByteString()));
    apply(new KvCommand.Auth(AuthChange.ENABLE, AuthState.newTokenKey()));
    assertThat(store.auth().clients().find(BILLING)).as("still known").isPresent();
    assertThat(isDenied(BILLING, new KvCommand.AsUser("root", putOf("/billing/a")))).isFalse();
    assertThat(isDenied(BILLING, new KvCommand.AsUser("root", putOf("/other")))).isTrue();
    assertThat(isDenied(READER, new KvCommand.AsUser("root", putOf("/shared/a")))).isTrue();
    assertThat(apply(new KvCommand.AsClient(FULL, putOf("/a"))))
        .isEqualTo(KvResult.refusal(KvError.USER_EMPTY));
  }

  @Test
  void listIsCheckedBeforeItIsProposed() {
    assertThatThrownBy(
            () ->
                ClientList.of(
                    GROUP,
                    "1",
                    List.of(
                        NamedClient.of("a", "", true, List.of()),
                        NamedClient.of("a", "", false, List.of()))))
        .hasMessage("two clients have the name a");
    assertThatThrownBy(
            () -> ClientList.of(GROUP, "1", List.of(NamedClient.of("a", "", true, List.of("")))))
        .hasMessage("client a has an empty prefix");
    String prefix = "x".repeat(1 << 20);
    assertThatThrownBy(
            () ->
                ClientList.of(GROUP, "1", List.of(NamedClient.of("a", "", true, List.of(prefix)))))
        .hasMessageContaining("at most 1000 clients, and a list of 1024 KiB");
  }
}
