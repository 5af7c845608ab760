package io.multiraft.operator.cluster.volume;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.multiraft.operator.cluster.model.Quorums;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A claim that somebody has deleted lasts as long as its pod, so no rollout may end that. */
public final class DeletedClaims {
  private DeletedClaims() {}

  /** Names the running pods with such a claim, except those whose old disk is being replaced. */
  public static Optional<Finding> inUse(
      List<Pod> pods, List<PersistentVolumeClaim> claims, Quorums quorums) {
    Set<String> deleted =
        claims.stream()
            .filter(PersistentVolumeClaim::isMarkedForDeletion)
            .map(claim -> claim.getMetadata().getName())
            .collect(Collectors.toSet());
    String names =
        pods.stream()
            .filter(pod -> !pod.isMarkedForDeletion())
            .filter(pod -> pod.getStatus() != null && "Running".equals(pod.getStatus().getPhase()))
            .map(pod -> pod.getMetadata().getName())
            .filter(pod -> deleted.contains(Names.claimName(pod)) && !quorums.hasOldDisk(pod))
            .sorted()
            .collect(Collectors.joining(", "));
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(Finding.no(ConditionType.HEALTHY, Reason.VOLUME_DELETED, names));
  }
}
