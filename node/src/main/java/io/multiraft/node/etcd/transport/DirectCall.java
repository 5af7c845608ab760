package io.multiraft.node.etcd.transport;

import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A call of {@link DirectCalls}, as interceptors and services see it. Its listener runs on the
 * connection's event loop; the service may answer on any thread. Nothing is sent before it closes
 * the call.
 */
final class DirectCall<Q, R extends MessageLite> extends ServerCall<Q, R> {
  private static final Logger LOG = LoggerFactory.getLogger(DirectCall.class);

  private final DirectConnection connection;
  private final Http2Stream stream;
  private final DirectMethod<Q, R> method;
  private final DirectRequest request;
  private final ServerStreamTracer[] observers;

  /** Has the client's deadline; cancelled when the call has ended. */
  private final Context.CancellableContext context;

  private Listener<Q> listener = new Listener<>() {};

  /** From the service, until it closes the call. */
  private R answer;

  /** How the service has closed the call; null until then. On the event loop, like the next. */
  private Status status;

  private DirectResponse response;
  private boolean requested;
  private boolean ended;
  private volatile boolean cancelled;

  DirectCall(
      DirectConnection connection,
      Http2Stream stream,
      DirectMethod<Q, R> method,
      DirectRequest request) {
    this.connection = connection;
    this.stream = stream;
    this.method = method;
    this.request = request;
    observers = new ServerStreamTracer[method.observers().size()];
    if (request.timeoutNanos() == 0) {
      context = Context.ROOT.withCancellation();
    } else {
      context =
          Context.ROOT.withDeadlineAfter(
              request.timeoutNanos(), TimeUnit.NANOSECONDS, connection.context().executor());
      context.addListener(over -> expire(), Runnable::run);
    }
  }

  /** Starts the service, which must ask for the message at once unless it refuses the call. */
  void start(Q message) {
    Info info = new Info();
    String name = method.descriptor().getFullMethodName();
    for (int i = 0; i < observers.length; i++) {
      observers[i] = method.observers().get(i).newServerStreamTracer(name, request.metadata());
      observers[i].serverCallStarted(info);
    }
    connection.onClosed(stream, this::streamClosed);
    Context before = context.attach();
    try {
      listener = method.handler().startCall(this, request.metadata());
      if (requested && !context.isCancelled()) {
        listener.onMessage(message);
        listener.onHalfClose();
      }
    } catch (Throwable t) {
      fail(t);
    } finally {
      context.detach(before);
    }
  }

  @Override
  public void request(int messages) {
    requested = true;
  }

  @Override
  public void sendHeaders(Metadata headers) {
    requireEmpty(headers);
  }

  @Override
  public void sendMessage(R message) {
    answer = message;
  }

  @Override
  public void close(Status outcome, Metadata trailers) {
    if (outcome.isOk()) {
      requireEmpty(trailers);
    }
    R message = outcome.isOk() ? answer : null;
    answer = null;
    try {
      DirectResponse encoded =
          message == null ? null : new DirectResponse(connection, stream, message);
      connection.write(() -> respond(outcome, trailers, encoded));
    } catch (RuntimeException | OutOfMemoryError e) { // outside the heap
      fail(e);
    }
  }

  /** Ends the call as grpc-java does when a service throws. */
  private void fail(Throwable cause) {
    LOG.error("Client request failed", cause);
    Status unknown = Status.UNKNOWN.withDescription("Application error processing RPC");
    connection.write(() -> respond(unknown, new Metadata(), null));
  }

  private static void requireEmpty(Metadata metadata) {
    if (!metadata.keys().isEmpty()) {
      throw new IllegalArgumentException("a direct call cannot send " + metadata.keys());
    }
  }

  /**
   * @param encoded null if there is no message
   */
  private void respond(Status outcome, Metadata trailers, DirectResponse encoded) {
    if (status != null || ended) {
      if (encoded != null) {
        encoded.release();
      }
      return;
    }
    status = outcome;
    response = encoded;
    if (encoded == null) {
      DirectResponse.writeStatus(connection, stream, outcome, trailers);
    } else {
      connection.http2().encoder().flowController().addFlowControlled(stream, encoded);
    }
  }

  private void expire() {
    if (context.cancellationCause() != null) { // else the call has ended
      connection.write(this::reset);
    }
  }

  private void reset() {
    if (!ended && !isAnswered()) {
      end(Status.DEADLINE_EXCEEDED);
      ChannelHandlerContext ctx = connection.context();
      connection
          .http2()
          .encoder()
          .writeRstStream(ctx, stream.id(), Http2Error.CANCEL.code(), ctx.newPromise());
    }
  }

  private boolean isAnswered() {
    return status != null && (response == null || response.size() == 0);
  }

  private void streamClosed() {
    if (!ended) {
      Status lost =
          connection.context().channel().isActive() ? Status.CANCELLED : Status.UNAVAILABLE;
      end(isAnswered() ? status : lost);
    }
  }

  private void end(Status outcome) {
    ended = true;
    cancelled = !isAnswered();
    for (ServerStreamTracer observer : observers) {
      observer.streamClosed(outcome);
    }
    context.cancel(null);
    if (cancelled) {
      listener.onCancel();
    } else {
      listener.onComplete();
    }
  }

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method.descriptor();
  }

  @Override
  public Attributes getAttributes() {
    return connection.attributes();
  }

  @Override
  public String getAuthority() {
    return request.authority();
  }

  /** The call as its observers see it. */
  private final class Info extends ServerStreamTracer.ServerCallInfo<Q, R> {
    @Override
    public MethodDescriptor<Q, R> getMethodDescriptor() {
      return method.descriptor();
    }

    @Override
    public Attributes getAttributes() {
      return connection.attributes();
    }

    @Override
    public String getAuthority() {
      return request.authority();
    }
  }
}
