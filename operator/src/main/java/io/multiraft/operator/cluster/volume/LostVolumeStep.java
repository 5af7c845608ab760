package io.multiraft.operator.cluster.volume;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.cluster.model.GroupLists;
import io.multiraft.operator.cluster.model.GroupsOnNodes;
import io.multiraft.operator.cluster.model.Quorums;
import io.multiraft.operator.cluster.model.RetainedGroups;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.kubernetes.ObjectDeleter;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.UnreachableTimes;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Nodes that cannot run where their volume is, since their Kubernetes node or the volume is gone,
 * and those that others refuse, since their volume is an old copy. The status says so, for neither
 * ends by itself. Where the spec allows it, such a node begins again with an empty volume, one at a
 * time, and only when every group on it has a majority elsewhere; its members are then made again
 * as for any disk that was lost.
 */
public final class LostVolumeStep {
  private static final Logger log = LoggerFactory.getLogger(LostVolumeStep.class);

  /** Each has sentences of its own. */
  private static final int MOST_SHOWN = 3;

  private final KubernetesClient client;
  private final ObjectDeleter deleter;
  private final VolumeAvailability reach;
  private final GroupsOnNodes tenants;
  private final EventRecorder events;
  private final LongSupplier nanoClock;
  private final UnreachableTimes unreachableTimes = new UnreachableTimes();

  /** A pod that has been unable to run for long. */
  private record Stuck(Pod pod, Reason reason, String why, boolean isLongEnough) {
    /**
     * @param whatNow a sentence without its full stop
     */
    Finding finding(String whatNow) {
      return isOldDisk()
          ? Finding.no(ConditionType.HEALTHY, reason, name(), whatNow)
          : Finding.no(ConditionType.HEALTHY, reason, name(), why, whatNow);
    }

    boolean isOldDisk() {
      return reason == Reason.OLD_DISK;
    }

    String name() {
      return pod.getMetadata().getName();
    }
  }

  /**
   * The outcome of the step.
   *
   * @param healthy absent while every node can run where its volume is
   * @param needsSomebody a person has to act before the operator can continue
   */
  public record Outcome(Optional<Finding> healthy, boolean needsSomebody) {
    public static final Outcome NOTHING = new Outcome(Optional.empty(), false);

    private static Outcome of(Stuck stuck, boolean needsSomebody, String whatNow) {
      return new Outcome(Optional.of(stuck.finding(whatNow)), needsSomebody);
    }

    /** Of several in one: first those that need somebody. */
    private static Outcome of(List<Outcome> all) {
      List<Finding> findings =
          all.stream()
              .sorted(Comparator.comparing(one -> !one.needsSomebody()))
              .flatMap(one -> one.healthy().stream())
              .limit(MOST_SHOWN)
              .toList();
      return findings.isEmpty()
          ? NOTHING
          : new Outcome(
              Optional.of(
                  new Finding(
                      ConditionType.HEALTHY,
                      false,
                      findings.get(0).reason(),
                      findings.stream().map(Finding::message).collect(Collectors.joining(" ")))),
              all.stream().anyMatch(Outcome::needsSomebody));
    }
  }

  /**
   * @param nanoClock time that passes
   */
  public LostVolumeStep(
      KubernetesClient client,
      GroupsOnNodes tenants,
      EventRecorder events,
      LongSupplier nanoClock) {
    this.client = client;
    this.deleter = new ObjectDeleter(client);
    this.reach = new VolumeAvailability(client, nanoClock);
    this.tenants = tenants;
    this.events = events;
    this.nanoClock = nanoClock;
  }

  /**
   * Replaces volumes that are lost for good, where that is allowed.
   *
   * @param claims the cluster's, as they were a moment ago
   */
  public Outcome replaceLost(
      ClusterKey key,
      RaftCluster cluster,
      List<String> expected,
      List<Pod> pods,
      List<PersistentVolumeClaim> claims,
      Quorums quorums) {
    List<Stuck> found =
        pods.stream()
            .filter(pod -> expected.contains(pod.getMetadata().getName()))
            .flatMap(pod -> stuck(key, cluster, pod, claims, quorums).stream())
            .toList();
    List<Outcome> outcomes = new ArrayList<>();
    boolean isOneReplaced = false;
    for (Stuck stuck : found) {
      Optional<Outcome> obstacle = obstacle(key, cluster, stuck, quorums);
      if (obstacle.isEmpty() && !isOneReplaced) {
        replace(key, cluster, stuck);
        isOneReplaced = true;
      }
      outcomes.add(
          obstacle.orElseGet(() -> Outcome.of(stuck, false, "It restarts with an empty volume")));
    }
    return Outcome.of(outcomes);
  }

