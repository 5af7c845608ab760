package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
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
  private static final FakeCluster.Problem FULL =
      new FakeCluster.Problem(507, "urn:multiraft:no-space", "The disk is full");

  @TempDir private Path directory;
  @TempDir private Path backups;
  private FakeCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new FakeCluster(directory, List.of("team-a"));
    cluster.replaceInResources(
        "\"groupId\"", "\"members\":[{\"node\":\"demo-0\"},{\"node\":\"demo-2\"}],\"groupId\"");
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

  @Test
  void doesNotBlameTheNodeForAFileThatCannotBeWritten() throws IOException {
    OutputStream closed = OutputStream.nullOutputStream();
    closed.close();
    try (NodeApi api = cluster.openNode("demo-0")) {
      assertThatThrownBy(() -> api.backup(7, "uid-7", closed)).isInstanceOf(IOException.class);
    }
  }

  @Test
  void asksTheNextMemberIfOneRefuses() {
    cluster.serve(0, ROUTE, count -> FULL);
    cluster.serve(2, ROUTE, count -> 43);
    Path file = backups.resolve("team-a.backup");
    FakeCluster.Result result = backUpTo(file);
    assertThat(result.exitCode()).isZero();
    assertThat(result.err()).startsWith("demo-0 refused the request: The disk is full");
    assertThat(result.out()).endsWith("2 bytes from demo-2\n");
    assertThat(file).hasContent("43");
  }

  @Test
  void keepsTheOldFileIfAllMembersRefuse() throws IOException {
    cluster.serve(0, ROUTE, count -> FULL);
    cluster.serve(2, ROUTE, count -> FULL);
    Path file = Files.writeString(backups.resolve("team-a.backup"), "older");
    FakeCluster.Result result = backUpTo(file);
    assertThat(result.exitCode()).isOne();
    assertThat(result.err())
        .contains("demo-0 refused", "demo-2 refused")
        .endsWith("No member of team-a delivered a backup\n");
    assertThat(file).hasContent("older");
  }
}
