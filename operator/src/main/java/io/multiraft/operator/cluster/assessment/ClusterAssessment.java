package io.multiraft.operator.cluster.assessment;

import static io.multiraft.operator.status.ConditionType.AVAILABLE;
import static io.multiraft.operator.status.ConditionType.HEALTHY;
import static io.multiraft.operator.status.ConditionType.READY;
import static io.multiraft.operator.status.ConditionType.RECONCILING;
import static io.multiraft.operator.status.ConditionType.STALLED;
import static io.multiraft.operator.status.ConditionType.UP_TO_DATE;

import io.multiraft.operator.cluster.node.PodTrouble;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The conditions that follow from what was observed of a cluster. Pure. */
public final class ClusterAssessment {
  private ClusterAssessment() {}

  /** A pod is ready moments before the operator calls its node again. */
  private static final Duration TIME_TO_REACH = Duration.ofSeconds(10);

  /** Each has a sentence of its own. */
  private static final int MOST_TROUBLES = 3;

  /**
   * The conditions.
   *
   * @param rollout what a rolling change under way says of {@code UpToDate}
   * @param refused pods that Kubernetes does not make
   */
  public static List<Finding> of(
      ObservedCluster observed, Optional<Finding> rollout, List<String> refused) {
    int wanted = observed.settings().replicas();
    List<String> waiting = new ArrayList<>(observed.expectedPodNames());
    waiting.removeAll(observed.readyPodNames());
    int ready = wanted - waiting.size();
    List<Finding> findings = new ArrayList<>();
    findings.add(
        waiting.isEmpty()
            ? Finding.yes(READY, Reason.ALL_NODES_READY, wanted)
            : Finding.no(READY, Reason.NODES_NOT_READY, ready, wanted, String.join(", ", waiting)));
    findings.add(
        ready > wanted / 2
            ? Finding.yes(AVAILABLE, Reason.MAJORITY_READY)
            : Finding.no(AVAILABLE, Reason.MAJORITY_NOT_READY, ready, wanted));
    findings.add(upToDate(observed, rollout));
    findings.add(healthy(observed, refused));
    if (observed.progress().obstacle().isPresent()) {
      findings.add(as(STALLED, true, observed.progress().obstacle().get().finding()));
    } else if (observed.progress().lostVolumes().needsSomebody()) {
      findings.add(as(STALLED, true, observed.progress().lostVolumes().healthy().orElseThrow()));
    } else if (observed.podTroubles().stream().anyMatch(PodTrouble::needsSomebody)) {
      findings.add(as(STALLED, true, podsFailing(observed.podTroubles())));
    } else if (!waiting.isEmpty() && rollout.isEmpty() && !observed.paused()) {
      findings.add(Finding.yes(RECONCILING, Reason.SCALING, wanted));
    } else if (observed.progress().scaleDown().upToDate().isPresent()) {
      Finding scaleDown = observed.progress().scaleDown().upToDate().get();
      boolean needsSomebody = scaleDown.reason() == Reason.SCALE_DOWN_BLOCKED;
      findings.add(as(needsSomebody ? STALLED : RECONCILING, true, scaleDown));
    } else if (rollout.isEmpty() && observed.progress().volumes().upToDate().isPresent()) {
      Finding volumes = observed.progress().volumes().upToDate().get();
      boolean needsSomebody = volumes.reason() == Reason.STORAGE_SIZE_DIFFERS;
      findings.add(as(needsSomebody ? STALLED : RECONCILING, true, volumes));
    } else if (rollout.isPresent() && !observed.paused()) {
      findings.add(as(RECONCILING, true, rollout.get()));
    }
    return findings;
  }

  private static Finding as(
      io.multiraft.operator.status.ConditionType type, boolean holds, Finding like) {
    return new Finding(type, holds, like.reason(), like.message());
  }

  private static Finding upToDate(ObservedCluster observed, Optional<Finding> rollout) {
    if (observed.paused()) {
      return Finding.no(UP_TO_DATE, Reason.PAUSED);
    }
    if (observed.progress().obstacle().isPresent()) {
      return as(UP_TO_DATE, false, observed.progress().obstacle().get().finding());
    }
    if (observed.statefulSet() == null) {
      return Finding.no(UP_TO_DATE, Reason.OBJECTS_PENDING);
    }
    Optional<Finding> scaleDown = observed.progress().scaleDown().upToDate();
    if (scaleDown.isPresent()) {
      return scaleDown.get();
    }
    if (observed.progress().volumes().upToDate().isPresent() && rollout.isEmpty()) {
      return observed.progress().volumes().upToDate().get();
    }
    if (rollout.isEmpty() && !observed.knowsTemplateOfPods()) {
      return Finding.no(UP_TO_DATE, Reason.OBJECTS_PENDING); // which pods are old is not known yet
    }
    return rollout.orElseGet(() -> Finding.yes(UP_TO_DATE, Reason.CURRENT));
  }

  private static Finding podsFailing(List<PodTrouble> troubles) {
    Map<String, List<String>> podsByWords =
        troubles.stream()
            .collect(
                Collectors.groupingBy(
                    PodTrouble::description,
                    LinkedHashMap::new,
                    Collectors.mapping(PodTrouble::pod, Collectors.toList())));
    String words =
        podsByWords.entrySet().stream()
            .limit(MOST_TROUBLES)
            .map(one -> String.join(", ", one.getValue()) + ": " + one.getKey())
            .collect(Collectors.joining("; "));
    return Finding.no(HEALTHY, Reason.PODS_FAILING, words);
  }

  private static Finding healthy(ObservedCluster observed, List<String> refused) {
    if (observed.progress().obstacle().isPresent()) {
      return as(HEALTHY, false, observed.progress().obstacle().get().finding());
    }
    if (observed.progress().lostVolumes().healthy().isPresent()) {
      return observed.progress().lostVolumes().healthy().get();
    }
    if (!refused.isEmpty()) {
      String set = observed.settings().name();
      return Finding.no(HEALTHY, Reason.PODS_REFUSED, String.join(", ", refused), set);
    }
    if (!observed.podTroubles().isEmpty()) {
      return podsFailing(observed.podTroubles());
    }
    List<String> unreachable =
        observed.views().stream()
            .filter(view -> view.contact() == NodeView.Contact.LOST)
            .map(NodeView::podName)
            .filter(observed.readyPodNames(TIME_TO_REACH)::contains)
            .toList();
    if (!unreachable.isEmpty()) {
      return Finding.no(HEALTHY, Reason.NODES_UNREACHABLE, String.join(", ", unreachable));
    }
    if (!observed.progress().orphans().isEmpty()) {
      return Finding.no(
          HEALTHY, Reason.ORPHANED_GROUPS, String.join(", ", observed.progress().orphans()));
    }
    List<String> full =
        observed.views().stream()
            .filter(view -> view.contact() != NodeView.Contact.LOST && view.isLowOnSpace())
            .map(NodeView::podName)
            .toList();
    return full.isEmpty()
        ? Finding.yes(HEALTHY, Reason.NO_PROBLEMS)
        : Finding.no(HEALTHY, Reason.DISK_NEARLY_FULL, String.join(", ", full));
  }
}
