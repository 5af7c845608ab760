package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.ManagedChannel;
import io.multiraft.node.RaftException;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.raft.Role;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients of a follower see their own writes, although it forwards the leader's responses before it
 * has applied the writes.
 */
class ReadYourWritesTest {
  private static final ByteString KEY = ByteString.copyFromUtf8("k");

  private final InMemoryGroup group = new InMemoryGroup(7, "team-a");
  private EtcdPort port;
  private ManagedChannel channel;
  private KVGrpc.KVBlockingStub kv;

  @BeforeEach
  void start() throws Exception {
    port = new EtcdPort(Optional.of("team-a.default"), 10_000, group);
    channel = RealEtcd.connect(port.port());
    kv = KVGrpc.newBlockingStub(channel);
    put("old");
    group.lag();
  }

  @AfterEach
  void stop() throws Exception {
    channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
    port.close();
  }

  private long put(String value) {
    PutRequest put =
        PutRequest.newBuilder().setKey(KEY).setValue(ByteString.copyFromUtf8(value)).build();
    return kv.put(put).getHeader().getRevision();
  }

  @Test
  void newWatchStartsAfterOwnWrites() throws Exception {
    long own = put("mine");
    WatchClient watch = new WatchClient(channel, true);
    watch.create(WatchCreateRequest.newBuilder().setKey(KEY));
    assertThat(watch.next().getHeader().getRevision()).isEqualTo(own);
    watch.askProgress();
    group.catchUp();
    WatchResponse progress = watch.next();
    assertThat(progress.getEventsList()).isEmpty();
    assertThat(progress.getHeader().getRevision()).isEqualTo(own);
    long next = put("next");
    group.catchUp();
    assertThat(watch.next().getEvents(0).getKv().getModRevision()).isEqualTo(next);
  }

  @Test
  void serializableReadSeesOwnWrites() {
    RangeRequest.Builder stale = RangeRequest.newBuilder().setKey(KEY).setSerializable(true);
    put("mine");
    assertThat(kv.range(stale.build()).getKvs(0).getValue().toStringUtf8()).isEqualTo("mine");
    stale.setRevision(put("newer"));
    assertThat(kv.range(stale.build()).getKvs(0).getValue().toStringUtf8()).isEqualTo("newer");
  }

  @Test
  void serializableTransactionSeesOwnWrites() {
    RangeRequest stale = RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build();
    TxnRequest read =
        TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(stale)).build();
    long own = put("mine");
    assertThat(kv.txn(read).getResponses(0).getResponseRange().getKvs(0).getModRevision())
        .isEqualTo(own);
  }

  private long putAtOtherMember() {
    group.append(new KvCommand.Put(PutRequest.newBuilder().setKey(KEY).build()).encode()).join();
    return group.store.revision();
  }

  /** As etcd's STM does with several endpoints. */
  @Test
  void serializableReadWaitsForRevisionOfOtherMember() {
    RangeRequest.Builder read = RangeRequest.newBuilder().setKey(KEY).setSerializable(true);
    read.setRevision(putAtOtherMember());
    assertThat(kv.range(read.build()).getKvs(0).getModRevision()).isEqualTo(read.getRevision());

    read.setRevision(putAtOtherMember());
    TxnRequest txn =
        TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(read)).build();
    assertThat(kv.txn(txn).getResponses(0).getResponseRange().getKvs(0).getModRevision())
        .isEqualTo(read.getRevision());

    group.silent = true;
    assertThat(kv.txn(txn).getResponsesCount()).as("it has the revision now").isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void memberThatIsCutOffReportsFutureRevision(boolean knowsLeader) {
    RangeRequest.Builder read = RangeRequest.newBuilder().setKey(KEY).setSerializable(true);
    read.setRevision(putAtOtherMember());
    group.role = Role.FOLLOWER;
    group.leaderServerId = knowsLeader ? OptionalInt.of(2) : OptionalInt.empty();
    group.silent = true;
    AtomicBoolean askedLeader = new AtomicBoolean();
    group.onReadBarrier = () -> askedLeader.set(true);

    assertThatThrownBy(() -> kv.range(read.build())).hasMessageContaining("future revision");
    assertThat(askedLeader.get()).isEqualTo(knowsLeader);
  }

  @Test
  void hashWaitsForRevisionOfOtherMember() {
    HashKVRequest request = HashKVRequest.newBuilder().setRevision(putAtOtherMember()).build();
    assertThat(MaintenanceGrpc.newBlockingStub(channel).hashKV(request).getHeader().getRevision())
        .isEqualTo(request.getRevision());
  }

  @Test
  void snapshotOfFollowerHasWritesAtOtherMembers() {
    group.role = Role.FOLLOWER;
    long revision = putAtOtherMember();
    assertThat(
            MaintenanceGrpc.newBlockingStub(channel).snapshot(SnapshotRequest.getDefaultInstance()))
        .toIterable()
        .extracting(piece -> piece.getHeader().getRevision())
        .containsOnly(revision);
  }

  @Test
  void newWatchStreamOfFollowerStartsAfterWritesAtOtherMembers() throws Exception {
    group.role = Role.FOLLOWER;
    long revision = putAtOtherMember();
    WatchClient watch = new WatchClient(channel, true);
    watch.create(WatchCreateRequest.newBuilder().setKey(KEY));
    assertThat(watch.next().getHeader().getRevision()).isEqualTo(revision);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void followerThatIsCutOffAcceptsWatches(boolean silent) throws Exception {
    group.role = Role.FOLLOWER;
    group.silent = silent;
    group.failure = new RaftException(RaftException.Reason.NO_LEADER, "a test");
    WatchClient watch = new WatchClient(channel, true);
    watch.create(WatchCreateRequest.newBuilder().setKey(KEY));
    assertThat(watch.next().getCreated()).isTrue();
  }

  @Test
  void serializableReadAsksForCommitsAtOnce() {
    RangeRequest.Builder read = RangeRequest.newBuilder().setKey(KEY);
    kv.range(read.build());
    assertThat(group.endpoint().store().isWatched()).isFalse();
    kv.range(read.setSerializable(true).build());
    assertThat(group.endpoint().store().isWatched()).isTrue();
  }

  /** Serializable reads must work without a quorum. */
  @Test
  void serializableReadDoesNotWaitForOtherWrites() {
    putAtOtherMember();
    group.silent = true;
    RangeRequest stale = RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build();
    assertThat(kv.range(stale).getKvs(0).getValue().toStringUtf8()).isEqualTo("old");
  }
}
