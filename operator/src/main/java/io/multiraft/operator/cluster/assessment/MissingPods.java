package io.multiraft.operator.cluster.assessment;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Tells pods that Kubernetes refuses from those that it is about to make. Thread-safe. */
public final class MissingPods {
  /** A StatefulSet's status also lacks a pod for moments when that is added or replaced. */
  private static final Duration TIME_TO_MAKE = Duration.ofSeconds(10);

  /** Since when each pod is missing, by the uid of its cluster. */
  private final Map<String, Map<String, Instant>> since = new ConcurrentHashMap<>();

  /**
   * Notes which pods are missing, and returns those that have been for long.
   *
   * @param reported the status says so already, perhaps by another operator
   */
  public List<String> refused(ObservedCluster observed, boolean reported) {
    String uid = observed.settings().owner().uid();
    List<String> missing = observed.refusedPodNames();
    Map<String, Instant> before = since.getOrDefault(uid, Map.of());
    Instant longAgo = observed.now().minus(TIME_TO_MAKE);
    Instant first = reported ? longAgo : observed.now();
    Map<String, Instant> after =
        missing.stream()
            .collect(Collectors.toMap(pod -> pod, pod -> before.getOrDefault(pod, first)));
    since.put(uid, after);
    return missing.stream().filter(pod -> !after.get(pod).isAfter(longAgo)).toList();
  }

  /** Forgets a deleted cluster. */
  public void forget(String uid) {
    since.remove(uid);
  }
}
