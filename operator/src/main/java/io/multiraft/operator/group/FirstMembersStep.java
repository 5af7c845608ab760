package io.multiraft.operator.group;

import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.group.calls.AddGroupRequests;
import io.multiraft.operator.group.calls.NodeCalls;
import io.multiraft.operator.group.calls.NodeQueue;
import io.multiraft.operator.group.calls.RestoreCalls;
import io.multiraft.operator.group.model.GroupAssessment;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.model.MemberState;
import io.multiraft.operator.group.model.ObservedReplica;
import io.multiraft.operator.group.model.Origin;
import io.multiraft.operator.group.placement.Placement;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeObserver;
import io.multiraft.operator.observe.NodeView;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the state of a planned group's members, and makes those that are missing at first. */
public final class FirstMembersStep {
  private final NodeObserver observer;
  private final NodeCalls calls;
  private final RestoreCalls restores;

  public FirstMembersStep(NodeObserver observer, NodeCalls calls, RestoreCalls restores) {
    this.observer = observer;
    this.calls = calls;
    this.restores = restores;
  }

  /**
   * Members as their nodes show them.
   *
   * @param current those of the plan until the status lists members, then those of the
   *     configuration
   */
  List<GroupAssessment.Member> observe(
      RaftGroup group,
      GroupPlan plan,
      List<Placement.Member> current,
      List<ObservedReplica> observedReplicas) {
    ClusterKey key = GroupPlan.cluster(group);
    List<GroupAssessment.Member> members = new ArrayList<>();
    for (Placement.Member planned : current) {
      String pod = Names.podName(key, planned.nodeId());
      Optional<ObservedReplica> seen =
          observedReplicas.stream().filter(one -> one.podName().equals(pod)).findFirst();
      Optional<String> refusal =
          calls
              .additionAnswer(key, pod, plan.groupId())
              .filter(NodeQueue.Answer.Refused.class::isInstance)
              .map(answer -> ((NodeQueue.Answer.Refused) answer).problem().sentence())
              .or(
                  () ->
                      plan.isFirst(planned)
                          ? restores.refusal(group.getMetadata().getUid(), boot(key, pod))
                          : Optional.empty());
      MemberState state = MemberState.of(seen, planned, group.getMetadata().getUid(), refusal);
      members.add(new GroupAssessment.Member(planned, pod, state));
    }
    return members;
  }

  private String boot(ClusterKey cluster, String pod) {
    return Optional.ofNullable(observer.view(cluster, pod)).map(NodeView::boot).orElse("");
  }

  /**
   * Bootstraps where a member is absent. Only until the status lists members: after that an absent
   * one was removed, and making it anew with an empty log could lose what it had promised. A group
   * that begins with a backup or an upload does so on its first member alone; then the others get
   * it there.
   */
  void bootstrap(RaftGroup group, GroupPlan plan, List<GroupAssessment.Member> members) {
    boolean isThere = GroupPlan.isBootstrapped(group) || group.getSpec().adopt() != null;
    if (isThere || group.getSpec().paused()) {
      return;
    }
    ClusterKey key = GroupPlan.cluster(group);
    Origin origin = Origin.of(group);
    boolean hasData = hasData(plan, members);
    for (GroupAssessment.Member member : members) {
      if (!(member.state() instanceof MemberState.Absent)) {
        continue;
      }
      if (origin == Origin.EMPTY) {
        calls.add(key, member.node(), AddGroupRequests.bootstrap(group, plan));
      } else if (hasData) {
        int serverId = member.planned().serverId();
        calls.add(key, member.node(), AddGroupRequests.join(group, plan, serverId));
      } else if (origin == Origin.BACKUP && plan.isFirst(member.planned())) {
        restores.restore(group, plan, () -> observer.view(key, member.node()));
      }
    }
  }

  /**
   * Lets the others join a first member that has its backup or upload. Alone it never has a leader.
   *
   * @return whether members may still be made
   */
  boolean completeRestore(RaftGroup group, GroupPlan plan) {
    if (GroupPlan.isBootstrapped(group)
        || Origin.of(group) == Origin.EMPTY
        || group.getSpec().paused()) {
      return false;
    }
    List<ObservedReplica> replicas =
        ObservedReplica.of(observer.views(GroupPlan.cluster(group)), plan.groupId());
    List<GroupAssessment.Member> members = observe(group, plan, plan.members(), replicas);
    if (hasData(plan, members)
        && members.stream().anyMatch(one -> one.state() instanceof MemberState.Absent)) {
      bootstrap(group, plan, members);
      return true;
    }
    return members.stream().anyMatch(one -> one.state() instanceof MemberState.Unknown);
  }

  private static boolean hasData(GroupPlan plan, List<GroupAssessment.Member> members) {
    return members.stream()
        .anyMatch(one -> plan.isFirst(one.planned()) && one.state() instanceof MemberState.Present);
  }

  /** Whether the group's backup is being sent to its first member, or waits for its turn. */
  boolean isRestoring(RaftGroup group) {
    return restores.isUnderWay(group.getMetadata().getUid());
  }

  /** What is said of a group with members on nodes that others refuse. */
  Optional<Finding> oldDiskFinding(ClusterKey cluster, List<Placement.Member> members) {
    Set<String> refused = NodeView.refused(observer.views(cluster));
    String pods =
        members.stream()
            .map(member -> Names.podName(cluster, member.nodeId()))
            .filter(refused::contains)
            .sorted()
            .collect(Collectors.joining(", "));
    return pods.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.no(
                ConditionType.HEALTHY,
                Reason.OLD_DISK,
                pods,
                "See the conditions of the RaftCluster"));
  }

  /** What is said of a group whose data is still on its way to the first member. */
  public List<Finding> originFindings(RaftGroup group, List<GroupAssessment.Member> members) {
    // Members are those of the plan until then, and the first of them takes the data.
    GroupAssessment.Member first = members.get(0);
    boolean isAbsent = first.state() instanceof MemberState.Absent;
    return switch (Origin.of(group)) {
      case EMPTY -> List.of();
      case UPLOAD -> isAbsent ? uploadFindings(group, first.node()) : List.of();
      case BACKUP -> {
        String name = group.getStatus().restoredFrom();
        Optional<String> failure =
            restores
                .failure(group.getMetadata().getUid())
                .filter(why -> isAbsent) // else it has come after all
                .map(why -> Reason.RESTORE_FAILED.sentence(name, first.node(), why));
        String words = failure.orElse(Reason.RESTORING.sentence(name, first.node()));
        Finding restoring = new Finding(ConditionType.UP_TO_DATE, false, Reason.RESTORING, words);
        yield failure.isEmpty()
            ? List.of(restoring)
            : List.of(
                restoring, new Finding(ConditionType.HEALTHY, false, Reason.RESTORE_FAILED, words));
      }
    };
  }

  /**
   * What is said of a group that waits until somebody sends its data.
   *
   * @param node that takes it
   */
  static List<Finding> uploadFindings(RaftGroup group, String node) {
    Reason reason = Reason.WAITING_FOR_UPLOAD;
    String message = reason.sentence(group.getMetadata().getName(), node);
    return List.of(
        new Finding(ConditionType.READY, false, reason, message),
        new Finding(ConditionType.UP_TO_DATE, false, reason, message),
        new Finding(ConditionType.RECONCILING, false, reason, message),
        new Finding(ConditionType.STALLED, true, reason, message));
  }

  /** Forgets a group that is deleted. */
  void forget(RaftGroup group) {
    restores.forget(group.getMetadata().getUid());
  }
}
