package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.multiraft.plugin.NodeDocuments.Member;
import io.multiraft.plugin.NodeDocuments.Node;
import io.multiraft.plugin.NodeDocuments.Progress;
import io.multiraft.plugin.NodeDocuments.Replica;
import io.multiraft.plugin.OutputDocuments.ClusterStatus;
import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Condition;
import io.multiraft.plugin.Resources.Group;
import io.multiraft.plugin.Resources.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The printed tree of a cluster, without colours since tests have no terminal. */
class StatusTreeTest {
  private static final List<Member> MEMBERS =
      List.of(new Member(1, 1, false), new Member(2, 2, false), new Member(3, 3, false));
  private static final Condition HEALTHY = new Condition("Healthy", true, "NoProblems", "");

  private static Cluster cluster(Condition... conditions) {
    return new Cluster("default", "demo", 3, List.of(), "", "Disabled", "", 0, List.of(conditions));
  }

  private static Pod pod(int ordinal, String trouble) {
    return new Pod(
        "default",
        "demo-" + ordinal,
        "demo",
        "",
        "10.0.0." + ordinal,
        2379,
        trouble.isEmpty(),
        false,
        trouble);
  }

  private static Group group(String name, String leader, Condition... conditions) {
    List<Resources.Member> members =
        IntStream.range(0, 3)
            .mapToObj(i -> new Resources.Member("demo-" + i, i + 1, "FOLLOWER", "Ready"))
            .toList();
    return new Group(
        "default",
        name,
        name,
        "default",
        "demo",
        7,
        leader,
        "3/3",
        4,
        "",
        name + ".default.svc:2400",
        true,
        "",
        members,
        List.of(conditions));
  }

  private static Replica replica(String uid, int server, long lastIndex, String failure) {
    boolean leads = server == 1;
    List<Progress> progress =
        leads
            ? List.of(new Progress(2, true, true, 90), new Progress(3, true, true, 40))
            : List.of();
    return new Replica(
        7,
        uid,
        failure == null ? "RUNNING" : "FAILED",
        server,
        leads ? "LEADER" : "FOLLOWER",
        5,
        1,
        true,
        MEMBERS,
        progress,
        100,
        lastIndex,
        lastIndex,
        failure);
  }

  private static Node node(int id, boolean drained) {
    return new Node(id, "demo-" + (id - 1), "1", 1, id == 1 ? 1 : 0, drained);
  }

  /** Messages quote what other users have written into their resources. */
  @Test
  void printsNoControlCharactersOfMessages() {
    Condition problem = new Condition("Healthy", false, "Failed", "a\u001b[2Jb\u009b2Jc\rd");
    NodeReports nodes =
        new NodeReports(
            Map.of(
                "demo-0",
                new NodeReports.Report(node(1, false), List.of(replica("team-a", 1, 9, null))),
                "demo-1",
                new NodeReports.Report(
                    node(2, false), List.of(replica("team-a", 2, 9, "e\u001b[2Jf")))),
            List.of());
    ClusterStatus status =
        ClusterHealth.of(
            cluster(), List.of(pod(0, "")), List.of(group("team-a", "demo-0", problem)), nodes);
    assertThat(String.join("\n", new StatusTree(status, true).draw().lines()))
        .contains("Failed  a?[2Jb?2Jc?d", "failed: e?[2Jf");
  }

  @Test
  void prefersReportsOfNodesToTheOperatorsStatus() {
    NodeReports nodes =
        new NodeReports(
            Map.of(
                "demo-0",
                new NodeReports.Report(node(1, false), List.of(replica("team-a", 1, 1_100, null))),
                "demo-1",
                new NodeReports.Report(node(2, true), List.of(replica("team-a", 2, 60, null)))),
            List.of());
    StatusTree tree =
        new StatusTree(
            ClusterHealth.of(
                cluster(
                    new Condition("UpToDate", false, "RollingOut", "demo-2 is being replaced.")),
                List.of(pod(0, ""), pod(1, ""), pod(2, "CrashLoopBackOff")),
                List.of(group("team-a", "demo-2", HEALTHY)),
                nodes),
            false);
    assertThat(tree.draw().lines())
        .containsExactly(
            "demo  2 of 3 nodes ready, 1 group",
            "├─ RollingOut  demo-2 is being replaced.",
            "├─ demo-0  ready, 1 member, leads 1",
            "├─ demo-1  ready, 1 member, leads 0, drained",
            "├─ demo-2  not ready: CrashLoopBackOff",
            "└─ team-a  3/3  led by demo-0, term 5, id 7",
            "   ├─ demo-0  leader    in sync",
            "   ├─ demo-1  follower  1,010 entries behind",
            "   └─ demo-2  follower  does not answer");
  }

  /** Nodes are not asked at the same moment, while writes continue. */
  @Test
  void countsAFollowerThatLagsByFewEntriesAsInSync() {
    NodeReports nodes =
        new NodeReports(
            Map.of(
                "demo-0",
                new NodeReports.Report(node(1, false), List.of(replica("team-a", 1, 1_040, null))),
                "demo-1",
                new NodeReports.Report(node(2, false), List.of(replica("team-a", 2, 1_039, null))),
                "demo-2",
                new NodeReports.Report(node(3, false), List.of(replica("team-a", 3, 40, null)))),
            List.of());
    StatusTree tree =
        new StatusTree(
            ClusterHealth.of(
                cluster(),
                List.of(pod(0, ""), pod(1, ""), pod(2, "")),
                List.of(group("team-a", "demo-0", HEALTHY)),
                nodes),
            false);
    assertThat(tree.draw().lines())
        .endsWith(
            "   ├─ demo-0  leader    in sync",
            "   ├─ demo-1  follower  in sync",
            "   └─ demo-2  follower  in sync");
  }

