package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.DefragmentResponse;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.HashRequest;
import io.etcd.jetcd.api.HashResponse;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.MoveLeaderResponse;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.kv.AuthChecks;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.kv.KvException;
import io.multiraft.node.kv.KvHash;
import io.multiraft.node.kv.KvResult;
import java.util.concurrent.CompletableFuture;

/** etcd's Maintenance service. */
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {
  // not in the generated classes
  private static final int HASH_REVISION_FIELD = 4;
  private static final int STORAGE_VERSION_FIELD = 11;
  private static final int SIZE_QUOTA_FIELD = 12;
  private static final int DOWNGRADE_FIELD = 13;

  /** Clients treat 0 as a missing hash. */
  private static final int EMPTY_HASH = 1;

  private final UnaryCalls calls;
  private final SnapshotSender snapshots;

  MaintenanceService(UnaryCalls calls) {
    this.calls = calls;
    this.snapshots = new SnapshotSender(calls);
  }

  @Override
  public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    calls.answer(
        observer,
        () -> {
          caller.checks(group.store()).requireRootUser();
          return status(group);
        });
  }

  private static StatusResponse status(GroupEndpoint group) {
    GroupStatus status = group.server().status();
    // never 0, since etcdctl divides by it
    long sizeBytes = Math.max(1, group.store().bytes());
    StatusResponse.Builder response =
        StatusResponse.newBuilder()
            .setHeader(UnaryCalls.header(group, group.store().revision()))
            .setVersion(EtcdServer.ETCD_VERSION)
            .setDbSize(sizeBytes)
            .setDbSizeInUse(sizeBytes)
            .setLeader(status.leaderServerId().orElse(0))
            .setRaftIndex(status.commitIndex())
            .setRaftTerm(status.term())
            .setRaftAppliedIndex(status.appliedIndex())
            .setIsLearner(isLearner(status));
    if (status.leaderServerId().isEmpty()) {
      response.addErrors(GrpcStatus.NO_LEADER.getDescription());
    }
    status.failure().ifPresent(response::addErrors);
    if (group.store().quota().exceeded()) {
      response.addErrors("memberID:%d alarm:NOSPACE".formatted(status.serverId()));
    }
    return response
        .setUnknownFields(
            number(SIZE_QUOTA_FIELD, group.store().quota().maxBytes()).toBuilder()
                .addField(STORAGE_VERSION_FIELD, text(EtcdServer.ETCD_VERSION))
                .addField(DOWNGRADE_FIELD, text("")) // none
                .build())
        .build();
  }

  private static UnknownFieldSet number(int field, long value) {
    return UnknownFieldSet.newBuilder()
        .addField(field, UnknownFieldSet.Field.newBuilder().addVarint(value).build())
        .build();
  }

  private static UnknownFieldSet.Field text(String value) {
    return UnknownFieldSet.Field.newBuilder()
        .addLengthDelimited(ByteString.copyFromUtf8(value))
        .build();
  }

  private static boolean isLearner(GroupStatus status) {
    return status.members().stream()
        .filter(member -> member.serverId() == status.serverId())
        .anyMatch(member -> !member.isVoter());
  }

  /** Hashes this member's store, for comparison with other members. */
  @Override
  public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    calls.answerRead(
        observer,
        group.awaitRevision(request.getRevision()),
        () -> {
          KeyValueStateMachine store = group.restoredStore();
          KvHash hash =
              caller.read(
                  store,
                  AuthChecks::requireRootForAllKeys,
                  () -> store.hash(request.getRevision()));
          long revision = request.getRevision() == 0 ? hash.hashRevision() : store.revision();
          return HashKVResponse.newBuilder()
              .setHeader(UnaryCalls.header(group, revision))
              .setHash(hash.hash())
              .setCompactRevision(hash.compactRevision())
              .setUnknownFields(number(HASH_REVISION_FIELD, hash.hashRevision()))
              .build();
        });
  }

  /** etcd hashes its database file; this hashes the latest revision of the store. */
  @Override
  public void hash(HashRequest request, StreamObserver<HashResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    calls.answerRead(
        observer,
        () -> {
          KeyValueStateMachine store = group.restoredStore();
          KvHash hash = caller.read(store, AuthChecks::requireRootForAllKeys, () -> store.hash(0));
          return HashResponse.newBuilder()
              .setHeader(UnaryCalls.header(group, hash.hashRevision()))
              .setHash(hash.hash() == 0 ? EMPTY_HASH : hash.hash())
              .build();
        });
  }

  /** Nothing to do: there is no database file to defragment. */
  @Override
  public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    calls.answer(
        observer,
        () -> {
          caller.checks(group.store()).requireRoot();
          return DefragmentResponse.newBuilder()
              .setHeader(UnaryCalls.header(group, group.store().revision()))
              .build();
        });
  }

  @Override
  public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    calls.answerLater(
        observer,
        requireRoot(group, caller)
            .thenCompose(permitted -> MoveLeader.begin(group.server(), request.getTargetID())),
        done -> MoveLeaderResponse.getDefaultInstance());
  }

  /** Sends this member's store as etcd sends its database, for etcd's own tools. */
  @Override
  public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> observer) {
    snapshots.send(
        CallContext.GROUP.get(),
        Caller.current(),
        (ServerCallStreamObserver<SnapshotResponse>) observer);
  }

  private static CompletableFuture<Void> requireRoot(GroupEndpoint group, Caller caller) {
    try {
      // also while this member restores its state, when another one should lead
      caller.checks(group.store()).requireRoot();
      return CompletableFuture.completedFuture(null);
    } catch (KvException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * The only alarm is {@code NOSPACE}. It applies to the whole group, so the response names the
   * member that was called, whichever the request names.
   */
  @Override
  public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    boolean asksForSpace = request.getAlarm() == AlarmType.NOSPACE;
    switch (request.getAction()) {
      case GET ->
          calls.answerLater(
              observer,
              group.server().readBarrier(),
              ignored ->
                  alarms(
                      group,
                      (asksForSpace || request.getAlarm() == AlarmType.NONE)
                          && group.restoredStore().quota().exceeded()));
      case ACTIVATE, DEACTIVATE -> {
        if (!asksForSpace) {
          observer.onError(
              Status.UNIMPLEMENTED
                  .withDescription("Multiraft only supports the alarm NOSPACE")
                  .asRuntimeException());
          return;
        }
        boolean raised = request.getAction() == AlarmRequest.AlarmAction.ACTIVATE;
        calls.answerWrite(
            observer,
            Caller.current().appendForAnyUser(group, new KvCommand.SpaceAlarm(raised)),
            result -> {
              boolean changed = KvResult.decodeNumbers(result, 1)[0] != 0;
              return alarms(group, raised || changed);
            });
      }
      case UNRECOGNIZED ->
          observer.onError(
              Status.INVALID_ARGUMENT.withDescription("unknown alarm action").asRuntimeException());
    }
  }

  private static AlarmResponse alarms(GroupEndpoint group, boolean noSpace) {
    AlarmResponse.Builder response =
        AlarmResponse.newBuilder().setHeader(UnaryCalls.header(group, group.store().revision()));
    if (noSpace) {
      response.addAlarms(
          AlarmMember.newBuilder()
              .setMemberID(response.getHeader().getMemberId())
              .setAlarm(AlarmType.NOSPACE));
    }
    return response.build();
  }
}
