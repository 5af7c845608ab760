package io.multiraft.operator.group;

import static io.multiraft.operator.status.ConditionType.AVAILABLE;
import static io.multiraft.operator.status.ConditionType.HEALTHY;
import static io.multiraft.operator.status.ConditionType.READY;
import static io.multiraft.operator.status.ConditionType.RECONCILING;
import static io.multiraft.operator.status.ConditionType.STALLED;
import static io.multiraft.operator.status.ConditionType.UP_TO_DATE;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.crds.Member;
import io.multiraft.crds.RaftGroup;
import io.multiraft.crds.RaftGroupStatus;
import io.multiraft.crds.ReadyClient;
import io.multiraft.operator.group.model.GroupAssessment;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.model.MemberState;
import io.multiraft.operator.group.model.Origin;
import io.multiraft.operator.group.model.WaitQueue;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.Conditions;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import io.multiraft.operator.status.StatusWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes a RaftGroup's status when its meaning changed.
 *
 * <p>Two waits keep writes few. While a group is being made, how far it is gets written only when
 * that takes long. When a running group gets worse, that is written after a moment, for most of the
 * time it only changes its leader. Writes are also limited for all groups together, for one node or
 * RaftCluster can change thousands of them. Only those that a new group waits for are exempt: its
 * plan and its first {@code Ready}.
 */
final class GroupStatusStep {
  private static final Duration AFTER_CONFLICT = Duration.ofMillis(200);
  private static final Duration WORSE_FOR = Duration.ofMillis(1_500);

  /**
   * The outcome of the step.
   *
   * @param written the resource after the write; empty when nothing was written
   * @param again when to reconcile again; empty if only a change calls for it
   */
  record Outcome(Optional<RaftGroup> written, Optional<Duration> again) {
    static Outcome unchanged() {
      return new Outcome(Optional.empty(), Optional.empty());
    }

    static Outcome later(Duration again) {
      return new Outcome(Optional.empty(), Optional.of(again));
    }
  }

  private final StatusWriter<RaftGroupStatus, RaftGroup> writer;
  private final Duration progressInterval;
  private final WriteLimiter limiter;

  /** Since when the status in the resource is not what it should be, by uid. */
  private final Map<String, Long> differsSinceNanos = new ConcurrentHashMap<>();

  GroupStatusStep(KubernetesClient client, Duration progressInterval, WriteLimiter limiter) {
    this.writer = new StatusWriter<>(client, RaftGroup::new);
    this.progressInterval = progressInterval;
    this.limiter = limiter;
  }

  RaftGroup freshest(RaftGroup cached) {
    return writer.freshest(cached);
  }

  void forget(RaftGroup group) {
    writer.forget(group);
    stopWaiting(group);
  }

  private void stopWaiting(RaftGroup group) {
    differsSinceNanos.remove(group.getMetadata().getUid());
    limiter.cancel(GroupPlan.name(group));
  }

  /** Writes why the group cannot be made or looked after now, and ends its reconcile. */
  void block(GroupContext context, Reason reason, boolean needsSomebody, Object... arguments) {
    context.end(
        writeBlocked(context.group, reason, reason.sentence(arguments), needsSomebody).again());
  }

  /** The group cannot be made or looked after now, and why. */
  Outcome writeBlocked(RaftGroup group, Reason reason, String message, boolean needsSomebody) {
    RaftGroupStatus before = GroupPlan.status(group);
    boolean hasPlan = before.groupId() != null;
    List<Finding> findings =
        List.of(
            new Finding(READY, false, reason, message),
            hasPlan
                ? new Finding(AVAILABLE, false, reason, message)
                : Finding.no(AVAILABLE, Reason.NOT_BOOTSTRAPPED),
            new Finding(UP_TO_DATE, false, reason, message),
            new Finding(
                HEALTHY,
                !needsSomebody,
                needsSomebody ? reason : Reason.NO_PROBLEMS,
                needsSomebody ? message : Reason.NO_PROBLEMS.sentence()),
            new Finding(RECONCILING, !needsSomebody, reason, message),
            new Finding(STALLED, needsSomebody, reason, message));
    RaftGroupStatus after =
        new RaftGroupStatus(
            group.getMetadata().getGeneration(),
            before.groupId(),
            before.bootstrapMembers(),
            before.restoredFrom(),
            null,
            null,
            before.members().stream().map(GroupStatusStep::unobserved).toList(),
            "0/" + group.getSpec().voters(),
            before.quotaUsedPercent(),
            before.endpoint(),
            before.clientSecret(),
            conditions(group, findings),
            ignoredLostMembers(group, before),
            before.clients(),
            before.restoredFromRaftBackup());
    return after.equals(before) ? Outcome.unchanged() : write(group, after);
  }

