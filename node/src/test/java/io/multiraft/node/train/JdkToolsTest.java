package io.multiraft.node.train;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkToolsTest {
  @TempDir private Path directory;

  @Test
  void failureHasTheOutputOfTheTool() {
    ProcessBuilder wrong = JdkTools.command("keytool", List.of("-nonsense"));
    assertThatThrownBy(() -> JdkTools.run("keytool", wrong, directory.resolve("log"), 60))
        .hasMessageContainingAll("keytool ended with exit code 1: ", "-nonsense");
  }

  @Test
  void toolThatHangsIsGivenUp() {
    ProcessBuilder hanging = new ProcessBuilder("sleep", "60");
    assertThatThrownBy(() -> JdkTools.run("sleep", hanging, directory.resolve("log"), 0))
        .hasMessage("sleep has not ended after 0 s");
  }
}
