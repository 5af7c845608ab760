package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupCommandTest {
  private static final String ROUTE = "/v1/groups/7/backup";

  @TempDir private Path directory;
  @TempDir private Path backups;
  private FakeCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new FakeCluster(directory, List.of("team-a"));
    cluster.replaceInResources("\"groupId\"", "\"members\":[{\"node\":\"demo-0\"}],\"groupId\"");
    cluster.serve(0, ROUTE, count -> 42);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private FakeCluster.Result backUpTo(Path file) {
    return cluster.run("backup", "team-a", "-o", file.toString());
  }

  @Test
  void replacesAFileWithOneOfTheUsualPermissions() throws IOException {
    Path file = Files.writeString(backups.resolve("team-a.backup"), "older");
    assertThat(backUpTo(file).exitCode()).isZero();
    assertThat(file).hasContent("42");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(Files.getPosixFilePermissions(Files.createFile(directory.resolve("usual"))));
    try (Stream<Path> files = Files.list(backups)) {
      assertThat(files).containsExactly(file);
    }
  }

  @Test
  void leavesTheUnfinishedFileOfAnotherRunAlone() throws IOException {
    Path other = Files.writeString(backups.resolve("team-a.backup.part"), "half");
    assertThat(backUpTo(backups.resolve("team-a.backup")).exitCode()).isZero();
    assertThat(other).hasContent("half");
  }

  /** {@code /dev/stdout} is a link. */
  @Test
  void replacesNeitherDirectoriesNorLinks() throws IOException {
    Path empty = Files.createDirectory(backups.resolve("nightly"));
    Path link =
        Files.createSymbolicLink(backups.resolve("link"), Files.createFile(backups.resolve("a")));
    for (Path target : List.of(empty, link)) {
      assertThat(backUpTo(target).err())
          .isEqualTo(target + " is a directory, link or device. Name a file with -o.\n");
    }
    assertThat(empty).isDirectory();
    assertThat(link).isSymbolicLink();
  }

  @Test
  void saysWhyItCannotWrite() {
    Path file = backups.resolve("missing/team-a.backup");
    assertThat(backUpTo(file).err()).isEqualTo("Cannot write " + file + ": no such directory\n");
  }
}
