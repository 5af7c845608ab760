package io.multiraft.node.etcd;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** etcd's programs from KUBEBUILDER_ASSETS or the PATH. */
public final class Binaries {
  /** A program's output and exit code. */
  public record Output(int exitCode, String text) {}

  /**
   * Options for etcdctl on a busy machine. It logs in within its dial timeout, by default 2 s, and
   * bcrypt alone can take that long while other tests run.
   */
  public static final List<String> ETCDCTL_TIMEOUTS =
      List.of("--dial-timeout=60s", "--command-timeout=60s");

  private Binaries() {}

  /** Returns the program's path, or skips the test with a warning. */
  public static Path require(String name) {
    return require(name, find(name));
  }

  private static Path require(String name, Optional<Path> found) {
    if (found.isEmpty()) {
      System.err.println("SKIPPED: no " + name + " in KUBEBUILDER_ASSETS or on the PATH");
    }
    assumeTrue(found.isPresent(), "no " + name + " in KUBEBUILDER_ASSETS or on the PATH");
    return found.get();
  }

  private static Optional<Path> find(String name) {
    return Stream.concat(
            Stream.ofNullable(System.getenv("KUBEBUILDER_ASSETS")),
            Stream.of(System.getenv("PATH").split(File.pathSeparator)))
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Returns etcdutl, which Go builds once where it is installed but etcdutl is not. */
  public static Path etcdutl() throws Exception {
    Optional<Path> found = find("etcdutl");
    Optional<Path> go = find("go");
    if (found.isEmpty() && go.isPresent()) {
      Output built = run(go.get(), "-C", "../local/kube", "tool", "-n", "etcdutl");
      String path = built.text().lines().reduce("", (before, last) -> last);
      found = built.exitCode() == 0 ? Optional.of(Path.of(path)) : Optional.empty();
    }
    return require("etcdutl", found);
  }

  /** Runs a program without input until it exits. */
  public static Output run(Path program, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    Process process = builder.start();
    process.getOutputStream().close();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Output(process.waitFor(), text);
  }
}
