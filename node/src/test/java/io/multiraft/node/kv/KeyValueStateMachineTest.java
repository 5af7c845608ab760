package io.multiraft.node.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.sun.management.ThreadMXBean;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeRequest.SortOrder;
import io.etcd.jetcd.api.RangeRequest.SortTarget;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.StatusRuntimeException;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** etcd's documented key-value model. */
class KeyValueStateMachineTest {
  private final KeyValueStateMachine machine = new KeyValueStateMachine();
  private long index;

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text.replace("\\0", "\0"));
  }

  private <B extends MessageLite.Builder> B apply(KvCommand command, B into) {
    return KvResult.decode(applyRaw(command.encode()), into);
  }

  private byte[] applyRaw(byte[] payload) {
    return machine.apply(List.of(new CommittedEntry(++index, 1, payload))).get(0);
  }

  private PutResponse put(String key, String value) {
    return put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)));
  }

  private PutResponse put(PutRequest.Builder request) {
    return apply(new KvCommand.Put(request.build()), PutResponse.newBuilder()).build();
  }

  private DeleteRangeResponse delete(String key, String end) {
    return apply(
            new KvCommand.DeleteRange(
                DeleteRangeRequest.newBuilder()
                    .setKey(bytes(key))
                    .setRangeEnd(bytes(end))
                    .setPrevKv(true)
                    .build()),
            DeleteRangeResponse.newBuilder())
        .build();
  }

  private TxnResponse txn(TxnRequest.Builder request) {
    return apply(new KvCommand.Txn(request.build()), TxnResponse.newBuilder()).build();
  }

  private void compact(long revision) {
    apply(
        new KvCommand.Compact(CompactionRequest.newBuilder().setRevision(revision).build()),
        io.etcd.jetcd.api.CompactionResponse.newBuilder());
  }

  private static RangeRequest.Builder all() {
    return RangeRequest.newBuilder().setKey(bytes("\0")).setRangeEnd(bytes("\0"));
  }

  private RangeResponse range(RangeRequest.Builder request) {
    try {
      return machine.range(request.build());
    } catch (KvException e) {
      throw new IllegalStateException(e.error().name(), e);
    }
  }

  private static String keys(RangeResponse response) {
    StringBuilder text = new StringBuilder();
    response.getKvsList().forEach(kv -> text.append(kv.getKey().toStringUtf8()));
    return text.toString();
  }

  private static RequestOp putOp(String key, String value) {
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)))
        .build();
  }

  private static RequestOp deleteOp(String key) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(key)))
        .build();
  }

  @Test
  void countsRevisionsAndVersions() {
    assertThat(machine.revision()).isEqualTo(1);
    assertThat(put("a", "1").getHeader().getRevision()).isEqualTo(2);
    put("b", "1");
    put("a", "2");
    KeyValue a = range(RangeRequest.newBuilder().setKey(bytes("a"))).getKvs(0);
    assertThat(List.of(a.getCreateRevision(), a.getModRevision(), a.getVersion()))
        .containsExactly(2L, 4L, 2L);
    assertThat(delete("a", "").getPrevKvs(0)).isEqualTo(a);
    assertThat(delete("a", "").getHeader().getRevision())
        .as("deletion of a missing key")
        .isEqualTo(5);
    put("a", "3");
    KeyValue again = range(RangeRequest.newBuilder().setKey(bytes("a"))).getKvs(0);
    assertThat(List.of(again.getCreateRevision(), again.getVersion())).containsExactly(6L, 1L);
  }

  @ParameterizedTest
  @CsvSource({
    "b, '', b",
    "b, c, b",
    "b, \\0, bcd",
    "\\0, \\0, abcd",
    "a, c, ab",
    "c, a, ''",
    "x, '', ''"
  })
  void readsEveryFormOfRange(String key, String end, String expected) {
    List.of("c", "a", "d", "b").forEach(each -> put(each, each));
    RangeResponse response =
        range(RangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(end)));
    assertThat(keys(response)).isEqualTo(expected);
    assertThat(response.getCount()).isEqualTo(expected.length());
  }

  @ParameterizedTest
  @CsvSource({
    "KEY, ASCEND, abcd", "KEY, DESCEND, dcba", "VERSION, ASCEND, abcd", "VERSION, DESCEND, bacd",
    "CREATE, ASCEND, cadb", "CREATE, DESCEND, bdac", "MOD, ASCEND, cadb", "MOD, DESCEND, bdac",
    "VALUE, ASCEND, dcba", "VALUE, DESCEND, abcd", "CREATE, NONE, cadb"
  })
  void sortsByEveryTarget(SortTarget target, SortOrder order, String expected) {
    put("c", "2");
    put("a", "4");
    put("d", "1");
    put("b", "3");
    put("b", "3");
    String sorted = keys(range(all().setSortTarget(target).setSortOrder(order)));
    if (target == SortTarget.VERSION && order == SortOrder.ASCEND) {
      assertThat(sorted).endsWith("b").hasSize(4);
    } else {
      assertThat(sorted).isEqualTo(expected);
    }
    for (int limit = 1; limit <= 4 && order != SortOrder.NONE; limit++) {
      RangeResponse first = range(all().setSortTarget(target).setSortOrder(order).setLimit(limit));
      assertThat(keys(first)).isEqualTo(sorted.substring(0, limit));
      assertThat(first.getMore()).isEqualTo(limit < 4);
    }
  }

  @Test
  void countsKeysBeyondLimitAtEachRevision() {
    put("a", "1");
    put("b", "1");
    put("b", "2");
    txn(TxnRequest.newBuilder().addSuccess(deleteOp("b")));
    put("b", "3");
    put("c", "1");
    txn(TxnRequest.newBuilder().addSuccess(deleteOp("a")));

    assertThat(LongStream.rangeClosed(1, 8))
        .map(revision -> range(all().setRevision(revision).setCountOnly(true)).getCount())
        .containsExactly(0L, 1L, 2L, 2L, 1L, 2L, 3L, 2L);
  }

  @Test
  void limitsCountsAndFilters() {
    List.of("a", "b", "c", "d").forEach(each -> put(each, each));
    RangeResponse limited = range(all().setLimit(2));
    assertThat(keys(limited)).isEqualTo("ab");
    assertThat(limited.getMore()).isTrue();
    assertThat(limited.getCount()).isEqualTo(4);
    assertThat(range(all().setLimit(4)).getMore()).isFalse();
    RangeResponse counted = range(all().setCountOnly(true).setLimit(1));
    assertThat(counted.getKvsCount()).isZero();
    assertThat(counted.getCount()).isEqualTo(4);
    assertThat(range(all().setKeysOnly(true)).getKvs(0).getValue().isEmpty()).isTrue();
    assertThat(keys(range(all().setMinModRevision(3).setMaxModRevision(4)))).isEqualTo("bc");
    assertThat(keys(range(all().setMinCreateRevision(5)))).isEqualTo("d");
  }

  @Test
  void readsOldRevisionsUntilTheyAreCompacted() {
    put("a", "1");
    put("a", "2");
    delete("a", "");
    put("b", "1");
    assertThat(range(all().setRevision(2)).getKvs(0).getValue()).isEqualTo(bytes("1"));
    assertThat(range(all().setRevision(4)).getCount()).isZero();
    compact(3);
    assertThat(range(all().setRevision(3)).getKvs(0).getValue()).isEqualTo(bytes("2"));
    assertThatThrownBy(() -> range(all().setRevision(2))).hasMessage("COMPACTED");
    assertThatThrownBy(() -> range(all().setRevision(6))).hasMessage("FUTURE_REVISION");
    assertThatThrownBy(() -> compact(3)).hasMessageContaining("has been compacted");
    assertThatThrownBy(() -> compact(9)).hasMessageContaining("is a future revision");
    compact(5);
    assertThat(machine.bytes()).as("only b is left").isBetween(2L, 200L);
  }

  @Test
  void evaluatesComparesOnTheStateBefore() {
    put("a", "1");
    TxnRequest nested =
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(bytes("a"))
                    .setTarget(Compare.CompareTarget.VALUE)
                    .setValue(bytes("1")))
            .addSuccess(putOp("seen", "old"))
            .addFailure(putOp("seen", "new"))
            .build();
    TxnResponse response =
        txn(
            TxnRequest.newBuilder()
                .addSuccess(putOp("a", "2"))
                .addSuccess(RequestOp.newBuilder().setRequestTxn(nested))
                .addSuccess(RequestOp.newBuilder().setRequestRange(all())));
    assertThat(response.getResponses(1).getResponseTxn().getSucceeded()).isTrue();
    assertThat(response.getResponses(2).getResponseRange().getCount()).isEqualTo(2);
    assertThat(response.getHeader().getRevision()).isEqualTo(3);
    assertThat(range(all()).getKvsList()).allMatch(kv -> kv.getModRevision() == 3);
  }

  @Test
  void keepsCompactedChangesForListeners() throws Exception {
    AtomicLong next = new AtomicLong(2);
    new SlowListener(next::get).listenTo(machine);
    put("a", "1");
    put("a", "2");
    compact(3);
    assertThatThrownBy(() -> machine.changes(KeyRange.ALL, 2, 100))
        .hasMessageContaining("has been compacted");
    assertThat(machine.nextChanges(KeyRange.ALL, 2, 100).changes()).hasSize(2);
    next.set(4);
    put("a", "3");
    assertThatThrownBy(() -> machine.nextChanges(KeyRange.ALL, 2, 100))
        .hasMessageContaining("has been compacted");
  }

  @Test
  void isWatchedForAWhileAfterSerializableRead() {
    AtomicLong now = new AtomicLong();
    KeyValueStateMachine read = new KeyValueStateMachine(1, new LeaseHolders(), now::get);
    assertThat(read.isWatched()).isFalse();
    read.noteSerializableRead();
    now.set(RecentUse.RECENT_NANOS - 1);
    assertThat(read.isWatched()).isTrue();
    now.incrementAndGet();
    assertThat(read.isWatched()).isFalse();
  }

  private boolean isQuick(KvCommand... commands) {
    return machine.isQuick(
        Stream.of(commands).map(each -> new CommittedEntry(1, 1, each.encode())).toList());
  }

  @Test
  void sweepsOnTheGivenExecutor() {
    List<Runnable> tasks = new ArrayList<>();
    KeyValueStateMachine own = new KeyValueStateMachine(1, new LeaseHolders(), () -> 0, tasks::add);
    StoreListeners.Subscription lagging = own.subscription(new SlowListener(() -> 1));
    lagging.open();
    lagging.add(KeyRange.ALL);
    KvCommand put = new KvCommand.Put(PutRequest.newBuilder().setKey(bytes("a")).build());
    KvCommand compact =
        new KvCommand.Compact(CompactionRequest.newBuilder().setRevision(3).build());
    own.apply(
        Stream.of(put, put, compact)
            .map(one -> new CommittedEntry(++index, 1, one.encode()))
            .toList());
    assertThat(tasks).isEmpty();

    lagging.close();

    assertThat(tasks).hasSize(1);
  }

  /** Everything else on an event loop waits for a quick batch. */
  @Test
  void putsAreQuickIfSmall() {
    KvCommand put = new KvCommand.Put(PutRequest.newBuilder().setKey(bytes("a")).build());
    ByteString large = ByteString.copyFrom(new byte[20_000]);
    assertThat(isQuick(put, put)).isTrue();
    assertThat(isQuick(put, new KvCommand.Compact(CompactionRequest.getDefaultInstance())))
        .isFalse();
    assertThat(
            isQuick(
                new KvCommand.Put(
                    PutRequest.newBuilder().setKey(bytes("a")).setValue(large).build())))
        .isFalse();
    put("a", "1");
    put("a", "2");
    try (StateMachine.Snapshot reader = machine.snapshot()) {
      compact(3);
      assertThat(reader).isNotNull();
      assertThat(isQuick(put)).as("versions must be freed later").isFalse();
    }
    put("b", "frees them");
    // Closing the snapshot has queued a step, and no batch is quick while that runs.
    CompletableFuture.runAsync(() -> {}, Sweeper.SHARED_THREAD).join();
    assertThat(isQuick(put)).isTrue();
    put("c", "large".repeat(40_000));
    KvCommand replace = new KvCommand.Put(PutRequest.newBuilder().setKey(bytes("c")).build());
    assertThat(isQuick(put, replace)).isTrue();
    assertThat(isQuick(replace, replace)).as("may replace two large values").isFalse();
  }

  private static KvCommand txnOf(RequestOp.Builder failure) {
    return new KvCommand.Txn(
        TxnRequest.newBuilder().addSuccess(putOp("a", "1")).addFailure(failure).build());
  }

  private static KvCommand txnOf(RangeRequest.Builder failure) {
    return txnOf(RequestOp.newBuilder().setRequestRange(failure.setKey(bytes("a"))));
  }

  @Test
  void putIsNotQuickAfterOneThatWokeManyListeners() {
    KvCommand put = new KvCommand.Put(PutRequest.newBuilder().setKey(bytes("a")).build());
    for (int i = 0; i <= StoreListeners.FEW_TO_WAKE; i++) {
      new SlowListener(machine::revision).listenTo(machine);
    }
    assertThat(isQuick(put)).isTrue();
    put("a", "1");
    assertThat(isQuick(put)).isFalse();
  }

  @Test
  void fewCommandsForFewKeysAreQuick() {
    KvCommand txn = txnOf(RangeRequest.newBuilder());
    DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder().setKey(bytes("a"));
    Compare range = Compare.newBuilder().setKey(bytes("a")).setRangeEnd(bytes("z")).build();

    assertThat(isQuick(txn, new KvCommand.AsUser("u", new KvCommand.DeleteRange(delete.build()))))
        .isTrue();
    assertThat(isQuick(Collections.nCopies(9, txn).toArray(KvCommand[]::new))).isFalse();
    assertThat(
            List.of(
                txnOf(RangeRequest.newBuilder().setRangeEnd(bytes("z")).setRevision(1)),
                txnOf(RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder())),
                new KvCommand.LeaseKeepAlive(Collections.nCopies(33, 1L))))
        .noneMatch(this::isQuick);
    List<KvCommand> ofRanges =
        List.of(
            txnOf(RangeRequest.newBuilder().setRangeEnd(bytes("z")).setLimit(1)),
            txnOf(RequestOp.newBuilder().setRequestDeleteRange(delete.setRangeEnd(bytes("z")))),
            new KvCommand.DeleteRange(delete.build()),
            new KvCommand.Txn(TxnRequest.newBuilder().addCompare(range).build()));
    putKeys(30);
    assertThat(ofRanges).allMatch(this::isQuick);
    putKeys(32);
    assertThat(ofRanges).noneMatch(this::isQuick);
    put("a", "large".repeat(60_000));
    assertThat(isQuick(txn)).isFalse();
  }

  private void putKeys(int count) {
    for (int key = 0; key < count; key++) {
      put("k" + key, "small");
    }
  }

  private void assertQuickRead(RangeRequest.Builder read, boolean quick) {
    TxnRequest txn =
        TxnRequest.newBuilder().addFailure(RequestOp.newBuilder().setRequestRange(read)).build();
    assertThat(machine.isQuickRead(read.build())).isEqualTo(quick);
    assertThat(machine.isQuickRead(txn)).isEqualTo(quick);
  }

  @Test
  void readIsQuickIfItVisitsFewKeys() {
    putKeys(31);
    assertQuickRead(all(), true);
    putKeys(32);
    assertQuickRead(all(), false);
    putKeys(10_000);
    assertQuickRead(all().setLimit(10), true);
    assertQuickRead(all().setCountOnly(true), true);
    RangeRequest.Builder oldest =
        all().setLimit(1).setSortTarget(SortTarget.CREATE).setSortOrder(SortOrder.ASCEND);
    assertQuickRead(oldest, false);
    delete("k", "l");
    put("k5", "holds the lock");
    put("k7", "waits");
    assertQuickRead(oldest, true);
  }

  @Test
  void readOfFewKeysAmongManyDeletedOnesIsNotQuick() {
    putKeys(10_000);
    delete("k", "l");
    for (int key = 1_000; key < 10_000; key += 300) {
      put("k" + key, "in a leaf of its own");
    }
    assertThat(range(all()).getCount()).isEqualTo(30);
    assertQuickRead(all(), false);
  }

  @Test
  void readOfManyBytesIsNotQuick() {
    String large = "x".repeat(17_000);
    assertQuickRead(all().setKey(bytes(large)), false);
    put("a", large);
    assertQuickRead(all(), false);
    put("a", "small");
    assertQuickRead(all(), true);
    assertQuickRead(all().setRevision(2), false);
    assertQuickRead(RangeRequest.newBuilder().setKey(bytes("a")).setRevision(2), false);
    assertQuickRead(RangeRequest.newBuilder().setKey(bytes("a")).setRevision(3), true);
  }

  @Test
  void commandsForALeaseWithManyKeysAreNotQuick() {
    PutRequest.Builder put = PutRequest.newBuilder().setKey(bytes("a")).setLease(1);
    KvCommand grant =
        new KvCommand.LeaseGrant(LeaseGrantRequest.newBuilder().setID(1).setTTL(60).build());
    KvCommand ofUser = new KvCommand.AsUser("u", new KvCommand.Put(put.build()));
    assertThat(isQuick(grant, ofUser, new KvCommand.LeaseKeepAlive(List.of(1L)))).isTrue();

    apply(grant, LeaseGrantResponse.newBuilder());
    for (int key = 0; key < 32; key++) {
      apply(new KvCommand.Put(put.setKey(bytes("k" + key)).build()), PutResponse.newBuilder());
    }
    assertThat(isQuick(ofUser)).isFalse();
    KvCommand revoke = new KvCommand.LeaseRevoke(LeaseRevokeRequest.newBuilder().setID(1).build());
    assertThat(isQuick(revoke)).isTrue();
    put(put.setKey(bytes("one more")));
    assertThat(isQuick(revoke)).isFalse();
  }

  @Test
  void rejectedTransactionChangesNothing() {
    TxnRequest.Builder request =
        TxnRequest.newBuilder()
            .addSuccess(putOp("a", "1"))
            .addSuccess(
                RequestOp.newBuilder()
                    .setRequestPut(
                        PutRequest.newBuilder().setKey(bytes("b")).setIgnoreValue(true)));
    assertThatThrownBy(() -> txn(request)).hasMessageContaining("etcdserver: key not found");
    assertThat(machine.revision()).isEqualTo(1);
    assertThat(range(all()).getCount()).isZero();
  }

  @Test
  void rejectsKeysWrittenTwice() {
    assertThatThrownBy(
            () ->
                txn(TxnRequest.newBuilder().addSuccess(putOp("a", "1")).addSuccess(deleteOp("a"))))
        .hasMessageContaining("duplicate key given in txn request");
    RequestOp deleteAll =
        RequestOp.newBuilder()
            .setRequestDeleteRange(
                DeleteRangeRequest.newBuilder().setKey(bytes("\0")).setRangeEnd(bytes("\0")))
            .build();
    assertThatThrownBy(
            () -> txn(TxnRequest.newBuilder().addSuccess(putOp("a", "1")).addSuccess(deleteAll)))
        .hasMessageContaining("duplicate key given in txn request");
    TxnRequest either =
        TxnRequest.newBuilder().addSuccess(putOp("a", "1")).addFailure(putOp("a", "2")).build();
    assertThat(
            txn(TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(either))))
        .isNotNull();
  }

  @Test
  void keepsIgnoredValueAndRejectsUnknownLease() {
    put("a", "1");
    put(PutRequest.newBuilder().setKey(bytes("a")).setIgnoreValue(true));
    assertThat(range(all()).getKvs(0).getValue()).isEqualTo(bytes("1"));
    assertThat(range(all()).getKvs(0).getVersion()).isEqualTo(2);
    assertThatThrownBy(() -> put(PutRequest.newBuilder().setKey(bytes("a")).setLease(1)))
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessage("NOT_FOUND: etcdserver: requested lease not found");
  }

  @Test
  void rejectsForeignEntriesAndFailsAtUnknownFormat() {
    for (String strange : List.of("\1\2\3\4", "text", "K", "Key", "K\t=", "Käse")) {
      byte[] answer = applyRaw(strange.getBytes(UTF_8));
      assertThatThrownBy(() -> KvResult.decode(answer, PutResponse.newBuilder()))
          .as(strange)
          .hasMessageContaining("not a key-value command");
    }
    assertThatThrownBy(() -> applyRaw(new byte[] {'K', 3, 1}))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("format 3");
    assertThatThrownBy(() -> applyRaw(new byte[] {'K', 2, 99}))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("unsupported command 99");
  }

  @Test
  void appliesWriteWhoseResponseIsTooLarge() {
    for (int i = 0; i < 40; i++) {
      put(
          PutRequest.newBuilder()
              .setKey(bytes("big" + i))
              .setValue(ByteString.copyFrom(new byte[1 << 20])));
    }
    DeleteRangeRequest.Builder all =
        DeleteRangeRequest.newBuilder().setKey(bytes("a")).setRangeEnd(bytes("z")).setPrevKv(true);
    assertThatThrownBy(
            () -> apply(new KvCommand.DeleteRange(all.build()), DeleteRangeResponse.newBuilder()))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED: etcdserver: the write was applied");
    assertThat(range(all()).getCount()).isZero();
  }

  /** Each member executes the reads, also after a restart, so they must not exhaust the memory. */
  @Test
  void stopsReadingWhenTheResponseIsTooLarge() throws Exception {
    for (int i = 0; i < 1_000; i++) {
      put(
          PutRequest.newBuilder()
              .setKey(bytes("big" + i))
              .setValue(ByteString.copyFrom(new byte[40_000])));
    }
    RequestOp read = RequestOp.newBuilder().setRequestRange(all()).build();
    TxnRequest one = TxnRequest.newBuilder().addSuccess(read).build();
    assertThat(machine.readOnlyTxn(one).getResponses(0).getResponseRange().getCount())
        .as("as large as outside a transaction")
        .isEqualTo(1_000);
    TxnRequest reads = TxnRequest.newBuilder().addAllSuccess(nCopies(100, read)).build();
    RequestOp nested = RequestOp.newBuilder().setRequestTxn(reads).build();
    TxnRequest.Builder txn = TxnRequest.newBuilder().addAllSuccess(nCopies(20, nested));
    assertThatThrownBy(() -> machine.readOnlyTxn(txn.build()))
        .isInstanceOfSatisfying(
            KvException.class,
            refused -> assertThat(refused.error()).isEqualTo(KvError.READS_TOO_LARGE));

    TxnRequest writesNothing = txn.clone().addFailure(putOp("a", "1")).build();
    assertThat(applyRaw(new KvCommand.Txn(writesNothing).encode()))
        .isEqualTo(KvResult.refusal(KvError.READS_TOO_LARGE));

    txn.addSuccess(putOp("a", "1"));
    byte[] command = new KvCommand.Txn(txn.build()).encode();
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    byte[] result = applyRaw(command);
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(4 << 20);
    assertThatThrownBy(() -> KvResult.decode(result, TxnResponse.newBuilder()))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED: etcdserver: the write was applied");
    assertThat(range(all()).getCount()).isEqualTo(1_001);
  }

  /** Programs can append to the log without passing the etcd services. */
  @Test
  void rejectsTooLargeCommandsFromTheLog() {
    String value = "x".repeat(KvRequests.MAX_REQUEST_BYTES);
    PutRequest put = PutRequest.newBuilder().setKey(bytes("a")).setValue(bytes(value)).build();
    assertThatThrownBy(() -> apply(new KvCommand.Put(put), PutResponse.newBuilder()))
        .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
    assertThatThrownBy(() -> txn(TxnRequest.newBuilder().addSuccess(putOp("a", value))))
        .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
  }

  @Test
  void readersSeeWholeTransactions() throws Exception {
    AtomicBoolean done = new AtomicBoolean();
    List<Throwable> failures = new ArrayList<>();
    Thread reader =
        new Thread(
            () -> {
              try {
                while (!done.get()) {
                  RangeResponse response = range(all());
                  assertThat(response.getKvsList().stream().map(KeyValue::getValue).distinct())
                      .hasSizeLessThanOrEqualTo(1);
                  assertThat(response.getKvsCount()).isIn(0, 3);
                }
              } catch (Throwable t) {
                failures.add(t);
              }
            });
    reader.start();
    for (int i = 0; i < 20_000; i++) {
      String value = Integer.toString(i);
      txn(
          TxnRequest.newBuilder()
              .addSuccess(putOp("a", value))
              .addSuccess(putOp("b", value))
              .addSuccess(putOp("c", value)));
      if (i % 10 == 9) {
        compact(machine.revision());
      }
    }
    done.set(true);
    reader.join();
    assertThat(failures).isEmpty();
    assertThat(machine.bytes()).as("three keys are left").isLessThan(600);
  }
}
