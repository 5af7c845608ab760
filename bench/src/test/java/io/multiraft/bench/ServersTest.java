package io.multiraft.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script that prints its pid stands in for the node, and a plain directory for the cgroups. */
class ServersTest {
  @TempDir private Path home;

  @BeforeEach
  void writeScript() throws IOException {
    Path node = Files.createDirectory(home.resolve("bin")).resolve("multiraft-node");
    Files.writeString(node, "#!/bin/sh\necho $$\nexec cat\n");
    Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void restartsOneServerAndKeepsItsLog() throws Exception {
    Path log = home.resolve("server-2.log");
    try (Servers servers = start()) {
      await().until(() -> Files.readString(log).endsWith("\n"));

      servers.stop(2);
      assertThat(servers.obstacle().orElseThrow()).startsWith("server 2 has ended");
      servers.restart(2);

      await().until(() -> Files.readAllLines(log).size() == 2);
      assertThat(servers.obstacle()).isEmpty();
    }
  }

  @Test
  void frozenServerStaysUntilItIsRestarted() throws Exception {
    Path log = home.resolve("server-2.log");
    try (Servers servers = start()) {
      await().until(() -> Files.readString(log).endsWith("\n"));
      Path status = Path.of("/proc", Files.readString(log).strip(), "status");

      servers.fail(2, Servers.Fault.FROZEN);
      await().until(() -> Files.readString(status).contains("(stopped)"));
      servers.restart(2);

      assertThat(status).doesNotExist();
      assertThat(servers.obstacle()).isEmpty();
    }
  }

  @Test
  void forwardedLoadOnlyAsksAFourthNodeThatKnowsTheOthers() throws IOException {
    SystemKind kind = SystemKind.FORWARDED;
    Endpoints endpoints = Endpoints.free(kind.servers());
    String fourth = endpoints.clients().get(3);

    assertThat(kind.serverCommand(home, 4, home, endpoints, 1, Optional.empty()))
        .contains(
            "--listen=" + fourth, "--nodes=" + String.join(",", endpoints.clients().subList(0, 3)));
    assertThat(kind.loadCommand(home, endpoints, 1, Optional.empty())).endsWith("1", fourth);
  }

  @Test
  void eachServerRunsInItsOwnCgroup() throws IOException {
    Path cpu = Files.createDirectory(home.resolve("cpu"));
    Path run = Files.createDirectory(home.resolve("run"));
    ServerOptions options = new ServerOptions("", 0.25, home, Optional.empty());

    try (Servers servers =
        Servers.start(
            SystemKind.MULTIRAFT, home, run, Endpoints.free(Servers.MEMBERS), 1, options)) {
      for (int id = 1; id <= Servers.MEMBERS; id++) {
        Path log = run.resolve("server-" + id + ".log");
        await().until(() -> Files.readString(log).endsWith("\n"));
        Path cgroup = cpu.resolve("multiraft-bench-run-" + id);
        assertThat(cgroup.resolve("cgroup.procs")).hasSameTextualContentAs(log);
        deleteFiles(cgroup); // those of a real one do not keep it from being deleted
      }
      assertThat(servers.obstacle()).isEmpty();
    }

    assertThat(cpu).isEmptyDirectory();
  }

  private Servers start() throws IOException {
    ServerOptions options = new ServerOptions("", 0, Optional.empty());
    return Servers.start(
        SystemKind.MULTIRAFT, home, home, Endpoints.free(Servers.MEMBERS), 1, options);
  }

  private static void deleteFiles(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
  }
}
