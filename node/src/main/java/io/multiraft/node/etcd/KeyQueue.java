package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.kv.Changes;
import io.multiraft.node.kv.KeyRange;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.multiraft.node.kv.KvCommand;
import io.multiraft.node.kv.KvException;
import io.multiraft.node.kv.KvRequests;
import io.multiraft.node.kv.KvResult;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A queue of keys with a common prefix, ordered by creation; the oldest one owns the lock or leads
 * the election. Compatible with the locks and elections of etcd's client libraries. Each key is
 * deleted with its lease.
 */
final class KeyQueue {
  /** As etcd, for requests without a lease. */
  private static final long DEFAULT_LEASE_SECONDS = 60;

  /**
   * A key in the queue.
   *
   * @param revision at which the key was created
   * @param enteredRevision at which this call put it; later if an earlier call had created it
   */
  record Place(ByteString key, long revision, long lease, long enteredRevision) {}

  private final GroupEndpoint group;
  private final ByteString prefix;
  private final Executor workers;
  private final Caller caller = Caller.current();

  KeyQueue(GroupEndpoint group, ByteString name, Executor workers) {
    this.group = group;
    this.prefix = name.concat(ByteString.copyFromUtf8("/"));
    this.workers = workers;
  }

  GroupEndpoint group() {
    return group;
  }

  KeyRange keys() {
    return KeyRange.ofPrefix(prefix);
  }

  /**
   * Adds a key to the queue. If the lease already has one there, it is put again, so that an
   * earlier call that was cancelled does not delete it any more.
   *
   * @param value empty to keep that of an existing key
   */
  CompletableFuture<Place> enter(long lease, Optional<ByteString> value) {
    if (lease == 0) {
      return grant().thenCompose(granted -> enter(granted, value));
    }
    ByteString key = prefix.concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
    RequestOp create = put(key, value.orElse(ByteString.EMPTY), lease);
    PutRequest.Builder again = create.getRequestPut().toBuilder().setIgnoreValue(value.isEmpty());
    RangeRequest.Builder read = RangeRequest.newBuilder().setKey(key).setKeysOnly(true);
    TxnRequest request =
        TxnRequest.newBuilder()
            .addCompare(createdAt(key, 0))
            .addSuccess(create)
            .addFailure(RequestOp.newBuilder().setRequestRange(read))
            .addFailure(RequestOp.newBuilder().setRequestPut(again))
            .build();
    return write(request)
        .thenApply(
            response -> {
              long entered = response.getHeader().getRevision();
              long created =
                  response.getSucceeded()
                      ? entered
                      : response.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
              return new Place(key, created, lease, entered);
            });
  }

  private CompletableFuture<Long> grant() {
    LeaseGrantRequest request =
        LeaseGrantRequest.newBuilder()
            .setID(LeaseService.newId())
            .setTTL(DEFAULT_LEASE_SECONDS)
            .build();
    return LeaseService.grant(group, caller, request)
        .thenApply(result -> KvResult.decode(result, LeaseGrantResponse.newBuilder()).getID());
  }

  /** Changes the value of a key; fails if the key was deleted. */
  CompletableFuture<TxnResponse> updateValue(Place place, ByteString value) {
    return write(
        TxnRequest.newBuilder()
            .addCompare(createdAt(place.key(), place.revision()))
            .addSuccess(put(place.key(), value, place.lease()))
            .build());
  }

  /** Deletes the key if it still exists. */
  CompletableFuture<TxnResponse> leave(Place place) {
    return write(
        TxnRequest.newBuilder()
            .addCompare(createdAt(place.key(), place.revision()))
            .addSuccess(delete(place))
            .build());
  }

