package io.multiraft.node.etcd;

import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.etcd.transport.GrpcStatus;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongFunction;

/**
 * A client's LeaseKeepAlive stream. Renewals are answered in order. At most {@link #MAX_PENDING}
 * are pending, and no more are read while the client does not read its responses.
 */
final class KeepAliveStream implements StreamObserver<LeaseKeepAliveRequest> {
  private static final int MAX_PENDING = 256;

  /**
   * Shared, since cancelling would take several stack traces for each renewal, on an event loop.
   */
  @SuppressWarnings("StaticAssignmentOfThrowable")
  private static final CompletionException ENDED =
      new CompletionException("the stream has ended", null);

  private final GroupEndpoint group;
  private final ServerCallStreamObserver<LeaseKeepAliveResponse> client;
  private final LongFunction<CompletableFuture<Long>> renew;
  private final LeaderWatchdog leaders;

  /** In the order of their responses. */
  private final Queue<CompletableFuture<Long>> pending = new ArrayDeque<>();

  private CompletableFuture<Void> lastAnswer = CompletableFuture.completedFuture(null);
  private int answered;
  private boolean ended;

  /**
   * @param renew renews a lease by its id and returns its time to live, or times out; the future
   *     fails when the stream ends
   * @param leaders forgets the stream when it ends
   */
  KeepAliveStream(
      GroupEndpoint group,
      ServerCallStreamObserver<LeaseKeepAliveResponse> client,
      LongFunction<CompletableFuture<Long>> renew,
      LeaderWatchdog leaders) {
    this.group = group;
    this.client = client;
    this.renew = renew;
    this.leaders = leaders;
  }

  void open() {
    client.disableAutoRequest();
    client.setOnReadyHandler(this::requestMore);
    client.setOnCancelHandler(() -> end(null));
    client.request(MAX_PENDING);
  }

  @Override
  public synchronized void onNext(LeaseKeepAliveRequest request) {
    if (ended) {
      return;
    }
    long id = request.getID();
    // as etcd: taken before the renewal, so that it is not later than the lease's expiry
    long revision = group.store().revision();
    CompletableFuture<Long> ttl = renew.apply(id);
    pending.add(ttl);
    lastAnswer =
        lastAnswer
            .thenCombine(ttl, (before, seconds) -> seconds)
            .handle(
                (seconds, failure) -> {
                  answer(id, revision, seconds, failure);
                  return null;
                });
  }

  private synchronized void answer(long id, long revision, Long ttlSeconds, Throwable failure) {
    if (ended) {
      return;
    }
    pending.remove();
    if (failure != null) {
      end(GrpcStatus.of(failure).getStatus()); // as etcd: the client opens a new stream
      return;
    }
    client.onNext(
        LeaseKeepAliveResponse.newBuilder()
            .setHeader(UnaryCalls.header(group, revision))
            .setID(id)
            .setTTL(ttlSeconds)
            .build());
    answered++;
    requestMore();
  }

  /** Requests as many renewals as were answered, if the client has read the responses. */
  private synchronized void requestMore() {
    if (answered > 0 && client.isReady()) {
      int count = answered;
      answered = 0; // first: on the event loop, waiting renewals arrive during the request
      client.request(count);
    }
  }

  /**
   * @param status null if the client has disconnected
   */
  synchronized void end(Status status) {
    if (ended) {
      return;
    }
    ended = true;
    leaders.remove(this);
    pending.forEach(renewal -> renewal.completeExceptionally(ENDED));
    pending.clear();
    if (status != null && status.isOk()) {
      client.onCompleted();
    } else if (status != null) {
      client.onError(status.asRuntimeException());
    }
  }

  @Override
  public void onError(Throwable failure) {
    end(null);
  }

  @Override
  public synchronized void onCompleted() {
    lastAnswer.thenRun(() -> end(Status.OK));
  }
}
