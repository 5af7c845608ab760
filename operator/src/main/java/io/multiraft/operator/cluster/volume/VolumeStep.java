package io.multiraft.operator.cluster.volume;

import static io.multiraft.operator.status.ConditionType.UP_TO_DATE;
import static java.util.stream.Collectors.toSet;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.cluster.volume.VolumePlanner.Claim;
import io.multiraft.operator.cluster.volume.VolumePlanner.Plan;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the claims of a cluster's nodes as the spec says, also those that an earlier cluster of the
 * name left behind. The API server is asked only when a cached claim is too small.
 */
public final class VolumeStep {
  private static final Logger log = LoggerFactory.getLogger(VolumeStep.class);
  private static final Duration REFUSED_AGAIN = Duration.ofSeconds(30);
  private static final int HTTP_FORBIDDEN = 403;
  private static final int HTTP_UNPROCESSABLE = 422;

  private record Refusal(String why, Quantity wanted, long atNanos) {}

  private final KubernetesClient client;
  private final EventRecorder events;
  private final UnboundClaims unbound;
  private final Duration restartAfter;

  /** By the claim's uid. */
  private final Map<String, Refusal> refusals = new ConcurrentHashMap<>();

  /**
   * The outcome of the step.
   *
   * @param upToDate absent when all volumes are as large as they should be
   * @param restart pods that have to start again for it
   */
  public record Outcome(Optional<Finding> upToDate, List<String> restart) {
    public static final Outcome NOTHING = new Outcome(Optional.empty(), List.of());
  }

  /**
   * @param restartAfter how long a file system may wait for its pod to start again
   */
  public VolumeStep(KubernetesClient client, EventRecorder events, Duration restartAfter) {
    this.client = client;
    this.events = events;
    this.unbound = new UnboundClaims(client, events);
    this.restartAfter = restartAfter;
  }

  /**
   * Lets the claims grow to the size in the spec.
   *
   * @param cached the cluster's claims as they were a moment ago
   */
  public Outcome grow(
      RaftCluster cluster,
      ClusterSettings settings,
      List<Pod> pods,
      List<PersistentVolumeClaim> cached) {
    if (cluster.getSpec().paused()) {
      return Outcome.NOTHING;
    }
    Quantity asked = cluster.getSpec().storage().size();
    Quantity wanted = asked == null ? new Quantity("0") : asked; // volumes stay as they are
    Set<String> names = settings.podNames().stream().map(Names::claimName).collect(toSet());
    List<PersistentVolumeClaim> own =
        cached.stream().filter(claim -> names.contains(claim.getMetadata().getName())).toList();
    unbound.replace(cluster, pods, own);
    if (own.stream().noneMatch(claim -> isTooSmall(claim, wanted))) {
      return Outcome.NOTHING;
    }
    List<PersistentVolumeClaim> found =
        client
            .persistentVolumeClaims()
            .inNamespace(settings.namespace())
            .withLabels(Names.selector(settings.name()))
            .list()
            .getItems();
    List<String> enlarge = plan(settings, pods, found, wanted).enlarge();
    found.stream()
        .filter(one -> enlarge.contains(one.getMetadata().getName()))
        .forEach(one -> enlarge(one, wanted));
    Plan plan = plan(settings, pods, found, wanted); // without those that were refused just now
    if (!plan.enlarge().isEmpty()) {
      events.normal(
          cluster,
          "GrowingVolumes",
          "Expanding %s to %s.".formatted(String.join(", ", plan.enlarge()), wanted));
    }
    return new Outcome(finding(plan, wanted), plan.restart());
  }

  private Plan plan(
      ClusterSettings settings,
      List<Pod> pods,
      List<PersistentVolumeClaim> found,
      Quantity wanted) {
    return VolumePlanner.plan(
        wanted,
        settings.podNames().stream()
            .flatMap(
                pod ->
                    found.stream()
                        .filter(one -> one.getMetadata().getName().equals(Names.claimName(pod)))
                        .map(one -> claim(pod, one, wanted, pods)))
            .toList());
  }

  private static boolean isTooSmall(PersistentVolumeClaim claim, Quantity wanted) {
    return VolumePlanner.isLess(requested(claim), wanted)
        || capacity(claim).filter(has -> VolumePlanner.isLess(has, wanted)).isPresent();
  }

  private static Quantity requested(PersistentVolumeClaim claim) {
    return claim.getSpec().getResources().getRequests().get("storage");
  }

  private static Optional<Quantity> capacity(PersistentVolumeClaim claim) {
    return Optional.ofNullable(claim.getStatus())
        .map(status -> status.getCapacity())
        .map(amounts -> amounts.get("storage"));
  }

  private Claim claim(String pod, PersistentVolumeClaim claim, Quantity wanted, List<Pod> pods) {
    boolean pending =
        claim.getStatus() != null
            && claim.getStatus().getConditions().stream()
                .anyMatch(one -> waitsForStart(one, pod, pods));
    Optional<String> refused =
        Optional.ofNullable(refusals.get(claim.getMetadata().getUid()))
            .filter(one -> one.wanted().equals(wanted))
            .filter(one -> System.nanoTime() - one.atNanos() < REFUSED_AGAIN.toNanos())
            .map(Refusal::why);
    return new Claim(
        claim.getMetadata().getName(), pod, requested(claim), capacity(claim), pending, refused);
  }

  /** A pod that was made after the condition is the start that it waits for. */
  private boolean waitsForStart(
      PersistentVolumeClaimCondition condition, String pod, List<Pod> pods) {
    if (!"FileSystemResizePending".equals(condition.getType())
        || !"True".equals(condition.getStatus())
        || condition.getLastTransitionTime() == null) {
      return false;
    }
    Instant since = Instant.parse(condition.getLastTransitionTime());
    return since.plus(restartAfter).isBefore(Instant.now())
        && pods.stream()
            .filter(one -> one.getMetadata().getName().equals(pod))
            .anyMatch(
                one -> Instant.parse(one.getMetadata().getCreationTimestamp()).isBefore(since));
  }

  private void enlarge(PersistentVolumeClaim claim, Quantity wanted) {
    String name = claim.getMetadata().getName();
    try {
      client
          .persistentVolumeClaims()
          .inNamespace(claim.getMetadata().getNamespace())
          .withName(name)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"%s\"}}}}".formatted(wanted));
      refusals.remove(claim.getMetadata().getUid());
      log.info("Enlarged volume claim {} to {}", name, wanted);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HTTP_FORBIDDEN && e.getCode() != HTTP_UNPROCESSABLE) {
        throw e; // passing: the same is tried again after a back-off
      }
      String why = e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage();
      log.warn("Cannot enlarge volume claim {} to {}: {}", name, wanted, why);
      refusals.put(claim.getMetadata().getUid(), new Refusal(why, wanted, System.nanoTime()));
    }
  }

  private static Optional<Finding> finding(Plan plan, Quantity wanted) {
    if (!plan.refused().isEmpty()) {
      return Optional.of(
          Finding.no(
              UP_TO_DATE, Reason.STORAGE_SIZE_DIFFERS, wanted, String.join("; ", plan.refused())));
    }
    return plan.growing().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.no(
                UP_TO_DATE, Reason.GROWING_VOLUMES, wanted, String.join(", ", plan.growing())));
  }
}
