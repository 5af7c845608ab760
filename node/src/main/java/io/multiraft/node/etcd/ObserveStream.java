package io.multiraft.node.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.kv.Changes;
import io.multiraft.node.kv.KeyRange;
import io.multiraft.node.kv.KvError;
import io.multiraft.node.kv.KvException;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * A client's Observe stream. As in etcd, it sends each value of the owner's key until that is
 * deleted, and then looks up the current owner. Values are read from the store's history, so
 * nothing is buffered for a slow client.
 */
final class ObserveStream {
  private static final int MAX_READ_BYTES = 64 << 10;
  private static final long LOOK_UP_OWNER = 0;

  private final KeyQueue queue;
  private final ServerCallStreamObserver<LeaderResponse> client;
  private final LeaderWatchdog leaders;
  private final StoreCondition condition;

  /** The value that was sent last; empty while the election has no owner. */
  private Optional<KeyValue> owner = Optional.empty();

  /** The first revision whose changes were not read, or {@link #LOOK_UP_OWNER}. */
  private long nextRevision = LOOK_UP_OWNER;

  private boolean ended;

  ObserveStream(
      KeyQueue queue,
      ServerCallStreamObserver<LeaderResponse> client,
      Executor workers,
      LeaderWatchdog leaders) {
    this.queue = queue;
    this.client = client;
    this.leaders = leaders;
    this.condition =
        new StoreCondition(queue.group().store(), queue.keys(), workers, this::advance, this::fail);
  }

  /** Must be called before the service method returns. */
  void open() {
    client.setOnReadyHandler(condition::advanced);
    client.setOnCancelHandler(this::close);
    leaders.add(this, queue.group(), status -> fail(status.asRuntimeException()));
    queue
        .group()
        .server()
        .readBarrier()
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                fail(failure);
              } else {
                condition.open();
              }
            });
  }

  /** Sends what is new; returns whether the client has cancelled the call. */
  private boolean advance() throws KvException {
    if (client.isReady()) {
      nextRevision = nextRevision == LOOK_UP_OWNER ? lookUpOwner() : followOwner();
      if (nextRevision != LOOK_UP_OWNER) {
        nextRevision = condition.nextRevision(nextRevision); // so that it skips from here on
      }
      if (nextRevision <= queue.group().store().revision()) {
        condition.advanced(); // there is more to read
      }
    }
    return client.isCancelled();
  }

  /** Sends the current owner unless the client has it; returns the next revision. */
  private long lookUpOwner() throws KvException {
    condition.listenTo(queue.keys());
    RangeResponse read = queue.readOldest();
    Optional<KeyValue> current = read.getKvsList().stream().findFirst();
    current.ifPresent(this::ignoreOtherCandidates);
    if (!current.equals(owner)) {
      owner = current;
      current.ifPresent(value -> send(value, read.getHeader().getRevision()));
    }
    return read.getHeader().getRevision() + 1;
  }

  /** Sends the owner's next values, or those of the first candidate; returns the next revision. */
  private long followOwner() throws KvException {
    Changes read;
    try {
      read = queue.changes(condition.nextRevision(nextRevision), MAX_READ_BYTES);
    } catch (KvException e) {
      if (e.error() == KvError.COMPACTED) {
        return LOOK_UP_OWNER;
      }
      throw e;
    }
    for (KeyValue change : read.changes()) {
      if (owner.isPresent() && !owner.get().getKey().equals(change.getKey())) {
        continue;
      }
      if (Changes.isDeletion(change)) {
        return LOOK_UP_OWNER;
      }
      if (!client.isReady()) {
        return change.getModRevision();
      }
      if (owner.isEmpty()) {
        ignoreOtherCandidates(change);
      }
      owner = Optional.of(change);
      send(change, change.getModRevision());
    }
    return read.upToRevision() + 1;
  }

  private void ignoreOtherCandidates(KeyValue ownerKey) {
    condition.listenTo(KeyRange.of(ownerKey.getKey(), ByteString.EMPTY));
  }

  /** Sends the value that the election had at this revision. */
  private synchronized void send(KeyValue value, long revision) {
    if (!ended) {
      client.onNext(
          LeaderResponse.newBuilder()
              .setHeader(UnaryCalls.header(queue.group(), revision))
              .setKv(value)
              .build());
    }
  }

  private synchronized void fail(Throwable failure) {
    if (!ended) {
      close();
      client.onError(GrpcStatus.of(failure));
    }
  }

  private synchronized void close() {
    ended = true;
    leaders.remove(this);
    condition.close();
  }
}
