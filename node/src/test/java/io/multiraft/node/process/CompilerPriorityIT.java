package io.multiraft.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.multiraft.node.FreePorts;
import io.multiraft.node.NodeCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class CompilerPriorityIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String C2 = "C2 CompilerThre";

  @TempDir Path directory;
  private Process node;

  @AfterEach
  void stopNode() throws InterruptedException {
    node.destroyForcibly().waitFor();
  }

  @ParameterizedTest
  @CsvSource({"0, , 10", "1, 3, 4", "1, 19, 19", "0, 0, 0"})
  void onlyTheOptimizingCompilerGivesWay(int ofProcess, Integer option, int ofCompiler)
      throws Exception {
    int inherited = nice(Path.of("/proc/thread-self"));
    start(
        List.of("nice", "-n", String.valueOf(ofProcess)),
        option == null ? List.of() : List.of("--compiler-nice=" + option));

    await()
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(IOException.class) // a thread has ended meanwhile
        .untilAsserted(
            () -> {
              assertThat(log()).contains("Listening on");
              Map<String, Integer> threads = niceOfThreads();
              assertThat(threads.remove(C2)).isEqualTo(Math.min(19, inherited + ofCompiler));
              assertThat(threads).containsKey("C1 CompilerThre");
              assertThat(threads.values()).containsOnly(Math.min(19, inherited + ofProcess));
            });
  }

  @Test
  void nodeRunsWithoutRenice() throws Exception {
    start(List.of("env", "PATH=" + directory), List.of());

    awaitLog("keeps its priority", "renice", "Listening on");
  }

  @Test
  void nodeSaysWhyReniceFailed() throws Exception {
    Path renice = directory.resolve("renice");
    Files.writeString(renice, "#!/bin/sh\necho not permitted >&2\nexit 1\n");
    assertThat(renice.toFile().setExecutable(true)).isTrue();
    start(List.of("env", "PATH=" + directory), List.of());

    awaitLog("keeps its priority: not permitted", "Listening on");
  }

  private void awaitLog(String... parts) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(log()).contains(parts));
  }

  private void start(List<String> prefix, List<String> options) throws IOException {
    List<String> command = new ArrayList<>(prefix);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:CICompilerCount=2"); // one thread for each compiler, on any machine
    command.add("-Dmultiraft.logging=src/main/jib/usr/lib/multiraft/logback.xml");
    command.addAll(List.of("-cp", NodeCommand.CLASS_PATH, Main.class.getName()));
    command.addAll(options);
    command.add("--data=" + directory.resolve("data"));
    command.addAll(List.of("--node-id=1", "--listen=127.0.0.1:" + FreePorts.next()));
    node =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
  }

  private String log() throws IOException {
    return Files.readString(directory.resolve("log"));
  }

  /** By name. */
  private Map<String, Integer> niceOfThreads() throws IOException {
    Map<String, Integer> all = new TreeMap<>();
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + node.pid() + "/task"))) {
      for (Path thread : threads.toList()) {
        all.merge(Files.readString(thread.resolve("comm")).strip(), nice(thread), Math::max);
      }
    }
    return all;
  }

  /** From the priority, which is 20 higher. */
  private static int nice(Path thread) throws IOException {
    String stat = Files.readString(thread.resolve("stat"));
    return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[15]) - 20;
  }
}
