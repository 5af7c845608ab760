package io.multiraft.node.train;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the tools of the JDK that runs this process, such as keytool. */
final class JdkTools {
  private JdkTools() {}

  /** Returns a command without the user's Java options, which may write the nodes' AOT cache. */
  static ProcessBuilder command(String tool, List<String> arguments) {
    ProcessBuilder builder =
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", tool).toString());
    builder.command().addAll(arguments);
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    builder.environment().remove("JDK_JAVA_OPTIONS");
    return builder;
  }

  /**
   * Runs a command to its end.
   *
   * @param name for errors
   * @param log receives its output
   * @throws IOException if it fails or takes longer
   */
  static void run(String name, ProcessBuilder command, Path log, long seconds)
      throws IOException, InterruptedException {
    Process process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      process.getOutputStream().close();
      if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
        throw new IOException(name + " has not ended after " + seconds + " s");
      }
    } finally {
      process.destroyForcibly();
    }
    if (process.exitValue() != 0) {
      String errors = new String(Files.readAllBytes(log), UTF_8).strip();
      throw new IOException(name + " ended with exit code " + process.exitValue() + ": " + errors);
    }
  }
}