  private static RequestOp delete(Place place) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(place.key()))
        .build();
  }

  private static Compare createdAt(ByteString key, long revision) {
    return Compare.newBuilder()
        .setKey(key)
        .setTarget(Compare.CompareTarget.CREATE)
        .setResult(Compare.CompareResult.EQUAL)
        .setCreateRevision(revision)
        .build();
  }

  private static RequestOp put(ByteString key, ByteString value, long lease) {
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
        .build();
  }

  private CompletableFuture<TxnResponse> write(TxnRequest request) {
    try {
      KvRequests.check(request);
      KvRequests.checkSize(request);
    } catch (KvException e) {
      return CompletableFuture.failedFuture(e);
    }
    return caller
        .append(group, new KvCommand.Txn(request))
        .thenApply(result -> KvResult.decode(result, TxnResponse.newBuilder()).build());
  }

  /** Whether an event loop has the time for {@link #readOldest}. */
  boolean isShort() {
    return group.store().isQuickRead(all().build());
  }

  /** Reads the owner's key from this member's state; the header has the revision of the read. */
  RangeResponse readOldest() throws KvException {
    RangeRequest oldest =
        all()
            .setSortTarget(RangeRequest.SortTarget.CREATE)
            .setSortOrder(RangeRequest.SortOrder.ASCEND)
            .setLimit(1)
            .build();
    return range(group.restoredStore(), oldest);
  }

  /** Returns the changes of the queue's keys; see {@link KeyValueStateMachine#changes}. */
  Changes changes(long fromRevision, long maxBytes) throws KvException {
    KeyValueStateMachine store = group.restoredStore();
    return caller.read(
        store,
        checks -> checks.check(all().build()),
        () -> store.changes(keys(), fromRevision, maxBytes));
  }

  private RangeResponse range(KeyValueStateMachine store, RangeRequest request) throws KvException {
    return caller.read(store, checks -> checks.check(request), () -> store.range(request));
  }

  private RangeRequest.Builder all() {
    // 0 is the character after /
    ByteString end = prefix.substring(0, prefix.size() - 1).concat(ByteString.copyFromUtf8("0"));
    return RangeRequest.newBuilder().setKey(prefix).setRangeEnd(end);
  }

  /** Returns this member's revision if the key still exists there. */
  OptionalLong revisionIfExists(Place place) throws KvException {
    RangeRequest own = RangeRequest.newBuilder().setKey(place.key()).build();
    RangeResponse read = range(group.restoredStore(), own);
    return read.getKvsCount() > 0 && read.getKvs(0).getCreateRevision() == place.revision()
        ? OptionalLong.of(read.getHeader().getRevision())
        : OptionalLong.empty();
  }

  /**
   * Completes when the key is the oldest one, without a timeout. As in etcd, the key is deleted if
   * the client cancels the call. See {@link #abandon} for the exceptions. Must be called before the
   * service method returns.
   */
  CompletableFuture<Place> awaitTurn(StreamObserver<?> client, CompletableFuture<Place> entered) {
    CompletableFuture<Void> gone = new CompletableFuture<>();
    ((ServerCallStreamObserver<?>) client).setOnCancelHandler(() -> gone.complete(null));
    return entered.thenCompose(
        place -> {
          CompletableFuture<Void> turn = awaitPredecessors(place);
          gone.thenRun(
              () -> {
                if (!turn.cancel(false)) {
                  abandon(place); // it already owns the lock, but the client does not know
                }
              });
          return turn.thenCompose(first -> group.server().readBarrier())
              .whenComplete(
                  (done, failure) -> {
                    if (failure != null) {
                      abandon(place);
                    }
                  })
              .thenApply(done -> place);
        });
  }

  /**
   * Deletes the key, unless another call with its lease may have the lock: a later call has put the
   * key, or an earlier one created it and it is the oldest. The transaction decides that, since
   * this member may lag behind.
   */
  private void abandon(Place place) {
    Compare.Builder unchanged =
        Compare.newBuilder()
            .setKey(place.key())
            .setTarget(Compare.CompareTarget.MOD)
            .setModRevision(place.enteredRevision());
    RequestOp delete =
        place.enteredRevision() == place.revision() ? delete(place) : deleteUnlessOldest(place);
    write(TxnRequest.newBuilder().addCompare(unchanged).addSuccess(delete).build());
  }

  private RequestOp deleteUnlessOldest(Place place) {
    Compare.Builder noneIsOlder =
        Compare.newBuilder()
            .setKey(prefix)
            .setRangeEnd(all().getRangeEnd())
            .setTarget(Compare.CompareTarget.CREATE)
            .setResult(Compare.CompareResult.GREATER)
            .setCreateRevision(place.revision() - 1);
    return RequestOp.newBuilder()
        .setRequestTxn(TxnRequest.newBuilder().addCompare(noneIsOlder).addFailure(delete(place)))
        .build();
  }

  /**
   * Completes when no older key is left. Can be cancelled. This member may lag behind, so older
   * keys are searched only after it has applied the creation of this one.
   */
  CompletableFuture<Void> awaitPredecessors(Place place) {
    Waiter waiter = new Waiter(place);
    waiter.turn.whenComplete((done, failure) -> waiter.condition.close());
    waiter.condition.open();
    return waiter.turn;
  }

  /** Listens only to the key ahead once that is known, so that an unlock wakes one waiter. */
  private final class Waiter {
    final CompletableFuture<Void> turn = new CompletableFuture<>();
    final StoreCondition condition =
        new StoreCondition(
            group.store(), keys(), workers, this::tryTakeTurn, turn::completeExceptionally);
    private final Place place;
    private Optional<ByteString> ahead = Optional.empty();

    Waiter(Place place) {
      this.place = place;
    }

    private boolean tryTakeTurn() throws KvException {
      if (group.store().revision() < place.revision()) {
        return false;
      }
      if (ahead.isEmpty() || !precedes(place, ahead.get())) {
        ahead = predecessor(place);
        ahead.ifPresent(key -> condition.listenTo(KeyRange.of(key, ByteString.EMPTY)));
      }
      return ahead.isEmpty() && turn.complete(null);
    }
  }

  private boolean precedes(Place place, ByteString key) throws KvException {
    RangeRequest same =
        RangeRequest.newBuilder()
            .setKey(key)
            .setMaxCreateRevision(place.revision() - 1)
            .setKeysOnly(true)
            .build();
    return range(group.store(), same).getKvsCount() > 0;
  }

  private Optional<ByteString> predecessor(Place place) throws KvException {
    RangeRequest older =
        all()
            .setMaxCreateRevision(place.revision() - 1)
            .setSortTarget(RangeRequest.SortTarget.CREATE)
            .setSortOrder(RangeRequest.SortOrder.DESCEND)
            .setLimit(1)
            .setKeysOnly(true)
            .build();
    return range(group.store(), older).getKvsList().stream().map(KeyValue::getKey).findFirst();
  }
}
