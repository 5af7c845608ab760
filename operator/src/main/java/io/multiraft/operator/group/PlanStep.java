package io.multiraft.operator.group;

import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.cluster.model.LeavingNodes;
import io.multiraft.operator.cluster.model.Topology;
import io.multiraft.operator.group.id.GroupIdCheck;
import io.multiraft.operator.group.id.GroupIds;
import io.multiraft.operator.group.model.GroupIndex;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.placement.Placement;
import io.multiraft.operator.group.placement.ReplicaCounts;
import io.multiraft.operator.group.placement.StartingNodes;
import io.multiraft.operator.group.placement.TopologyKeys;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Decides a new group's id and members from what the nodes show. Writes nothing but the id mark.
 */
final class PlanStep {
  /** The outcome of the step. */
  sealed interface Outcome {
    record Planned(GroupPlan plan) implements Outcome {}

    /**
     * Not now.
     *
     * @param needsSomebody a person has to act before the operator can continue
     */
    record Blocked(Reason reason, String message, boolean needsSomebody) implements Outcome {}

    /** Too early to say anything: a change of the nodes brings the group back. */
    record TooEarly() implements Outcome {}
  }

  private final GroupIds ids;
  private final GroupIdCheck idCheck;
  private final NodeObserver observer;
  private final ReplicaCounts counts;
  private final GroupIndex index;
  private final Topology topology;
  private final StartingNodes newcomers;

  PlanStep(
      GroupIds ids,
      GroupIdCheck idCheck,
      NodeObserver observer,
      ReplicaCounts counts,
      GroupIndex index,
      Topology topology,
      StartingNodes newcomers) {
    this.ids = ids;
    this.idCheck = idCheck;
    this.observer = observer;
    this.counts = counts;
    this.index = index;
    this.topology = topology;
    this.newcomers = newcomers;
  }

  Outcome plan(RaftGroup group, RaftCluster cluster) {
    ClusterKey key = GroupPlan.cluster(group);
    int voters = group.getSpec().voters();
    int replicas = cluster.getSpec().replicas();
    if (replicas < voters) {
      return blocked(Reason.INSUFFICIENT_NODES, true, voters, replicas);
    }
    if (!observer.follows(key)) {
      return new Outcome.TooEarly();
    }
    List<NodeView> views = observer.views(key);
    if (!ids.hasBegun(key)
        && views.stream().anyMatch(view -> view.contact() == NodeView.Contact.CONNECTING)) {
      return new Outcome.TooEarly(); // all groups would go to the nodes that answer first
    }
    if (newcomers.areExpected(key, cluster, views)) {
      return new Outcome.TooEarly();
    }
    List<String> silent =
        IntStream.rangeClosed(1, replicas)
            .mapToObj(nodeId -> Names.podName(key.name(), nodeId))
            .filter(pod -> views.stream().noneMatch(view -> hasAnswered(view, pod)))
            .toList();
    String uid = group.getMetadata().getUid();
    Placement.Plan placement =
        counts.place(
            key,
            uid,
            counted -> Placement.plan(voters, uid, candidates(group, cluster, views, counted)));
    if (placement instanceof Placement.Plan.InsufficientNodes insufficient) {
      return silent.isEmpty()
          ? blocked(Reason.INSUFFICIENT_NODES, true, voters, insufficient.candidates())
          : blocked(Reason.WAITING_FOR_NODES, false, String.join(", ", silent));
    }
    return withId(key, cluster, views, silent, ((Placement.Plan.Placed) placement).members());
  }

  /** Why a plan that the status has is not followed; empty when it is, or was once. */
  Optional<String> objection(RaftGroup group, GroupPlan plan) {
    return GroupPlan.isBootstrapped(group) ? Optional.empty() : idCheck.objection(group, plan);
  }

  private static boolean hasAnswered(NodeView view, String pod) {
    return view.podName().equals(pod) && view.identity().isPresent();
  }

  private List<Placement.Candidate> candidates(
      RaftGroup group, RaftCluster cluster, List<NodeView> views, IntUnaryOperator replicas) {
    Set<String> refused = NodeView.refused(views);
    TopologyKeys keys = TopologyKeys.of(group);
    return views.stream()
        .filter(view -> !refused.contains(view.podName()))
        .filter(view -> view.isSynced() && LeavingNodes.mayTake(cluster, view.podName()))
        .map(
            view -> {
              NodeView.Identity identity = view.identity().orElseThrow();
              return new Placement.Candidate(
                  identity.nodeId(),
                  identity.incarnation(),
                  identity.address(),
                  replicas.applyAsInt(identity.nodeId()),
                  // a rolling change drains the node for a moment only
                  (view.isDrained() && !LeavingNodes.isDisrupted(cluster, view.podName()))
                      || view.isLowOnSpace(),
                  keys.locationOf(topology, GroupPlan.cluster(group), view.podName()));
            })
        .toList();
  }

  private Outcome withId(
      ClusterKey key,
      RaftCluster cluster,
      List<NodeView> views,
      List<String> silent,
      List<Placement.Member> members) {
    boolean isMarked =
        cluster.getStatus() != null && cluster.getStatus().groupIdHighWater() != null;
    long highestOnNodes = views.stream().mapToLong(NodeView::highestGroupIdSeen).max().orElse(0);
    GroupIds.Answer answer =
        ids.next(
            key,
            cluster.getMetadata().getUid(),
            new GroupIds.Knowledge(
                silent, isMarked, highestOnNodes, () -> index.highestGroupId(key)));
    if (answer instanceof GroupIds.Answer.Given given) {
      return new Outcome.Planned(new GroupPlan(given.groupId(), members));
    }
    if (answer instanceof GroupIds.Answer.SilentNodes) {
      return blocked(Reason.WAITING_FOR_NODES, false, String.join(", ", silent));
    }
    return answer instanceof GroupIds.Answer.Exhausted
        ? blocked(Reason.GROUP_IDS_EXHAUSTED, true)
        : new Outcome.TooEarly();
  }

  private static Outcome blocked(Reason reason, boolean needsSomebody, Object... arguments) {
    return new Outcome.Blocked(reason, reason.sentence(arguments), needsSomebody);
  }
}