  /** What keeps the node from beginning again with an empty volume now. */
  private Optional<Outcome> obstacle(
      ClusterKey key, RaftCluster cluster, Stuck stuck, Quorums quorums) {
    if (!cluster.getSpec().storage().replacesLostVolumes() || cluster.getSpec().paused()) {
      return Optional.of(
          Outcome.of(
              stuck,
              true,
              (stuck.isOldDisk()
                      ? "Bring back its newest volume"
                      : "Bring back the machine or volume")
                  + "; if it is permanently lost, set spec.storage.lostVolumePolicy to Replace to"
                  + " restart the node with an empty volume"));
    }
    Set<String> onlyThere = onlyThere(key, cluster, stuck.name(), quorums);
    if (!onlyThere.isEmpty()) {
      return Optional.of(
          Outcome.of(
              stuck,
              true,
              "Its volume is not replaced, because other nodes do not have a majority of "
                  + GroupLists.abbreviate(List.copyOf(onlyThere))
                  + (stuck.isOldDisk()
                      ? "; to continue without this node, set spec.recovery of the RaftGroup"
                      : "")));
    }
    return stuck.isLongEnough()
        ? Optional.empty()
        : Optional.of(
            Outcome.of(
                stuck, false, "After spec.replaceAfterSeconds, it restarts with an empty volume"));
  }

  private Optional<Stuck> stuck(
      ClusterKey key,
      RaftCluster cluster,
      Pod pod,
      List<PersistentVolumeClaim> claims,
      Quorums quorums) {
    String name = pod.getMetadata().getName();
    boolean isRefused = quorums.hasOldDisk(name);
    Optional<String> why =
        isRefused
            ? Optional.of("other nodes refuse its disk, which is an old copy")
            : quorums.isAway(name)
                ? StuckPods.why(
                    pod,
                    () ->
                        claims.stream().filter(claim -> isOf(claim, name)).anyMatch(reach::isLost))
                : Optional.empty();
    Duration since =
        unreachableTimes.unreachableFor(key, name, why.isPresent(), nanoClock.getAsLong());
    Duration replaceAfter = Duration.ofSeconds(cluster.getSpec().replaceAfterSeconds());
    boolean isLongEnough = since.compareTo(replaceAfter) >= 0;
    Reason reason = isRefused ? Reason.OLD_DISK : Reason.VOLUME_OUT_OF_REACH;
    return why.filter(words -> isLongEnough || isRefused)
        .map(words -> new Stuck(pod, reason, words, isLongEnough));
  }

  private static boolean isOf(PersistentVolumeClaim claim, String pod) {
    return claim.getMetadata().getName().equals(Names.claimName(pod));
  }

  /** Groups that may have something on this node that no majority has elsewhere. */
  private Set<String> onlyThere(ClusterKey key, RaftCluster cluster, String pod, Quorums quorums) {
    int nodeId = Names.ordinal(key.name(), pod) + 1;
    Set<String> groups = new TreeSet<>(tenants.withMemberOn(key, nodeId));
    groups.addAll(quorums.namingMemberOn(nodeId));
    groups.addAll(RetainedGroups.names(cluster));
    groups.removeAll(quorums.servedWithout(nodeId));
    return groups;
  }

  private void replace(ClusterKey key, RaftCluster cluster, Stuck stuck) {
    String claimName = Names.claimName(stuck.name());
    Optional<PersistentVolumeClaim> claim =
        client
            .persistentVolumeClaims()
            .inNamespace(key.namespace())
            .withLabels(Names.selector(key.name()))
            .list()
            .getItems()
            .stream()
            .filter(one -> isOf(one, stuck.name()))
            .filter(one -> one.getMetadata().getDeletionTimestamp() == null)
            .findFirst();
    if (claim.isPresent()) {
      log.warn("{}: replacing the volume of {}: {}", key, stuck.name(), stuck.why());
      deleter.claim(key.namespace(), claimName, claim.get().getMetadata().getUid());
      events.warning(
          cluster, "ReplacingVolume", stuck.finding("It restarts with an empty volume").message());
    }
    String uid = stuck.pod().getMetadata().getUid();
    if (stuck.isOldDisk()) {
      deleter.pod(key.namespace(), stuck.name(), uid); // it runs, and ends in order
    } else {
      deleter.podByForce(key.namespace(), stuck.name(), uid);
    }
  }

  /** Forgets a deleted cluster. */
  public void forget(ClusterKey cluster) {
    unreachableTimes.forget(cluster);
  }
}
