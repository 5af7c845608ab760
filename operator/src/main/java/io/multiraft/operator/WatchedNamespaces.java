package io.multiraft.operator;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.kubernetes.ApiRefusals;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listed namespaces in which the operator has rights. A namespace that is deleted takes the
 * operator's Role with it, and watching it would stop the operator for all others.
 */
final class WatchedNamespaces {
  private static final Logger log = LoggerFactory.getLogger(WatchedNamespaces.class);

  private final KubernetesClient client;
  private final Set<String> allowed = new TreeSet<>();
  private final Set<String> skipped = new TreeSet<>();

  /**
   * @param listed empty for all namespaces
   */
  WatchedNamespaces(KubernetesClient client, Set<String> listed) {
    this.client = client;
    for (String namespace : listed) {
      (mayList(namespace) ? allowed : skipped).add(namespace);
    }
    if (!skipped.isEmpty()) {
      log.error(
          "No right to list RaftGroups in the namespaces {}; nothing is managed there. Restore the"
              + " operator's Role, or take a deleted namespace out of watchNamespaces",
          skipped);
    }
  }

  /** Returns an empty set for all namespaces, and nothing if none can be watched. */
  Optional<Set<String>> allowed() {
    return allowed.isEmpty() && !skipped.isEmpty() ? Optional.empty() : Optional.of(allowed);
  }

  /** Whether a skipped namespace could be watched now, which takes a restart. */
  boolean isOutdated() {
    try {
      Optional<String> regained = skipped.stream().filter(this::mayList).findFirst();
      regained.ifPresent(one -> log.info("Got rights in namespace {}; exiting to watch it", one));
      return regained.isPresent();
    } catch (KubernetesClientException e) {
      log.warn("Cannot check the rights in the namespaces {}: {}", skipped, e.getMessage());
      return false;
    }
  }

  private boolean mayList(String namespace) {
    return ApiRefusals.unlessForbidden(
            () ->
                client
                    .resources(RaftGroup.class)
                    .inNamespace(namespace)
                    .list(new ListOptionsBuilder().withLimit(1L).build()))
        .isPresent();
  }
}
