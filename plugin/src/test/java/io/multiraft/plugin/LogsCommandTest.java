package io.multiraft.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code logs} with lines of real nodes, after the time that kubectl puts before each. */
class LogsCommandTest {
  @TempDir Path directory;

  private FakeCluster cluster() throws IOException {
    FakeCluster cluster = new FakeCluster(directory, List.of("team-a"));
    cluster.write(
        "demo-0.log",
        """
        2026-12-22T10:00:00.5Z Picked up JAVA_TOOL_OPTIONS: -Xmx1g
        2026-12-22T10:00:01.000000001Z 2026-12-22T10:00:01.000Z INFO  [loop-1] LeaderChanges - group 7 (default/team-a): server 1 became leader in term 2
        2026-12-22T10:00:04Z 2026-12-22T10:00:04.000Z INFO  [loop-1] LeaderChanges - group 70 (default/team-ab): server 1 became leader in term 2
        2026-12-22T10:00:05Z 2026-12-22T10:00:05.000Z WARN  [apply-1] Applier - State machine of group 7 (default/team-a) threw after index 9; restoring a new one
        2026-12-22T10:00:05Z java.lang.IllegalStateException: out of \u001b[31mcheese
        2026-12-22T10:00:05Z \tat io.example.Machine.apply(Machine.java:7)
        2026-12-22T10:00:06Z 2026-12-22T10:00:06.000Z INFO  [main] MultiraftNode - Shutting down
        """);
    cluster.write(
        "demo-1.log",
        """
        2026-12-22T12:00:03+02:00 2026-12-22T10:00:03.000Z INFO  [loop-1] SnapshotReceiver - group 7 (default/team-a): receiving snapshot at index 9
        2026-12-22T12:00:05.000000001+02:00 2026-12-22T10:00:05.000Z ERROR [x] GroupManager - Group 7 has failed on this node and must be removed: disk
        """);
    cluster.write(
        "demo-2.log",
        """
        2026-12-22T10:00:02Z 2026-12-22T10:00:02.000Z INFO  [loop-1] LeaderChanges - group 6 (default/team-a): server 1 became leader in term 2
        """);
    return cluster;
  }

  @Test
  void mergesTheLinesAboutAGroup() throws IOException {
    try (FakeCluster cluster = cluster()) {
      FakeCluster.Result all = cluster.run("logs", "team-a");
      assertThat(all.err()).isEmpty();
      assertThat(all.out())
          .isEqualTo(
              """
              demo-0  2026-12-22T10:00:01.000Z INFO  [loop-1] LeaderChanges - group 7 (default/team-a): server 1 became leader in term 2
              demo-1  2026-12-22T10:00:03.000Z INFO  [loop-1] SnapshotReceiver - group 7 (default/team-a): receiving snapshot at index 9
              demo-0  2026-12-22T10:00:05.000Z WARN  [apply-1] Applier - State machine of group 7 (default/team-a) threw after index 9; restoring a new one
              demo-0  java.lang.IllegalStateException: out of ?[31mcheese
              demo-0  \tat io.example.Machine.apply(Machine.java:7)
              demo-1  2026-12-22T10:00:05.000Z ERROR [x] GroupManager - Group 7 has failed on this node and must be removed: disk
              """);
      assertThat(cluster.run("logs", "team-a", "--tail=1", "--since=5m").out())
          .startsWith("demo-1  2026-12-22T10:00:05.000Z ERROR")
          .hasLineCount(1);
      assertThat(cluster.calls())
          .contains("logs demo-2 --namespace=default --timestamps --since=5m");
    }
  }

  @Test
  void saysWhatIsWrong() throws IOException {
    try (FakeCluster cluster = cluster()) {
      assertThat(cluster.run("logs", "team-a", "--previous").err())
          .contains("Cannot read the log of demo-0: previous terminated container");
      assertThat(cluster.run("logs", "team-a", "--since=yesterday").err())
          .startsWith("--since needs a duration such as 30s, 5m or 2h, not yesterday");
      assertThat(cluster.run("logs", "team-a", "--tail=0").err())
          .isEqualTo("No such lines about team-a\n");
      assertThat(cluster.run("logs", "team-ab").err()).contains("RaftGroup team-ab not found");
    }
  }

  @Test
  void recognizesTheLinesOfTheOperator() {
    Resources.Group group =
        new Resources.Group(
            "default",
            "team-a",
            "uid-7",
            "platform",
            "demo",
            7,
            "",
            "3/3",
            1,
            "",
            "",
            true,
            "",
            List.of(),
            List.of());
    assertThat(
            List.of(
                "I GroupChangeCalls: default/team-a: add member on demo-2",
                "I NodeQueue: platform/demo: demo-0 added group 7 (default/team-a)",
                "W NodeQueue: platform/demo: demo-0 refused to remove group 7: busy",
                "I MemberBalancer: platform/demo: moving a member of default/team-a from node 1"))
        .allMatch(line -> LogsCommand.inOperator(group).matcher(line).find());
    assertThat(
            List.of(
                "I NodeQueue: platform/other: demo-0 refused to remove group 7: busy",
                "I NodeQueue: platform/demo: demo-0 added group 70 (default/team-ab)",
                "I ObjectApplier: default/team-a-client: created Secret",
                "I ObjectApplier: default/team-a.x: created Secret"))
        .noneMatch(line -> LogsCommand.inOperator(group).matcher(line).find());
  }

  /** Ends kubectl, too, which would wait for the next line of its pod. */
  @Test
  void followsTheLogsUntilItIsEnded() throws Exception {
    try (FakeCluster cluster = cluster()) {
      String seen =
          "2026-12-22T10:00:06Z 2026-12-22T10:00:06.000Z INFO  [a] B - group 7 (default/team-a): seen\n";
      cluster.write("demo-0.new", seen + seen.replace("06", "09").replace("seen", "new"));
      cluster.write("demo-2.new", seen.replace("06", "08").replace("seen", "other"));
      ProcessBuilder builder =
          new ProcessBuilder(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-XX:TieredStopAtLevel=1",
              "-cp",
              System.getProperty("java.class.path"),
              KubectlRaft.class.getName(),
              "logs",
              "team-a",
              "--follow",
              "--tail=0");
      builder.environment().merge("PATH", directory.toString(), (path, own) -> own + ":" + path);
      Process logs = builder.start();
      try (BufferedReader lines =
          new BufferedReader(new InputStreamReader(logs.getInputStream(), UTF_8))) {
        assertThat(List.of(lines.readLine(), lines.readLine()))
            .allMatch(line -> line.endsWith(": new") || line.endsWith(": other"));
        assertThat(logs.errorReader().lines().filter(line -> line.contains("demo-1")).findFirst())
            .get(STRING)
            .startsWith("Cannot read the log of demo-1: ");
      } finally {
        logs.destroy();
      }
      assertThat(logs.waitFor(120, TimeUnit.SECONDS)).isTrue();
      for (String pid : Files.readAllLines(directory.resolve("followers"))) {
        var process = ProcessHandle.of(Long.parseLong(pid));
        if (process.isPresent()) {
          process.get().onExit().get(50, TimeUnit.SECONDS);
        }
      }
    }
  }
}
