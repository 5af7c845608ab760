package io.multiraft.node.etcd;

import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.GroupStatus;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.etcd.transport.UnreadResponses;
import io.multiraft.node.kv.KvError;
import io.multiraft.node.kv.KvException;
import io.multiraft.node.kv.KvResult;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes the unary calls of all services: timeouts, responses, errors and response headers.
 * Responses are built on the executors of the current call's connection.
 */
public final class UnaryCalls {
  private static final Logger LOG = LoggerFactory.getLogger(UnaryCalls.class);

  /** Enough for the results of puts and deletes, but not of large transactions. */
  private static final int MAX_SHORT_RESULT_BYTES = 1_024;

  /** Larger responses are copied to the connection's buffers by a worker. */
  private static final int MAX_SHORT_RESPONSE_BYTES = 16 << 10;

  private final CallTimeouts timeouts = new CallTimeouts();
  private final long requestTimeoutMillis;
  private final Consumer<Throwable> onFatal;

  /**
   * @param onFatal called on a {@link VirtualMachineError}, after which the process must end
   */
  public UnaryCalls(long requestTimeoutMillis, Consumer<Throwable> onFatal) {
    this.requestTimeoutMillis = requestTimeoutMillis;
    this.onFatal = onFatal;
  }

  /** Fails the future if it takes longer than a request may, and returns it. */
  <T> CompletableFuture<T> withTimeout(CompletableFuture<T> future) {
    CallTimeouts.PendingCall call = () -> future.completeExceptionally(new TimeoutException());
    Set<CallTimeouts.PendingCall> step = timeouts.start(call);
    future.whenComplete((value, failure) -> CallTimeouts.cancel(call, step));
    return future;
  }

  /** Sends the result, or the status of the exception. */
  <T> void answer(StreamObserver<T> observer, Callable<T> work) {
    compute(observer, work).ifPresent(response -> end(observer, response));
  }

  /** Some work of a call. */
  interface Step {
    void run() throws Exception;
  }

  /** Runs work that responds by itself; sends the status if it throws an exception. */
  void run(StreamObserver<?> observer, Step step) {
    compute(
        observer,
        () -> {
          step.run();
          return observer;
        });
  }

  private static <T> void end(StreamObserver<T> observer, T response) {
    observer.onNext(response);
    observer.onCompleted();
  }

  /** Returns the result, or empty after sending the error to the client. */
  private <T> Optional<T> compute(StreamObserver<?> observer, Callable<T> work) {
    try {
      return Optional.of(work.call());
    } catch (VirtualMachineError e) {
      onFatal.accept(e);
    } catch (Throwable t) {
      fail(observer, t);
    }
    return Optional.empty();
  }

  /**
   * Responds when the future completes or the request times out. A timeout does not cancel the
   * future: the operation may still succeed and is never repeated.
   */
  <S, T> void answerLater(
      StreamObserver<T> observer, CompletableFuture<S> future, ResponseMapper<S, T> work) {
    PendingAnswer<S> answer =
        new PendingAnswer<>(
            observer,
            value -> answer(observer, () -> work.apply(value)),
            CallContext.EXECUTOR.get());
    future.whenCompleteAsync(answer, answer.executor);
  }

  /**
   * Responds to a read that may take long. If the client has too many unread responses, the read is
   * repeated later, see {@link UnreadResponses}. Must be called before the service method returns.
   */
  <T extends MessageLite> void answerRead(StreamObserver<T> observer, Callable<T> read) {
    answerRead(observer, CompletableFuture.completedFuture(null), read);
  }

  /** Responds to a read after the read barrier, with a timeout like {@link #answerLater}. */
  <T extends MessageLite> void answerRead(
      StreamObserver<T> observer, CompletableFuture<Void> barrier, Callable<T> read) {
    PendingAnswer<Void> answer = pendingRead(observer, read, readExecutor(), Runnable::run);
    barrier.whenCompleteAsync(answer, answer.executor);
  }