  @Test
  void showsTheOperatorsStatusIfNoNodeAnswers() {
    StatusTree tree =
        new StatusTree(
            ClusterHealth.of(
                cluster(),
                List.of(),
                List.of(group("team-a", "demo-2", HEALTHY)),
                new NodeReports(Map.of(), List.of("no"))),
            false);
    assertThat(tree.draw().lines())
        .endsWith(
            "└─ team-a  3/3  led by demo-2, term 4, id 7",
            "   ├─ demo-0  follower  Ready",
            "   ├─ demo-1  follower  Ready",
            "   └─ demo-2  follower  Ready");
  }

  @Test
  void reportsASilentLeaderBeforeTheOperatorDoes() {
    NodeReports followers =
        new NodeReports(
            Map.of(
                "demo-1",
                new NodeReports.Report(node(2, false), List.of(replica("team-a", 2, 60, null)))),
            List.of());
    ClusterStatus status =
        ClusterHealth.of(
            cluster(), List.of(), List.of(group("team-a", "demo-0", HEALTHY)), followers);
    assertThat(new StatusTree(status, false).draw().lines())
        .endsWith(
            "└─ team-a  3/3  led by demo-0, term 4, id 7",
            "   ├─ demo-0  follower  does not answer",
            "   ├─ demo-1  follower  Ready",
            "   └─ demo-2  follower  does not answer");
    assertThat(status.groups().get(0).healthy()).isFalse();
  }

  @Test
  void dropsTheOperatorsLeaderIfThatNodeSaysItDoesNotLead() {
    Resources.Member former = new Resources.Member("demo-1", 2, "Leader", "Ready");
    Group group =
        new Group(
            "default",
            "team-a",
            "team-a",
            "default",
            "demo",
            7,
            "demo-1",
            "1/1",
            4,
            "",
            "",
            true,
            "",
            List.of(former),
            List.of(HEALTHY));
    NodeReports follower =
        new NodeReports(
            Map.of(
                "demo-1",
                new NodeReports.Report(node(2, false), List.of(replica("team-a", 2, 60, null)))),
            List.of());
    ClusterStatus status = ClusterHealth.of(cluster(), List.of(), List.of(group), follower);
    assertThat(new StatusTree(status, false).draw().lines())
        .endsWith("└─ team-a  1/1  no leader, term 4, id 7", "   └─ demo-1  follower  Ready");
    assertThat(status.groups().get(0).healthy()).isFalse();
  }

  /** As a tenant sees the cluster of the platform team. */
  @Test
  void derivesAClusterWithoutReadPermissionFromItsGroups() {
    Group group = group("team-a", "demo-2", HEALTHY);
    Resources seen = Resources.fromStatusOf(group);
    assertThat(seen.clusterOf(group).tlsMode()).isEqualTo("Operator");
    assertThat(seen.pods())
        .extracting(Pod::name, Pod::host, Pod::port, Pod::ready)
        .contains(tuple("demo-1", "demo-1.demo-nodes.default.svc", 2400, true));
    StatusTree tree =
        new StatusTree(
            ClusterHealth.of(
                seen.clusterOf(group),
                seen.pods(),
                List.of(group),
                new NodeReports(Map.of(), List.of())),
            false);
    assertThat(tree.draw().lines())
        .containsExactly(
            "demo  no permission to read this cluster; showing the operator's last status",
            "└─ team-a  3/3  led by demo-2, term 4, id 7",
            "   ├─ demo-0  follower  Ready",
            "   ├─ demo-1  follower  Ready",
            "   └─ demo-2  follower  Ready");
  }

  @Test
  void showsFirstWhatIsWrongIfThereAreManyGroups() {
    Condition lost = new Condition("Healthy", false, "QuorumLost", "Bring demo-1 back.");
    List<Group> groups = new ArrayList<>();
    IntStream.range(0, 3_000)
        .forEach(
            i ->
                groups.add(
                    i < 2_000
                        ? group("g" + i, "demo-0", HEALTHY)
                        : group("g" + i, i == 2_999 ? "" : "demo-0", lost)));
    ClusterStatus status =
        ClusterHealth.of(cluster(), List.of(), groups, new NodeReports(Map.of(), List.of()));
    List<String> lines = new StatusTree(status, false).draw().lines();
    assertThat(lines)
        .hasSize(1 + 2 * 10 + 1 + 20 + 1)
        .startsWith(
            "demo  0 of 3 nodes ready, 3,000 groups, 1,000 with a problem, 1 without a leader",
            "├─ g2999  3/3  no leader, term 4, id 7",
            "│  └─ QuorumLost  Bring demo-1 back.",
            "├─ g2000  3/3  led by demo-0, term 4, id 7")
        .contains("├─ and 990 more groups with a problem (--all shows them)")
        .endsWith("└─ and 1,980 more groups without a problem (--all shows them)");
    assertThat(new StatusTree(status, true).draw().lines()).hasSize(1 + 3_000 * 4 + 1_000);
  }
}
