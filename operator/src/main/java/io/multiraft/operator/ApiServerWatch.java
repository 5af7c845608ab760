package io.multiraft.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks whether the API server answers. */
final class ApiServerWatch {
  private static final Logger log = LoggerFactory.getLogger(ApiServerWatch.class);

  private final KubernetesClient client;
  private final Duration patience;
  private final Duration interval;

  /**
   * @param patience how long the API server may be silent before the operator exits
   * @param interval between requests
   */
  ApiServerWatch(KubernetesClient client, Duration patience, Duration interval) {
    // The client's own retries would outlast the patience by minutes, and say nothing meanwhile.
    RequestConfig once =
        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
            .withRequestRetryBackoffLimit(0)
            .build();
    this.client = client.newClient(once).adapt(KubernetesClient.class);
    this.patience = patience;
    this.interval = interval;
  }

  /** Waits until the API server answers; false if it has been silent for too long. */
  boolean awaitAnswer() throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    while (true) {
      String failure = ask();
      if (failure == null) {
        return true;
      }
      if (System.nanoTime() >= deadline) {
        log.error(
            "API server {} has not answered for {} s; exiting: {}",
            client.getMasterUrl(),
            patience.toSeconds(),
            failure);
        return false;
      }
      log.warn("API server {} does not answer: {}", client.getMasterUrl(), failure);
      Thread.sleep(interval.toMillis());
    }
  }

  /** Returns when the API server has been silent for too long, or the condition holds. */
  void awaitSilenceOr(BooleanSupplier condition) throws InterruptedException {
    while (awaitAnswer() && !condition.getAsBoolean()) {
      Thread.sleep(interval.toMillis());
    }
  }

  /** The failure, or null if the API server answered. */
  private String ask() {
    try {
      client.getKubernetesVersion();
      return null;
    } catch (KubernetesClientException e) {
      Throwable cause = e;
      while (cause.getCause() != null && cause.getCause() != cause) {
        cause = cause.getCause();
      }
      String name = cause.getClass().getSimpleName();
      return cause.getMessage() == null ? name : name + ": " + cause.getMessage();
    }
  }
}
