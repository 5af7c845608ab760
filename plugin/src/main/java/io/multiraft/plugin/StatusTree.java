package io.multiraft.plugin;

import static java.util.function.Predicate.not;

import io.multiraft.plugin.OutputDocuments.ClusterStatus;
import io.multiraft.plugin.OutputDocuments.GroupStatus;
import io.multiraft.plugin.OutputDocuments.MemberStatus;
import io.multiraft.plugin.OutputDocuments.NodeReport;
import io.multiraft.plugin.OutputDocuments.NodeStatus;
import io.multiraft.plugin.OutputDocuments.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Draws a cluster: its nodes, then its groups with their members. */
final class StatusTree {
  /**
   * With more groups than this, those with a problem come first, and show only the members that
   * have one.
   */
  private static final int MAX_GROUPS_WITH_MEMBERS = 10;

  /** Of many groups, more with a problem than this are only counted. */
  private static final int MAX_UNHEALTHY_GROUPS = 10;

  /** The same for healthy ones. */
  private static final int MAX_HEALTHY_GROUPS = 20;

  /** Maximum length of {@code status.retainedGroups} of a RaftCluster. */
  private static final int MAX_LISTED_RETAINED = 100;

  private final ClusterStatus cluster;
  private final boolean showsAll;

  /**
   * @param showsAll whether to show every group with its members, even if there are many
   */
  StatusTree(ClusterStatus cluster, boolean showsAll) {
    this.cluster = cluster;
    this.showsAll = showsAll;
  }

  TreeNode draw() {
    List<TreeNode> below = new ArrayList<>();
    cluster.problems().forEach(one -> below.add(problem(one)));
    int width = cluster.nodes().stream().mapToInt(node -> node.name().length()).max().orElse(0);
    cluster.nodes().forEach(node -> below.add(TreeNode.leaf(node(node, width))));
    if (showsAll || !hasMany()) {
      below.addAll(groups(cluster.groups(), true));
    } else {
      below.addAll(mostImportantGroups());
    }
    if (cluster.retainedGroups() > 0) {
      below.add(retained(cluster.retainedGroups()));
    }
    return new TreeNode(TextStyle.NAME.on(cluster.name()) + "  " + summary(), below);
  }

  private static TreeNode retained(int count) {
    return TreeNode.leaf(
        TextStyle.FAINT.on(
            "%s%s without a RaftGroup (see status.retainedGroups of the RaftCluster)"
                .formatted(
                    count >= MAX_LISTED_RETAINED ? "at least " : "",
                    Selection.count(count, "retained group", "retained groups"))));
  }

  private boolean hasMany() {
    return cluster.groups().size() > MAX_GROUPS_WITH_MEMBERS;
  }

  private String summary() {
    if (cluster.wantedNodes() == null) {
      return TextStyle.FAINT.on(
          "no permission to read this cluster; showing the operator's last status");
    }
    String counts =
        "%d of %d nodes ready, %s"
            .formatted(
                cluster.readyNodes(),
                cluster.wantedNodes(),
                Selection.count(cluster.groups().size(), "group", "groups"));
    boolean ready = cluster.readyNodes() >= cluster.wantedNodes();
    return (ready ? TextStyle.GOOD : TextStyle.BAD).on(counts) + problemCounts();
  }

  /** Few groups show their problems themselves. */
  private String problemCounts() {
    long unhealthy = cluster.groups().stream().filter(not(GroupStatus::healthy)).count();
    long leaderless = cluster.groups().stream().filter(group -> group.leader() == null).count();
    if (!hasMany() || unhealthy == 0) {
      return "";
    }
    return ", "
        + TextStyle.BAD.on(
            "%,d with a problem".formatted(unhealthy)
                + (leaderless == 0 ? "" : ", %,d without a leader".formatted(leaderless)));
  }

  private static TreeNode problem(Problem problem) {
    TextStyle style = problem.condition().equals("Healthy") ? TextStyle.BAD : TextStyle.BUSY;
    return TreeNode.leaf(
        style.on(problem.reason()) + "  " + TextStyle.printable(problem.message()));
  }

