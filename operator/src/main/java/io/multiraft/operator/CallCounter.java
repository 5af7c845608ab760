package io.multiraft.operator;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.ByteBuffer;
import java.util.List;

/** Counts calls to the API server by verb and status. */
final class CallCounter implements Interceptor {
  private final MeterRegistry metrics;

  CallCounter(MeterRegistry metrics) {
    this.metrics = metrics;
  }

  @Override
  public void after(
      HttpRequest request,
      HttpResponse<?> response,
      AsyncBody.Consumer<List<ByteBuffer>> consumer) {
    Counter.builder("multiraft.operator.api.calls")
        .description("Calls to the API server, by HTTP method and status")
        .tag("method", request.method())
        .tag("status", Integer.toString(response.code()))
        .register(metrics)
        .increment();
  }
}
