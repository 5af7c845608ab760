package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiscardCommandTest {
  private static final String OWN = "{\"groupId\":3,\"uid\":\"u3\"}";
  private static final String OTHER = "{\"groupId\":4,\"uid\":\"u4\"}";

  @TempDir private Path directory;
  private FakeCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new FakeCluster(directory, List.of("team-a"));
    Map<String, Object> orphan =
        Map.of("groupId", 3, "uid", "retained:orphaned:u3", "name", "a", "namespace", "shop");
    cluster.serve(0, "/v1/groups", count -> Map.of("groups", List.of(orphan)));
    for (int node = 0; node < FakeCluster.NODES; node++) {
      cluster.serve(node, "/v1/groups/3", count -> new FakeCluster.Problem(404, "gone", "Gone"));
    }
    cluster.write("cluster.json", resource(1, ""));
    cluster.write("version.txt", "2");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static String resource(int version, String entries) {
    return "{\"metadata\":{\"resourceVersion\":\"%d\"},\"spec\":{\"discardedGroups\":[%s]}}"
        .formatted(version, entries);
  }

  @Test
  void keepsEntriesThatAnotherRunAddsMeanwhile() throws IOException {
    cluster.write("cluster.next", resource(2, OTHER));
    assertThat(cluster.run("discard", "demo", "--confirm=1").exitCode()).isZero();
    assertThat(Files.readAllLines(directory.resolve("patches")))
        .containsExactly(resource(2, OTHER + "," + OWN), resource(2, OTHER));
  }

  @Test
  void saysThatItLeavesOutRetainedGroups() {
    Map<String, Object> retained =
        Map.of("groupId", 3, "uid", "retained:u3", "name", "a", "namespace", "shop");
    cluster.serve(0, "/v1/groups", count -> Map.of("groups", List.of(retained)));
    String hint = "Not counted: 1 group with deletionPolicy Retain. To include it, add --retained";
    assertThat(cluster.run("discard", "demo").out()).contains(hint);
    assertThat(cluster.run("discard", "demo", "--confirm=1").err()).contains(hint);
    assertThat(cluster.run("discard", "demo", "--retained").out()).doesNotContain("Not counted");
  }

  @Test
  void givesUpAfterTenConflicts() throws IOException {
    FakeCluster.Result result = cluster.run("discard", "demo", "--confirm=1");
    assertThat(result.exitCode()).isNotZero();
    assertThat(result.err()).contains("RaftCluster demo was changed by others 10 times in a row");
    assertThat(cluster.calls()).filteredOn(call -> call.startsWith("patch")).hasSize(10);
    assertThat(directory.resolve("patches")).doesNotExist();
  }
}
