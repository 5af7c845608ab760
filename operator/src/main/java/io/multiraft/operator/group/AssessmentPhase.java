package io.multiraft.operator.group;

import io.multiraft.operator.group.calls.RestoreCalls;
import io.multiraft.operator.group.membership.BootstrapCompletion;
import io.multiraft.operator.group.membership.MembershipStep;
import io.multiraft.operator.group.model.GroupAssessment;
import io.multiraft.operator.group.model.MemberState;
import io.multiraft.operator.group.model.Origin;
import io.multiraft.operator.group.orphan.FormerGroups;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Turns what the other steps found into the conditions and the rest of a group's status. */
final class AssessmentPhase {
  private static final Duration AFTER_FIRST_LIST = Duration.ofSeconds(1);

  private final FirstMembersStep memberStep;
  private final MembershipStep membershipStep;
  private final FormerGroups formerGroups;
  private final GroupStatusStep status;
  private final GroupEvents events;
  private final Consumer<ClusterKey> onMisplacedLeader;

  /**
   * @param onMisplacedLeader called when a group of the cluster is not led by its preferred node
   */
  AssessmentPhase(
      FirstMembersStep memberStep,
      MembershipStep membershipStep,
      FormerGroups formerGroups,
      GroupStatusStep status,
      GroupEvents events,
      Consumer<ClusterKey> onMisplacedLeader) {
    this.memberStep = memberStep;
    this.membershipStep = membershipStep;
    this.formerGroups = formerGroups;
    this.status = status;
    this.events = events;
    this.onMisplacedLeader = onMisplacedLeader;
  }

  /** Judges the members as nodes show them. */
  void assessMembers(GroupContext context) {
    GroupContext.Members members = context.members;
    GroupAssessment.Wanted wanted =
        new GroupAssessment.Wanted(
            context.group.getSpec().voters(), context.group.getSpec().learners());
    GroupAssessment assessment =
        GroupAssessment.of(members.voters(), members.learners(), members.isBootstrapped(), wanted);
    if (!members.isBootstrapped()) {
      // No event tells that a node has been away for too long. Scheduled before the check below,
      // so that a deadline that passes in between is not missed.
      context.reconcileWithin(
          Optional.of(
              membershipStep.untilReplacement(context.group, context.plan, context.cluster)));
    }
    if (!members.isBootstrapped()
        && !members.isClaiming()
        && mayCompleteBootstrap(context, assessment)) {
      assessment = GroupAssessment.of(members.voters(), members.learners(), true, wanted);
    }
    for (Finding finding : context.membership.findings()) {
      assessment = assessment.with(finding);
    }
    context.assessment = assessment;
  }

  /** Whether a group that was never ready stops waiting for the members that are missing. */
  private boolean mayCompleteBootstrap(GroupContext context, GroupAssessment assessment) {
    return context.group.getSpec().adopt() == null
        ? BootstrapCompletion.mayComplete(
            context.members.voters(),
            assessment.isAvailable(),
            membershipStep.podsToReplace(context.group, context.plan, context.cluster))
        : BootstrapCompletion.mayCompleteAdopted(context.members.voters());
  }

  /** Adds problems that the members do not show. Of several about one condition the last counts. */
  void addOtherFindings(GroupContext context) {
    if (context.assessment.isHealthy()) {
      add(context, memberStep.oldDiskFinding(context.clusterKey(), context.members.everyone()));
    }
    // Restored with its status and another uid, it has nothing on the nodes, and its data is there.
    boolean isHealthy = context.assessment.isHealthy();
    if (isHealthy || context.members.shown().newest().isEmpty()) {
      add(context, formerGroups.finding(context.group, isHealthy));
    }
    add(context, context.clientSecret.problem());
    if (context.issuesCertificates() && context.assessment.isReady()) {
      ClientSecretStep.awaited(context.group, context.clientSecret)
          .forEach(finding -> add(context, Optional.of(finding)));
    }
    if (context.assessment.isUpToDate()) {
      add(context, QuotaStep.finding(context.group, context.members.shown()));
      context.namedClients.findings().forEach(finding -> add(context, Optional.of(finding)));
    }
    if (!context.assessment.bootstrapped()) {
      memberStep
          .originFindings(context.group, context.members.voters())
          .forEach(finding -> add(context, Optional.of(finding)));
      for (GroupAssessment.Member member : context.members.voters()) {
        if (member.state() instanceof MemberState.Absent) {
          add(
              context,
              membershipStep.drainedFinding(context.clusterKey(), context.cluster, member.node()));
        }
      }
      if (Origin.of(context.group) == Origin.BACKUP && !memberStep.isRestoring(context.group)) {
        context.reconcileWithin(
            Optional.of(RestoreCalls.RETRY_INTERVAL)); // a failed call is repeated
      }
    }
    add(
        context,
        context.isPaused()
            ? Optional.of(Finding.no(ConditionType.UP_TO_DATE, Reason.PAUSED))
            : context.service.problem());
  }

  private static void add(GroupContext context, Optional<Finding> finding) {
    context.assessment = finding.map(context.assessment::with).orElse(context.assessment);
  }

  /** Has the leader moved to the node that the spec prefers. */
  void requestPreferredLeader(GroupContext context) {
    List<String> preferred = context.group.getSpec().placement().leaders();
    boolean isMisplaced =
        !preferred.isEmpty()
            && context
                .assessment
                .leader()
                .map(GroupAssessment.Leader::nodeId)
                .map(nodeId -> Names.podName(context.clusterKey(), nodeId))
                .filter(leader -> !leader.equals(preferred.get(0)))
                .isPresent();
    if (isMisplaced && !context.isPaused()) {
      onMisplacedLeader.accept(context.clusterKey());
    }
  }

  void writeStatus(GroupContext context) {
    GroupStatusStep.Outcome outcome =
        status.writeAssessment(
            context.group,
            context.plan,
            context.assessment,
            context.endpoint(),
            context.clientSecret.secret(),
            context.namedClients.ready());
    outcome.written().ifPresent(written -> events.written(context.group, written));
    context.reconcileWithin(outcome.again());
    if (!context.members.isBootstrapped() && context.assessment.listsMembers()) {
      context.reconcileWithin(Optional.of(AFTER_FIRST_LIST)); // no event follows our own write
    }
  }
}
