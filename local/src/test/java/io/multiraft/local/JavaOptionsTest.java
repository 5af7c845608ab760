package io.multiraft.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The start scripts' options for Java are defaults: those of users win. */
class JavaOptionsTest {
  private static final String NODE = "../node/src/main/jib/usr/bin/multiraft-node";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    NODE + ", MaxRAMPercentage, 50.0",
    NODE + ", ExitOnOutOfMemoryError, true",
    NODE + ", UseTransparentHugePages, true",
    NODE + ", InlineSmallCode, 1200",
    "../operator/src/main/jib/usr/bin/multiraft-operator, MaxRAMPercentage, 60.0",
    "../operator/src/main/jib/usr/bin/multiraft-operator, TieredStopAtLevel, 1",
    "../operator/src/main/jib/usr/bin/multiraft-uninstall, TieredStopAtLevel, 1",
  })
  void scriptsHaveDefaults(String script, String flag, String value) throws Exception {
    assertThat(flag(start(script, ""), flag)).startsWith(value);
  }

  @ParameterizedTest
  @CsvSource({
    NODE + ", -XX:MaxRAMPercentage=30, MaxRAMPercentage, 30.0",
    NODE + ", -XX:-UseTransparentHugePages, UseTransparentHugePages, false",
    NODE + ", -XX:InlineSmallCode=2500, InlineSmallCode, 2500",
    NODE + ", -XX:+UseParallelGC, UseParallelGC, true",
    "../operator/src/main/jib/usr/bin/multiraft-operator, -XX:MaxRAMPercentage=30, MaxRAMPercentage, 30.0",
    "../operator/src/main/jib/usr/bin/multiraft-operator, -XX:TieredStopAtLevel=4, TieredStopAtLevel, 4",
    "../operator/src/main/jib/usr/bin/multiraft-uninstall, -XX:+UseParallelGC, UseParallelGC, true",
  })
  void variableWins(String script, String option, String flag, String value) throws Exception {
    assertThat(flag(start(script, option), flag)).startsWith(value);
  }

  @Test
  void smallNodeHasNoSerialCollectorUnlessAsked() throws Exception {
    assertThat(flag(start(NODE, "-XX:ActiveProcessorCount=1"), "UseG1GC")).isEqualTo("true");
    assertThat(flag(start(NODE, "-XX:+UseSerialGC"), "UseG1GC")).isEqualTo("false");
  }

  /** Java would print each of its commands for the compiler before the node's own output. */
  @Test
  void compilerLeavesOutClassLoadingQuietly() throws Exception {
    String output = start(NODE, "");
    assertThat(output)
        .contains("exclude,jdk.internal.loader.*::*")
        .doesNotContain("CompileCommand: ");
  }

  /** Java only warns of a command for the compiler that it does not understand. */
  @Test
  void compilerUnderstandsItsCommands() throws Exception {
    assertThat(start(NODE, ""))
        .contains("dontinline,io.multiraft.node.kv.RevisionStore::put")
        .doesNotContain("CompileCommand: An error occurred");
  }

  /** Java refuses to start if two collectors are chosen. */
  @Test
  void collectorOfTheVariableReplacesThatOfDev() throws Exception {
    assumeTrue(Files.exists(Path.of("../node/target/multiraft-node.jar")), "needs mvn package");
    assertThat(flag(start("../bin/multiraft-node", "", "dev", "--help"), "UseSerialGC"))
        .isEqualTo("true");
    String chosen = start("../bin/multiraft-node", "-XX:+UseParallelGC", "dev", "--help");
    assertThat(flag(chosen, "UseParallelGC")).isEqualTo("true");
  }

  /** What Java prints of its flags; outside of the image it finds no program to run then. */
  private String start(String script, String javaOptions, String... arguments)
      throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    ProcessBuilder builder = new ProcessBuilder(Path.of(script).toRealPath().toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:+PrintFlagsFinal " + javaOptions);
    builder.redirectErrorStream(true).redirectOutput(output.toFile()).start().waitFor();
    return Files.readString(output, UTF_8);
  }

  private static String flag(String output, String name) {
    Matcher flag = Pattern.compile(" " + name + " += (\\S*)").matcher(output);
    assertThat(flag.find()).as("%s in: %s", name, output).isTrue();
    return flag.group(1);
  }
}
