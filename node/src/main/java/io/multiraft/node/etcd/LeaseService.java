package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.RaftServer;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.kv.KvError;
import io.multiraft.node.kv.KvException;
import io.multiraft.node.kv.KvResult;
import io.multiraft.node.kv.Lease;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** etcd's Lease service; {@link LeaseExpirer} revokes expired leases. */
final class LeaseService extends LeaseGrpc.LeaseImplBase {
  private static final SecureRandom IDS = new SecureRandom();

  private final UnaryCalls calls;
  private final LeaderWatchdog leaders;
  private final Map<RaftServer, KeepAliveQueue> keepAlives = new ConcurrentHashMap<>();

  LeaseService(UnaryCalls calls, LeaderWatchdog leaders) {
    this.calls = calls;
    this.leaders = leaders;
  }

  /** Returns a random id, for requests without one. */
  static long newId() {
    return 1 + (IDS.nextLong() >>> 2);
  }

  /** Proposes a new lease unless the store has too many, and returns the state machine's result. */
  static CompletableFuture<byte[]> grant(
      GroupEndpoint group, Caller caller, LeaseGrantRequest request) {
    try {
      group.store().checkRoomForLease();
    } catch (KvException e) {
      return CompletableFuture.failedFuture(e);
    }
    return caller.appendForAnyUser(group, new KvCommand.LeaseGrant(request));
  }

  @Override
  public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    long id = request.getID() == 0 ? newId() : request.getID();
    calls.answerWrite(
        observer,
        grant(group, Caller.current(), request.toBuilder().setID(id).build()),
        result -> {
          LeaseGrantResponse.Builder response =
              KvResult.decode(result, LeaseGrantResponse.newBuilder());
          return response
              .setHeader(UnaryCalls.header(group, response.getHeader().getRevision()))
              .build();
        });
  }

  @Override
  public void leaseRevoke(
      LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    calls.answerWrite(
        observer,
        Caller.current().append(group, new KvCommand.LeaseRevoke(request)),
        result -> {
          LeaseRevokeResponse.Builder response =
              KvResult.decode(result, LeaseRevokeResponse.newBuilder());
          return response
              .setHeader(UnaryCalls.header(group, response.getHeader().getRevision()))
              .build();
        });
  }

  @Override
  public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
      StreamObserver<LeaseKeepAliveResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    KeepAliveStream stream =
        new KeepAliveStream(
            group,
            (ServerCallStreamObserver<LeaseKeepAliveResponse>) observer,
            id ->
                caller.isReadOnly(group)
                    ? CompletableFuture.failedFuture(new KvException(KvError.PERMISSION_DENIED))
                    : calls.withTimeout(renew(group.server(), id)),
            leaders);
    leaders.add(stream, group, stream::end);
    stream.open();
    return stream;
  }

  private CompletableFuture<Long> renew(RaftServer server, long id) {
    CompletableFuture<Long> ttl = new CompletableFuture<>();
    boolean taken = false;
    while (!taken) {
      KeepAliveQueue queue =
          keepAlives.computeIfAbsent(
              server, key -> new KeepAliveQueue(key, () -> keepAlives.remove(key)));
      taken = queue.renew(id, ttl);
    }
    return ttl;
  }

  /** Proposes the renewals that wait for an earlier command; called periodically. */
  void flushRenewals() {
    keepAlives.values().forEach(KeepAliveQueue::flush);
  }

  @Override
  public void leaseTimeToLive(
      LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    Caller caller = Caller.current();
    calls.answerReadBySize(
        observer,
        group.server().readBarrier(),
        () -> !request.getKeys(),
        () -> timeToLive(group, caller, request));
  }

  private static LeaseTimeToLiveResponse timeToLive(
      GroupEndpoint group, Caller caller, LeaseTimeToLiveRequest request) throws KvException {
    KeyValueStateMachine store = group.restoredStore();
    LeaseTimeToLiveResponse.Builder response =
        LeaseTimeToLiveResponse.newBuilder()
            .setHeader(UnaryCalls.header(group, store.revision()))
            .setID(request.getID());
    Optional<Lease> lease = store.lease(request.getID());
    List<ByteString> keys =
        request.getKeys() && lease.isPresent() ? List.copyOf(lease.get().keys()) : List.of();
    if (request.getKeys()) {
      caller.checks(store).checkKeys(keys);
    }
    if (lease.isEmpty()) {
      return response.setTTL(-1).build(); // as etcd: the lease does not exist
    }
    response.setTTL(store.remainingSeconds(lease.get())).setGrantedTTL(lease.get().ttlSeconds());
    return response.addAllKeys(keys).build();
  }
}