  private static String node(NodeStatus node, int width) {
    List<String> words = new ArrayList<>();
    words.add(
        node.ready()
            ? TextStyle.GOOD.on("ready")
            : TextStyle.BAD.on("not ready: " + node.notReady()));
    NodeReport report = node.report();
    if (report != null) {
      words.add(Selection.count(report.members(), "member", "members"));
      words.add("leads %,d".formatted(report.leaders()));
      if (report.drained()) {
        words.add(TextStyle.BUSY.on("drained"));
      }
    }
    if (node.leaving()) {
      words.add(TextStyle.BUSY.on("leaving the cluster"));
    }
    if (node.beingReplaced()) {
      words.add(TextStyle.BUSY.on("being replaced"));
    }
    return TextStyle.NAME.on(node.name(), width) + "  " + String.join(", ", words);
  }

  /** Those with a problem, first those without a leader, then healthy ones. */
  private List<TreeNode> mostImportantGroups() {
    List<GroupStatus> unhealthy =
        cluster.groups().stream()
            .filter(not(GroupStatus::healthy))
            .sorted(Comparator.comparing((GroupStatus group) -> group.leader() != null))
            .toList();
    List<GroupStatus> healthy = cluster.groups().stream().filter(GroupStatus::healthy).toList();
    List<TreeNode> lines =
        new ArrayList<>(first(unhealthy, MAX_UNHEALTHY_GROUPS, "with a problem"));
    lines.addAll(first(healthy, MAX_HEALTHY_GROUPS, "without a problem"));
    return lines;
  }

  private static List<TreeNode> first(List<GroupStatus> groups, int limit, String which) {
    List<TreeNode> lines =
        new ArrayList<>(groups(groups.subList(0, Math.min(limit, groups.size())), false));
    if (groups.size() > limit) {
      lines.add(
          TreeNode.leaf(
              TextStyle.FAINT.on(
                  "and %s %s (--all shows them)"
                      .formatted(
                          Selection.count(groups.size() - limit, "more group", "more groups"),
                          which))));
    }
    return lines;
  }

  private static List<TreeNode> groups(List<GroupStatus> groups, boolean allMembers) {
    int width = groups.stream().mapToInt(group -> group.ref().name().length()).max().orElse(0);
    List<TreeNode> lines = new ArrayList<>();
    for (GroupStatus group : groups) {
      List<TreeNode> below = new ArrayList<>();
      if (!group.healthy()) {
        group.problems().forEach(one -> below.add(problem(one)));
      }
      below.addAll(
          members(
              group.members().stream().filter(member -> allMembers || !member.healthy()).toList()));
      lines.add(new TreeNode(title(group, width), below));
    }
    return lines;
  }

  private static String title(GroupStatus group, int width) {
    String ready = Optional.ofNullable(group.ready()).orElse("not created yet");
    String leader =
        group.leader() == null ? TextStyle.BAD.on("no leader") : "led by " + group.leader();
    return TextStyle.NAME.on(group.ref().name(), width)
        + "  "
        + (group.healthy() ? TextStyle.GOOD : TextStyle.BAD).on(ready)
        + "  "
        + leader
        + TextStyle.FAINT.on(", term %d, id %d".formatted(group.term(), group.ref().groupId()));
  }

  private static List<TreeNode> members(List<MemberStatus> members) {
    int nodeWidth = members.stream().mapToInt(one -> one.node().length()).max().orElse(0);
    int roleWidth = members.stream().mapToInt(one -> one.role().length()).max().orElse(0);
    return members.stream()
        .map(
            one ->
                one.node()
                    + " ".repeat(nodeWidth - one.node().length() + 2)
                    + (one.role().equals("leader") ? TextStyle.NAME : TextStyle.FAINT)
                        .on(one.role(), roleWidth)
                    + "  "
                    + (one.healthy() ? TextStyle.GOOD : TextStyle.BAD)
                        .on(TextStyle.printable(one.state())))
        .map(TreeNode::leaf)
        .toList();
  }
}
