package io.multiraft.operator.cluster.scale;

import static io.multiraft.operator.status.ConditionType.UP_TO_DATE;

import io.fabric8.kubernetes.api.model.Pod;
import io.multiraft.crds.RaftCluster;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.cluster.model.GroupLists;
import io.multiraft.operator.cluster.model.GroupsOnNodes;
import io.multiraft.operator.cluster.model.LeavingNodes;
import io.multiraft.operator.cluster.model.RetainedGroups;
import io.multiraft.operator.cluster.node.Drains;
import io.multiraft.operator.cluster.node.PodReadiness;
import io.multiraft.operator.cluster.objects.TemplateHash;
import io.multiraft.operator.cluster.scale.ScaleDownPlanner.Confirmed;
import io.multiraft.operator.cluster.scale.ScaleDownPlanner.Node;
import io.multiraft.operator.cluster.scale.ScaleDownPlanner.Plan;
import io.multiraft.operator.cluster.scale.ScaleDownPlanner.Situation;
import io.multiraft.operator.cluster.scale.ScaleDownPlanner.State;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.status.EventRecorder;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Takes the next step towards fewer nodes. Nothing else shrinks the StatefulSet. Leaving nodes are
 * first written to the status, and acted on by the next reconcile.
 */
public final class ScaleDownStep {
  private static final String RETAIN = "Retain";

  private final Drains drains;
  private final GroupsOnNodes tenants;
  private final EventRecorder events;

  /**
   * The outcome of the step.
   *
   * @param replicas of the StatefulSet
   * @param leaving pods to name in the status
   * @param upToDate absent while the cluster does not get smaller
   */
  public record Outcome(int replicas, List<String> leaving, Optional<Finding> upToDate) {
    public boolean isUnderWay() {
      return upToDate.isPresent() || !leaving.isEmpty();
    }
  }

  public ScaleDownStep(Drains drains, GroupsOnNodes tenants, EventRecorder events) {
    this.drains = drains;
    this.tenants = tenants;
    this.events = events;
  }

  /**
   * Takes the next step towards fewer nodes, if there is one.
   *
   * @param settings with as many replicas as run or are wanted, whichever is more
   * @param running replicas of the StatefulSet; 0 while there is none
   */
  public Outcome advance(
      ClusterKey key,
      RaftCluster cluster,
      ClusterSettings settings,
      int running,
      List<Pod> pods,
      List<NodeView> views) {
    List<String> named = LeavingNodes.named(cluster);
    int wanted = cluster.getSpec().replicas();
    boolean nothingToDo = named.isEmpty() && running <= wanted;
    if (cluster.getSpec().paused() || nothingToDo) {
      return new Outcome(settings.replicas(), named, Optional.empty());
    }
    Plan plan =
        ScaleDownPlanner.plan(situation(key, cluster, settings, wanted, running, pods, views));
    plan.drain().forEach(pod -> order(key, pods, pod, true));
    plan.release().forEach(pod -> order(key, pods, pod, false));
    recordEvents(cluster, named, running, plan);
    return new Outcome(plan.replicas(), plan.leaving(), finding(plan.state(), wanted, running));
  }

  private Situation situation(
      ClusterKey key,
      RaftCluster cluster,
      ClusterSettings settings,
      int wanted,
      int running,
      List<Pod> pods,
      List<NodeView> views) {
    Function<Integer, Node> node = nodeId -> node(key, cluster, nodeId, pods, views);
    List<String> named = LeavingNodes.named(cluster);
    List<Node> surplus = IntStream.rangeClosed(wanted + 1, running).boxed().map(node).toList();
    List<Node> returning =
        IntStream.rangeClosed(1, Math.min(wanted, running))
            .filter(nodeId -> named.contains(Names.podName(key.name(), nodeId)))
            .boxed()
            .map(node)
            .toList();
    boolean othersInSight =
        IntStream.rangeClosed(1, wanted)
            .allMatch(nodeId -> view(key, nodeId, views).filter(NodeView::isSynced).isPresent());
    return new Situation(
        wanted,
        running,
        named,
        surplus,
        returning,
        surplus.isEmpty() ? List.of() : tooLarge(key, cluster, wanted, views),
        othersInSight && RETAIN.equals(settings.storage().whenScaled()),
        surplus.isEmpty() ? List.of() : failingTemplate(cluster, settings, wanted, pods));
  }

