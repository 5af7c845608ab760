package io.multiraft.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code kubectl port-forward} to the port of a pod. Pods with a loopback address, which are
 * those of the quickstart, are reached directly.
 */
final class Tunnel implements AutoCloseable {
  private static final int OPEN_TIMEOUT_SECONDS = 20;
  private static final int PROBE_TIMEOUT_MILLIS = 2_000;
  private static final Pattern FORWARDING = Pattern.compile("Forwarding from 127.0.0.1:(\\d+) .*");

  private final InetSocketAddress address;
  private final Process forward;
  private final Thread atExit;

  private Tunnel(InetSocketAddress address, Process forward, Thread atExit) {
    this.address = address;
    this.forward = forward;
    this.atExit = atExit;
  }

  /**
   * Starts the port-forward and waits until it listens.
   *
   * @throws CommandFailure with kubectl's error message if it fails
   */
  static Tunnel open(Kubectl kubectl, Resources.Pod pod) {
    if (pod.address().startsWith("127.")) {
      return new Tunnel(new InetSocketAddress(pod.address(), pod.port()), null, null);
    }
    Process forward =
        kubectl.start(
            List.of(
                "port-forward",
                "--namespace=" + pod.namespace(),
                "--address=127.0.0.1",
                "pod/" + pod.name(),
                ":" + pod.port()));
    CompletableFuture<String> errors = Kubectl.readErrors(forward);
    CompletableFuture<Integer> port = new CompletableFuture<>();
    Daemons.start("port-forward " + pod.name(), () -> read(forward, port));
    Thread atExit = new Thread(forward::destroy);
    Runtime.getRuntime().addShutdownHook(atExit);
    try {
      int local = port.get(OPEN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      return new Tunnel(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), local), forward, atExit);
    } catch (ExecutionException | TimeoutException e) {
      String why =
          e instanceof TimeoutException
              ? "no response within " + OPEN_TIMEOUT_SECONDS + " s"
              : Kubectl.readableError(
                  errors.completeOnTimeout("", OPEN_TIMEOUT_SECONDS, TimeUnit.SECONDS).join());
      end(forward, atExit); // closes the error stream
      throw new CommandFailure("Cannot forward a port to " + pod.name() + ": " + why, e);
    } catch (InterruptedException e) {
      end(forward, atExit);
      Thread.currentThread().interrupt();
      throw new CommandFailure("Interrupted", e);
    }
  }

  private static void end(Process forward, Thread atExit) {
    forward.destroy();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException e) {
      // the program is exiting
    }
  }

  /** Reads all output, since the process would block on a full pipe. */
  private static void read(Process forward, CompletableFuture<Integer> port) {
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(forward.getInputStream(), UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher matcher = FORWARDING.matcher(line);
        if (matcher.matches()) {
          port.complete(Integer.parseInt(matcher.group(1)));
        }
      }
      port.completeExceptionally(new IOException("kubectl port-forward ended"));
    } catch (IOException e) {
      port.completeExceptionally(e);
    }
  }

  /** The local address that leads to the pod's port. */
  InetSocketAddress address() {
    return address;
  }

  /** Whether connections can still be opened, as far as this side can tell. */
  boolean isOpen() {
    if (forward != null) {
      return forward.isAlive();
    }
    try (Socket probe = new Socket()) {
      probe.connect(address, PROBE_TIMEOUT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() {
    if (forward != null) {
      end(forward, atExit);
    }
  }
}