  /**
   * Like the above for a read that takes microseconds. It runs on the connection's event loop,
   * which costs less than a worker and sends the responses of a turn together.
   */
  <T extends MessageLite> void answerShortRead(
      StreamObserver<T> observer, CompletableFuture<Void> barrier, Callable<T> read) {
    PendingAnswer<Void> answer =
        pendingRead(observer, read, CallContext.SHORT_TASKS.get(), CallContext.EXECUTOR.get());
    barrier.whenCompleteAsync(answer, answer.executor);
  }

  /**
   * Like one of the two above, for a read whose size depends on the state.
   *
   * @param isShort asked after the barrier, since the state may grow until then
   */
  <T extends MessageLite> void answerReadBySize(
      StreamObserver<T> observer,
      CompletableFuture<Void> barrier,
      BooleanSupplier isShort,
      Callable<T> read) {
    PendingAnswer<Void> answer = pendingRead(observer, read, readExecutor(), Runnable::run);
    answer.isShort = isShort;
    barrier.whenCompleteAsync(answer::acceptBySize, CallContext.SHORT_TASKS.get());
  }

  /**
   * @param executor runs the read
   * @param large sends large responses
   */
  private <T extends MessageLite> PendingAnswer<Void> pendingRead(
      StreamObserver<T> observer, Callable<T> read, Executor executor, Executor large) {
    UnreadResponses.Call unread = unread(observer);
    PendingAnswer<Void> answer =
        new PendingAnswer<>(
            observer, passed -> answerRead(observer, unread, read, large), executor);
    ((ServerCallStreamObserver<?>) observer)
        .setOnCancelHandler(
            () -> {
              answer.abandon();
              unread.release();
            });
    return answer;
  }

  private <T extends MessageLite> void answerRead(
      StreamObserver<T> observer, UnreadResponses.Call unread, Callable<T> read, Executor large) {
    Optional<T> response = compute(observer, read);
    if (response.isEmpty()) {
      return;
    }
    int bytes = response.get().getSerializedSize();
    if (!unread.reserveRead(bytes, () -> answerRead(observer, unread, read, Runnable::run))) {
      return;
    }
    if (bytes > MAX_SHORT_RESPONSE_BYTES) {
      large.execute(() -> end(observer, response.get()));
    } else {
      end(observer, response.get());
    }
  }

  private static Executor readExecutor() {
    Executor connection = CallContext.UNREAD_RESPONSES.get().readExecutor();
    GroupEndpoint group = CallContext.GROUP.get();
    return task -> connection.execute(new ConnectionReads.Read(group, task));
  }

  private static UnreadResponses.Call unread(StreamObserver<?> observer) {
    UnreadResponses.Call unread = CallContext.UNREAD_RESPONSES.get().new Call();
    ServerCallStreamObserver<?> client = (ServerCallStreamObserver<?>) observer;
    client.setOnCloseHandler(unread::release);
    client.setOnCancelHandler(unread::release);
    return unread;
  }

  /**
   * Responds to a write like {@link #answerLater}. Small results are sent on the connection's event
   * loop, those of a turn together. Must be called before the service method returns.
   */
  <T> void answerWrite(
      StreamObserver<T> observer,
      CompletableFuture<byte[]> future,
      ResponseMapper<byte[], T> work) {
    UnreadResponses.Call unread = unread(observer);
    ResponseMapper<byte[], T> bounded =
        result -> {
          if (KvResult.isSuccess(result) && !unread.reserveWrite(result.length)) {
            throw new KvException(KvError.ANSWERS_UNREAD);
          }
          return work.apply(result);
        };
    PendingAnswer<byte[]> answer =
        new PendingAnswer<>(
            observer,
            result -> answer(observer, () -> bounded.apply(result)),
            CallContext.SHORT_TASKS.get());
    Executor large = CallContext.EXECUTOR.get();
    future.whenComplete(
        (result, failure) -> {
          boolean isLarge = result != null && result.length > MAX_SHORT_RESULT_BYTES;
          (isLarge ? large : answer.executor).execute(() -> answer.accept(result, failure));
        });
  }

