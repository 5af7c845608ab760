package io.multiraft.operator.cluster.volume;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.kubernetes.ApiRefusals;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.kubernetes.ObjectDeleter;
import io.multiraft.operator.status.EventRecorder;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces claims that an earlier cluster of the name left behind, whose storage class was misspelt
 * and is none. Kubernetes would wait for it for ever, and there is nothing on them. Any other claim
 * without a volume may be about to get one with data, and not every tool that restores volumes
 * leaves a sign on the claim.
 */
final class UnboundClaims {
  private static final Logger log = LoggerFactory.getLogger(UnboundClaims.class);

  private final KubernetesClient client;
  private final ObjectDeleter deleter;
  private final EventRecorder events;

  UnboundClaims(KubernetesClient client, EventRecorder events) {
    this.client = client;
    this.deleter = new ObjectDeleter(client);
    this.events = events;
  }

  /** Deletes them, and the pods that wait for them: the StatefulSet makes both again. */
  void replace(RaftCluster cluster, List<Pod> pods, List<PersistentVolumeClaim> claims) {
    for (PersistentVolumeClaim claim : claims) {
      if (!isObsolete(cluster, claim) || mayExist(claim.getSpec().getStorageClassName())) {
        continue;
      }
      String namespace = claim.getMetadata().getNamespace();
      String name = claim.getMetadata().getName();
      log.info(
          "{}/{}: replacing claim that never got a volume of storage class {}",
          namespace,
          name,
          claim.getSpec().getStorageClassName());
      events.normal(
          cluster,
          "ReplacingClaim",
          "Recreating %s with the storage class in the spec; it never got a volume of class %s."
              .formatted(name, claim.getSpec().getStorageClassName()));
      deleter.unchangedClaim(claim);
      pods.stream()
          .filter(pod -> name.equals(Names.claimName(pod.getMetadata().getName())))
          .filter(pod -> pod.getSpec().getNodeName() == null)
          .forEach(
              pod ->
                  deleter.pod(namespace, pod.getMetadata().getName(), pod.getMetadata().getUid()));
    }
  }

  /** Whether the claim has no volume, and asks for one of a class that the spec does not name. */
  static boolean isObsolete(RaftCluster cluster, PersistentVolumeClaim claim) {
    String volume = claim.getSpec().getVolumeName();
    boolean isPending = claim.getStatus() != null && "Pending".equals(claim.getStatus().getPhase());
    if (!isPending
        || (volume != null && !volume.isEmpty())
        || claim.getMetadata().getDeletionTimestamp() != null
        || comesWithData(claim)) {
      return false;
    }
    String wanted = cluster.getSpec().storage().storageClassName();
    String asked = claim.getSpec().getStorageClassName();
    // Without a class in the spec, somebody may have prepared the claim for a volume to restore.
    return wanted != null
        && asked != null
        && !asked.isEmpty()
        && !asked.equals(wanted)
        && !created(claim).isAfter(created(cluster));
  }

  private static Instant created(HasMetadata resource) {
    return Instant.parse(resource.getMetadata().getCreationTimestamp());
  }

  /** True, too, where the operator may not see it: classes belong to no namespace. */
  private boolean mayExist(String storageClass) {
    return ApiRefusals.unlessForbidden(
            () -> client.storage().v1().storageClasses().withName(storageClass).get() != null)
        .orElse(true);
  }

  /** Its volume is being made from a snapshot or another volume, or is chosen by labels. */
  private static boolean comesWithData(PersistentVolumeClaim claim) {
    return claim.getSpec().getDataSource() != null
        || claim.getSpec().getDataSourceRef() != null
        || claim.getSpec().getSelector() != null;
  }
}
