package io.multiraft.node.etcd;

import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaderResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.kv.KvException;
import java.util.Optional;
import java.util.concurrent.Executor;

/** A client's Observe stream. Sends the owner's latest value whenever it changes. */
final class ObserveStream {
  private final KeyQueue queue;
  private final ServerCallStreamObserver<LeaderResponse> client;
  private final LeaderWatchdog leaders;
  private final StoreCondition condition;
  private long sentRevision;
  private boolean ended;

  ObserveStream(
      KeyQueue queue,
      ServerCallStreamObserver<LeaderResponse> client,
      Executor workers,
      LeaderWatchdog leaders) {
    this.queue = queue;
    this.client = client;
    this.leaders = leaders;
    this.condition = new StoreCondition(queue.group().store(), workers, this::advance, this::fail);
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
    Optional<KeyValue> owner = queue.oldest();
    if (owner.isPresent() && owner.get().getModRevision() != sentRevision && client.isReady()) {
      sentRevision = owner.get().getModRevision();
      send(owner.get());
    }
    return client.isCancelled();
  }

  private synchronized void send(KeyValue value) {
    if (!ended) {
      client.onNext(
          LeaderResponse.newBuilder()
              .setHeader(UnaryCalls.header(queue.group(), queue.group().store().revision()))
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
