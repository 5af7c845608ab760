package io.multiraft.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectCommandTest {
  /** Users of the quickstart have exported all of these. */
  @Test
  void pointsEtcdctlToTheLocalPortWithoutTls() {
    Map<String, String> environment =
        new HashMap<>(
            Map.of(
                "PATH", "/bin",
                "ETCDCTL_ENDPOINTS", "https://127.0.0.1:1",
                "ETCDCTL_CACERT", "ca.crt",
                "ETCDCTL_CERT", "tls.crt",
                "ETCDCTL_KEY", "tls.key"));
    ConnectCommand.configureEtcdctl(environment, "127.0.0.1:2");
    assertThat(environment)
        .containsExactlyInAnyOrderEntriesOf(
            Map.of("PATH", "/bin", "ETCDCTL_ENDPOINTS", "127.0.0.1:2"));
  }

  @Test
  void userWhoCannotReadTheClusterConnectsWithACertificateIfThereIsOne(@TempDir Path directory)
      throws IOException {
    try (FakeCluster fake = new FakeCluster(directory, List.of("team-a"))) {
      Kubectl kubectl = new Kubectl(fake.kubectl().toString(), List.of());
      Resources resources = Resources.read(kubectl, List.of());
      Resources.Group group = resources.groups().get(0);
      Resources.Cluster unread = Resources.fromStatusOf(group).clusterOf(group);
      assertThat(GroupConnector.clientSecret(kubectl, unread, group)).isEmpty();

      fake.write("secret.json", "{\"data\": {\"tls.crt\": \"\"}}");
      assertThat(GroupConnector.clientSecret(kubectl, unread, group)).isPresent();
      assertThat(GroupConnector.clientSecret(kubectl, resources.clusterOf(group), group))
          .as("the cluster is known to have no TLS")
          .isEmpty();

      Files.delete(directory.resolve("secret.json"));
      assertThat(GroupConnector.clientSecret(kubectl, unread, group)).isEmpty();
    }
  }

  /** As in {@code curl -d @request.json}. */
  @Test
  void passesArgumentsThatBeginWithAnAtSignUnchanged(@TempDir Path directory) throws IOException {
    String file = "@" + Files.writeString(directory.resolve("request.json"), "two words");
    List<String> command =
        KubectlRaft.commandLine()
            .parseArgs("connect", "team-a", "--", "program", file, "@@value")
            .subcommand()
            .matchedPositionalValue(1, List.of());
    assertThat(command).containsExactly("program", file, "@@value");
  }

  @Test
  void readsItsOwnArgumentsFromAFile(@TempDir Path directory) throws IOException {
    String file = "@" + Files.writeString(directory.resolve("arguments"), "team-a");
    String group =
        KubectlRaft.commandLine()
            .parseArgs("connect", file, "--", "program")
            .subcommand()
            .matchedPositionalValue(0, "");
    assertThat(group).isEqualTo("team-a");
  }

  @Test
  void endsItsCommandWhenItIsTerminated(@TempDir Path directory) throws Exception {
    try (FakeCluster fake = new FakeCluster(directory, List.of("team-a"))) {
      fake.replaceInResources("\"groupId\"", "\"members\":[{\"node\":\"demo-0\"}],\"groupId\"");
      ProcessBuilder builder =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-cp",
                  System.getProperty("java.class.path"),
                  KubectlRaft.class.getName(),
                  "connect",
                  "team-a",
                  "--",
                  "sh",
                  "-c",
                  "echo $$; exec sleep 600")
              .redirectError(ProcessBuilder.Redirect.INHERIT);
      builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
      Process connect = builder.start();
      ProcessHandle child =
          ProcessHandle.of(Long.parseLong(connect.inputReader(UTF_8).readLine())).orElseThrow();
      try {
        connect.destroy();
        assertThat(connect.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(child.isAlive()).isFalse();
      } finally {
        child.destroyForcibly();
        connect.destroyForcibly();
      }
    }
  }
}
