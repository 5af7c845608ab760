package io.multiraft.node.etcd;

import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.multiraft.node.etcd.transport.ConnectionRegistry;
import io.multiraft.node.etcd.transport.LocalConnection;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the thread on which a call of grpc-java starts and receives its requests: a worker,
 * unless the method is short.
 *
 * @param shortMethods only validate a request and pass it on, which costs less than waking a
 *     worker. They run where the request is read
 * @param connection returns the attributes of a call's connection
 */
record CallExecutors(
    Set<String> shortMethods, BiFunction<ServerCall<?, ?>, Metadata, Attributes> connection)
    implements ServerCallExecutorSupplier {
  static final CallExecutors FOR_GRPC =
      new CallExecutors(
          names(
              KVGrpc.getPutMethod(), KVGrpc.getRangeMethod(), LeaseGrpc.getLeaseKeepAliveMethod()),
          (call, headers) -> call.getAttributes());

  /**
   * No streams: without an event loop in between, both ends would call each other with locks held.
   */
  static final CallExecutors FOR_LOCAL =
      new CallExecutors(
          names(KVGrpc.getPutMethod(), KVGrpc.getRangeMethod()),
          (call, headers) -> LocalConnection.attributes(headers));

  private static Set<String> names(MethodDescriptor<?, ?>... methods) {
    return Stream.of(methods)
        .map(MethodDescriptor::getFullMethodName)
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public <Q, R> Executor getExecutor(ServerCall<Q, R> call, Metadata headers) {
    return shortMethods.contains(call.getMethodDescriptor().getFullMethodName())
        ? null
        : connection.apply(call, headers).get(ConnectionRegistry.EXECUTOR);
  }
}
