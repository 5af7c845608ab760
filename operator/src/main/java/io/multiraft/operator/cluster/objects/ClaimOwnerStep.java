package io.multiraft.operator.cluster.objects;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.kubernetes.Names;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the spec asks for it, makes the RaftCluster the owner of its volume claims, so that
 * Kubernetes deletes them with it, whether or not an operator runs. The StatefulSet never owns
 * them: it is made again when somebody deletes it.
 */
final class ClaimOwnerStep {
  private static final Logger log = LoggerFactory.getLogger(ClaimOwnerStep.class);
  static final String DELETE = "Delete";
  private static final String CLUSTER = "RaftCluster";

  private final KubernetesClient client;

  ClaimOwnerStep(KubernetesClient client) {
    this.client = client;
  }

  /** Which of these pods leave for good, and take their volumes with them. */
  static Set<String> leavingWithVolumes(ClusterSettings settings, Set<String> pods) {
    Pattern ofNodes = Pattern.compile(Pattern.quote(settings.name()) + "-\\d+");
    return pods.stream()
        .filter(pod -> settings.storage().whenScaled().equals(DELETE))
        .filter(pod -> ofNodes.matcher(pod).matches() && !settings.podNames().contains(pod))
        .collect(Collectors.toSet());
  }

  /**
   * Takes it, before the StatefulSet shrinks: a claim that goes with its pod must belong to nothing
   * else by then.
   *
   * @param claims all with the cluster's label, which copies have, too
   * @param leaving pods that take their volumes with them
   */
  void setOwners(
      ClusterSettings settings, Stream<PersistentVolumeClaim> claims, Set<String> leaving) {
    Pattern ofNodes = Pattern.compile(Pattern.quote(Names.claimName(settings.name())) + "-\\d+");
    claims
        .filter(claim -> ofNodes.matcher(claim.getMetadata().getName()).matches())
        .forEach(
            claim -> {
              Set<OwnerReference> owners = owners(claim, settings, leaving);
              if (!owners.equals(Set.copyOf(claim.getMetadata().getOwnerReferences()))) {
                write(claim, owners);
              }
            });
  }

  /** Who should own the claim of a node. */
  static Set<OwnerReference> owners(
      PersistentVolumeClaim claim, ClusterSettings settings, Set<String> leaving) {
    Set<OwnerReference> owners = new HashSet<>(claim.getMetadata().getOwnerReferences());
    if (owners.stream().anyMatch(owner -> isLeaving(owner, settings))) {
      return owners;
    }
    // A StatefulSet that an earlier release of the operator made may be one.
    owners.removeIf(owner -> Set.of(CLUSTER, "StatefulSet").contains(owner.getKind()));
    boolean leaves =
        leaving.stream().map(Names::claimName).anyMatch(claim.getMetadata().getName()::equals);
    if (settings.storage().whenDeleted().equals(DELETE) && !leaves) {
      owners.add(
          new OwnerReferenceBuilder(Names.owner(CLUSTER, settings.name(), settings.owner().uid()))
              .withController(null) // or the StatefulSet's controller would not touch the claim
              .build());
    }
    return owners;
  }

  /** A pod that was scaled away, or a former cluster of this name: the claim goes with it. */
  private static boolean isLeaving(OwnerReference owner, ClusterSettings settings) {
    return owner.getKind().equals("Pod")
        || (owner.getKind().equals(CLUSTER) && !owner.getUid().equals(settings.owner().uid()));
  }

  private void write(PersistentVolumeClaim claim, Set<OwnerReference> owners) {
    Map<String, Object> metadata =
        Map.of(
            "resourceVersion", claim.getMetadata().getResourceVersion(), "ownerReferences", owners);
    client
        .resource(claim)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            client.getKubernetesSerialization().asJson(Map.of("metadata", metadata)));
    log.info(
        "{}/{}: changed owners of the volume claim to {}",
        claim.getMetadata().getNamespace(),
        claim.getMetadata().getName(),
        owners.stream().map(owner -> owner.getKind() + " " + owner.getName()).toList());
  }
}
