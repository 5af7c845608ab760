package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command stays in one Kubernetes cluster when the user switches the context elsewhere. */
class ContextTest {
  @TempDir private Path directory;

  @Test
  void namesTheContextThatWasCurrentAtTheStart() throws IOException {
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      cluster.write("context.txt", "west\n");
      assertThat(cluster.run("drain", "demo-0", "--kubeconfig=own").exitCode()).isZero();
      assertThat(cluster.calls())
          .allMatch(call -> call.contains("--kubeconfig=own"))
          .filteredOn(call -> call.startsWith("get"))
          .isNotEmpty()
          .allMatch(call -> call.contains("--context=west"));
    }
  }

  @Test
  void prefersTheContextThatTheUserNames() throws IOException {
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      cluster.write("context.txt", "west\n");
      assertThat(cluster.run("drain", "demo-0", "--context=east").exitCode()).isZero();
      assertThat(cluster.calls())
          .allMatch(call -> call.endsWith(" --context=east") && !call.contains("west"));
    }
  }
}
