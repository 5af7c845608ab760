package io.multiraft.node.etcd.transport;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.InputStream;

/**
 * Ends a call whose request cannot be parsed with the code that etcd has for it, and tells the
 * service that the call is cancelled. gRPC would answer UNKNOWN without a reason, and leave the
 * service's stream open.
 */
public final class MalformedRequests {
  /** Must be called before all others, which then see the original method and only requests. */
  public static final ServerInterceptor INTERCEPTOR =
      new ServerInterceptor() {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> client, Metadata headers, ServerCallHandler<Q, R> next) {
          if (!(client.getMethodDescriptor().getRequestMarshaller() instanceof Parser<?> parser)) {
            return next.startCall(client, headers);
          }
          @SuppressWarnings("unchecked") // the call's own method, with another marshaller
          MethodDescriptor<Q, R> method = (MethodDescriptor<Q, R>) parser.method();
          Call<Q, R> call = new Call<>(client, method);
          return call.listener(next.startCall(call, headers));
        }
      };

  private MalformedRequests() {}

  /** Returns a method that leaves its malformed requests to {@link #INTERCEPTOR}. */
  public static <Q, R> ServerMethodDefinition<?, R> reported(ServerMethodDefinition<Q, R> served) {
    MethodDescriptor<Q, R> method = served.getMethodDescriptor();
    @SuppressWarnings("unchecked") // the interceptor passes only requests on
    ServerCallHandler<Object, R> handler =
        (ServerCallHandler<Object, R>) served.getServerCallHandler();
    return ServerMethodDefinition.create(
        method.toBuilder(new Parser<>(method), method.getResponseMarshaller()).build(), handler);
  }

  /** Returns a request, or the {@link Status} that refuses it. */
  private record Parser<Q>(MethodDescriptor<Q, ?> method)
      implements MethodDescriptor.Marshaller<Object> {
    @Override
    public Object parse(InputStream bytes) {
      try {
        return method.parseRequest(bytes);
      } catch (StatusRuntimeException e) {
        return e.getCause() == null
            ? e.getStatus() // too large once decompressed
            : Status.INTERNAL.withDescription(
                "grpc: error unmarshalling request: " + e.getCause().getMessage());
      }
    }

    @Override
    public InputStream stream(Object request) {
      throw new UnsupportedOperationException("a server sends no requests");
    }
  }

  private static final class Call<Q, R> extends AbortableCall<Q, R> {
    private final MethodDescriptor<Q, R> method;

    Call(ServerCall<Q, R> client, MethodDescriptor<Q, R> method) {
      super(client);
      this.method = method;
    }

    @Override
    public MethodDescriptor<Q, R> getMethodDescriptor() {
      return method;
    }

    ServerCall.Listener<Q> listener(ServerCall.Listener<Q> service) {
      return new ServiceListener(service) {
        @Override
        public void onMessage(Q message) {
          if (message instanceof Status refusal) {
            abort(refusal);
          } else {
            super.onMessage(message);
          }
        }
      };
    }
  }
}
