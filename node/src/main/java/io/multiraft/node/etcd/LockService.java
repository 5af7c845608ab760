package io.multiraft.node.etcd;

import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.etcd.jetcd.api.lock.UnlockResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.kv.KvResult;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * etcd's Lock service: the owner of the oldest key with the lock's name as prefix holds the lock.
 */
final class LockService extends LockGrpc.LockImplBase {
  private final UnaryCalls calls;
  private final GroupExecutors workers;

  LockService(UnaryCalls calls, GroupExecutors workers) {
    this.calls = calls;
    this.workers = workers;
  }

  @Override
  public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    KeyQueue queue = new KeyQueue(group, request.getName(), workers.of(group));
    calls.answerWithoutTimeout(
        observer,
        queue.awaitTurn(observer, queue.enter(request.getLease(), Optional.empty())),
        place -> {
          OptionalLong revision = queue.revisionIfExists(place);
          if (revision.isEmpty()) {
            throw Status.UNKNOWN.withDescription("mutex: session is expired").asException();
          }
          return LockResponse.newBuilder()
              .setHeader(UnaryCalls.header(group, revision.getAsLong()))
              .setKey(place.key())
              .build();
        });
  }

  @Override
  public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    DeleteRangeRequest delete = DeleteRangeRequest.newBuilder().setKey(request.getKey()).build();
    calls.answerWrite(
        observer,
        Caller.current().append(group, new KvCommand.DeleteRange(delete)),
        result ->
            UnlockResponse.newBuilder()
                .setHeader(
                    UnaryCalls.header(
                        group,
                        KvResult.decode(result, DeleteRangeResponse.newBuilder())
                            .getHeader()
                            .getRevision()))
                .build());
  }
}
