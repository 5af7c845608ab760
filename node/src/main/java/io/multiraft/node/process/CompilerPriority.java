package io.multiraft.node.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes Java's optimizing compiler (C2) give way to requests and elections when processors are
 * short. Java's own options would also slow the quick compiler (C1), which a new node needs at
 * once. Linux only: there each thread has a nice value.
 */
final class CompilerPriority {
  static final int MAX_NICE = 19;

  private static final Logger LOG = LoggerFactory.getLogger(CompilerPriority.class);
  private static final Path PROCESS = Path.of("/proc/self");
  private static final int RENICE_SECONDS = 30;

  /** Among the fields of stat behind the command, which may hold blanks and ends with ')'. */
  private static final int NICE_FIELD = 16;

  private CompilerPriority() {}

  /** Adds this to the compiler's nice value, in the background. A failure is only logged. */
  static void lowerBy(int increment) {
    if (increment > 0 && Files.isDirectory(PROCESS)) {
      Thread thread = new Thread(() -> tryToLower(increment), "multiraft-renice");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private static void tryToLower(int increment) {
    try {
      List<String> threads = compilerThreads();
      if (!threads.isEmpty()) {
        renice(Math.min(MAX_NICE, ownNice() + increment), threads);
      }
    } catch (IOException | InterruptedException e) {
      LOG.info("Java's optimizing compiler keeps its priority: {}", e.getMessage());
    }
  }

  private static List<String> compilerThreads() throws IOException {
    List<String> ids = new ArrayList<>();
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(PROCESS.resolve("task"))) {
      for (Path thread : threads) {
        if (isCompiler(thread)) {
          ids.add(thread.getFileName().toString());
        }
      }
    }
    return ids;
  }

  private static boolean isCompiler(Path thread) {
    try {
      return read(thread.resolve("comm")).startsWith("C2 Compiler");
    } catch (IOException e) {
      return false; // it has ended
    }
  }

  private static int ownNice() throws IOException {
    String stat = read(PROCESS.resolve("stat"));
    return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[NICE_FIELD]);
  }

  /** Linux cuts names after 15 bytes, also within a character. */
  private static String read(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  /** Java 17 cannot make the system call itself. */
  private static void renice(int nice, List<String> threads)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("renice", String.valueOf(nice), "-p"));
    command.addAll(threads);
    Process renice =
        new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    try {
      if (!renice.waitFor(RENICE_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("renice did not end");
      }
      if (renice.exitValue() != 0) {
        throw new IOException(renice.errorReader().lines().findFirst().orElse("renice failed"));
      }
    } finally {
      renice.destroyForcibly();
    }
  }
}
