package io.multiraft.node.port;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

/** Depends on the compiler, so {@code .ci/newest-jdk} runs it too. */
class EventLoopGroupsTest {
  /** Java loads the classes in a stack map when it verifies the method. */
  @Test
  void classFileDoesNotNameWhatNetty41Lacks() throws IOException {
    try (InputStream file = EventLoopGroups.class.getResourceAsStream("EventLoopGroups.class")) {
      String names = new String(file.readAllBytes(), ISO_8859_1);

      assertThat(names).contains("NioEventLoopGroup").doesNotContain("MultiThreadIoEventLoopGroup");
    }
  }
}
