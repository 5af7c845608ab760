package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CampaignResponse;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.ProclaimResponse;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.ResignResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.etcd.KeyQueue.Place;
import io.multiraft.node.kv.KvException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * etcd's Election service: the owner of the oldest key with the election's name as prefix is the
 * leader.
 */
final class ElectionService extends ElectionGrpc.ElectionImplBase {
  private final UnaryCalls calls;
  private final GroupExecutors workers;
  private final LeaderWatchdog leaders;

  ElectionService(UnaryCalls calls, GroupExecutors workers, LeaderWatchdog leaders) {
    this.calls = calls;
    this.workers = workers;
    this.leaders = leaders;
  }

  private KeyQueue queue(ByteString name) {
    GroupEndpoint group = CallContext.GROUP.get();
    return new KeyQueue(group, name, workers.of(group));
  }

  /** etcd uses code UNKNOWN for these errors. */
  private static StatusRuntimeException refusal(String text) {
    return Status.UNKNOWN.withDescription(text).asRuntimeException();
  }

  private static StatusRuntimeException notLeader() {
    return refusal("election: not leader");
  }

  @Override
  public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> observer) {
    KeyQueue queue = queue(request.getName());
    CompletableFuture<Place> entered =
        queue.enter(request.getLease(), Optional.of(request.getValue()));
    calls.answerWithoutTimeout(
        observer,
        queue.awaitTurn(observer, entered),
        place -> {
          long revision = queue.revisionIfExists(place).orElseThrow(ElectionService::notLeader);
          return CampaignResponse.newBuilder()
              .setHeader(UnaryCalls.header(queue.group(), revision))
              .setLeader(
                  LeaderKey.newBuilder()
                      .setName(request.getName())
                      .setKey(place.key())
                      .setRev(place.revision())
                      .setLease(place.lease()))
              .build();
        });
  }

  private static Place place(LeaderKey leader) {
    return new Place(leader.getKey(), leader.getRev(), leader.getLease(), leader.getRev());
  }

  private static boolean refusedWithoutLeader(boolean hasLeader, StreamObserver<?> observer) {
    if (!hasLeader) {
      observer.onError(refusal("\"leader\" field must be provided"));
    }
    return !hasLeader;
  }

  @Override
  public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> observer) {
    if (refusedWithoutLeader(request.hasLeader(), observer)) {
      return;
    }
    KeyQueue queue = queue(request.getLeader().getName());
    calls.answerLater(
        observer,
        queue.updateValue(place(request.getLeader()), request.getValue()),
        response -> {
          if (!response.getSucceeded()) {
            throw notLeader();
          }
          return ProclaimResponse.newBuilder()
              .setHeader(UnaryCalls.header(queue.group(), response.getHeader().getRevision()))
              .build();
        });
  }

  @Override
  public void resign(ResignRequest request, StreamObserver<ResignResponse> observer) {
    if (refusedWithoutLeader(request.hasLeader(), observer)) {
      return;
    }
    KeyQueue queue = queue(request.getLeader().getName());
    calls.answerLater(
        observer,
        queue.leave(place(request.getLeader())),
        response ->
            ResignResponse.newBuilder()
                .setHeader(UnaryCalls.header(queue.group(), response.getHeader().getRevision()))
                .build());
  }

  @Override
  public void leader(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
    KeyQueue queue = queue(request.getName());
    calls.answerReadBySize(
        observer, queue.group().server().readBarrier(), queue::isShort, () -> leader(queue));
  }

  private static LeaderResponse leader(KeyQueue queue) throws KvException {
    RangeResponse read = queue.readOldest();
    if (read.getKvsCount() == 0) {
      throw refusal("election: no leader");
    }
    return LeaderResponse.newBuilder()
        .setHeader(UnaryCalls.header(queue.group(), read.getHeader().getRevision()))
        .setKv(read.getKvs(0))
        .build();
  }

  @Override
  public void observe(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
    ServerCallStreamObserver<LeaderResponse> client =
        (ServerCallStreamObserver<LeaderResponse>) observer;
    KeyQueue queue = queue(request.getName());
    new ObserveStream(queue, client, workers.of(queue.group()), leaders).open();
  }
}
