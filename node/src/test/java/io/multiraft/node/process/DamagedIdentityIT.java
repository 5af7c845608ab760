package io.multiraft.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.FreePorts;
import io.multiraft.node.NodeCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What users see if a command finds a damaged file {@code identity}. */
@Timeout(240)
class DamagedIdentityIT {
  @ParameterizedTest
  @CsvSource({
    "--node-id=1 --listen=127.0.0.1:PORT, identity",
    "single --id=1 --listen=127.0.0.1:PORT, identity",
    "dev --port=PORT, node-1/identity"
  })
  void commandPrintsOneLineWithTheRemedy(String arguments, String file, @TempDir Path data)
      throws Exception {
    Path identity = data.resolve(file);
    Files.createDirectories(identity.getParent());
    Files.writeString(identity, "damaged");
    ProcessBuilder builder =
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    List<String> command = builder.command();
    command.addAll(NodeCommand.javaOptions());
    command.add("-Dmultiraft.logging=src/main/jib/usr/lib/multiraft/logback.xml");
    command.addAll(List.of("-cp", NodeCommand.CLASS_PATH, Main.class.getName()));
    command.addAll(List.of(arguments.replace("PORT", "" + FreePorts.next()).split(" ")));
    command.add("--data=" + data);
    Path screen = data.resolve("screen");

    Process process = builder.redirectErrorStream(true).redirectOutput(screen.toFile()).start();
    try {
      assertThat(process.waitFor()).isEqualTo(1);
    } finally {
      process.destroyForcibly();
    }

    assertThat(Files.readAllLines(screen))
        .noneMatch(line -> line.startsWith("\tat "))
        .filteredOn(line -> line.contains(identity.toString()))
        .singleElement()
        .asString()
        .contains("restore that file, or start with an empty directory");
  }
}