  /** Responds when the future completes, without a timeout. */
  <S, T> void answerWithoutTimeout(
      StreamObserver<T> observer, CompletableFuture<S> future, ResponseMapper<S, T> work) {
    future.whenCompleteAsync(
        (value, failure) -> {
          if (isCancelled(observer)) {
            return;
          }
          if (failure != null) {
            fail(observer, failure);
          } else {
            answer(observer, () -> work.apply(value));
          }
        },
        CallContext.EXECUTOR.get());
  }

  /** Returns the interval at which {@link #expireCalls} must be called. */
  long timeoutCheckMillis() {
    return CallTimeouts.stepMillis(requestTimeoutMillis);
  }

  /** Fails calls that have timed out. */
  void expireCalls() {
    timeouts.advance();
  }

  /** Responds once: with the outcome of the future, or with a timeout. */
  private final class PendingAnswer<S> extends AtomicBoolean
      implements BiConsumer<S, Throwable>, CallTimeouts.PendingCall {
    private static final long serialVersionUID = 1;

    private transient StreamObserver<?> observer;
    private transient Consumer<S> answer;
    private transient BooleanSupplier isShort;
    private final transient Executor executor;
    private final transient Set<CallTimeouts.PendingCall> timeoutStep;

    PendingAnswer(StreamObserver<?> observer, Consumer<S> answer, Executor executor) {
      this.observer = observer;
      this.answer = answer;
      this.executor = executor;
      this.timeoutStep = timeouts.start(this);
    }

    @Override
    public void accept(S value, Throwable failure) {
      CallTimeouts.cancel(this, timeoutStep);
      complete(value, failure);
    }

    /** Responds on this thread if that is short, else on the executor. */
    void acceptBySize(S value, Throwable failure) {
      BooleanSupplier unlessAbandoned = isShort;
      try {
        if (unlessAbandoned != null && failure == null && !unlessAbandoned.getAsBoolean()) {
          executor.execute(() -> accept(value, null));
        } else {
          accept(value, failure);
        }
      } catch (RuntimeException e) {
        accept(null, e);
      }
    }

    /**
     * Forgets a cancelled call and its request, which no limit counts any more. Without a leader
     * the future keeps this object for seconds.
     */
    void abandon() {
      CallTimeouts.cancel(this, timeoutStep);
      if (!getAndSet(true)) {
        observer = null;
        answer = null;
        isShort = null;
      }
    }

    private void complete(S value, Throwable failure) {
      if (getAndSet(true) || isCancelled(observer)) {
        return;
      }
      if (failure != null) {
        fail(observer, failure);
      } else {
        answer.accept(value);
      }
    }

    @Override
    public void timedOut() {
      executor.execute(() -> complete(null, new TimeoutException()));
    }
  }

  /** Builds a response from the value of a future. */
  interface ResponseMapper<S, T> {
    T apply(S value) throws Exception;
  }

  private static boolean isCancelled(StreamObserver<?> observer) {
    return observer instanceof ServerCallStreamObserver<?> call && call.isCancelled();
  }

  /** Sends the status of the exception. */
  static void fail(StreamObserver<?> observer, Throwable failure) {
    var status = GrpcStatus.of(failure);
    if (status.getStatus().getCode() == Status.Code.INTERNAL) {
      LOG.error("Client request failed", failure);
    }
    observer.onError(status);
  }

  /** Builds a response header. Later reads on this member must not be older than its revision. */
  static ResponseHeader header(GroupEndpoint group, long revision) {
    group.store().noteSeenByClient(revision);
    GroupStatus status = group.server().outline();
    return ResponseHeader.newBuilder()
        .setClusterId(clusterId(status.uid()))
        .setMemberId(status.serverId())
        .setRevision(revision)
        .setRaftTerm(status.term())
        .build();
  }

  /** Derives a stable cluster id from the group's uid: 64-bit FNV-1a. */
  static long clusterId(String uid) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < uid.length(); i++) {
      hash = (hash ^ uid.charAt(i)) * 0x100000001b3L;
    }
    return hash;
  }
}
