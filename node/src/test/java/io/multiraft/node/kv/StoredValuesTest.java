package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.WireFormat;
import com.sun.management.ThreadMXBean;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which memory a value takes on its way through a log entry into the store. */
class StoredValuesTest {
  private final KeyValueStateMachine machine = new KeyValueStateMachine();

  @ParameterizedTest
  @ValueSource(ints = {100_000, 1_000_000})
  void valueIsCopiedOnceIntoItsEntryAndOnceOutOfIt(int bytes) {
    KvCommand command = new KvCommand.AsUser("alice", new KvCommand.Put(put("key", bytes)));
    assertThat(KvCommand.decode(command.encode())).contains(command);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    long before = threads.getCurrentThreadAllocatedBytes();
    KvCommand.decode(command.encode());

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(3L * bytes);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 131_072, 131_073})
  void storeDoesNotKeepEntryOfPut(int valueBytes) throws KvException {
    PutRequest put = put("key", valueBytes);
    byte[] entry = apply(new KvCommand.Put(put));

    Arrays.fill(entry, (byte) 0);

    assertThat(stored(machine, put)).isEqualTo(put.getValue());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void storeDoesNotKeepEntryOfTransaction(int comparedVersion) throws KvException {
    PutRequest large = put("large", 500_000);
    PutRequest small = put("small", 100);
    List<RequestOp> branch =
        List.of(
            op(large),
            RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.newBuilder().addSuccess(op(small)))
                .build());
    TxnRequest.Builder txn =
        TxnRequest.newBuilder()
            .addCompare(Compare.newBuilder().setKey(large.getKey()).setVersion(comparedVersion));
    KvCommand command =
        new KvCommand.Txn(
            (comparedVersion == 0 ? txn.addAllSuccess(branch) : txn.addAllFailure(branch)).build());
    byte[] entry = apply(command);
    assertThat(KvCommand.decode(entry)).contains(command);

    Arrays.fill(entry, (byte) 0);

    assertThat(stored(machine, small)).isEqualTo(small.getValue());
    assertThat(stored(machine, large)).isEqualTo(large.getValue());
    assertInPieces(stored(machine, large));
  }

  /** Members of all versions must agree on what is a command. */
  @ParameterizedTest
  @ValueSource(ints = {100, 500_000})
  void entryWithStrayEndOfGroupIsNoCommand(int valueBytes) {
    byte[] valid = new KvCommand.Put(put("key", valueBytes)).encode();
    byte[] entry = Arrays.copyOf(valid, valid.length + 1);
    entry[valid.length] = 15 << 3 | WireFormat.WIRETYPE_END_GROUP;

    assertThat(KvCommand.decode(entry)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {131_073, 530_000, 1 << 20})
  void largeValueIsInPiecesAlsoAfterRestore(int valueBytes) throws Exception {
    PutRequest put = put("key", valueBytes);
    apply(new KvCommand.Put(put));
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (StateMachine.Snapshot snapshot = machine.snapshot()) {
      snapshot.writeTo(file);
    }
    KeyValueStateMachine restored = new KeyValueStateMachine();
    restored.restore(new ByteArrayInputStream(file.toByteArray()));
    RevisionStore whole = new RevisionStore();
    whole.put(put);
    whole.publish();

    for (KeyValueStateMachine each : List.of(machine, restored)) {
      assertThat(stored(each, put)).isEqualTo(put.getValue());
      assertInPieces(stored(each, put));
      assertThat(each.stateHash()).isEqualTo(whole.stateHash());
      assertThat(each.hash(0)).isEqualTo(KvHash.of(whole, 0));
    }
  }

  private static void assertInPieces(ByteString value) {
    assertThat(value.asReadOnlyByteBufferList()).allMatch(piece -> piece.capacity() <= 64 << 10);
  }

  private byte[] apply(KvCommand command) {
    byte[] entry = command.encode();
    machine.apply(List.of(new CommittedEntry(1, 1, entry)));
    return entry;
  }

  private static ByteString stored(KeyValueStateMachine in, PutRequest put) throws KvException {
    KeyValue found = in.range(RangeRequest.newBuilder().setKey(put.getKey()).build()).getKvs(0);
    assertThat(found.getKey()).isEqualTo(put.getKey());
    return found.getValue();
  }

  private static RequestOp op(PutRequest put) {
    return RequestOp.newBuilder().setRequestPut(put).build();
  }

  private static PutRequest put(String key, int valueBytes) {
    byte[] value = new byte[valueBytes];
    new Random(valueBytes).nextBytes(value);
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFrom(value))
        .build();
  }
}
