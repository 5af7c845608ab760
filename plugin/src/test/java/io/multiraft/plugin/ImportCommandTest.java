package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportCommandTest {
  /** Planned, and ready as well, so that the command waits for neither. */
  private static final String GROUP =
      """
      {"metadata": {"name": "team-a", "namespace": "default", "uid": "uid-7"},
       "status": {"groupId": 7, "restoredFrom": "upload", "endpoint": "team-a:2379",
                  "bootstrapMembers": [{"serverId": 1, "node": "demo-0"}],
                  "conditions": [{"type": "Ready", "status": "True"}]}}""";

  @TempDir private Path directory;

  @Test
  void warnsOnlyIfTheGroupKeepsEarlierData() throws IOException {
    String file = Files.writeString(directory.resolve("etcd.db"), "data").toString();
    Object exists = new FakeCluster.Problem(409, "urn:multiraft:group-exists", "exists");
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      cluster.write("group.json", GROUP);
      cluster.serve(0, "/v1/groups/7/backup", count -> count == 0 ? Map.of() : exists);

      FakeCluster.Result first = cluster.run("import", "team-a", file);
      assertThat(first.err()).isEmpty();
      assertThat(first.out()).endsWith("team-a is ready at team-a:2379\n");

      assertThat(cluster.run("import", "team-a", file).err())
          .startsWith("Warning: team-a keeps the data of an earlier import.");
    }
  }
}
