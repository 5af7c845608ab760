package io.multiraft.node.train;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Runs a {@link TrainingLoad} in a process of its own. Clients share much code with nodes, and Java
 * would else learn to compile that code for both.
 */
final class LoadProcess {
  /** To start Java, and for the last responses. */
  private static final int EXTRA_SECONDS = 120;

  private static final String RESULT_FILE = "answers";

  private LoadProcess() {}

  /**
   * Returns how many requests were answered.
   *
   * @param directory has the certificates
   */
  static long run(Path directory, List<Integer> ports, int seconds)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("-Xmx256m", "-cp", System.getProperty("java.class.path")));
    arguments.add(LoadProcess.class.getName());
    arguments.addAll(List.of(directory.toString(), Integer.toString(seconds)));
    ports.forEach(port -> arguments.add(port.toString()));
    JdkTools.run(
        "the load",
        JdkTools.command("java", arguments),
        directory.resolve("load.log"),
        (long) seconds + EXTRA_SECONDS);
    return Long.parseLong(Files.readString(directory.resolve(RESULT_FILE)));
  }

  /** The arguments are the directory, the seconds, and the nodes' ports. Ends with its parent. */
  public static void main(String[] args) throws InterruptedException {
    ProcessHandle.current()
        .parent()
        .ifPresent(nodes -> nodes.onExit().thenRun(() -> System.exit(1)));
    // without the nodes' logging configuration, Logback would print each frame
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    Path directory = Path.of(args[0]);
    List<Integer> ports = Arrays.stream(args).skip(2).map(Integer::valueOf).toList();
    try (TrainingLoad load = new TrainingLoad(directory, ports)) {
      long answers = load.run(Integer.parseInt(args[1]));
      Files.writeString(directory.resolve(RESULT_FILE), Long.toString(answers));
    } catch (IOException e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
  }
}
