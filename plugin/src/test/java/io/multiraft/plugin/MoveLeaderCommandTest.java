package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MoveLeaderCommandTest {
  @Test
  void suggestsAPatchOfTheSameGroup(@TempDir Path directory) throws IOException {
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      cluster.replaceInResources(
          "\"clusterRef\"", "\"placement\":{\"preferredLeader\":\"demo-0\"},\"clusterRef\"");
      assertThat(cluster.run("move-leader", "team-a", "demo-1", "--context=Ann's west").err())
          .contains("kubectl patch rg/team-a --type=merge")
          .endsWith("}}}' --namespace=default '--context=Ann'\\''s west'\n");
    }
  }
}
