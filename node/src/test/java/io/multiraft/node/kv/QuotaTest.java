package io.multiraft.node.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A store rejects writes when it reaches its quota. */
class QuotaTest {
  private static final long MAX_BYTES = 10_000;

  private final KeyValueStateMachine machine = new KeyValueStateMachine();
  private long index;

  private byte[] apply(KvCommand command) {
    return apply(machine, ++index, command);
  }

  private static byte[] apply(KeyValueStateMachine to, long index, KvCommand command) {
    return to.apply(List.of(new CommittedEntry(index, 1, command.encode()))).get(0);
  }

  private static PutRequest put(String key, int valueBytes) {
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFrom(new byte[valueBytes]))
        .build();
  }

  private long write(String key, int valueBytes) {
    byte[] result = apply(new KvCommand.Put(put(key, valueBytes)));
    return KvResult.decode(result, PutResponse.newBuilder()).getHeader().getRevision();
  }

  private void assertNoSpace(KvCommand command) {
    byte[] result = apply(command);
    assertThatThrownBy(() -> KvResult.decode(result, PutResponse.newBuilder()))
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            refused -> {
              assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
              assertThat(refused.getStatus().getDescription())
                  .isEqualTo("etcdserver: mvcc: database space exceeded");
            });
  }

  private void fill() {
    apply(new KvCommand.SetQuota(MAX_BYTES));
    write("a", 4_000);
    write("a", 4_000);
    assertNoSpace(new KvCommand.Put(put("a", 4_000)));
  }

  @Test
  void rejectsWritesUntilTheAlarmIsCleared() {
    fill();
    assertThat(machine.quota()).isEqualTo(new Quota(MAX_BYTES, true));
    assertNoSpace(new KvCommand.Put(put("small", 1)));
    assertNoSpace(new KvCommand.LeaseGrant(LeaseGrantRequest.newBuilder().setID(1).build()));
    TxnRequest nested =
        TxnRequest.newBuilder()
            .addFailure(
                RequestOp.newBuilder()
                    .setRequestTxn(
                        TxnRequest.newBuilder()
                            .addSuccess(RequestOp.newBuilder().setRequestPut(put("b", 1)))))
            .build();
    assertNoSpace(new KvCommand.Txn(nested));
    assertThat(machine.revision()).as("nothing was written").isEqualTo(3);
  }

  @Test
  void acceptsWritesAfterSpaceIsFreed() {
    fill();
    DeleteRangeRequest delete =
        DeleteRangeRequest.newBuilder().setKey(put("a", 0).getKey()).build();
    TxnRequest deleting =
        TxnRequest.newBuilder()
            .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete))
            .build();
    KvResult.decode(apply(new KvCommand.Txn(deleting)), TxnResponse.newBuilder());
    KvResult.decode(apply(new KvCommand.DeleteRange(delete)), DeleteRangeResponse.newBuilder());
    CompactionRequest all = CompactionRequest.newBuilder().setRevision(machine.revision()).build();
    KvResult.decode(apply(new KvCommand.Compact(all)), CompactionResponse.newBuilder());
    assertThat(machine.bytes()).isZero();
    assertNoSpace(new KvCommand.Put(put("a", 1)));
    assertThat(KvResult.decodeNumbers(apply(new KvCommand.SpaceAlarm(false)), 1))
        .containsExactly(1);
    assertThat(KvResult.decodeNumbers(apply(new KvCommand.SpaceAlarm(false)), 1))
        .containsExactly(0);
    assertThat(write("a", 4_000)).isEqualTo(5);
  }

  @Test
  void raisesClearedAlarmAgainWhileFull() {
    fill();
    apply(new KvCommand.SpaceAlarm(false));
    assertNoSpace(new KvCommand.Put(put("a", 4_000)));
    assertThat(machine.quota().exceeded()).isTrue();
    apply(new KvCommand.SetQuota(MAX_BYTES));
    assertNoSpace(new KvCommand.Put(put("a", 1)));
    apply(new KvCommand.SetQuota(2 * MAX_BYTES));
    assertThat(write("a", 4_000)).as("after an increase of the quota").isEqualTo(4);
  }

  /** A watch of thousands of groups must not report each write. */
  @Test
  void reportsUsageInSteps() {
    Quota quota = new Quota(1_000, false);
    assertThat(quota.usedPercent(49, 0)).isZero();
    assertThat(quota.usedPercent(799, 0)).isEqualTo(75);
    assertThat(quota.usedPercent(800, 75)).isEqualTo(80);
    assertThat(quota.usedPercent(790, 80)).as("slightly less").isEqualTo(80);
    assertThat(quota.usedPercent(770, 80)).isEqualTo(75);
    assertThat(quota.usedPercent(0, 5)).isZero();
    assertThat(quota.usedPercent(1_200, 95)).isEqualTo(100);

    apply(new KvCommand.SetQuota(MAX_BYTES));
    assertThat(machine.standing()).containsEntry("quotaUsedPercent", 0);
    write("a", 8_000);
    assertThat(machine.standing()).containsEntry("quotaUsedPercent", 80);
    apply(new KvCommand.SetQuota(2 * MAX_BYTES));
    assertThat(machine.standing()).containsEntry("quotaUsedPercent", 40);
  }

  @Test
  void grantsLeasesWithinTheQuota() {
    apply(new KvCommand.SetQuota(MAX_BYTES));
    LeaseGrantRequest lease = LeaseGrantRequest.newBuilder().setID(1).setTTL(9).build();
    byte[] granted = apply(new KvCommand.LeaseGrant(lease));
    assertThat(KvResult.decode(granted, LeaseGrantResponse.newBuilder()).getID()).isEqualTo(1);
  }

  private boolean hasRoomForLease() {
    try {
      machine.checkRoomForLease();
      return true;
    } catch (KvException e) {
      assertThat(e.error()).isEqualTo(KvError.NO_SPACE);
      return false;
    }
  }

  @Test
  void leasesCountUntilTheyAreRevoked() throws Exception {
    apply(new KvCommand.SetQuota(MAX_BYTES));
    int granted = 0;
    while (hasRoomForLease() && granted < MAX_BYTES) {
      granted++;
      LeaseGrantRequest lease =
          LeaseGrantRequest.newBuilder().setID(granted).setTTL(9_000_000_000L).build();
      apply(new KvCommand.LeaseGrant(lease));
    }
    assertThat(hasRoomForLease()).isFalse();
    assertThat(machine.quota().exceeded())
        .as("commands in an existing log are applied as before")
        .isFalse();
    assertThat(restored().bytes()).isEqualTo(machine.bytes()).isPositive();
    for (int id = 1; id <= granted; id++) {
      apply(new KvCommand.LeaseRevoke(LeaseRevokeRequest.newBuilder().setID(id).build()));
    }
    assertThat(machine.bytes()).isZero();
  }

  /**
   * Versions pinned by a snapshot are on one member only. If they counted, that member would reject
   * writes that others accept.
   */
  @Test
  void sizeDoesNotDependOnSnapshots() throws Exception {
    long seed = Long.getLong("multiraft.seed", System.nanoTime());
    Random random = new Random(seed);
    RandomCommands commands = new RandomCommands(random);
    KeyValueStateMachine other = new KeyValueStateMachine();
    // Random compactions keep the store small: some seeds never reach MAX_BYTES.
    KvCommand quota = new KvCommand.SetQuota(MAX_BYTES / 2);
    apply(other, ++index, quota);
    apply(machine, index, quota);
    StateMachine.Snapshot open = machine.snapshot();
    int refused = 0;
    for (int i = 0; i < 5_000; i++) {
      if (random.nextInt(20) == 0) {
        open.close();
        open = machine.snapshot();
      }
      KvCommand command =
          random.nextInt(50) == 0 ? new KvCommand.SpaceAlarm(false) : commands.next(machine);
      byte[] result = apply(machine, ++index, command);
      assertThat(result).as("seed %d", seed).isEqualTo(apply(other, index, command));
      assertThat(machine.bytes()).as("seed %d", seed).isEqualTo(other.bytes());
      assertThat(machine.quota()).as("seed %d", seed).isEqualTo(other.quota());
      refused += result[1] == Status.Code.RESOURCE_EXHAUSTED.value() ? 1 : 0;
    }
    open.close();
    assertThat(refused).as("seed %d: refusals", seed).isPositive();
  }

  @Test
  void restoresQuotaAndAlarm() throws Exception {
    fill();
    assertThat(restored().quota()).isEqualTo(machine.quota());
    assertThat(restored().bytes()).isEqualTo(machine.bytes());
  }

  private KeyValueStateMachine restored() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (StateMachine.Snapshot snapshot = machine.snapshot()) {
      snapshot.writeTo(out);
    }
    KeyValueStateMachine restored = new KeyValueStateMachine();
    restored.restore(new ByteArrayInputStream(out.toByteArray()));
    return restored;
  }
}
