package io.multiraft.node.etcd;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.multiraft.node.etcd.transport.TraceHeaders;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.List;

/**
 * Creates a span for each call except streams, which last as long as clients like. Steps aside if
 * the call has one already, since OpenTelemetry's Java agent creates the same.
 */
final class CallTracing implements ServerInterceptor {
  private final Tracer tracer;

  private CallTracing(Tracer tracer) {
    this.tracer = tracer;
  }

  /** Returns nothing unless the process has set up OpenTelemetry. */
  static List<ServerInterceptor> ofProcess() {
    return isSetUp()
        ? List.of(new CallTracing(GlobalOpenTelemetry.getTracer("io.multiraft")))
        : List.of();
  }

  static boolean isSetUp() {
    try {
      return GlobalOpenTelemetry.isSet();
    } catch (NoSuchMethodError e) {
      return false; // an embedding program has an older version, which cannot tell
    }
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    MethodDescriptor<Q, R> method = call.getMethodDescriptor();
    if (method.getType() != MethodDescriptor.MethodType.UNARY
        || Span.current().getSpanContext().isValid()) {
      return next.startCall(call, headers);
    }
    Context caller = TraceHeaders.extract(headers);
    Span span =
        tracer
            .spanBuilder(method.getFullMethodName())
            .setParent(caller)
            .setSpanKind(SpanKind.SERVER)
            .setAttribute("rpc.system", "grpc")
            .setAttribute("rpc.service", String.valueOf(method.getServiceName()))
            .setAttribute("rpc.method", String.valueOf(method.getBareMethodName()))
            .startSpan();
    Context context = caller.with(span);
    ServerCall.Listener<Q> service =
        context.wrapSupplier(() -> next.startCall(new Call<>(call, span), headers)).get();
    return new Listener<>(service, span, context);
  }

  private static final class Call<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final Span span;

    Call(ServerCall<Q, R> call, Span span) {
      super(call);
      this.span = span;
    }

    @Override
    public void close(Status status, Metadata trailers) {
      span.setAttribute("rpc.grpc.status_code", status.getCode().value());
      if (!status.isOk()) {
        span.setStatus(StatusCode.ERROR, String.valueOf(status.getDescription()));
      }
      super.close(status, trailers);
      span.end();
    }
  }

  /** Runs the service with the span as the current one. */
  private static final class Listener<Q> extends SimpleForwardingServerCallListener<Q> {
    private final Span span;
    private final Context context;

    Listener(ServerCall.Listener<Q> service, Span span, Context context) {
      super(service);
      this.span = span;
      this.context = context;
    }

    @Override
    public void onMessage(Q message) {
      context.wrap(() -> super.onMessage(message)).run();
    }

    @Override
    public void onHalfClose() {
      context.wrap(() -> super.onHalfClose()).run();
    }

    @Override
    public void onCancel() {
      super.onCancel();
      span.end(); // no effect if the call was closed before
    }
  }
}
