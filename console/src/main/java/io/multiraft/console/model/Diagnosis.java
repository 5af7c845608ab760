package io.multiraft.console.model;

import io.multiraft.console.source.KnownGroup;
import io.multiraft.console.source.Notice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Decides how a group is, from what its nodes and the operator report. What the leader says of the
 * others wins: that the console cannot reach a node does not mean that the group cannot.
 */
final class Diagnosis {
  private static final int NEARLY_FULL_PERCENT = 80;

  /** Nodes keep a group under such a uid after its RaftGroup was deleted. */
  private static final String RETAINED = "retained:";

  private final Map<Integer, Replica> replicas;
  private final IntFunction<String> nodeNames;
  private final Optional<Replica> newest;
  private final int leader;
  private final Optional<Replica> leading;

  /**
   * @param replicas the reports of the nodes that are connected, by node id
   * @param nodeNames returns the name of a node
   */
  Diagnosis(Map<Integer, Replica> replicas, IntFunction<String> nodeNames) {
    this.replicas = replicas;
    this.nodeNames = nodeNames;
    this.newest =
        replicas.values().stream()
            .filter(replica -> replica.failure() == null)
            .max(
                Comparator.comparing((Replica replica) -> replica.leaderNodeId() != null)
                    .thenComparingLong(Replica::term));
    this.leader = newest.map(Replica::leaderNodeId).orElse(0);
    this.leading = Optional.ofNullable(replicas.get(leader)).filter(Replica::isLeader);
  }

  /** Returns the view of a group that at least one node reports. */
  GroupView view(String key, Optional<KnownGroup> known) {
    Replica any = newest.orElseGet(() -> replicas.values().iterator().next());
    List<GroupView.Member> members =
        leading.orElse(any).members().stream()
            .map(member -> new GroupView.Member(member.nodeId(), state(member)))
            .sorted(Comparator.comparingInt(GroupView.Member::node))
            .toList();
    Integer used = leading.orElse(any).quotaUsedPercent();
    Finding finding = find(any, members, known, used == null ? 0 : used);
    return new GroupView(
        key,
        any.namespace(),
        any.name(),
        finding.health(),
        finding.text(),
        leader,
        any.term(),
        members,
        used == null ? 0 : used);
  }

  private record Finding(Health health, String text) {}

  private Finding find(
      Replica any, List<GroupView.Member> members, Optional<KnownGroup> known, int used) {
    if (any.uid() != null && any.uid().startsWith(RETAINED)) {
      return new Finding(Health.CLOSED, "Retained without its RaftGroup; closed to clients");
    }
    if (leader == 0) {
      return leaderless(members);
    }
    if (leading.orElse(any).alarms().contains("NOSPACE")) {
      return new Finding(Health.FULL, "Full: refuses writes");
    }
    List<String> broken = new ArrayList<>();
    for (GroupView.Member member : members) {
      if (member.state() == MemberState.FAILED) {
        String failure = replicas.get(member.node()).failure();
        broken.add("the member on %s has failed: %s".formatted(name(member), failure));
      } else if (member.state() == MemberState.DOWN) {
        broken.add("no answer from " + name(member));
      }
    }
    if (!broken.isEmpty()) {
      return new Finding(Health.DEGRADED, capitalized(String.join("; ", broken)));
    }
    Optional<Notice> problem = known.flatMap(group -> group.problems().stream().findFirst());
    if (problem.isPresent()) {
      return new Finding(Health.ATTENTION, problem.get().message());
    }
    String behind = names(members, MemberState.BEHIND);
    if (!behind.isEmpty()) {
      return new Finding(Health.BEHIND, behind + " lags behind the leader");
    }
    return used >= NEARLY_FULL_PERCENT
        ? new Finding(Health.NEARLY_FULL, used + " % of the quota is used")
        : new Finding(Health.HEALTHY, "");
  }

  private Finding leaderless(List<GroupView.Member> members) {
    List<Replica.Member> voters =
        newest.map(Replica::members).orElse(List.of()).stream()
            .filter(member -> !member.learner())
            .toList();
    long up =
        voters.stream()
            .map(voter -> replicas.get(voter.nodeId()))
            .filter(replica -> replica != null && replica.failure() == null)
            .count();
    if (up > voters.size() / 2) {
      return new Finding(Health.NO_LEADER, "No leader: the members are electing one");
    }
    List<String> missing =
        members.stream()
            .filter(member -> !isUp(member.state()))
            .map(this::name)
            .collect(Collectors.toList());
    return new Finding(
        Health.NO_MAJORITY, "No majority: no answer from " + String.join(" and ", missing));
  }

  private static boolean isUp(MemberState state) {
    return state != MemberState.DOWN && state != MemberState.FAILED && state != MemberState.UNSEEN;
  }

  private MemberState state(Replica.Member member) {
    Replica replica = replicas.get(member.nodeId());
    if (replica != null && replica.failure() != null) {
      return MemberState.FAILED;
    }
    if (member.nodeId() == leader) {
      return MemberState.LEADER;
    }
    MemberState fine = member.learner() ? MemberState.LEARNER : MemberState.FOLLOWER;
    if (leading.isEmpty()) {
      return replica == null
          ? leader == 0 ? MemberState.DOWN : MemberState.UNSEEN
          : replica.caughtUp() || leader == 0 ? fine : MemberState.BEHIND;
    }
    Optional<Replica.Progress> progress =
        leading.get().progress().stream()
            .filter(one -> one.serverId() == member.serverId())
            .findFirst();
    if (progress.isEmpty() || (!progress.get().live() && !follows(replica))) {
      return MemberState.DOWN;
    }
    boolean applying = replica != null && !replica.caughtUp();
    return progress.get().caughtUp() && !applying ? fine : MemberState.BEHIND;
  }

  /**
   * Whether a member itself says that it follows the leader. The leader of an idle group does not
   * ask its members, and may remember that one was late when it last did.
   */
  private boolean follows(Replica replica) {
    return replica != null
        && Integer.valueOf(leader).equals(replica.leaderNodeId())
        && replica.term() == leading.orElseThrow().term();
  }

  private String name(GroupView.Member member) {
    return nodeNames.apply(member.node());
  }

  private String names(List<GroupView.Member> members, MemberState state) {
    return members.stream()
        .filter(member -> member.state() == state)
        .map(this::name)
        .collect(Collectors.joining(" and "));
  }

  private static String capitalized(String text) {
    return text.substring(0, 1).toUpperCase(java.util.Locale.ROOT) + text.substring(1);
  }
}
