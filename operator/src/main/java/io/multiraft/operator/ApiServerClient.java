package io.multiraft.operator;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.okhttp.OkHttpClientFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.multiraft.operator.kubernetes.ResourceJson;
import java.util.Optional;

/** Makes the operator's client of the API server. */
final class ApiServerClient {
  /**
   * A connection is closed after two pings without an answer: soon enough for the lease to be
   * renewed by another connection.
   */
  private static final long PING_INTERVAL_MILLIS = 3_000;

  private ApiServerClient() {}

  /**
   * Connects as the environment says.
   *
   * @param fence keeps changes back while another operator leads; empty without leader election
   * @throws IllegalArgumentException if the settings of a proxy are invalid
   */
  static KubernetesClient create(MeterRegistry metrics, Optional<LeaseFence> fence) {
    Config connection = Config.autoConfigure(null);
    connection.setWebsocketPingInterval(PING_INTERVAL_MILLIS);
    ProxySettings.apply(connection);
    return new KubernetesClientBuilder()
        .withConfig(connection)
        .withKubernetesSerialization(ResourceJson.serialization())
        // The only one that sends pings.
        .withHttpClientFactory(new OkHttpClientFactory())
        .withHttpClientBuilderConsumer(
            builder -> {
              builder.addOrReplaceInterceptor("calls", new CallCounter(metrics));
              fence.ifPresent(one -> builder.addOrReplaceInterceptor("lease", one));
            })
        .build();
  }
}
