package io.multiraft.node.etcd.transport;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

/**
 * A call that an interceptor may end while its service still uses it. The service then sees a
 * cancelled call, and what it sends is dropped. Thread-safe.
 */
public abstract class AbortableCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private boolean closed;
  private volatile boolean aborted;

  protected AbortableCall(ServerCall<Q, R> client) {
    super(client);
  }

  /** Ends the call, unless it is closed already. */
  protected final synchronized void abort(Status status) {
    if (!closed) {
      aborted = true;
      close(status, new Metadata());
    }
  }

  protected final boolean isAborted() {
    return aborted;
  }

  @Override
  public synchronized void sendHeaders(Metadata headers) {
    if (!closed) {
      super.sendHeaders(headers);
    }
  }

  @Override
  public synchronized void sendMessage(R message) {
    if (!closed) {
      super.sendMessage(message);
    }
  }

  @Override
  public synchronized void close(Status status, Metadata trailers) {
    if (!closed) {
      closed = true;
      super.close(status, trailers);
    }
  }

  @Override
  public boolean isCancelled() {
    return aborted || super.isCancelled();
  }

  /** Tells the service of nothing but the cancellation once the call is aborted. */
  protected abstract class ServiceListener extends SimpleForwardingServerCallListener<Q> {
    protected ServiceListener(ServerCall.Listener<Q> service) {
      super(service);
    }

    @Override
    public void onMessage(Q message) {
      if (!aborted) {
        super.onMessage(message);
      }
    }

    @Override
    public void onHalfClose() {
      if (!aborted) {
        super.onHalfClose();
      }
    }

    @Override
    public void onComplete() {
      if (aborted) {
        super.onCancel();
      } else {
        super.onComplete();
      }
    }
  }
}
