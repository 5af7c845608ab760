package io.multiraft.operator.group.membership;

import io.multiraft.operator.group.model.GroupAssessment;
import io.multiraft.operator.group.model.MemberState;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Whether a new group may start without the members that are missing, so that others replace them.
 * It waits for members that may still be made. Pure.
 */
public final class BootstrapCompletion {
  private BootstrapCompletion() {}

  /**
   * Of a group that the operator makes.
   *
   * @param isAvailable without a majority nobody could take others in
   * @param givenUp pods whose nodes have been out of reach, or refused by others, for too long
   */
  public static boolean mayComplete(
      List<GroupAssessment.Member> members, boolean isAvailable, Set<String> givenUp) {
    return isAvailable
        && mayComplete(
            members,
            one ->
                one.state() instanceof MemberState.Lost
                    || one.state() instanceof MemberState.Refused
                    || isFailed(one)
                    || givenUp.contains(one.node()));
  }

  /** Of a group that was there before its RaftGroup: nothing is made, so nothing is waited for. */
  public static boolean mayCompleteAdopted(List<GroupAssessment.Member> members) {
    return members.stream().anyMatch(BootstrapCompletion::isMade)
        && mayComplete(
            members, one -> !isMade(one) && !(one.state() instanceof MemberState.Unknown));
  }

  private static boolean mayComplete(
      List<GroupAssessment.Member> members, Predicate<GroupAssessment.Member> isGone) {
    return members.stream().anyMatch(isGone)
        && members.stream().allMatch(isGone.or(BootstrapCompletion::isMade));
  }

  private static boolean isMade(GroupAssessment.Member member) {
    return member.state() instanceof MemberState.Present && !isFailed(member);
  }

  private static boolean isFailed(GroupAssessment.Member member) {
    return member.state() instanceof MemberState.Present present && present.document().isFailed();
  }
}
