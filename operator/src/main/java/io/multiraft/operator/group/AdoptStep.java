package io.multiraft.operator.group;

import io.multiraft.crds.Adoption;
import io.multiraft.crds.ClusterTls;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.cluster.certificates.ClusterCertificates;
import io.multiraft.operator.group.calls.OwnerCalls;
import io.multiraft.operator.group.model.GroupMembers;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.group.model.GroupOwnership;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.model.ObservedReplica;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.status.Reason;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Attaches a RaftGroup to a group that already runs on the nodes: a new RaftGroup that adopts it,
 * or its own one that lost its status. The group's id and members become the plan, then each node
 * gets the new owner. No member is made.
 */
final class AdoptStep {
  private final NodeObserver observer;
  private final OwnerCalls owners;
  private final ClusterCertificates certificates;

  AdoptStep(NodeObserver observer, OwnerCalls owners, ClusterCertificates certificates) {
    this.observer = observer;
    this.owners = owners;
    this.certificates = certificates;
  }

  /** The plan of a RaftGroup that lost its status, as its nodes show it. */
  Optional<GroupPlan> findOnNodes(RaftGroup group) {
    GroupName name = GroupPlan.name(group);
    return newest(
            observer.views(GroupPlan.cluster(group)).stream()
                .flatMap(view -> view.groups(name.namespace(), name.name()).stream())
                .filter(found -> found.resourceUid().equals(group.getMetadata().getUid())))
        .map(AdoptStep::planOf);
  }

  /** The group as it is, once a node shows it. */
  PlanStep.Outcome plan(RaftGroup group, RaftCluster cluster) {
    ClusterKey key = GroupPlan.cluster(group);
    Adoption adopt = group.getSpec().adopt();
    if (!observer.follows(key)) {
      return new PlanStep.Outcome.TooEarly();
    }
    List<NodeView> views = observer.views(key);
    Optional<GroupDocument> newest =
        newest(
            views.stream()
                .filter(NodeView::isSynced)
                .flatMap(view -> view.group(adopt.groupId()).stream())
                .filter(found -> GroupOwnership.adopts(group, found)));
    if (newest.isEmpty()) {
      List<String> silent =
          IntStream.rangeClosed(1, cluster.getSpec().replicas())
              .mapToObj(nodeId -> Names.podName(key.name(), nodeId))
              .filter(pod -> views.stream().noneMatch(view -> shows(view, pod)))
              .toList();
      return silent.isEmpty()
          ? blocked(Reason.ADOPT_NOT_FOUND, true, adopt.groupId(), adopt.uid())
          : blocked(Reason.WAITING_FOR_NODES, false, String.join(", ", silent));
    }
    GroupDocument found = newest.get();
    GroupName name = nameOf(found);
    if (!name.equals(GroupPlan.name(group))) {
      return blocked(Reason.ADOPT_REFUSED, true, adopt.groupId(), name);
    }
    return new PlanStep.Outcome.Planned(planOf(found));
  }

  private static Optional<GroupDocument> newest(Stream<GroupDocument> shown) {
    return shown
        .filter(found -> !found.isFailed() && !found.members().isEmpty())
        .max(Comparator.comparingLong(GroupDocument::configurationIndex));
  }

  private static GroupPlan planOf(GroupDocument found) {
    return new GroupPlan(
        found.groupId(),
        found.members().stream()
            .filter(member -> !Boolean.TRUE.equals(member.learner()))
            .map(GroupMembers::seat)
            .toList());
  }

  private static GroupName nameOf(GroupDocument found) {
    return new GroupName(found.namespace(), found.name());
  }

  private static boolean shows(NodeView view, String pod) {
    return view.podName().equals(pod) && view.isSynced();
  }

  private static PlanStep.Outcome blocked(
      Reason reason, boolean needsSomebody, Object... arguments) {
    return new PlanStep.Outcome.Blocked(reason, reason.sentence(arguments), needsSomebody);
  }

  /** Makes the RaftGroup the owner of the group on each node; true while one has another owner. */
  boolean claim(RaftGroup group, GroupPlan plan, RaftCluster cluster) {
    ClusterKey key = GroupPlan.cluster(group);
    String uid = group.getMetadata().getUid();
    if (group.getSpec().paused()) {
      return false;
    }
    List<NodeView> views = observer.views(key);
    Map<NodeView, GroupDocument> unclaimed = new LinkedHashMap<>();
    for (NodeView view : views) {
      view.group(plan.groupId())
          .filter(one -> GroupOwnership.owns(group, one) && !one.uid().equals(uid))
          .filter(one -> view.isSynced() && !one.isFailed())
          // Asked for the plan, too; but whoever may write the status could make one up.
          .filter(one -> nameOf(one).equals(GroupPlan.name(group)))
          .ifPresent(one -> unclaimed.put(view, one));
    }
    if (unclaimed.isEmpty()) {
      return false;
    }
    if (cluster.getSpec().tls().mode() == ClusterTls.Mode.Operator) {
      Optional<String> former = formerUidLeftOpen(key, uid, unclaimed.values(), views);
      if (former.isPresent() && !withdraw(key, former.get())) {
        return true;
      }
    }
    unclaimed.forEach((view, found) -> owners.change(key, view, found, uid));
    return true;
  }

  /**
   * The uid under which a member may still serve clients, since its node was away when the group
   * was closed. That member gets the new owner's writes, so the certificates for this uid have to
   * go before the first node reopens the group.
   */
  private static Optional<String> formerUidLeftOpen(
      ClusterKey key, String uid, Collection<GroupDocument> unclaimed, List<NodeView> views) {
    for (GroupDocument found : unclaimed) {
      Set<String> closed = new HashSet<>();
      for (ObservedReplica seen : ObservedReplica.of(views, found.groupId())) {
        if (seen.group().filter(one -> one.uid().equals(uid)).isPresent()) {
          return Optional.empty(); // reopened already
        } else if (seen.group().filter(GroupDocument::isRetained).isPresent()) {
          closed.add(seen.podName());
        }
      }
      if (!found.resourceUid().equals(uid)
          && found.members().stream()
              .anyMatch(member -> !closed.contains(Names.podName(key, member.nodeId())))) {
        return Optional.of(found.resourceUid());
      }
    }
    return Optional.empty();
  }

  /** Whether the nodes' Secret says it, which a node reads before it serves. */
  private boolean withdraw(ClusterKey key, String uid) {
    return certificates.authorities(key).isPresent() && certificates.withdraw(key, uid);
  }
}
