package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code top} with nodes whose clocks advance by two seconds from one question to the next. */
class TopCommandTest {
  @TempDir Path directory;

  private FakeCluster cluster(int groups) throws IOException {
    FakeCluster cluster =
        new FakeCluster(
            directory, IntStream.range(0, groups).mapToObj("team-%04d"::formatted).toList());
    for (int node = 0; node < FakeCluster.NODES; node++) {
      int index = node;
      cluster.serve(node, "/v1/usage", count -> usage(index, groups, count));
    }
    return cluster;
  }

  /** Group i gets i writes in two seconds, and one read on each node. */
  private static Map<String, Object> usage(int node, int groups, int count) {
    List<Object> list = new ArrayList<>();
    for (int i = 0; i < groups; i++) {
      int id = FakeCluster.id(i);
      Map<String, Object> group = new HashMap<>();
      group.put("groupId", id);
      group.put("uid", "uid-" + id);
      group.put("name", "team-%04d".formatted(i));
      group.put("namespace", "default");
      group.put("leader", id % FakeCluster.NODES == node);
      group.put("writes", 1_000 + count * i);
      group.put("writtenBytes", 2_048 * count * i);
      group.put("reads", 500 + count);
      group.put("watchers", node);
      group.put("lag", node == 2 ? i : 0);
      if (i > 0) { // the first one has no etcd API
        group.put("sizeBytes", 1_234_567L * i);
        group.put("quotaBytes", 2_147_483_648L);
      }
      list.add(group);
    }
    return Map.of(
        "nodeId",
        node + 1,
        "bootNumber",
        3,
        "uptimeMillis",
        90_000 + count * 2_000,
        "groups",
        list);
  }

  @Test
  void marksAGroupThatIsKeptWithoutItsRaftGroup() throws IOException {
    try (FakeCluster cluster = cluster(1)) {
      Map<String, Object> kept =
          Map.of("groupId", 99, "uid", "retained:old", "name", "team-0000", "namespace", "default");
      cluster.serve(0, "/v1/usage", count -> Map.of("groups", List.of(kept)));
      assertThat(cluster.run("top").out().lines().skip(1))
          .satisfiesExactly(
              line -> assertThat(line).matches("team-0000 +demo-1 .*"),
              line -> assertThat(line).matches("team-0000 \\(retained\\) +none .*"));
    }
  }

  @Test
  void showsTheBusiestGroupsFirst() throws IOException {
    try (FakeCluster cluster = cluster(3)) {
      assertThat(cluster.run("top").out())
          .isEqualTo(
              """
              GROUP       LEADER   WRITES/S   READS/S   WRITTEN/S    SIZE   QUOTA   LAG   WATCHERS
              team-0002   demo-0          1       1.5       2.0Ki   2.4Mi      0%     2          3
              team-0001   demo-2        0.5       1.5       1.0Ki   1.2Mi      0%     1          3
              team-0000   demo-1          0       1.5           0       -       -     0          3
              """);
      assertThat(cluster.run("top", "--sort-by=name").out())
          .containsSubsequence("team-0000", "team-0001", "team-0002");
      assertThat(cluster.run("top", "demo", "--nodes").out())
          .isEqualTo(
              """
              NODE     WRITES/S   READS/S   WRITTEN/S   MEMBERS   LEADERS   LAG   UPTIME
              demo-0          1       1.5       2.0Ki         3         1     0     100s
              demo-1          0       1.5           0         3         1     0     100s
              demo-2        0.5       1.5       1.0Ki         3         1     2     100s
              """);
    }
  }

  @Test
  void showsOnATerminalWhatFits() throws IOException {
    try (FakeCluster cluster = cluster(3_000)) {
      cluster.useTerminal(10, 60);
      List<String> lines = cluster.run("top").out().lines().toList();
      assertThat(lines).hasSize(9).allMatch(line -> line.length() <= 60);
      assertThat(lines.get(0))
          .isEqualTo("GROUP       LEADER   WRITES/S   READS/S   WRITTEN/S    SIZE");
      assertThat(lines.get(1)).startsWith("team-2999   demo-0      1,500 ");
      assertThat(lines.get(8)).isEqualTo("and 2,993 more of 3,000 groups");
    }
  }

  @Test
  void saysThatOldNodesDoNotReportTheirLoad() throws IOException {
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      FakeCluster.Result result = cluster.run("top");
      assertThat(result.exitCode()).isEqualTo(1);
      assertThat(result.err())
          .isEqualTo(
              "Nodes of 0.1.0 do not report their load. Upgrade demo-0, demo-1, demo-2 to see"
                  + " it.\n");
      cluster.serve(0, "/v1/usage", count -> usage(0, 1, count));
      FakeCluster.Result upgrading = cluster.run("top");
      assertThat(upgrading.out()).contains("team-0000");
      assertThat(upgrading.err()).contains("Upgrade demo-1, demo-2 to see it.");
    }
  }

  @Test
  void watchesAsAStreamOfDocuments() throws IOException {
    try (FakeCluster cluster = cluster(1)) {
      assertThat(firstSample(cluster, "yaml")).startsWith("---\ngroups:\n");
      assertThat(firstSample(cluster, "json")).startsWith("{\n  \"groups\": [\n");
    }
  }

  /** Interrupts the command when it flushes its output. */
  private static String firstSample(FakeCluster cluster, String format) {
    StringWriter out =
        new StringWriter() {
          @Override
          public void flush() {
            Thread.currentThread().interrupt();
          }
        };
    KubectlRaft.commandLine(cluster.kubectl().toString(), Optional::empty)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(new StringWriter()))
        .execute("top", "-w", "-o", format);
    assertThat(Thread.interrupted()).isTrue();
    return out.toString();
  }
}