  /** Not pods that find no Kubernetes node: fewer of them may be the cure. */
  private static List<String> failingTemplate(
      RaftCluster cluster, ClusterSettings settings, int wanted, List<Pod> pods) {
    List<Pod> current =
        pods.stream()
            .filter(pod -> TemplateHash.isMadeWith(pod, settings, cluster.getSpec().podTemplate()))
            .toList();
    if (current.stream()
        .anyMatch(pod -> Names.ordinal(settings.name(), pod.getMetadata().getName()) < wanted)) {
      return List.of();
    }
    return current.stream()
        .filter(pod -> !PodReadiness.isReady(pod) && pod.getSpec().getNodeName() != null)
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  private List<String> tooLarge(
      ClusterKey key, RaftCluster cluster, int wanted, List<NodeView> views) {
    Set<String> names = new TreeSet<>(tenants.needingMoreThan(key, wanted));
    for (NodeView view : views) {
      view.groups().stream()
          .filter(group -> group.isRetained() && group.isLeader())
          .filter(group -> isCurrent(cluster, view, group, views))
          .filter(group -> odd(group.members().size()) > wanted)
          .forEach(group -> names.add(name(group)));
    }
    return List.copyOf(names);
  }

  /** One member more is there while a group moves. */
  private static int odd(int members) {
    return members % 2 == 0 ? members - 1 : members;
  }

  private static Optional<NodeView> view(ClusterKey key, int nodeId, List<NodeView> views) {
    String pod = Names.podName(key.name(), nodeId);
    return views.stream().filter(one -> one.podName().equals(pod)).findFirst();
  }

  private Node node(
      ClusterKey key, RaftCluster cluster, int nodeId, List<Pod> pods, List<NodeView> views) {
    String pod = Names.podName(key.name(), nodeId);
    Optional<NodeView> view = view(key, nodeId, views);
    boolean reached = view.filter(NodeView::isSynced).isPresent();
    Confirmed confirmed =
        uid(pods, pod)
            .flatMap(uid -> drains.confirmed(key, uid))
            .filter(
                one ->
                    view.flatMap(NodeView::identity)
                        .filter(identity -> identity.bootNumber() == one.bootNumber())
                        .isPresent())
            .map(ScaleDownStep::confirmed)
            .orElse(Confirmed.NOTHING);
    Collection<GroupDocument> groups = reached ? view.get().groups() : List.of();
    boolean leads =
        groups.stream().anyMatch(group -> group.isLeader() && group.members().size() > 1);
    boolean disrupted = LeavingNodes.disrupted(cluster).filter(pod::equals).isPresent();
    return new Node(
        pod,
        view.map(NodeView::contact).orElse(NodeView.Contact.LOST),
        confirmed,
        groups.stream().map(ScaleDownStep::name).sorted().toList(),
        leads,
        tenants.bootstrappingOn(key, nodeId),
        reached ? List.of() : named(key, cluster, nodeId, views),
        disrupted);
  }

  private static Confirmed confirmed(Drains.Confirmed answer) {
    if (!answer.drained()) {
      return Confirmed.RELEASED;
    }
    return answer.groups() == 0 ? Confirmed.EMPTY : Confirmed.DRAINED;
  }

  /**
   * Who would have a member on a node that is not reached, as resources and other nodes show it.
   */
  private List<String> named(
      ClusterKey key, RaftCluster cluster, int nodeId, List<NodeView> views) {
    Stream<String> shown =
        views.stream()
            .flatMap(
                view ->
                    view.groups().stream().filter(group -> isCurrent(cluster, view, group, views)))
            .filter(group -> group.members().stream().anyMatch(one -> one.nodeId() == nodeId))
            .map(group -> GroupLists.withId(name(group), group.groupId()));
    return new ArrayList<>(
        Stream.concat(shown, tenants.withMemberOn(key, nodeId).stream())
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  /** What an unreachable node showed last counts until something newer is known. */
  private boolean isCurrent(
      RaftCluster cluster, NodeView view, GroupDocument group, List<NodeView> views) {
    return view.isPresent() || !(isGone(cluster, group) || isSuperseded(group, views));
  }

  private boolean isGone(RaftCluster cluster, GroupDocument group) {
    return tenants.isDeleted(group.groupId(), group.resourceUid())
        || RetainedGroups.isDiscarded(cluster, group.groupId(), group.resourceUid());
  }

  /**
   * Whether the group's leader shows newer members than this last document of an unreachable node.
   * Any replica is not enough: it may be one that the group left behind.
   */
  private static boolean isSuperseded(GroupDocument last, List<NodeView> views) {
    return views.stream()
        .filter(NodeView::isSynced)
        .flatMap(view -> view.group(last.groupId()).stream())
        .filter(shown -> shown.isLeader() && isSameGroup(shown, last))
        .anyMatch(leader -> leader.configurationIndex() > last.configurationIndex());
  }

  /** An adoption changes the uid. A node's disk never has two groups with one id. */
  private static boolean isSameGroup(GroupDocument one, GroupDocument other) {
    return one.resourceUid().equals(other.resourceUid())
        || !Collections.disjoint(one.members(), other.members());
  }

  private static String name(GroupDocument group) {
    return group.namespace() + "/" + group.name();
  }

  private static Optional<String> uid(List<Pod> pods, String name) {
    return pods.stream()
        .filter(pod -> pod.getMetadata().getName().equals(name))
        .map(pod -> pod.getMetadata().getUid())
        .findFirst();
  }

  private void order(ClusterKey key, List<Pod> pods, String pod, boolean on) {
    uid(pods, pod).ifPresent(uid -> drains.setDrained(key, pod, uid, on));
  }

  private void recordEvents(RaftCluster cluster, List<String> before, int running, Plan plan) {
    List<String> begun = new ArrayList<>(plan.leaving());
    begun.removeAll(before);
    if (!begun.isEmpty()) {
      events.normal(
          cluster, "ScalingDown", "Moving members away from " + String.join(", ", begun) + ".");
    }
    if (plan.replicas() < running) {
      String last = Names.podName(cluster.getMetadata().getName(), plan.replicas() + 1);
      events.normal(
          cluster,
          "RemovingNodes",
          "Scaling down to %d nodes: %s and later ones are empty."
              .formatted(plan.replicas(), last));
    }
  }

  private static Optional<Finding> finding(State state, int wanted, int running) {
    if (state instanceof State.Blocked blocked) {
      return Optional.of(
          Finding.no(
              UP_TO_DATE,
              Reason.SCALE_DOWN_BLOCKED,
              wanted,
              running,
              GroupLists.abbreviate(blocked.groups())));
    }
    if (state instanceof State.Leaving leaving) {
      return Optional.of(
          leaving.tooLarge().isEmpty()
              ? Finding.no(
                  UP_TO_DATE,
                  Reason.SCALING_DOWN,
                  String.join(", ", leaving.pods()),
                  leaving.waitingFor())
              : Finding.no(
                  UP_TO_DATE,
                  Reason.SCALE_DOWN_BLOCKED,
                  wanted,
                  running,
                  GroupLists.abbreviate(leaving.tooLarge())));
    }
    return Optional.empty();
  }
}
