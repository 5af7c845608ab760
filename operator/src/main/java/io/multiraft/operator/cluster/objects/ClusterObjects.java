package io.multiraft.operator.cluster.objects;

import static io.multiraft.operator.status.ConditionType.HEALTHY;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftClusterSpec;
import io.multiraft.operator.cluster.certificates.ClusterCertificates;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.cluster.model.Obstacle;
import io.multiraft.operator.cluster.model.Quorums;
import io.multiraft.operator.kubernetes.ApiRefusals;
import io.multiraft.operator.kubernetes.ObjectApplier;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the objects of a cluster: certificates and token, everything that pods need, then the
 * pods. A refusal by the API server becomes a condition.
 */
public final class ClusterObjects {
  private static final Logger log = LoggerFactory.getLogger(ClusterObjects.class);

  private final ObjectApplier applier;
  private final AdminTokens tokens;
  private final ClusterCertificates certificates;
  private final NetworkPolicies networkPolicies;
  private final ClaimOwnerStep claimOwners;

  /**
   * The outcome of the step.
   *
   * @param obstacle what kept the objects from being written; empty when nothing did
   * @param statefulSet as it is now, and with it all that pods need; null when it was not written
   */
  public record Made(Optional<Obstacle> obstacle, StatefulSet statefulSet) {}

  public ClusterObjects(
      KubernetesClient client,
      ObjectApplier applier,
      AdminTokens tokens,
      ClusterCertificates certificates,
      NetworkPolicies networkPolicies) {
    this.applier = applier;
    this.tokens = tokens;
    this.certificates = certificates;
    this.networkPolicies = networkPolicies;
    this.claimOwners = new ClaimOwnerStep(client);
  }

  /** Also while the cluster is paused: its nodes would stop to trust each other one day. */
  public Optional<Obstacle> issueCertificates(ClusterSettings settings) {
    try {
      return certificates.ensure(settings).map(Obstacle::new);
    } catch (ObjectApplier.NameTakenException e) {
      return obstacle(Reason.NAME_TAKEN, e.getMessage());
    } catch (KubernetesClientException e) {
      return refused(settings, "a Secret with certificates", e);
    }
  }

  /** Reads the admin token, and makes its Secret if that is missing. */
  public Optional<Obstacle> ensureToken(ClusterSettings settings) {
    try {
      return tokens.ensure(settings)
          ? Optional.empty()
          : obstacle(Reason.TOKEN_MISSING, settings.tokenSecretName());
    } catch (KubernetesClientException e) {
      return refused(settings, "Secret " + settings.tokenSecretName(), e);
    }
  }

  /**
   * Lets volumes go with the cluster or not, as the spec says; also while the cluster is paused or
   * something else is in its way. Just then somebody chooses to keep them and to begin anew.
   *
   * @param paused nothing is changed then by which more would be deleted
   */
  public Optional<Obstacle> setClaimOwners(
      ClusterSettings settings, boolean paused, Context<RaftCluster> context) {
    if (paused && settings.storage().whenDeleted().equals(ClaimOwnerStep.DELETE)) {
      return Optional.empty();
    }
    try {
      claimOwners.setOwners(
          settings,
          context.getSecondaryResourcesAsStream(PersistentVolumeClaim.class),
          leavingWithVolumes(settings, context));
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return refused(settings, "the owner of a PersistentVolumeClaim", e);
    }
  }

  private static Set<String> leavingWithVolumes(
      ClusterSettings settings, Context<RaftCluster> context) {
    return ClaimOwnerStep.leavingWithVolumes(
        settings,
        context
            .getSecondaryResourcesAsStream(Pod.class)
            .map(pod -> pod.getMetadata().getName())
            .collect(Collectors.toSet()));
  }

  /** Everything that pods need, then the pods. */
  public Made applyAll(
      ClusterSettings settings,
      RaftClusterSpec spec,
      Quorums quorums,
      Context<RaftCluster> context) {
    String step = "ServiceAccount " + settings.name();
    StatefulSet statefulSet = null;
    try {
      apply(Services.serviceAccount(settings), ServiceAccount.class, context);
      step = "Service " + settings.nodesServiceName();
      apply(Services.nodesService(settings), Service.class, context);
      step = "Service " + settings.name();
      apply(Services.clientService(settings), Service.class, context);
      step = "NetworkPolicy " + settings.name();
      applyNetworkPolicy(settings, spec, context);
      step = "StatefulSet " + settings.name();
      boolean volumesLeave = !leavingWithVolumes(settings, context).isEmpty();
      statefulSet = apply(statefulSet(settings, spec, volumesLeave), StatefulSet.class, context);
      step = "PodDisruptionBudget " + settings.name();
      PodDisruptionBudget budget =
          cached(PodDisruptionBudget.class, settings.name(), context).orElse(null);
      int maxUnavailable =
          EvictionBudget.maxUnavailable(quorums, settings.podNames(), EvictionBudget.read(budget));
      apply(
          Services.disruptionBudget(settings, maxUnavailable), PodDisruptionBudget.class, context);
      return new Made(Optional.empty(), statefulSet);
    } catch (ObjectApplier.NameTakenException e) {
      return new Made(obstacle(Reason.NAME_TAKEN, e.getMessage()), statefulSet);
    } catch (KubernetesClientException e) {
      return new Made(refused(settings, step, e), statefulSet);
    }
  }

  private static StatefulSet statefulSet(
      ClusterSettings settings, RaftClusterSpec spec, boolean volumesLeave) {
    StatefulSet nodes = NodeStatefulSet.build(settings);
    NodeStatefulSet.noteReplicas(nodes);
    if (volumesLeave) {
      nodes.getSpec().getPersistentVolumeClaimRetentionPolicy().setWhenScaled("Delete");
    }
    return TemplateHash.annotate(
        PodAdditions.to(nodes, spec.podTemplate()), settings, spec.podTemplate());
  }

  /** Forgets a deleted cluster. */
  public void forget(ClusterKey cluster) {
    applier.forget(cluster.namespace(), cluster.name());
    applier.forget(cluster.namespace(), ClusterSettings.nodesServiceName(cluster.name()));
    tokens.forget(cluster);
    certificates.forget(cluster);
  }

  private void applyNetworkPolicy(
      ClusterSettings settings, RaftClusterSpec spec, Context<RaftCluster> context) {
    if (spec.networkPolicy().enabled()) {
      apply(networkPolicies.of(settings, spec.networkPolicy()), NetworkPolicy.class, context);
    } else {
      cached(NetworkPolicy.class, settings.name(), context).ifPresent(applier::delete);
    }
  }

  private static Optional<Obstacle> refused(
      ClusterSettings settings, String what, KubernetesClientException e) {
    String why = ApiRefusals.reason(e);
    log.warn("{}/{}: {} was refused: {}", settings.namespace(), settings.name(), what, why);
    return obstacle(Reason.OBJECT_REFUSED, what, why);
  }

  private static Optional<Obstacle> obstacle(Reason reason, Object... arguments) {
    return Optional.of(new Obstacle(Finding.no(HEALTHY, reason, arguments)));
  }

  private <T extends HasMetadata> T apply(T desired, Class<T> type, Context<RaftCluster> context) {
    return applier.apply(
        desired, cached(type, desired.getMetadata().getName(), context).orElse(null));
  }

  /** By its name: who copies one of the operator's objects copies its labels, too. */
  public static <T extends HasMetadata> Optional<T> cached(
      Class<T> type, String name, Context<RaftCluster> context) {
    return context
        .getSecondaryResourcesAsStream(type)
        .filter(one -> one.getMetadata().getName().equals(name))
        .findFirst();
  }
}
