package io.multiraft.node.etcd.transport;

import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of a connection's pending calls and of its watches. Short calls with small
 * requests are not counted, since {@link StreamLimit} limits their number. So a client can always
 * release a lock that its other calls are waiting for. Thread-safe.
 */
public final class RequestMemoryLimit {
  /** Approximate memory of a long-running call without its request. */
  public static final int CALL_BYTES = 4 << 10;

  /** The same for a call that waits for a lock or an election. */
  public static final int WAITING_CALL_BYTES = 16 << 10;

  /** Requests of short calls are counted if they are larger than this. */
  public static final int MAX_SMALL_REQUEST_BYTES = 16 << 10;

  /**
   * Enough for {@link StreamLimit#MAX_SHORT_CALLS} requests of 64 KiB. With larger ones, the queue
   * of their group is full first.
   */
  public static final long MAX_BYTES = 64 << 20;

  private static final Status FULL =
      Status.RESOURCE_EXHAUSTED.withDescription(
          "etcdserver: too many requests: the calls and watches of this connection hold %d MiB; end"
                  .formatted(MAX_BYTES >> 20)
              + " some, or use another connection");

  /** The limit of the current call's connection; set only for client streams. */
  public static final Context.Key<RequestMemoryLimit> CURRENT =
      Context.key("multiraft-request-memory");

  /** Counts the memory of each call, and refuses calls beyond the limit. */
  public static final ServerInterceptor INTERCEPTOR =
      new ServerInterceptor() {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
          RequestMemoryLimit limit = call.getAttributes().get(ConnectionRegistry.MEMORY_LIMIT);
          return limit == null
              ? next.startCall(call, headers) // the connection is closing: refused by GroupRouter
              : limit.startCall(call, headers, next);
        }
      };

  private final StreamLimit streams;
  private final AtomicLong bytes = new AtomicLong();

  /**
   * @param streams is told of long-running calls
   */
  public RequestMemoryLimit(StreamLimit streams) {
    this.streams = streams;
  }

  private <Q, R> ServerCall.Listener<Q> startCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    MethodDescriptor<Q, R> method = call.getMethodDescriptor();
    boolean waits =
        method == LockGrpc.getLockMethod() || method == ElectionGrpc.getCampaignMethod();
    boolean isShort = method.getType() == MethodDescriptor.MethodType.UNARY && !waits;
    int callBytes = isShort ? 0 : waits ? WAITING_CALL_BYTES : CALL_BYTES;
    if (!tryReserve(callBytes)) {
      call.close(FULL, new Metadata());
      return new ServerCall.Listener<>() {};
    }
    ServerCall.Listener<Q> listener;
    try {
      listener =
          method.getType().clientSendsOneMessage()
              ? next.startCall(call, headers)
              : Contexts.interceptCall(
                  Context.current().withValue(CURRENT, this), call, headers, next);
    } catch (RuntimeException | Error e) {
      release(callBytes); // no listener hears of the call's end
      throw e;
    }
    if (!isShort) {
      streams.longCallStarted();
    }
    return new Call<>(call, listener, callBytes, isShort);
  }

  /** Reserves memory if there is enough; it must be released later. */
  public boolean tryReserve(long more) {
    boolean fits = more == 0 || bytes.addAndGet(more) <= MAX_BYTES;
    if (!fits) {
      release(more);
    }
    return fits;
  }

  public void release(long less) {
    bytes.addAndGet(-less);
  }

  /** Counts a call until it ends. */
  private final class Call<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private final boolean isShort;
    private long reservedBytes;
    private boolean refused;

    Call(
        ServerCall<Q, ?> call,
        ServerCall.Listener<Q> listener,
        long reservedBytes,
        boolean isShort) {
      super(listener);
      this.call = call;
      this.reservedBytes = reservedBytes;
      this.isShort = isShort;
    }

    @Override
    public void onMessage(Q message) {
      // the services count the messages of client streams that they keep
      if (call.getMethodDescriptor().getType().clientSendsOneMessage()
          && message instanceof MessageLite request) {
        long size = request.getSerializedSize();
        if (size > (isShort ? MAX_SMALL_REQUEST_BYTES : CALL_BYTES)) {
          if (!tryReserve(size)) {
            refused = true;
            call.close(FULL, new Metadata());
            return;
          }
          reservedBytes += size;
        }
      }
      super.onMessage(message);
    }

    @Override
    public void onHalfClose() {
      if (!refused) {
        super.onHalfClose();
      }
    }

    @Override
    public void onComplete() {
      end();
      super.onComplete();
    }

    @Override
    public void onCancel() {
      end();
      super.onCancel();
    }

    private void end() {
      release(reservedBytes);
      if (!isShort) {
        streams.longCallEnded();
      }
    }
  }
}
