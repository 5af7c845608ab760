package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletionTest {
  @TempDir Path directory;
  private FakeCluster cluster;

  @BeforeEach
  void makeCluster() throws IOException {
    cluster = new FakeCluster(directory, List.of());
    cluster.close(); // kubectl is enough
    cluster.write("clusters.txt", "demo   3/3   True\nother   3/3   True\n");
    cluster.write(
        "groups.txt", "team-a   demo   demo-0\nteam-b   demo   demo-1\nshop   demo   x\n");
    cluster.write("pods.txt", "demo-0   1/1   Running\ndemo-1   1/1   Running\n");
    cluster.write("namespaces.txt", "default   Active\nshop   Active\n");
  }

  private Completion.Result complete(String... words) {
    return new Completion(
            KubectlRaft.commandLine(),
            List.of(words),
            new ClusterNames(cluster.kubectl().toString()))
        .complete();
  }

  /** Without descriptions. */
  private Stream<String> values(String... words) {
    return complete(words).candidates().stream().map(line -> line.replaceFirst("\t.*", ""));
  }

  @Test
  void completesCommandsAndOptions() {
    assertThat(complete("sta").candidates())
        .containsExactly(
            "status\tShows clusters with their nodes and groups, leaders, and members that lag"
                + " behind.");
    assertThat(values("")).contains("top", "logs", "drain").doesNotContain("__complete");
    assertThat(values("status", "--a")).containsExactly("--all", "--all-namespaces");
    assertThat(values("top", "--sort-by", "wr")).containsExactly("writes");
    assertThat(values("top", "--sort-by=wr")).containsExactly("writes");
    assertThat(values("status", "-o", "")).containsExactly("json", "yaml");
    assertThat(complete("backup", "team-a", "-o", "").directive()).isZero(); // files
    assertThat(complete("connect", "team-a", "--", "et").directive()).isZero();
    assertThat(complete("unknown", "").candidates()).isEmpty();
  }

  @Test
  void completesNamesFromTheCluster() throws IOException {
    assertThat(values("status", "")).containsExactly("demo", "other");
    assertThat(values("logs", "team")).containsExactly("team-a", "team-b");
    assertThat(values("move-leader", "team-a", "")).containsExactly("demo-0", "demo-1");
    assertThat(values("move-leader", "team-a", "demo-0", "")).isEmpty();
    assertThat(values("drain", "-n", "sh")).containsExactly("shop");
    assertThat(values("--context=west", "logs", "-nshop", "-f", "sh")).containsExactly("shop");
    assertThat(cluster.calls())
        .endsWith("get raftgroups --no-headers --context=west --namespace=shop");
  }
}