  /** The member stays listed, but nobody sees its role and state now. */
  private static Member unobserved(Member member) {
    return new Member(
        member.node(), member.serverId(), null, MemberState.Unknown.class.getSimpleName());
  }

  /**
   * Reports that the group is not reconciled, because these fields have values of a later version.
   */
  Outcome writeUnrecognized(RaftGroup group, List<String> fields) {
    RaftGroupStatus before = GroupPlan.status(group);
    long generation = group.getMetadata().getGeneration();
    RaftGroupStatus after =
        before.withConditions(
            generation,
            Conditions.unrecognized(before.conditions(), fields, generation, Instant.now()));
    return after.equals(before) ? Outcome.unchanged() : write(group, after);
  }

  /**
   * Writes the plan, before any node is told of it.
   *
   * @param restoredFrom what the group begins with; null if the spec does not ask for anything
   */
  Outcome writePlan(RaftGroup group, GroupPlan plan, String restoredFrom, String endpoint) {
    String nodes =
        String.join(
            ", ",
            plan.bootstrapMembers(GroupPlan.cluster(group)).stream()
                .map(member -> member.node())
                .sorted()
                .toList());
    List<Finding> findings =
        new ArrayList<>(
            List.of(
                Finding.no(AVAILABLE, Reason.NOT_BOOTSTRAPPED),
                Finding.yes(HEALTHY, Reason.NO_PROBLEMS)));
    if (Origin.UPLOADED.equals(restoredFrom)) {
      int first = plan.members().get(0).nodeId();
      findings.addAll(
          FirstMembersStep.uploadFindings(group, Names.podName(GroupPlan.cluster(group), first)));
    } else {
      findings.add(Finding.no(READY, Reason.BOOTSTRAPPING, nodes));
      findings.add(Finding.no(UP_TO_DATE, Reason.BOOTSTRAPPING, nodes));
      findings.add(Finding.yes(RECONCILING, Reason.BOOTSTRAPPING, nodes));
    }
    return writeAtOnce(
        group,
        new RaftGroupStatus(
            group.getMetadata().getGeneration(),
            plan.groupId(),
            plan.bootstrapMembers(GroupPlan.cluster(group)),
            restoredFrom,
            null,
            null,
            null,
            "0/" + plan.members().size(),
            null,
            endpoint,
            null,
            conditions(group, findings),
            lostBeforeThisStatus(group),
            null,
            restoredFrom == null ? null : group.getSpec().restoreFrom().raftBackup()));
  }

  /**
   * Members that spec.lostMembers names already while there is no status: it may be meant for an
   * earlier group of the same manifest. What is adopted goes on with its server ids, and the list
   * may be about them.
   */
  private static List<Integer> lostBeforeThisStatus(RaftGroup group) {
    return group.getSpec().adopt() == null ? group.getSpec().lostMembers() : null;
  }

  /** Writes the plan of a group that runs, and whose status was lost. Nothing of it is made. */
  Outcome writeFound(RaftGroup group, GroupPlan plan, String endpoint) {
    ClusterKey cluster = GroupPlan.cluster(group);
    RaftGroupStatus before = GroupPlan.status(group);
    return writeAtOnce(
        group,
        new RaftGroupStatus(
            group.getMetadata().getGeneration(),
            plan.groupId(),
            plan.bootstrapMembers(cluster),
            null,
            null,
            null,
            plan.members().stream()
                .map(
                    one ->
                        new Member(
                            Names.podName(cluster, one.nodeId()),
                            one.serverId(),
                            null,
                            MemberState.Unknown.class.getSimpleName()))
                .toList(),
            before.ready(),
            null,
            endpoint,
            before.clientSecret(),
            before.conditions(),
            lostBeforeThisStatus(group),
            before.clients(),
            null));
  }

