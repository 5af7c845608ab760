package io.multiraft.node.etcd;

import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.kv.KvException;
import io.multiraft.node.kv.KvRequests;
import io.multiraft.node.kv.KvResult;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/**
 * etcd's KV service. Writes are replicated; reads wait for a read barrier unless they are
 * serializable. A member that has not yet applied a write that it acknowledged uses the barrier for
 * serializable reads as well, so that clients see their own writes. So does any member for clients
 * that the group knows by name.
 */
public final class KvService extends KVGrpc.KVImplBase {
  private static final int FEW_OPS = 8;

  private final UnaryCalls calls;

  public KvService(UnaryCalls calls) {
    this.calls = calls;
  }

  @Override
  public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    try {
      KvRequests.check(request);
    } catch (KvException e) {
      observer.onError(GrpcStatus.of(e));
      return;
    }
    Caller caller = Caller.current();
    CompletableFuture<Void> barrier =
        barrier(group, caller, request.getSerializable(), request.getRevision());
    Callable<RangeResponse> read = () -> read(group, caller, request);
    if (request.getRangeEnd().isEmpty()) {
      calls.answerShortRead(observer, barrier, read);
    } else {
      calls.answerReadBySize(observer, barrier, () -> group.store().isQuickRead(request), read);
    }
  }

  /** Whether an event loop has the time to validate it. */
  static boolean hasFewOps(TxnRequest request) {
    return hasFewOps(request.getSuccessList()) && hasFewOps(request.getFailureList());
  }

  private static boolean hasFewOps(List<RequestOp> branch) {
    return branch.size() <= FEW_OPS && branch.stream().noneMatch(RequestOp::hasRequestTxn);
  }

  /**
   * Completes when a read may start. For named clients no read is serializable: a member that is
   * cut off does not learn whether they were removed.
   */
  private static CompletableFuture<Void> barrier(
      GroupEndpoint group, Caller caller, boolean serializable, long revision) {
    if (!serializable || caller.client().isPresent()) {
      return group.server().readBarrier();
    }
    group.store().noteSerializableRead();
    return group.store().lagsBehindClients()
        ? group.server().readBarrier()
        : group.awaitRevision(revision);
  }

  private static RangeResponse read(GroupEndpoint group, Caller caller, RangeRequest request)
      throws KvException {
    KeyValueStateMachine store = group.restoredStore();
    RangeResponse response =
        caller.read(store, checks -> checks.check(request), () -> store.range(request));
    return response.toBuilder().setHeader(filled(group, response.getHeader())).build();
  }

  @Override
  public void put(PutRequest request, StreamObserver<PutResponse> observer) {
    write(
        observer,
        request,
        () -> KvRequests.check(request),
        new KvCommand.Put(request),
        (group, result) -> {
          PutResponse.Builder response = KvResult.decode(result, PutResponse.newBuilder());
          return response.setHeader(filled(group, response.getHeader())).build();
        });
  }

  @Override
  public void deleteRange(
      DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> observer) {
    write(
        observer,
        request,
        () -> KvRequests.check(request),
        new KvCommand.DeleteRange(request),
        (group, result) -> {
          DeleteRangeResponse.Builder response =
              KvResult.decode(result, DeleteRangeResponse.newBuilder());
          return response.setHeader(filled(group, response.getHeader())).build();
        });
  }

  @Override
  public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    if (!KvRequests.isReadOnly(request)) {
      write(
          observer,
          request,
          () -> KvRequests.check(request),
          new KvCommand.Txn(request),
          (written, result) ->
              filled(written, KvResult.decode(result, TxnResponse.newBuilder()).build()));
      return;
    }
    try {
      KvRequests.check(request);
    } catch (KvException e) {
      observer.onError(GrpcStatus.of(e));
      return;
    }
    Caller caller = Caller.current();
    calls.answerReadBySize(
        observer,
        barrier(
            group, caller, KvRequests.isSerializable(request), KvRequests.newestRevision(request)),
        () -> group.store().isQuickRead(request),
        () -> read(group, caller, request));
  }

  private static TxnResponse read(GroupEndpoint group, Caller caller, TxnRequest request)
      throws KvException {
    KeyValueStateMachine store = group.restoredStore();
    return filled(
        group,
        caller.read(store, checks -> checks.check(request), () -> store.readOnlyTxn(request)));
  }

  @Override
  public void compact(CompactionRequest request, StreamObserver<CompactionResponse> observer) {
    write(
        observer,
        request,
        () -> {},
        new KvCommand.Compact(request),
        (group, result) -> {
          CompactionResponse.Builder response =
              KvResult.decode(result, CompactionResponse.newBuilder());
          return response.setHeader(filled(group, response.getHeader())).build();
        });
  }

  /** Validates a request before it is proposed. */
  private interface Check {
    void run() throws KvException;
  }

  private interface Decoder<T> {
    T decode(GroupEndpoint group, byte[] result);
  }

  private <T> void write(
      StreamObserver<T> observer,
      MessageLite request,
      Check check,
      KvCommand command,
      Decoder<T> decoder) {
    GroupEndpoint group = CallContext.GROUP.get();
    try {
      check.run();
      KvRequests.checkSize(request);
    } catch (KvException e) {
      observer.onError(GrpcStatus.of(e));
      return;
    }
    calls.answerWrite(
        observer, Caller.current().append(group, command), result -> decoder.decode(group, result));
  }

  private static TxnResponse filled(GroupEndpoint group, TxnResponse response) {
    return response.toBuilder().setHeader(filled(group, response.getHeader())).build();
  }

  private static ResponseHeader filled(GroupEndpoint group, ResponseHeader header) {
    return UnaryCalls.header(group, header.getRevision());
  }
}
