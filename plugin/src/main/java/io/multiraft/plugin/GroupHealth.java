package io.multiraft.plugin;

import io.multiraft.plugin.NodeDocuments.Replica;
import io.multiraft.plugin.OutputDocuments.GroupRef;
import io.multiraft.plugin.OutputDocuments.GroupStatus;
import io.multiraft.plugin.OutputDocuments.MemberStatus;
import io.multiraft.plugin.Resources.Group;
import io.multiraft.plugin.Resources.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The state of one group, as reported by its nodes or, if they do not answer, the operator. */
final class GroupHealth {
  /**
   * Nodes count a member that lags by so many entries as caught up (docs/admin-api.md). Nodes are
   * not asked at the same moment, so followers of a busy leader always seem to lag a little.
   */
  private static final long MAX_LAG_ENTRIES = 1_000;

  private final Group group;
  private final NodeReports nodes;
  private final Optional<Replica> leaderReplica;
  private final List<MemberStatus> members;

  GroupHealth(Group group, List<Pod> pods, NodeReports nodes) {
    this.group = group;
    this.nodes = nodes;
    this.leaderReplica = nodes.leader(group);
    this.members =
        leaderReplica.map(leader -> fromNodes(leader, pods)).orElseGet(this::fromOperator).stream()
            .sorted(Comparator.comparing(MemberStatus::node))
            .toList();
  }

  GroupStatus status() {
    return new GroupStatus(
        GroupRef.of(group),
        isHealthy(),
        group.ready().isEmpty() ? null : group.ready(),
        leader().orElse(null),
        leaderReplica.map(Replica::term).orElse(group.term()),
        ClusterHealth.problems(group.conditions()),
        members);
  }

  /** The node that leads. */
  private Optional<String> leader() {
    return leaderReplica
        .flatMap(leader -> nodes.podOf(leader.leaderNodeId()))
        .or(() -> Optional.of(group.leader()).filter(pod -> !pod.isEmpty() && !deniesLeading(pod)));
  }

  /** Whether the node answered and does not lead, whatever the operator saw last. */
  private boolean deniesLeading(String pod) {
    return nodes.byPod().containsKey(pod)
        && nodes.replica(group, pod).filter(Replica::isLeader).isEmpty();
  }

  /** Whether there is a leader and every member is available and up to date. */
  private boolean isHealthy() {
    return leader().isPresent()
        && members.stream().allMatch(MemberStatus::healthy)
        && group.conditions().stream()
            .filter(one -> one.type().equals("Ready") || one.type().equals("Healthy"))
            .allMatch(Resources.Condition::isTrue);
  }

  private List<MemberStatus> fromNodes(Replica leader, List<Pod> pods) {
    List<MemberStatus> found = new ArrayList<>();
    for (NodeDocuments.Member member : leader.members()) {
      String pod =
          nodes.podOf(member.nodeId()).orElseGet(() -> podByOrdinal(pods, member.nodeId()));
      boolean leads = member.serverId() == leader.serverId();
      String role = leads ? "leader" : member.learner() ? "learner" : "follower";
      Optional<Replica> replica = nodes.replica(group, pod);
      String trouble = trouble(replica, leader);
      found.add(
          new MemberStatus(pod, role, trouble.isEmpty(), trouble.isEmpty() ? "in sync" : trouble));
    }
    return found;
  }

  private static String trouble(Optional<Replica> replica, Replica leader) {
    if (replica.isEmpty()) {
      return "does not answer";
    }
    if (replica.get().failure() != null) {
      return "failed: " + replica.get().failure();
    }
    long behind = leader.entriesBehind(replica.get());
    if (behind > MAX_LAG_ENTRIES) {
      return Selection.count(behind, "entry", "entries") + " behind";
    }
    return replica.get().caughtUp() ? "" : "still applying its log";
  }

  /** Node ids count from 1, ordinals from 0. */
  private String podByOrdinal(List<Pod> pods, int nodeId) {
    String name = group.cluster() + "-" + (nodeId - 1);
    return pods.stream().anyMatch(pod -> pod.name().equals(name)) ? name : name + " (gone)";
  }

  private List<MemberStatus> fromOperator() {
    return group.members().stream().map(this::fromOperator).toList();
  }

  /** The operator may not know yet that a node is silent, if only that one is. */
  private MemberStatus fromOperator(Resources.Member member) {
    boolean isSilent = !nodes.byPod().isEmpty() && !nodes.byPod().containsKey(member.node());
    String state = isSilent ? "does not answer" : member.state();
    String role = member.role().toLowerCase(Locale.ROOT);
    if (role.equals("leader") && deniesLeading(member.node())) {
      role = "follower";
    }
    return new MemberStatus(member.node(), role, state.equals("Ready"), state);
  }
}
