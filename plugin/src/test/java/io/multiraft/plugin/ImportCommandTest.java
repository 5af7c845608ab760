package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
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

  private FakeCluster waitingCluster() throws IOException {
    FakeCluster cluster = new FakeCluster(directory, List.of("team-a"));
    cluster.write("group.json", GROUP);
    cluster.write("etcd.db", "data");
    cluster.serve(0, "/v1/groups/7/backup", count -> Map.of());
    return cluster;
  }

  private FakeCluster.Result importInto(FakeCluster cluster) {
    return cluster.run("import", "team-a", directory.resolve("etcd.db").toString(), "-o", "json");
  }

  @Test
  void saysWhyItCannotReadTheFile() throws IOException {
    Path file = directory.resolve("missing.db");
    try (FakeCluster cluster = waitingCluster()) {
      assertThat(cluster.run("import", "team-a", file.toString()).err())
          .isEqualTo("Cannot read " + file + ": no such file\n");
    }
    assertThat(CommandFailure.cannotRead(file, new AccessDeniedException(file.toString())))
        .hasMessage("Cannot read " + file + ": permission denied");
  }

  @Test
  void doesNotBlameTheNodeForAFileThatFailsMidway() throws IOException {
    UploadTarget target = UploadTarget.of(new ObjectMapper().readTree(GROUP)).orElseThrow();
    InputStream closed = InputStream.nullInputStream();
    closed.close();
    try (FakeCluster cluster = waitingCluster();
        NodeApi api = cluster.openNode("demo-0")) {
      assertThatIOException().isThrownBy(() -> api.restore(target, closed, 4, sent -> {}));
    }
  }

  @Test
  void findsPodsAndTheIdThatAppearWhileItWaits() throws IOException {
    try (FakeCluster cluster = waitingCluster()) {
      Files.move(directory.resolve("pods.json"), directory.resolve("pods.next"));
      Files.copy(directory.resolve("resources.json"), directory.resolve("resources.next"));
      cluster.write("pods.json", "{}");
      cluster.replaceInResources("\"groupId\":7", "\"groupId\":0");
      cluster.write("group.sh", "cp pods.next pods.json; cp resources.next resources.json");

      FakeCluster.Result result = importInto(cluster);

      assertThat(result.out()).as(result.err()).contains("\"groupId\": 7");
    }
  }

  /** The user may change the namespace of the context while the upload runs. */
  @Test
  void staysInTheNamespaceOfTheGroup() throws IOException {
    try (FakeCluster cluster = waitingCluster()) {
      assertThat(importInto(cluster).exitCode()).isZero();
      assertThat(cluster.calls().stream().dropWhile(call -> !call.contains("raftgroup team-a")))
          .isNotEmpty()
          .allMatch(call -> call.contains("--namespace=default"));
    }
  }

  @Test
  void keepsWaitingAfterAFailedReadUnlessTheGroupIsGone() throws IOException {
    String failsSecondRead = "echo >>reads; [ $(wc -l <reads) -eq 2 ] && echo '%s' >&2 && exit 1";
    try (FakeCluster cluster = waitingCluster()) {
      cluster.write("group.sh", failsSecondRead.formatted("connection refused"));
      FakeCluster.Result result = importInto(cluster);
      assertThat(result.exitCode()).as(result.err()).isZero();
      assertThat(result.err()).contains("connection refused");

      cluster.write("reads", "");
      cluster.write("group.sh", failsSecondRead.formatted("raftgroups \"team-a\" not found"));
      assertThat(importInto(cluster).exitCode()).isEqualTo(1);
    }
  }
}
