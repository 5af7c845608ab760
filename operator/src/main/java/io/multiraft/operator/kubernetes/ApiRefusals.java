package io.multiraft.operator.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Distinguishes permanent refusals of the API server from transient errors. */
public final class ApiRefusals {
  /**
   * Answers that say why an object cannot be. 500 is that of an admission webhook that fails, and
   * of a cluster that has no address left for a Service.
   */
  private static final Set<Integer> CODES = Set.of(400, 403, 413, 422, 500);

  private ApiRefusals() {}

  /** What a call returns; empty where the operator has no right to it. */
  public static <T> Optional<T> unlessForbidden(Supplier<T> call) {
    try {
      return Optional.of(call.get());
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Why the API server refused an object, in its own words.
   *
   * @throws KubernetesClientException the same, when it passes: the call is tried again after a
   *     back-off
   */
  public static String reason(KubernetesClientException answer) {
    if (!CODES.contains(answer.getCode())) {
      throw answer;
    }
    return Optional.ofNullable(answer.getStatus())
        .map(status -> status.getMessage())
        .orElseGet(answer::getMessage);
  }
}
