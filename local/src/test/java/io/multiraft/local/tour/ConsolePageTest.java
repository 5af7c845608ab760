package io.multiraft.local.tour;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.local.process.Children;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsolePageTest {
  /** With {@code --keep-state}, the logs are kept too. */
  @Test
  void ignoresTheAddressOfAnEarlierRun(@TempDir Path directory) throws Exception {
    Path plugin = Files.createDirectory(directory.resolve("bin")).resolve("kubectl-raft");
    Files.writeString(plugin, "#!/bin/sh\necho http://127.0.0.1:2/new/\nexec sleep 600\n");
    assertThat(plugin.toFile().setExecutable(true)).isTrue();
    Path log = Files.writeString(directory.resolve("console.log"), "→ http://127.0.0.1:1/old/\n");

    try (Children children = new Children(directory.resolve("run"))) {
      assertThat(
              ConsolePage.start(
                  directory, directory.resolve("kubeconfig"), System.getenv("PATH"), log, children))
          .contains("http://127.0.0.1:2/new/");
    }
  }
}
