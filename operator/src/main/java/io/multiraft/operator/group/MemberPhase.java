package io.multiraft.operator.group;

import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.group.calls.OwnerCalls;
import io.multiraft.operator.group.membership.DesiredMembership;
import io.multiraft.operator.group.membership.MembershipStep;
import io.multiraft.operator.group.model.GroupMembers;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.model.LostMembers;
import io.multiraft.operator.group.model.ObservedReplica;
import io.multiraft.operator.group.placement.Placement;
import io.multiraft.operator.group.placement.ReplicaCounts;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Makes a planned group's first members, and later brings its members to what the spec asks for.
 */
final class MemberPhase {
  private final Function<ClusterKey, List<NodeView>> views;
  private final AdoptStep adoptStep;
  private final FirstMembersStep memberStep;
  private final MembershipStep membershipStep;
  private final QuotaStep quotaStep;
  private final ReplicaCounts counts;

  MemberPhase(
      Function<ClusterKey, List<NodeView>> views,
      AdoptStep adoptStep,
      FirstMembersStep memberStep,
      MembershipStep membershipStep,
      QuotaStep quotaStep,
      ReplicaCounts counts) {
    this.views = views;
    this.adoptStep = adoptStep;
    this.memberStep = memberStep;
    this.membershipStep = membershipStep;
    this.quotaStep = quotaStep;
    this.counts = counts;
  }

  void observe(GroupContext context) {
    RaftGroup group = context.group;
    GroupPlan plan = context.plan;
    boolean isClaiming = adoptStep.claim(group, plan, context.cluster);
    boolean isBootstrapped = GroupPlan.isBootstrapped(group);
    // Read once: a node that answers in between would make the plan's members look current.
    List<ObservedReplica> replicas =
        ObservedReplica.of(views.apply(context.clusterKey()), plan.groupId());
    GroupMembers shown =
        GroupMembers.of(replicas, group.getMetadata().getUid(), LostMembers.of(group).own());
    List<Placement.Member> voters = plan.members();
    List<Placement.Member> learners = List.of();
    if (isBootstrapped && shown.newest().isPresent()) {
      voters = shown.voters(plan);
      learners = shown.learners();
    } else if (isBootstrapped) {
      List<Placement.Member> last = plan.lastKnownMembers(group, replicas);
      voters = last.subList(0, Math.min(last.size(), group.getSpec().voters()));
      learners = last.subList(voters.size(), last.size());
    }
    List<Placement.Member> everyone = Stream.concat(voters.stream(), learners.stream()).toList();
    counts.put(
        context.clusterKey(),
        group.getMetadata().getUid(),
        everyone.stream().map(Placement.Member::nodeId).toList());
    context.members =
        new GroupContext.Members(
            isBootstrapped,
            isClaiming,
            shown,
            everyone,
            memberStep.observe(group, plan, voters, replicas),
            memberStep.observe(group, plan, learners, replicas));
    if (isClaiming) {
      context.reconcileWithin(Optional.of(OwnerCalls.RETRY_INTERVAL)); // a failed call is repeated
    }
  }

  void bootstrap(GroupContext context) {
    memberStep.bootstrap(context.group, context.plan, context.members.voters());
  }

  void changeMembership(GroupContext context) {
    GroupContext.Members members = context.members;
    if (members.isBootstrapped() && !members.isClaiming() && !context.isPaused()) {
      context.membership =
          membershipStep.advance(
              DesiredMembership.of(context.group, context.plan), context.cluster, members.shown());
      context.reconcileWithin(context.membership.again());
    }
  }

  void setQuota(GroupContext context) {
    if (!context.isPaused()) {
      context.reconcileWithin(quotaStep.apply(context.group, context.plan));
    }
  }
}
