package io.multiraft.node.train;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code bin/multiraft-node} of a release, and that of the image, do with the AOT cache. */
@Timeout(60)
class TrainScriptTest {

  /** Like Java, it writes a cache however the program ends. */
  private static final String JAVA =
      """
      #!/bin/sh
      for option; do
        case $option in
          -XX:AOTCacheOutput=*) cache=${option#*=}; echo new > "$cache" ;;
          --fail-writing) touch "$cache.config" ;;
          --wrong) exit 2 ;;
          --seconds=600) echo $$; exec sleep 600 ;;
        esac
      done
      """;

  @TempDir private Path release;

  @BeforeEach
  void unpack() throws IOException {
    for (String name : List.of("bin", "conf", "lib")) {
      Files.createDirectory(release.resolve(name));
    }
    Files.copy(Path.of("../bin/multiraft-node"), release.resolve("bin/multiraft-node"));
    assertThat(Files.writeString(release.resolve("bin/java"), JAVA).toFile().setExecutable(true))
        .isTrue();
    Files.writeString(release.resolve("lib/java.aot"), "old");
  }

  private Process train(String option) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", release + "/bin/multiraft-node", "train", option);
    builder.environment().put("JAVA_HOME", release.toString());
    return builder.start();
  }

  @ParameterizedTest
  @CsvSource({"x86_64, true", "aarch64, false"})
  void imageUsesCacheOnlyOnItsProcessor(String processor, boolean used) throws Exception {
    Path script = release.resolve("bin/in-image");
    Files.copy(Path.of("src/main/jib/usr/bin/multiraft-node"), script);
    Path lib = Files.createDirectory(release.resolve("lib/multiraft"));
    Files.writeString(lib.resolve("java.aot"), "cache");
    Files.writeString(lib.resolve("java.aot.processor"), "x86_64\n");
    Files.writeString(release.resolve("bin/java"), "#!/bin/sh\necho \"$@\"\n");
    Path uname = Files.writeString(release.resolve("bin/uname"), "#!/bin/sh\necho " + processor);
    assertThat(uname.toFile().setExecutable(true)).isTrue();
    ProcessBuilder builder = new ProcessBuilder("sh", script.toString());
    builder.environment().put("PATH", release.resolve("bin") + ":" + System.getenv("PATH"));

    String options = builder.start().inputReader().readLine();

    assertThat(options.contains("-XX:AOTCache=")).as(options).isEqualTo(used);
  }

  private void assertOnlyCacheIs(String content) {
    assertThat(release.resolve("lib").toFile().list()).containsExactly("java.aot");
    assertThat(release.resolve("lib/java.aot")).hasContent(content);
  }

  @ParameterizedTest
  @CsvSource({
    "--seconds=1, 0, new",
    "--wrong, 2, old",
    "--fail-writing, 1, old",
    "--help, 0, old",
    "-h, 0, old",
    "--version, 0, old",
    "-V, 0, old"
  })
  void onlyACompleteTrainingReplacesTheCache(String option, int exitCode, String cache)
      throws Exception {
    assertThat(train(option).waitFor()).isEqualTo(exitCode);

    assertOnlyCacheIs(cache);
  }

  @Test
  void oldJavaStartsTheProgramThatSaysWhatItNeeds() throws Exception {
    Files.writeString(
        release.resolve("bin/java"),
        """
        #!/bin/sh
        case $* in *-Xlog:aot*) exit 1 ;; esac
        echo needs a newer Java
        exit 1
        """);

    Process script = train("--seconds=1");

    assertThat(script.inputReader().readLine()).isEqualTo("needs a newer Java");
    assertThat(script.waitFor()).isEqualTo(1);
    assertOnlyCacheIs("old");
  }

  @Test
  void aSignalStopsJavaAndKeepsTheCache() throws Exception {
    Process script = train("--seconds=600");
    ProcessHandle java =
        ProcessHandle.of(Long.parseLong(script.inputReader().readLine())).orElseThrow();

    script.toHandle().destroy();

    assertThat(script.waitFor()).isNotZero();
    assertThat(java.isAlive()).isFalse();
    assertOnlyCacheIs("old");
  }
}
