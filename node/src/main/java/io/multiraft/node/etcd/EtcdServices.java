package io.multiraft.node.etcd;

import com.google.protobuf.Descriptors;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.BindableService;
import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.ServerBuilder;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import io.grpc.stub.ServerCalls;
import io.multiraft.node.etcd.gateway.EtcdSchema;
import io.multiraft.node.etcd.transport.DirectMethod;
import io.multiraft.node.etcd.transport.MalformedRequests;
import java.util.List;
import java.util.function.Predicate;

/**
 * Adds etcd's services to a server, with the checks that each of their calls passes, whichever way
 * it arrives. {@link EtcdServer} lists them.
 *
 * @param others finds methods that are in none of the services
 * @param checks the last one is called first
 * @param observers are told of all calls
 */
record EtcdServices(
    List<BindableService> services,
    HandlerRegistry others,
    List<ServerInterceptor> checks,
    List<ServerStreamTracer.Factory> observers) {
  /** Returns a method of a service, with the same checks and observers. */
  <Q, R extends MessageLite> DirectMethod<Q, R> direct(
      MethodDescriptor<Q, R> method, Parser<Q> requests, ServerCalls.UnaryMethod<Q, R> service) {
    return direct(method, requests, any -> true, service);
  }

  /** The same for only some of its requests. */
  <Q, R extends MessageLite> DirectMethod<Q, R> direct(
      MethodDescriptor<Q, R> method,
      Parser<Q> requests,
      Predicate<Q> isShort,
      ServerCalls.UnaryMethod<Q, R> service) {
    ServerCallHandler<Q, R> handler = ServerCalls.asyncUnaryCall(service);
    for (ServerInterceptor check : checks) {
      ServerCallHandler<Q, R> next = handler;
      handler = (call, headers) -> check.interceptCall(call, headers, next);
    }
    return new DirectMethod<>(method, requests, isShort, handler, CallTracing.isSetUp(), observers);
  }

  <B extends ServerBuilder<B>> B addTo(B server) {
    checks.forEach(server::intercept);
    server.intercept(MalformedRequests.INTERCEPTOR);
    services.forEach(service -> server.addService(prepare(service.bindService())));
    observers.forEach(server::addStreamTracerFactory);
    return server.fallbackHandlerRegistry(others).directExecutor();
  }

  private static ServerServiceDefinition prepare(ServerServiceDefinition service) {
    ServiceDescriptor generated = service.getServiceDescriptor();
    List<ServerMethodDefinition<?, ?>> methods =
        service.getMethods().stream()
            .<ServerMethodDefinition<?, ?>>map(MalformedRequests::reported)
            .toList();
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(generated.getName()).setSchemaDescriptor(schema(generated));
    methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
    ServerServiceDefinition.Builder prepared = ServerServiceDefinition.builder(descriptor.build());
    methods.forEach(prepared::addMethod);
    return prepared.build();
  }

  /** Lets reflection show {@link EtcdSchema}, which is built when a client first asks. */
  private static Object schema(ServiceDescriptor generated) {
    if (!(generated.getSchemaDescriptor() instanceof ProtoFileDescriptorSupplier own)) {
      return generated.getSchemaDescriptor();
    }
    return (ProtoFileDescriptorSupplier)
        () ->
            EtcdSchema.service(generated.getName())
                .map(Descriptors.ServiceDescriptor::getFile)
                .orElseGet(own::getFileDescriptor);
  }
}
