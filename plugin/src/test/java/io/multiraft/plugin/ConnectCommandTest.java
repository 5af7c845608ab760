package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
}
