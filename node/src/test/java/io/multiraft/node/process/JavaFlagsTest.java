package io.multiraft.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Java silently ignores a compiler command for a method that was renamed. */
class JavaFlagsTest {
  private static final Path FLAGS = Path.of("src/main/jib/usr/lib/multiraft/java.flags");
  private static final Pattern OWN_METHOD = Pattern.compile("io[.]multiraft[.]\\S+");

  static Stream<String> methods() throws IOException {
    return OWN_METHOD.matcher(Files.readString(FLAGS)).results().map(MatchResult::group);
  }

  @ParameterizedTest
  @MethodSource("methods")
  void namedMethodExists(String method) throws ClassNotFoundException {
    String[] parts = method.split("::", 2);
    assertThat(Class.forName(parts[0])).hasDeclaredMethods(parts[1]);
  }
}
