package io.multiraft.operator.group.model;

import static io.multiraft.operator.status.ConditionType.AVAILABLE;
import static io.multiraft.operator.status.ConditionType.HEALTHY;
import static io.multiraft.operator.status.ConditionType.READY;
import static io.multiraft.operator.status.ConditionType.RECONCILING;
import static io.multiraft.operator.status.ConditionType.STALLED;
import static io.multiraft.operator.status.ConditionType.UP_TO_DATE;

import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.group.placement.Placement;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a group's members, seen together, mean. Pure.
 *
 * @param leader empty while none is known
 * @param serving how many of the members wanted serve
 * @param wanted how many there should be
 * @param lines one for each planned member
 * @param quotaUsedPercent as the leader shows it; null while nobody does
 * @param bootstrapped the first members are made, or those that are missing are not waited for
 * @param undecided some node may still answer in a moment: what is missing is not news yet
 * @param findings the conditions
 */
public record GroupAssessment(
    Optional<Leader> leader,
    int serving,
    int wanted,
    List<Line> lines,
    Integer quotaUsedPercent,
    boolean bootstrapped,
    boolean undecided,
    List<Finding> findings) {

  /** From so much on somebody should see to it that there is room. */
  public static final int LOW_SPACE_PERCENT = 80;

  /** The node that leads, and in which term. */
  public record Leader(int nodeId, long term) {}

  /** One member for people: a word for its role (null when unknown) and one for its state. */
  public record Line(int serverId, int nodeId, String node, String role, String state) {}

  /** A planned member, the name of its node, and what was seen of it. */
  public record Member(Placement.Member planned, String node, MemberState state) {}

  /** What the spec asks for now. */
  public record Wanted(int voters, int learners) {}

  /**
   * Judges a group that has a plan.
   *
   * @param members those that vote
   * @param learners those that do not
   * @param bootstrapped the first members were made: one that is missing is gone, it is not new
   */
  public static GroupAssessment of(
      List<Member> members, List<Member> learners, boolean bootstrapped, Wanted wanted) {
    List<Member> everyone = Stream.concat(members.stream(), learners.stream()).toList();
    Optional<GroupDocument> newest = newestWithLeader(members);
    long term = newest.map(GroupDocument::term).orElse(0L);
    Predicate<Member> serves = member -> serves(member, term);
    int serving = (int) members.stream().filter(serves).count();
    // A learner that is to take a voter's place is not one of those that were asked for.
    int learning = Math.min(wanted.learners(), (int) learners.stream().filter(serves).count());
    List<Line> lines = everyone.stream().map(one -> line(one, bootstrapped, term)).toList();
    boolean undecided =
        members.stream().anyMatch(one -> one.state() instanceof MemberState.Unknown);
    boolean leader = newest.isPresent();
    List<Finding> findings = new ArrayList<>();
    Finding available = available(members, serving, bootstrapped, leader);
    findings.add(ready(members, serves, bootstrapped, leader));
    findings.add(available);
    findings.add(upToDate(members, learning, learners.size(), bootstrapped, wanted));
    findings.addAll(
        available.reason() == Reason.QUORUM_LOST
            ? quorumLost(available.message())
            : healthy(everyone, newest, bootstrapped));
    if (!bootstrapped && serving < members.size() && !isStalled(findings)) {
      findings.add(Finding.yes(RECONCILING, Reason.BOOTSTRAPPING, names(members, one -> true)));
    }
    return new GroupAssessment(
        newest.map(document -> new Leader(document.leaderNodeId(), document.term())),
        serving + learning,
        Math.max(members.size(), wanted.voters()) + wanted.learners(),
        lines,
        newest.map(GroupDocument::quotaUsedPercent).orElse(null),
        bootstrapped,
        undecided,
        List.copyOf(findings));
  }

  /**
   * The same with another finding for one condition. That writes are refused stays: it is worse
   * than that a member is replaced. So does whatever is known when the other is that nothing is.
   */
  public GroupAssessment with(Finding other) {
    if (other.type() == HEALTHY
        && findings.stream()
            .filter(one -> one.type() == HEALTHY)
            .map(Finding::reason)
            .anyMatch(
                now ->
                    now == Reason.NO_SPACE
                        || (other.reason() == Reason.NO_PROBLEMS && now != Reason.NO_PROBLEMS))) {
      return this;
    }
    List<Finding> changed = new ArrayList<>(findings);
    changed.removeIf(finding -> finding.type() == other.type());
    changed.add(other);
    return new GroupAssessment(
        leader,
        serving,
        wanted,
        lines,
        quotaUsedPercent,
        bootstrapped,
        undecided,
        List.copyOf(changed));
  }

  /** Whether all members serve under a known leader. */
  public boolean isReady() {
    return holds(READY);
  }

  /** Whether the status lists the members, which ends the bootstrap. */
  public boolean listsMembers() {
    return bootstrapped || isReady();
  }

  /** Whether a majority serves under a known leader. */
  public boolean isAvailable() {
    return holds(AVAILABLE);
  }

  /** Whether everything is as the spec says. */
  public boolean isUpToDate() {
    return holds(UP_TO_DATE);
  }

  /** Whether no problem is known. */
  public boolean isHealthy() {
    return holds(HEALTHY);
  }

  private boolean holds(ConditionType type) {
    return findings.stream().anyMatch(finding -> finding.type() == type && finding.holds());
  }

  private static boolean isStalled(List<Finding> findings) {
    return findings.stream().anyMatch(finding -> finding.type() == STALLED);
  }

  /**
   * Whether a member serves under the leader of this term. One that still tells of the leader
   * before does not yet: what it shows of roles is out of date.
   */
  private static boolean serves(Member member, long term) {
    return member.state() instanceof MemberState.Present present
        && present.document().isServing()
        && present.document().term() >= term;
  }

  private static boolean lives(Member member) {
    return member.state() instanceof MemberState.Present present && !present.document().isFailed();
  }

  /** A deposed leader may not know yet: the highest term is right. */
  private static Optional<GroupDocument> newestWithLeader(List<Member> members) {
    return members.stream()
        .filter(GroupAssessment::lives)
        .map(one -> ((MemberState.Present) one.state()).document())
        .filter(document -> document.leaderNodeId() != null)
        .max((a, b) -> Long.compare(a.term(), b.term()));
  }

  private static Line line(Member member, boolean bootstrapped, long term) {
    MemberState state = member.state();
    String role = null;
    String word;
    if (state instanceof MemberState.Present present) {
      GroupDocument document = present.document();
      role = document.role();
      word = document.isFailed() ? "Failed" : serves(member, term) ? "Ready" : "CatchingUp";
    } else if (state instanceof MemberState.Absent) {
      word = bootstrapped ? "Missing" : "Creating";
    } else {
      // Unknown, Unreachable, Lost, Refused: the type's name is the word.
      word = state.getClass().getSimpleName();
    }
    Placement.Member planned = member.planned();
    return new Line(planned.serverId(), planned.nodeId(), member.node(), role, word);
  }

  /** Learners do not count: Ready once, a group is not less ready because more are asked for. */
  private static Finding ready(
      List<Member> members, Predicate<Member> serves, boolean bootstrapped, boolean leader) {
    long serving = members.stream().filter(serves).count();
    if (serving == members.size() && leader) {
      return Finding.yes(READY, Reason.ALL_MEMBERS_READY, members.size());
    }
    if (!bootstrapped && members.stream().noneMatch(serves)) {
      return Finding.no(READY, Reason.BOOTSTRAPPING, names(members, one -> true));
    }
    return Finding.no(
        READY, Reason.MEMBERS_NOT_READY, serving, members.size(), names(members, serves.negate()));
  }

  private static Finding available(
      List<Member> members, int serving, boolean bootstrapped, boolean leader) {
    int majority = members.size() / 2 + 1;
    // Whoever leads has a majority, though the operator may not reach the nodes that it is on.
    long perhaps =
        members.stream().filter(one -> one.state() instanceof MemberState.Unreachable).count();
    if (leader && serving > 0 && serving + perhaps >= majority) {
      return Finding.yes(AVAILABLE, Reason.MAJORITY_SERVES);
    }
    if (!bootstrapped) {
      return Finding.no(AVAILABLE, Reason.NOT_BOOTSTRAPPED);
    }
    long living = members.stream().filter(GroupAssessment::lives).count();
    return living < majority
        ? Finding.no(
            AVAILABLE,
            Reason.QUORUM_LOST,
            living,
            members.size(),
            names(members, one -> !lives(one)))
        : Finding.no(AVAILABLE, Reason.NO_LEADER);
  }

  private static Finding upToDate(
      List<Member> members, int learning, int learners, boolean bootstrapped, Wanted wanted) {
    if (wanted.voters() != members.size()) {
      return Finding.no(UP_TO_DATE, Reason.VOTERS_DIFFER, members.size(), wanted.voters());
    }
    boolean made =
        bootstrapped
            || members.stream().allMatch(one -> one.state() instanceof MemberState.Present);
    if (!made) {
      return Finding.no(UP_TO_DATE, Reason.BOOTSTRAPPING, names(members, one -> true));
    }
    return learning < wanted.learners() || learners > wanted.learners()
        ? Finding.no(UP_TO_DATE, Reason.LEARNERS_DIFFER, learning, learners, wanted.learners())
        : Finding.yes(UP_TO_DATE, Reason.CURRENT);
  }

  /** Nobody but a person can bring nodes back; it is never repaired by guessing. */
  private static List<Finding> quorumLost(String message) {
    return List.of(
        new Finding(HEALTHY, false, Reason.QUORUM_LOST, message),
        new Finding(STALLED, true, Reason.QUORUM_LOST, message));
  }

  /** Healthy, and Stalled where a person has to act before the operator can continue. */
  private static List<Finding> healthy(
      List<Member> members, Optional<GroupDocument> leader, boolean bootstrapped) {
    if (leader.filter(GroupDocument::isFull).isPresent()) {
      return List.of(Finding.no(HEALTHY, Reason.NO_SPACE));
    }
    for (Member member : members) {
      Finding refused = refusedOrGone(member, bootstrapped);
      if (refused != null) {
        // A member that is missing or lost after the first Ready is replaced by membership steps.
        return bootstrapped
            ? List.of(refused)
            : List.of(refused, new Finding(STALLED, true, refused.reason(), refused.message()));
      }
    }
    for (Member member : members) {
      if (member.state() instanceof MemberState.Present present && present.document().isFailed()) {
        Finding failed =
            Finding.no(HEALTHY, Reason.MEMBER_FAILED, member.node(), present.document().failure());
        return bootstrapped
                || leader.isPresent()
                || members.stream().anyMatch(GroupAssessment::mayHaveData)
            ? List.of(failed)
            : List.of(failed, new Finding(STALLED, true, failed.reason(), failed.message()));
      }
    }
    Predicate<Member> unreachable = one -> one.state() instanceof MemberState.Unreachable;
    if (members.stream().anyMatch(unreachable)) {
      return List.of(Finding.no(HEALTHY, Reason.MEMBER_UNREACHABLE, names(members, unreachable)));
    }
    return List.of(
        leader
            .map(GroupDocument::quotaUsedPercent)
            .filter(percent -> percent >= LOW_SPACE_PERCENT)
            .map(percent -> Finding.yes(HEALTHY, Reason.SPACE_LOW, percent))
            .orElseGet(() -> Finding.yes(HEALTHY, Reason.NO_PROBLEMS)));
  }

  /** A member that joins a restored group is empty, and knows no members, until it has a leader. */
  private static boolean mayHaveData(Member member) {
    return !(member.state() instanceof MemberState.Present present)
        || (!present.document().isFailed() && !present.document().members().isEmpty());
  }

  private static Finding refusedOrGone(Member member, boolean bootstrapped) {
    if (member.state() instanceof MemberState.Refused refused) {
      return Finding.no(HEALTHY, Reason.BOOTSTRAP_REFUSED, member.node(), refused.why());
    }
    if (member.state() instanceof MemberState.Lost) {
      return Finding.no(HEALTHY, Reason.MEMBER_LOST, member.node());
    }
    if (member.state() instanceof MemberState.Absent && bootstrapped) {
      return Finding.no(HEALTHY, Reason.MEMBER_MISSING, member.node());
    }
    return null;
  }

  private static String names(List<Member> members, Predicate<Member> which) {
    return members.stream()
        .filter(which)
        .map(Member::node)
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
