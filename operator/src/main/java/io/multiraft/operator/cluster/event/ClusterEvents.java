package io.multiraft.operator.cluster.event;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftClusterStatus;
import io.multiraft.operator.cluster.event.ClusterStatusDiff.News;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.observe.UnreachableTimes;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.tls.Authority;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Records Kubernetes events of a cluster: changes of its status ({@link ClusterStatusDiff}), lost
 * nodes and disks, and new certificates. Steps that replace pods, enlarge volumes and remove nodes
 * record their own. Thread-safe.
 */
public final class ClusterEvents {
  /** What was seen of the nodes of a cluster, by pod. */
  private static final class Seen {
    private final Map<String, String> incarnations = new ConcurrentHashMap<>();
    private final Map<String, Boolean> lost = new ConcurrentHashMap<>();
  }

  private final EventRecorder recorder;
  private final LongSupplier nanoClock;
  private final UnreachableTimes unreachableTimes = new UnreachableTimes();
  private final Map<ClusterKey, Seen> clusters = new ConcurrentHashMap<>();

  public ClusterEvents(EventRecorder recorder, LongSupplier nanoClock) {
    this.recorder = recorder;
    this.nanoClock = nanoClock;
  }

  /** A status was written. */
  public void statusWritten(
      RaftCluster cluster, RaftClusterStatus before, RaftClusterStatus after) {
    for (News one : ClusterStatusDiff.of(cluster.getMetadata().getName(), before, after)) {
      if (one.warning()) {
        recorder.warning(cluster, one.reason(), one.message());
      } else {
        recorder.normal(cluster, one.reason(), one.message());
      }
    }
  }

  /**
   * The nodes were looked at: tells of disks that were lost, and of nodes that are away for so long
   * that their members are replaced.
   *
   * @param pods that there should be
   */
  public void nodesObserved(
      ClusterKey key, RaftCluster cluster, List<String> pods, List<NodeView> views) {
    Seen seen = clusters.computeIfAbsent(key, first -> new Seen());
    for (NodeView view : views) {
      view.identity().ifPresent(now -> compare(cluster, seen, view.podName(), now.incarnation()));
    }
    Duration replaceAfter = Duration.ofSeconds(cluster.getSpec().replaceAfterSeconds());
    for (String pod : pods) {
      Duration away = unreachableTimes.unreachableFor(key, pod, views, nanoClock.getAsLong());
      if (away.isZero()) {
        seen.lost.remove(pod);
      } else if (away.compareTo(replaceAfter) >= 0 && seen.lost.putIfAbsent(pod, true) == null) {
        recorder.warning(
            cluster,
            "NodeLost",
            ("%s has been unreachable for %d s; replacing its members where other nodes can host"
                    + " them.")
                .formatted(pod, replaceAfter.toSeconds()));
      }
    }
    seen.incarnations.keySet().retainAll(pods);
    seen.lost.keySet().retainAll(pods);
  }

  private void compare(RaftCluster cluster, Seen seen, String pod, String incarnation) {
    String before = seen.incarnations.put(pod, incarnation);
    if (before != null && !before.equals(incarnation)) {
      recorder.warning(
          cluster,
          "VolumeLost",
          "%s returned with an empty disk; recreating its members from the others.".formatted(pod));
    }
  }

  /** These have new certificates in the place of old ones. */
  public void certificatesRenewed(ClusterSettings settings, List<String> whose) {
    recorder.normal(
        about(settings),
        "RenewedCertificates",
        "Renewed the certificates of %s.".formatted(String.join(", ", whose)));
  }

  /** Other certificate authorities are trusted than before. */
  public void authoritiesChanged(
      ClusterSettings settings, List<Authority> before, List<Authority> now) {
    String message;
    if (now.containsAll(before)) {
      message =
          "Added a certificate authority. It is trusted from now on and starts to sign in 150"
              + " days.";
    } else if (before.containsAll(now)) {
      message = "Removed an expired certificate authority; only its successor is trusted.";
    } else {
      message =
          "Replaced the certificate authority; certificates of the former one are no longer"
              + " trusted.";
    }
    recorder.normal(about(settings), "ChangedAuthorities", message);
  }

  private static RaftCluster about(ClusterSettings settings) {
    RaftCluster cluster = new RaftCluster();
    cluster.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(settings.namespace())
            .withName(settings.name())
            .withUid(settings.owner().uid())
            .build());
    return cluster;
  }

  /** Forgets a deleted cluster. */
  public void forget(ClusterKey key) {
    clusters.remove(key);
    unreachableTimes.forget(key);
  }
}
