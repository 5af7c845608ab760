package io.multiraft.node.train;

import java.nio.file.Path;
import java.util.List;

/** Starts programs of the running Java during a training. */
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
}
