package io.multiraft.node.train;

import java.nio.file.Path;
import java.util.List;

/** Commands for the tools of the JDK that runs this process, such as keytool. */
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
