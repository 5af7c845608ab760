package io.multiraft.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A support bundle contains no secrets. */
class BundleTest {
  @TempDir Path directory;

  @Test
  void redactsSecretsAndListsMissingFiles() throws IOException {
    Path file = directory.resolve("bundle.zip");
    try (Bundle bundle = new Bundle(file)) {
      bundle.redact("s3cret");
      bundle.add("log.txt", () -> "Bearer s3cret was refused".getBytes(StandardCharsets.UTF_8));
      bundle.add(
          "node.json",
          () -> {
            throw new CommandFailure("demo-0 does not answer");
          });
    }
    try (ZipFile zip = new ZipFile(file.toFile())) {
      assertThat(text(zip, "log.txt")).isEqualTo("Bearer (hidden) was refused");
      assertThat(text(zip, "missing.txt")).isEqualTo("node.json: demo-0 does not answer\n");
      assertThat(zip.getEntry("node.json")).isNull();
    }
  }

  @Test
  void redactsTheTokenInEveryLog() throws IOException {
    Path file = directory.resolve("bundle.zip");
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      cluster.write("demo-0.log", "Bearer secret");
      assertThat(cluster.run("bundle", "-o", file.toString()).exitCode()).isZero();
    }
    try (ZipFile zip = new ZipFile(file.toFile())) {
      assertThat(text(zip, "demo/demo-0.log")).isEqualTo("Bearer (hidden)");
    }
  }

  @Test
  void saysWhyItCannotWrite() throws IOException {
    Path file = directory.resolve("missing/bundle.zip");
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      assertThat(cluster.run("bundle", "-o", file.toString()).err())
          .isEqualTo("Cannot write " + file + ": no such directory\n");
    }
  }

  /** Two pods of the same name make the zip file refuse an entry. */
  @Test
  void failureKeepsTheEarlierFileAndLeavesNoOther(@TempDir Path output) throws IOException {
    Path earlier = Files.writeString(output.resolve("earlier.zip"), "earlier");
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      String pods = Files.readString(directory.resolve("pods.json"));
      cluster.write("pods.json", pods.replace("demo-1", "demo-0"));
      cluster.write("demo-0.log", "a log");
      for (Path file : List.of(earlier, output.resolve("new.zip"))) {
        assertThat(cluster.run("bundle", "-o", file.toString()).err())
            .startsWith("Cannot write " + file);
      }
    }
    assertThat(output.toFile().list()).containsExactly("earlier.zip");
    assertThat(earlier).hasContent("earlier");
  }

  @Test
  void writesThroughALink() throws IOException {
    Path file = Files.createFile(directory.resolve("bundle.zip"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), file);
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      assertThat(cluster.run("bundle", "-o", link.toString()).exitCode()).isZero();
    }
    assertThat(link).isSymbolicLink();
    assertThat(file).isNotEmptyFile();
  }

  @Test
  void keepsGoingWhenANodeCannotBeAskedAgain() throws IOException {
    Path file = directory.resolve("bundle.zip");
    try (FakeCluster cluster = new FakeCluster(directory, List.of("team-a"))) {
      cluster.write("demo-2.log", "the last log");
      cluster.serve(
          0,
          "/v1/groups",
          count -> {
            assertThat(directory.resolve("secret.json").toFile().delete()).isTrue();
            return Map.of("groups", List.of());
          });
      FakeCluster.Result result = cluster.run("bundle", "-o", file.toString());
      assertThat(result.exitCode()).isZero();
      assertThat(result.out()).contains("Not included: demo/demo-0-*: ");
    }
    try (ZipFile zip = new ZipFile(file.toFile())) {
      assertThat(text(zip, "demo/demo-2.log")).isEqualTo("the last log");
    }
  }

  private static String text(ZipFile zip, String name) throws IOException {
    return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), UTF_8);
  }
}
