package io.multiraft.node.etcd.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestMemoryLimitTest {
  @Test
  void doesNotCountCallThatFailsToStart() {
    List<Integer> streamLimits = new ArrayList<>();
    RequestMemoryLimit limit =
        new RequestMemoryLimit(new StreamLimit(Runnable::run, streamLimits::add));
    ServerCall<WatchRequest, WatchResponse> watch =
        new SimpleForwardingServerCall<>(null) {
          @Override
          public MethodDescriptor<WatchRequest, WatchResponse> getMethodDescriptor() {
            return WatchGrpc.getWatchMethod();
          }

          @Override
          public Attributes getAttributes() {
            return Attributes.newBuilder().set(ConnectionRegistry.MEMORY_LIMIT, limit).build();
          }
        };
    ServerCallHandler<WatchRequest, WatchResponse> failing =
        (call, headers) -> {
          throw new IllegalStateException();
        };

    for (int i = 0; i < StreamLimit.STEP; i++) {
      assertThatIllegalStateException()
          .isThrownBy(
              () -> RequestMemoryLimit.INTERCEPTOR.interceptCall(watch, new Metadata(), failing));
    }

    assertThat(limit.tryReserve(RequestMemoryLimit.MAX_BYTES)).isTrue();
    assertThat(streamLimits).isEmpty();
  }
}
