package io.multiraft.operator.group.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.group.placement.Placement;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class GroupAssessmentTest {
  private static GroupDocument document(String role, Integer leader, boolean failed, long term) {
    return document(role, leader, failed, term, 40, List.of());
  }

  private static GroupDocument document(
      String role, Integer leader, boolean failed, long term, int quotaUsed, List<String> alarms) {
    return new GroupDocument(
        7,
        "u",
        "g",
        "default",
        "Delete",
        failed ? "FAILED" : "RUNNING",
        1,
        role,
        term,
        leader,
        leader,
        leader != null,
        1,
        3,
        List.of(),
        List.of(),
        failed ? "disk damaged" : null,
        1L << 30,
        quotaUsed,
        alarms,
        null);
  }

  /**
   * L leader (node 1), F follower of node 1, o leader of a term before, c candidate, x failed, .
   * absent, n leader with little space, N leader without any, u unknown, - unreachable, l lost, r
   * refused.
   */
  public static List<GroupAssessment.Member> members(String members) {
    List<GroupAssessment.Member> list = new ArrayList<>();
    for (int i = 0; i < members.length(); i++) {
      char letter = members.charAt(i);
      int id = list.size() + 1;
      MemberState state =
          switch (letter) {
            case 'L' -> new MemberState.Present(document("LEADER", 1, false, 5));
            case 'F' -> new MemberState.Present(document("FOLLOWER", 1, false, 5));
            case 'o' -> new MemberState.Present(document("LEADER", 2, false, 4));
            case 'c' -> new MemberState.Present(document("CANDIDATE", null, false, 6));
            case 'x' -> new MemberState.Present(document("FOLLOWER", null, true, 5));
            case 'n' -> new MemberState.Present(document("LEADER", 1, false, 5, 80, List.of()));
            case 'N' ->
                new MemberState.Present(document("LEADER", 1, false, 5, 95, List.of("NOSPACE")));
            case '.' -> new MemberState.Absent();
            case 'u' -> new MemberState.Unknown();
            case '-' -> new MemberState.Unreachable();
            case 'l' -> new MemberState.Lost();
            case 'r' -> new MemberState.Refused("tombstone");
            default -> throw new IllegalArgumentException(members);
          };
      list.add(
          new GroupAssessment.Member(
              new Placement.Member(id, id, "i" + id, "a" + id), "demo-" + (id - 1), state));
    }
    return list;
  }

  private static GroupAssessment assess(String members, boolean bootstrapped) {
    return GroupAssessment.of(
        members(members), List.of(), bootstrapped, new GroupAssessment.Wanted(members.length(), 0));
  }

  @ParameterizedTest
  @CsvSource({
    // members, was ready once, serving, Ready, Available, UpToDate, Healthy, and what is true
    // besides
    "LFF,true,3,+AllMembersReady,+MajorityServes,+Current,+NoProblems,",
    "LFF,false,3,+AllMembersReady,+MajorityServes,+Current,+NoProblems,",
    "nFF,true,3,+AllMembersReady,+MajorityServes,+Current,+SpaceLow,",
    "NFF,true,3,+AllMembersReady,+MajorityServes,+Current,-NoSpace,",
    "nF-,true,2,-MembersNotReady,+MajorityServes,+Current,-MemberUnreachable,",
    "NF-,true,2,-MembersNotReady,+MajorityServes,+Current,-NoSpace,",
    "LF-,true,2,-MembersNotReady,+MajorityServes,+Current,-MemberUnreachable,",
    "L--,true,1,-MembersNotReady,+MajorityServes,+Current,-MemberUnreachable,",
    "-F-,true,1,-MembersNotReady,+MajorityServes,+Current,-MemberUnreachable,",
    "L..,true,1,-MembersNotReady,-QuorumLost,+Current,-QuorumLost,Stalled",
    "LFx,true,2,-MembersNotReady,+MajorityServes,+Current,-MemberFailed,",
    "LFo,true,2,-MembersNotReady,+MajorityServes,+Current,+NoProblems,",
    "LF.,true,2,-MembersNotReady,+MajorityServes,+Current,-MemberMissing,",
    "LF.,false,2,-MembersNotReady,+MajorityServes,-Bootstrapping,+NoProblems,Reconciling",
    "LFl,true,2,-MembersNotReady,+MajorityServes,+Current,-MemberLost,",
    "LFr,false,2,-MembersNotReady,+MajorityServes,-Bootstrapping,-BootstrapRefused,Stalled",
    "x,false,0,-Bootstrapping,-NotBootstrapped,+Current,-MemberFailed,Stalled",
    "xcc,false,0,-Bootstrapping,-NotBootstrapped,+Current,-MemberFailed,Stalled",
    "x..,false,0,-Bootstrapping,-NotBootstrapped,-Bootstrapping,-MemberFailed,Reconciling",
    "xuu,false,0,-Bootstrapping,-NotBootstrapped,-Bootstrapping,-MemberFailed,Reconciling",
    "LFx,false,2,-MembersNotReady,+MajorityServes,+Current,-MemberFailed,Reconciling",
    "...,false,0,-Bootstrapping,-NotBootstrapped,-Bootstrapping,+NoProblems,Reconciling",
    "ccc,false,0,-Bootstrapping,-NotBootstrapped,+Current,+NoProblems,Reconciling",
    "ccc,true,0,-MembersNotReady,-NoLeader,+Current,+NoProblems,",
    "c--,true,0,-MembersNotReady,-QuorumLost,+Current,-QuorumLost,Stalled",
    "---,true,0,-MembersNotReady,-QuorumLost,+Current,-QuorumLost,Stalled",
    "L,true,1,+AllMembersReady,+MajorityServes,+Current,+NoProblems,",
  })
  void derivesConditionsFromMembers(
      String members,
      boolean bootstrapped,
      int serving,
      String ready,
      String available,
      String upToDate,
      String healthy,
      String besides) {
    GroupAssessment assessment = assess(members, bootstrapped);
    Map<ConditionType, String> found =
        assessment.findings().stream()
            .collect(
                Collectors.toMap(
                    Finding::type, one -> (one.holds() ? "+" : "-") + one.reason().text()));
    assertThat(assessment.serving()).isEqualTo(serving);
    assertThat(found)
        .containsEntry(ConditionType.READY, ready)
        .containsEntry(ConditionType.AVAILABLE, available)
        .containsEntry(ConditionType.UP_TO_DATE, upToDate)
        .containsEntry(ConditionType.HEALTHY, healthy);
    assertThat(found.containsKey(ConditionType.STALLED)).isEqualTo("Stalled".equals(besides));
    assertThat(found.containsKey(ConditionType.RECONCILING))
        .isEqualTo("Reconciling".equals(besides));
    assertThat(assessment.isReady()).isEqualTo(ready.startsWith("+"));
  }

  @Test
  void believesTheHighestTerm() {
    GroupAssessment.Member deposed =
        new GroupAssessment.Member(
            new Placement.Member(1, 1, "i1", "a1"),
            "demo-0",
            new MemberState.Present(document("LEADER", 1, false, 5)));
    GroupAssessment.Member follower =
        new GroupAssessment.Member(
            new Placement.Member(2, 2, "i2", "a2"),
            "demo-1",
            new MemberState.Present(document("FOLLOWER", 3, false, 6)));
    GroupAssessment assessment =
        GroupAssessment.of(
            List.of(deposed, follower), List.of(), true, new GroupAssessment.Wanted(2, 0));
    assertThat(assessment.leader()).contains(new GroupAssessment.Leader(3, 6));
  }

  @Test
  void aMemberThatIsReplacedDoesNotHideThatWritesAreRefused() {
    Finding replacing =
        Finding.no(ConditionType.HEALTHY, Reason.REPLACING_MEMBER, "demo-2", "it catches up");
    assertThat(assess("LF-", true).with(replacing).findings()).contains(replacing);
    assertThat(assess("NF-", true).with(replacing).findings()).doesNotContain(replacing);
  }

  @Test
  void isUndecidedWhileANodeMayStillAnswer() {
    assertThat(assess("LFu", true).undecided()).isTrue();
    assertThat(assess("LF-", true).undecided()).isFalse();
  }

  @Test
  void noProblemsNeverHidesAProblem() {
    Finding note = new Finding(ConditionType.HEALTHY, true, Reason.NO_PROBLEMS, "a former group");
    assertThat(assess("LFF", true).with(note).findings()).contains(note);
    assertThat(assess("nFF", true).with(note).findings()).as("low space").doesNotContain(note);
    assertThat(assess("LF-", true).with(note).findings()).doesNotContain(note);
  }

  @Test
  void newGroupIsNotUpToDateWithoutItsLearners() {
    GroupAssessment assessment =
        GroupAssessment.of(members("LFF"), List.of(), false, new GroupAssessment.Wanted(3, 1));
    assertThat(assessment.isReady()).isTrue();
    assertThat(assessment.isUpToDate()).isFalse();
  }
}
