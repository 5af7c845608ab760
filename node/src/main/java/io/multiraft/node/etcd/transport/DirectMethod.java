package io.multiraft.node.etcd.transport;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerStreamTracer;
import java.util.List;
import java.util.function.Predicate;

/**
 * A unary method whose small requests take the short way of {@link DirectCalls}. Its handler must
 * not block, and must send no metadata except text trailers with an error.
 *
 * @param isShort whether the handler takes only microseconds to start a request
 * @param handler the service behind all its interceptors
 * @param isTraced tracing may read any header; all else reads only {@link CallHeaders} and {@link
 *     ForwardHeaders}
 * @param observers are told when each call starts and ends
 */
public record DirectMethod<Q, R extends MessageLite>(
    MethodDescriptor<Q, R> descriptor,
    Parser<Q> requests,
    Predicate<Q> isShort,
    ServerCallHandler<Q, R> handler,
    boolean isTraced,
    List<ServerStreamTracer.Factory> observers) {}
