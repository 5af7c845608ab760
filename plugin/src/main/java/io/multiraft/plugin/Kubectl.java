package io.multiraft.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs {@code kubectl} with the user's contexts, credentials and proxies. Thread-safe. */
final class Kubectl {
  private static final int TIMEOUT_SECONDS = 120;
  private static final int MAX_ERROR_CHARS = 16_384;
  private static final String SERVER_PREFIX = "Error from server( \\(\\w+\\))?: ";

  private final String program;
  private final List<String> options;
  private final ObjectMapper json = new ObjectMapper();

  /** Guards itself and {@link #ended}. */
  private final List<Process> running = new ArrayList<>();

  private boolean ended;

  /**
   * @param program name or path of kubectl
   * @param options added to every call, such as {@code --context=x}
   */
  Kubectl(String program, List<String> options) {
    this.program = program;
    this.options = List.copyOf(options);
  }

  /** The result of a call. */
  record Output(int exitCode, byte[] out, String error) {}

  /**
   * Runs {@code kubectl get … -o json}.
   *
   * @throws CommandFailure with kubectl's error message if it fails
   */
  JsonNode get(String... arguments) {
    List<String> call = new ArrayList<>(List.of("get", "-o", "json"));
    call.addAll(List.of(arguments));
    try {
      return json.readTree(mustSucceed(run(call)).out());
    } catch (JsonProcessingException e) {
      throw new CommandFailure("kubectl did not return JSON: " + e.getMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Changes fields of a resource.
   *
   * @param patch a JSON merge patch with {@code metadata.resourceVersion}
   * @return false if the resource has another version, so that nothing was changed
   * @throws CommandFailure with kubectl's error message if it fails
   */
  boolean patchUnlessChanged(String kind, String namespace, String name, String patch) {
    Output output =
        run(List.of("patch", kind, name, "--namespace=" + namespace, "--type=merge", "-p", patch));
    if (output.exitCode() != 0 && output.error().contains("Error from server (Conflict)")) {
      return false;
    }
    mustSucceed(output);
    return true;
  }

  /**
   * Creates a resource.
   *
   * @throws CommandFailure with kubectl's error message if it fails
   */
  void create(JsonNode resource) {
    mustSucceed(
        run(List.of("create", "-f", "-"), TIMEOUT_SECONDS, resource.toString().getBytes(UTF_8)));
  }

  /** The current context of the kubeconfig; empty if there is none. */
  Optional<String> currentContext() {
    Output output = run(List.of("config", "current-context"));
    String name = new String(output.out(), UTF_8).strip();
    return output.exitCode() == 0 && !name.isEmpty() ? Optional.of(name) : Optional.empty();
  }

  /** Runs kubectl and returns its output, also if it fails. */
  Output run(List<String> arguments) {
    return run(arguments, TIMEOUT_SECONDS);
  }

  Output run(List<String> arguments, int timeoutSeconds) {
    return run(arguments, timeoutSeconds, new byte[0]);
  }

  /** Without {@code --request-timeout}, which makes kubectl ignore the credentials of a pod. */
  private Output run(List<String> arguments, int timeoutSeconds, byte[] input) {
    Process process = start(arguments, input);
    CompletableFuture<String> error = readErrors(process);
    FutureTask<Output> output =
        new FutureTask<>(
            () -> {
              byte[] out = process.getInputStream().readAllBytes();
              return new Output(process.waitFor(), out, error.join());
            });
    Daemons.start("output of kubectl", output);
    try {
      return output.get(timeoutSeconds, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new CommandFailure(
          "kubectl did not finish within %d s: %s"
              .formatted(timeoutSeconds, String.join(" ", arguments)),
          e);
    } catch (ExecutionException e) {
      throw new CommandFailure("Cannot read kubectl's output: " + e.getCause().getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure("Interrupted", e);
    } finally {
      process.destroy();
    }
  }

  /** Starts kubectl and returns at once; the caller must end the process. */
  Process start(List<String> arguments) {
    return start(arguments, new byte[0]);
  }

  /** Ends the processes that still run, and starts no more. */
  void end() {
    synchronized (running) {
      ended = true;
      running.forEach(Process::destroy);
    }
  }

  private Process start(List<String> arguments, byte[] input) {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(arguments);
    command.addAll(options);
    try {
      Process process = startUnlessEnded(new ProcessBuilder(command));
      try (OutputStream in = process.getOutputStream()) {
        in.write(input);
      }
      return process;
    } catch (IOException e) {
      throw new CommandFailure(
          "Cannot run kubectl; make sure that it is in your PATH: " + e.getMessage(), e);
    }
  }

  private Process startUnlessEnded(ProcessBuilder builder) throws IOException {
    synchronized (running) {
      if (ended) {
        throw new CommandFailure("Interrupted");
      }
      Process process = builder.start();
      running.removeIf(one -> !one.isAlive());
      running.add(process);
      return process;
    }
  }

  /**
   * Reads the error stream of a process until it ends, and keeps its end. Has a thread of its own,
   * since a few watches would fill a shared pool.
   */
  static CompletableFuture<String> readErrors(Process process) {
    CompletableFuture<String> errors = new CompletableFuture<>();
    Daemons.start("errors of kubectl", () -> errors.complete(tail(process)));
    return errors;
  }

  private static String tail(Process process) {
    StringBuilder text = new StringBuilder();
    try (Reader in = new InputStreamReader(process.getErrorStream(), UTF_8)) {
      char[] buffer = new char[MAX_ERROR_CHARS];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        text.append(buffer, 0, read);
        text.delete(0, Math.max(0, text.length() - MAX_ERROR_CHARS));
      }
    } catch (IOException e) {
      // the process was killed
    }
    return text.toString();
  }

  private static Output mustSucceed(Output output) {
    if (output.exitCode() != 0) {
      throw new CommandFailure(readableError(output.error()));
    }
    return output;
  }

  /** Shortens an error message of kubectl to what a person needs. */
  static String readableError(String error) {
    if (error.contains("doesn't have a resource type \"raft")) {
      return "Multiraft is not installed in this Kubernetes cluster. Check the context: kubectl config"
          + " current-context";
    }
    if (error.isBlank()) {
      return "kubectl failed without an error message";
    }
    String[] lines = error.strip().split("\n");
    return lines[lines.length - 1].replaceFirst(SERVER_PREFIX, "").replaceFirst("^error: ", "");
  }
}
