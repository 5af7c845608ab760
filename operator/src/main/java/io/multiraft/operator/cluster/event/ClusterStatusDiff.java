package io.multiraft.operator.cluster.event;

import static io.multiraft.operator.status.ConditionType.AVAILABLE;
import static io.multiraft.operator.status.ConditionType.HEALTHY;
import static io.multiraft.operator.status.ConditionType.READY;
import static io.multiraft.operator.status.ConditionType.STALLED;
import static io.multiraft.operator.status.ConditionType.UP_TO_DATE;

import io.multiraft.crds.Condition;
import io.multiraft.crds.RaftClusterStatus;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Conditions;
import io.multiraft.operator.status.Reason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The events that follow from a change of a RaftCluster's status. As the status is the memory, a
 * restarted operator repeats none. Pure.
 */
final class ClusterStatusDiff {
  /** Reasons of {@code UpToDate} with which the operator gets no further by itself. */
  private static final List<String> HELD_BACK =
      List.of(Reason.ROLLOUT_BLOCKED.text(), Reason.SCALE_DOWN_BLOCKED.text());

  /** One event. */
  record News(boolean warning, String reason, String message) {}

  private final String cluster;
  private final RaftClusterStatus before;
  private final RaftClusterStatus after;

  private ClusterStatusDiff(String cluster, RaftClusterStatus before, RaftClusterStatus after) {
    this.cluster = cluster;
    this.before = before;
    this.after = after;
  }

  static List<News> of(String cluster, RaftClusterStatus before, RaftClusterStatus after) {
    ClusterStatusDiff news = new ClusterStatusDiff(cluster, before, after);
    List<News> all = new ArrayList<>();
    news.nodes().ifPresent(all::add);
    news.staying().ifPresent(all::add);
    all.addAll(news.problems());
    all.addAll(news.goodEnds());
    return all;
  }

  private Optional<News> nodes() {
    int more = wanted(after);
    int less = wanted(before);
    if (more <= less) {
      return Optional
          .empty(); // that nodes go is called when it begins, and when nothing is on them
    }
    String pods =
        IntStream.rangeClosed(less + 1, more)
            .mapToObj(nodeId -> Names.podName(cluster, nodeId))
            .collect(Collectors.joining(", "));
    return Optional.of(new News(false, "AddingNodes", "Adding nodes: " + pods + "."));
  }

  /** Nodes that were to leave, and are to stay after all. */
  private Optional<News> staying() {
    List<String> pods = new ArrayList<>(before.leavingNodes());
    pods.removeAll(after.leavingNodes());
    pods.removeIf(pod -> Names.ordinal(cluster, pod) >= wanted(after));
    return pods.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new News(
                false,
                "KeepingNodes",
                "Keeping nodes that were being removed: " + String.join(", ", pods) + "."));
  }

  /** What somebody should look at, each reason once though several conditions may show it. */
  private List<News> problems() {
    Map<String, News> problems = new LinkedHashMap<>();
    List<Condition> now = new ArrayList<>();
    turned(STALLED, Condition.Status.True).ifPresent(now::add);
    changed(UP_TO_DATE).filter(one -> HELD_BACK.contains(one.reason())).ifPresent(now::add);
    changed(HEALTHY).filter(one -> one.status() == Condition.Status.False).ifPresent(now::add);
    // New nodes may outnumber those that run.
    if (Conditions.isTrue(before.conditions(), AVAILABLE) && wanted(after) <= wanted(before)) {
      turned(AVAILABLE, Condition.Status.False).ifPresent(now::add);
    }
    if (Conditions.isTrue(before.conditions(), READY) && !isOnPurpose()) {
      turned(READY, Condition.Status.False).ifPresent(now::add);
    }
    now.forEach(
        one -> problems.putIfAbsent(one.reason(), new News(true, one.reason(), one.message())));
    return List.copyOf(problems.values());
  }

  private List<News> goodEnds() {
    List<News> ends = new ArrayList<>();
    if (!isOnPurpose()) {
      turned(READY, Condition.Status.True).ifPresent(one -> ends.add(good("Ready", one)));
    }
    if (Conditions.find(before.conditions(), UP_TO_DATE)
        .filter(one -> !one.reason().equals(Reason.OBJECTS_PENDING.text()))
        .isPresent()) {
      turned(UP_TO_DATE, Condition.Status.True).ifPresent(one -> ends.add(good("UpToDate", one)));
    }
    if (Conditions.find(before.conditions(), HEALTHY).isPresent()) {
      turned(HEALTHY, Condition.Status.True).ifPresent(one -> ends.add(good("Healthy", one)));
    }
    return ends;
  }

  private static News good(String reason, Condition condition) {
    return new News(false, reason, condition.message());
  }

  /** Nodes come and go because the operator replaces a pod or the spec asks for more. */
  private boolean isOnPurpose() {
    return before.disruption() != null
        || after.disruption() != null
        || wanted(after) > wanted(before);
  }

  /** The condition, if it has this status now and had another one, or was not there. */
  private Optional<Condition> turned(ConditionType type, Condition.Status to) {
    return Conditions.find(after.conditions(), type)
        .filter(now -> now.status() == to)
        .filter(
            now ->
                Conditions.find(before.conditions(), type)
                    .filter(old -> old.status() == to)
                    .isEmpty());
  }

  /** The condition, if it has another reason than before. */
  private Optional<Condition> changed(ConditionType type) {
    return Conditions.find(after.conditions(), type)
        .filter(
            now ->
                Conditions.find(before.conditions(), type)
                    .filter(old -> old.reason().equals(now.reason()))
                    .isEmpty());
  }

  /** How many nodes there should be: the second number of 2/3. */
  private static int wanted(RaftClusterStatus status) {
    String ready = status.ready();
    return ready == null ? 0 : Integer.parseInt(ready.substring(ready.indexOf('/') + 1));
  }
}
