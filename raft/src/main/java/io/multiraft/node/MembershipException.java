package io.multiraft.node;

import io.multiraft.node.raft.MembershipResult;
import io.multiraft.node.raft.Role;
import java.util.Objects;

/** A membership change was refused and had no effect. */
public final class MembershipException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient MembershipResult why;

  public MembershipException(MembershipResult why) {
    super(sentence(why));
    this.why = Objects.requireNonNull(why, "why");
  }

  /** Returns the leader's reason; never a successful result. */
  public MembershipResult why() {
    return why;
  }

  private static String sentence(MembershipResult why) {
    if (why instanceof MembershipResult.StaleIndex stale) {
      return "the current configuration has index %d, after another change or an election; check the members and try again"
          .formatted(stale.configIndex());
    } else if (why instanceof MembershipResult.ChangeOpen open) {
      return "the change at index " + open.configIndex() + " is not committed yet";
    } else if (why instanceof MembershipResult.NotReady) {
      return "the leader has not committed an entry of its term yet; try again";
    } else if (why instanceof MembershipResult.WouldLoseQuorum lost) {
      return "only %d of the remaining voters respond, %d are needed"
          .formatted(lost.liveVoters(), lost.neededVoters());
    } else if (why instanceof MembershipResult.NotCaughtUp behind) {
      return "the learner lags by " + behind.entriesBehind() + " entries, or does not respond";
    } else if (why instanceof MembershipResult.UnknownServer unknown) {
      return "server " + unknown.serverId() + " is not a member";
    } else if (why instanceof MembershipResult.ServerIdUsed used) {
      return "server ids up to " + used.highestServerId() + " are already used";
    } else if (why instanceof MembershipResult.NotLeader other) {
      return other.leaderServerId() == Role.NO_LEADER
          ? "this member is not the leader, or is transferring its leadership"
          : "server " + other.leaderServerId() + " is the leader, not this member";
    }
    throw new IllegalArgumentException("not a refusal: " + why);
  }
}