  /** Writes how a planned group is. */
  Outcome writeAssessment(
      RaftGroup group,
      GroupPlan plan,
      GroupAssessment assessment,
      String endpoint,
      Optional<String> clientSecret,
      List<ReadyClient> clients) {
    RaftGroupStatus before = GroupPlan.status(group);
    RaftGroupStatus after = assessed(group, plan, assessment, endpoint, clientSecret, clients);
    String uid = group.getMetadata().getUid();
    if (after.equals(before) || assessment.undecided()) {
      stopWaiting(group);
      return Outcome.unchanged();
    }
    long now = System.nanoTime();
    long differedNanos = now - differsSinceNanos.computeIfAbsent(uid, first -> now);
    boolean bootstrapped = GroupPlan.isBootstrapped(group);
    boolean firstReady = !bootstrapped && assessment.isReady();
    Duration patience =
        !bootstrapped && !assessment.isReady()
            ? progressInterval
            : isWorse(before, assessment) ? WORSE_FOR : Duration.ZERO;
    if (differedNanos < patience.toNanos()) {
      return Outcome.later(patience.minusNanos(differedNanos));
    }
    return firstReady ? writeAtOnce(group, after) : write(group, after);
  }

  private static boolean isWorse(RaftGroupStatus before, GroupAssessment assessment) {
    return Conditions.isTrue(before.conditions(), READY) && !assessment.isReady();
  }

  private static RaftGroupStatus assessed(
      RaftGroup group,
      GroupPlan plan,
      GroupAssessment assessment,
      String endpoint,
      Optional<String> clientSecret,
      List<ReadyClient> clients) {
    RaftGroupStatus before = GroupPlan.status(group);
    Optional<GroupAssessment.Leader> leader = assessment.leader();
    return new RaftGroupStatus(
        group.getMetadata().getGeneration(),
        plan.groupId(),
        before.bootstrapMembers(),
        before.restoredFrom(),
        leader.map(one -> Names.podName(GroupPlan.cluster(group), one.nodeId())).orElse(null),
        leader.map(GroupAssessment.Leader::term).orElse(null),
        assessment.listsMembers()
            ? assessment.lines().stream()
                .map(line -> new Member(line.node(), line.serverId(), line.role(), line.state()))
                .toList()
            : null,
        assessment.serving() + "/" + assessment.wanted(),
        assessment.quotaUsedPercent(),
        endpoint,
        clientSecret.orElse(null),
        conditions(group, assessment.findings()),
        ignoredLostMembers(group, before),
        clients,
        before.restoredFromRaftBackup());
  }

  /** Until somebody changes the list. */
  private static List<Integer> ignoredLostMembers(RaftGroup group, RaftGroupStatus before) {
    return before.ignoredLostMembers().equals(group.getSpec().lostMembers())
        ? before.ignoredLostMembers()
        : null;
  }

  private static List<io.multiraft.crds.Condition> conditions(
      RaftGroup group, List<Finding> findings) {
    return Conditions.merge(
        GroupPlan.status(group).conditions(),
        findings,
        group.getMetadata().getGeneration(),
        Instant.now());
  }

  /** Writes if the limit for all groups allows it; else the group is woken when it does. */
  private Outcome write(RaftGroup group, RaftGroupStatus status) {
    return limiter.tryAcquire(GroupPlan.cluster(group), GroupPlan.name(group))
        ? writeAtOnce(group, status)
        : Outcome.later(WaitQueue.RECHECK_AFTER);
  }

  private Outcome writeAtOnce(RaftGroup group, RaftGroupStatus status) {
    stopWaiting(group);
    Optional<RaftGroup> written = writer.write(group, status);
    return new Outcome(
        written, written.isPresent() ? Optional.empty() : Optional.of(AFTER_CONFLICT));
  }
}
