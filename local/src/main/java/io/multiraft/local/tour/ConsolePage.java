package io.multiraft.local.tour;

import io.multiraft.local.process.Child;
import io.multiraft.local.process.Children;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The pages that programs serve and whose addresses they print. */
final class ConsolePage {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Pattern ADDRESS = Pattern.compile("http://127\\.0\\.0\\.1:\\d+/[-\\w]+/");

  private ConsolePage() {}

  /** Finds the address in a program's output; empty while there is none. */
  static Optional<String> printedBy(Child program) throws IOException {
    Matcher printed = ADDRESS.matcher(program.output());
    return printed.find() ? Optional.of(printed.group()) : Optional.empty();
  }

  /**
   * Starts {@code kubectl raft console}.
   *
   * @param path the PATH with kubectl
   * @return the address; empty if it does not start, as without kubectl
   */
  static Optional<String> start(
      Path repository, Path kubeconfig, String path, Path log, Children children)
      throws IOException, InterruptedException {
    Map<String, String> environment = new TreeMap<>(System.getenv());
    environment.put("KUBECONFIG", kubeconfig.toString());
    environment.put("PATH", path);
    Child console =
        children.start(
            "kubectl raft console",
            List.of(repository.resolve("bin/kubectl-raft").toString(), "console", "--no-browser"),
            environment,
            log);
    Waiting waiting =
        new Waiting(() -> Optional.of("it exited").filter(exited -> !console.isAlive()));
    try {
      return Optional.of(
          waiting.until("no address was printed", TIMEOUT, () -> printedBy(console)));
    } catch (StepFailed e) {
      return Optional.empty();
    }
  }
}
