package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusCommandTest {
  private static final String REFERENCE = "\"clusterRef\":{\"name\":\"demo\"}";
  private static final String MISSING =
      "team-a needs the RaftCluster dmeo in the namespace default, which does not exist";

  @TempDir private Path directory;

  @Test
  void mentionsRetainedGroups() throws IOException {
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      assertThat(cluster.run("status").out()).doesNotContain("retained");

      cluster.replaceInResources(
          "\"RaftCluster\"", "\"RaftCluster\",\"status\":{\"retainedGroups\":[{},{}]}");
      assertThat(cluster.run("status").out()).contains(" 2 retained groups without a RaftGroup");
      assertThat(cluster.run("status", "-o", "yaml").out()).contains("retainedGroups: 2");
    }
  }

  @Test
  void reportsGroupsWhoseClusterDoesNotExist() throws IOException {
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      cluster.replaceInResources(REFERENCE, REFERENCE.replace("demo", "dmeo"));

      FakeCluster.Result text = cluster.run("status");
      assertThat(text.err()).isEqualTo(MISSING + "\n");
      assertThat(text.exitCode()).isZero();
      assertThat(
              new ObjectMapper().readTree(cluster.run("status", "-o", "json").out()).get("errors"))
          .extracting(JsonNode::asText)
          .containsExactly(MISSING);
      assertThat(cluster.run("status", "demo").err()).isEmpty();

      cluster.replaceInResources("RaftCluster", "Other");
      assertThat(cluster.run("status").err()).contains(MISSING, "No RaftClusters found");
    }
  }

  @Test
  void reportsAClusterOfAnotherNamespaceOnlyIfItIsKnownToBeMissing() throws IOException {
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      cluster.replaceInResources(REFERENCE, REFERENCE.replace("}", ",\"namespace\":\"platform\"}"));
      String script = Files.readString(cluster.kubectl());
      cluster.write(
          "kubectl",
          script.replace("  config*", "  *raftclusters*=platform*) . ./platform.sh ;;\n  config*"));

      cluster.write("platform.sh", "sed s/default/platform/g resources.json");
      assertThat(cluster.run("status").err()).isEmpty();

      cluster.write("platform.sh", "echo 'raftclusters is forbidden' >&2; exit 1");
      assertThat(cluster.run("status").err()).isEmpty();

      cluster.write("platform.sh", "echo '{}'");
      assertThat(cluster.run("status").err()).contains("namespace platform, which does not exist");
    }
  }
}
