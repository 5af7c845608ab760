package io.multiraft.node.etcd;

import io.etcd.jetcd.api.KVGrpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.multiraft.node.etcd.transport.ConnectionRegistry;
import io.multiraft.node.etcd.transport.ForwardHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Counts the requests of clients by method and status, and measures how long they take. A request
 * that another node has forwarded is counted there, where the client is connected. Thread-safe.
 */
final class RequestMetrics extends ServerStreamTracer.Factory {
  private static final Duration[] LATENCY_BUCKETS =
      IntStream.of(1, 5, 10, 25, 50, 100, 250, 500, 1_000, 5_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  /** For methods that do not exist, whose names are up to the client. */
  private static final String UNKNOWN = "unknown";

  private final MeterRegistry registry;
  private final Method unknown;
  private final ConcurrentMap<String, Method> methods = new ConcurrentHashMap<>();

  RequestMetrics(MeterRegistry registry) {
    this.registry = registry;
    this.unknown = new Method(UNKNOWN, false);
    // a rate needs a first value, so the usual methods begin at 0
    List.of(KVGrpc.getPutMethod(), KVGrpc.getRangeMethod(), KVGrpc.getTxnMethod())
        .forEach(method -> of(method).count(Status.Code.OK));
  }

  private Method of(MethodDescriptor<?, ?> method) {
    return method.getType() == MethodDescriptor.MethodType.UNKNOWN
        ? unknown
        : methods.computeIfAbsent(
            method.getFullMethodName(),
            name ->
                new Method(
                    name.substring(name.lastIndexOf('.') + 1),
                    method.getType().serverSendsOneMessage()));
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String name, Metadata headers) {
    return headers.containsKey(ForwardHeaders.FORWARDED) ? new ServerStreamTracer() {} : new Call();
  }

  /** One request. */
  private final class Call extends ServerStreamTracer {
    private final long startedNanos = System.nanoTime();
    private volatile Method method = unknown;

    /** Null until the call has started, and if the connection was closed before. */
    private volatile BooleanSupplier isConnected;

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> call) {
      method = of(call.getMethodDescriptor());
      isConnected = call.getAttributes().get(ConnectionRegistry.IS_CONNECTED);
    }

    @Override
    public void streamClosed(Status status) {
      method.count(code(status)).increment();
      method.latency.ifPresent(
          timer -> timer.record(System.nanoTime() - startedNanos, TimeUnit.NANOSECONDS));
    }

    /** gRPC ends the calls of a client that disconnects with UNAVAILABLE, as if the node failed. */
    private Status.Code code(Status status) {
      return status.getCode() == Status.Code.UNAVAILABLE
              && isConnected != null
              && !isConnected.getAsBoolean()
          ? Status.Code.CANCELLED
          : status.getCode();
    }
  }

  /** The meters of a method. */
  private final class Method {
    private final String name;
    private final AtomicReferenceArray<Counter> byCode =
        new AtomicReferenceArray<>(Status.Code.values().length);

    /** Empty for streams, which last as long as clients like. */
    private final Optional<Timer> latency;

    Method(String name, boolean measured) {
      this.name = name;
      this.latency = measured ? Optional.of(timer(name)) : Optional.empty();
    }

    private Timer timer(String method) {
      return Timer.builder("multiraft.etcd.request")
          .description("How long requests of etcd clients take, without streams")
          .tag("method", method)
          .serviceLevelObjectives(LATENCY_BUCKETS)
          .register(registry);
    }

    Counter count(Status.Code code) {
      Counter known = byCode.get(code.value());
      if (known != null) {
        return known;
      }
      Counter created =
          Counter.builder("multiraft.etcd.requests")
              .description("Requests of etcd clients that have ended, by gRPC status")
              .tag("method", name)
              .tag("code", code.name())
              .register(registry);
      byCode.set(code.value(), created);
      return created;
    }
  }
}
