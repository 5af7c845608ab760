package io.multiraft.operator;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import java.time.InstantSource;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leader election among operators that look after the same namespaces. A process that loses the
 * lease ends at once, so that two operators never work side by side.
 */
final class LeaderLease {
  private static final Logger log = LoggerFactory.getLogger(LeaderLease.class);
  private static final String NAME = "multiraft-operator";

  private final String namespace;
  private final String name;
  private final LeaseFence fence =
      new LeaseFence(
          LeaderElectionConfiguration.RENEW_DEADLINE_DEFAULT_VALUE, InstantSource.system());
  private volatile boolean isStopping;

  /**
   * @param namespace of the lease
   * @param watched the namespaces that the operator looks after; empty for all
   */
  LeaderLease(String namespace, Set<String> watched) {
    this.namespace = namespace;
    this.name = name(watched);
  }

  /** Operators that look after other namespaces do not wait for this one. */
  static String name(Set<String> watched) {
    if (watched.isEmpty()) {
      return NAME;
    }
    return NAME
        + "."
        + (watched.size() == 1
            ? watched.iterator().next()
            : Integer.toHexString(watched.hashCode())); // all of them may be too long
  }

  /** Lets changes out only while the lease is held. */
  LeaseFence fence() {
    return fence;
  }

  /** The process is stopping: losing the lease is no failure any more. */
  void stopping() {
    isStopping = true;
  }

  LeaderElectionConfiguration configuration(KubernetesClient client) {
    return LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(name)
        .withLeaseNamespace(namespace)
        .withIdentity(identity())
        // The framework would call System.exit, which never returns while a signal is handled.
        .withExitOnStopLeading(false)
        .withLeaderCallbacks(
            new LeaderCallbacks(
                this::acquired,
                () -> {
                  lost();
                  release(client);
                },
                holder ->
                    log.info("Lease {} is held by {}", name, holder == null ? "nobody" : holder)))
        .build();
  }

  /**
   * The pod's name, and something that only this process has. If it found its own name in the lease
   * of a killed one, the framework would call {@link #acquired} before it has renewed the lease.
   */
  private static String identity() {
    return System.getenv().getOrDefault("HOSTNAME", NAME) + "_" + UUID.randomUUID();
  }

  /** The framework begins to reconcile when this returns. */
  private void acquired() {
    try {
      if (fence.awaitOpen()) {
        log.info("Acquired lease {}; reconciling", name);
      } else {
        lost();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the operator is stopping
    }
  }

  /** Notices a lost lease while the framework still waits for an answer of the API server. */
  void watch() {
    Thread thread =
        new Thread(
            () -> {
              try {
                fence.awaitLoss();
                lost();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // nobody does
              }
            },
            "lease");
    thread.setDaemon(true);
    thread.start();
  }

  /**
   * Called when nothing is reconciled any more. The framework would let the lease expire, and the
   * next operator would wait for that.
   */
  private void release(KubernetesClient client) {
    var lease = client.leases().inNamespace(namespace).withName(name);
    try {
      Lease found = fence.isOpen() ? lease.get() : null;
      if (found != null) {
        lease.patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"resourceVersion\":\"%s\"},\"spec\":{\"holderIdentity\":null}}"
                .formatted(found.getMetadata().getResourceVersion()));
      }
    } catch (KubernetesClientException e) {
      log.warn("Failed to release lease {}, which expires by itself: {}", name, e.getMessage());
    }
  }

  private synchronized void lost() {
    if (!isStopping) {
      log.error("Lost the lease {}; exiting, another operator takes over", name);
      Runtime.getRuntime().halt(1);
    }
  }
}
