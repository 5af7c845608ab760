package io.multiraft.node.port.tls;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsContentsTest {
  /** A Secret that is mounted without subPath is a directory. */
  @Test
  void namesADirectoryThatIsGivenAsAFile(@TempDir Path directory) {
    assertThatThrownBy(() -> TlsContents.read(directory)).hasMessage(directory + " is a directory");
  }
}
