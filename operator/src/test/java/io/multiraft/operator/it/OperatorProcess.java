package io.multiraft.operator.it;

import io.multiraft.operator.Main;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The operator as a process of its own. */
final class OperatorProcess implements AutoCloseable {
  private static final Pattern HEALTH_PORT =
      Pattern.compile("serving probes and metrics on port (\\d+)");

  private final Path log;
  private final Process process;

  /**
   * Starts it.
   *
   * @param pod its name, by which it holds the lease
   * @param kubeConfig how it reaches the API server, and who it is there
   */
  OperatorProcess(Path directory, String pod, String kubeConfig, String... arguments)
      throws IOException {
    Path config = Files.writeString(directory.resolve(pod + ".kubeconfig"), kubeConfig);
    log = directory.resolve(pod + ".log");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "--node-image",
                World.IMAGE,
                "--health-port=0"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().put("KUBECONFIG", config.toString());
    builder.environment().put("HOSTNAME", pod);
    // As many machines have it. The API server is on this machine, which no proxy is asked for.
    builder.environment().put("HTTPS_PROXY", "http://127.0.0.1");
    process = builder.start();
  }

  /** Whether Kubernetes would call its pod ready and let it live. */
  boolean isReady() throws IOException, InterruptedException {
    return passes("/readyz") && passes("/livez");
  }

  boolean passes(String probe) throws IOException, InterruptedException {
    Matcher port = HEALTH_PORT.matcher(log());
    return port.find() && status(port.group(1), probe) == 200;
  }

  private static int status(String port, String path) throws InterruptedException {
    try {
      return HttpClient.newHttpClient()
          .send(
              HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
              HttpResponse.BodyHandlers.discarding())
          .statusCode();
    } catch (IOException e) {
      return 0;
    }
  }

  Process process() {
    return process;
  }

  /** Sends a signal such as STOP. */
  void signal(String name) throws IOException, InterruptedException {
    new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor();
  }

  String log() throws IOException {
    return Files.readString(log);
  }

  /** Forces it to end, also while it is stopped, and shows what it said. */
  @Override
  public void close() throws IOException {
    process.destroyForcibly();
    System.out.println(log());
  }
}
