package io.multiraft.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Follows resources with {@code kubectl get --watch}, and begins again when that ends. */
final class ResourceWatch implements AutoCloseable {
  private static final long PAUSE_SECONDS = 3;

  /** Hears of each resource that exists, and of each change. Called by one thread. */
  interface Handler {
    void changed(JsonNode resource);

    void deleted(String uid);

    /**
     * The resources cannot be read at present.
     *
     * @param why kubectl's error message
     */
    void failed(String why);
  }

  private final Kubectl kubectl;
  private final List<String> what;
  private final Handler handler;
  private final Set<String> known = new HashSet<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile Process process;

  private ResourceWatch(Kubectl kubectl, List<String> what, Handler handler) {
    this.kubectl = kubectl;
    this.what = what;
    this.handler = handler;
  }

  /**
   * Starts to follow resources.
   *
   * @param what arguments of {@code kubectl get}
   */
  static ResourceWatch start(Kubectl kubectl, List<String> what, Handler handler) {
    ResourceWatch watch = new ResourceWatch(kubectl, what, handler);
    Daemons.start("watch " + what.get(0), watch::run);
    Runtime.getRuntime().addShutdownHook(new Thread(watch::close));
    return watch;
  }

  private void run() {
    try {
      do {
        try {
          forgetDeleted();
          follow();
        } catch (CommandFailure | IOException e) {
          if (closed.getCount() > 0) {
            handler.failed(e.getMessage());
          }
        }
      } while (!closed.await(PAUSE_SECONDS, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A new watch begins with what exists, and does not tell what was deleted before. */
  private void forgetDeleted() {
    if (known.isEmpty()) {
      return;
    }
    Set<String> present = new HashSet<>();
    kubectl.get(what.toArray(String[]::new)).path("items").forEach(item -> present.add(uid(item)));
    for (String uid : List.copyOf(known)) {
      if (!present.contains(uid)) {
        known.remove(uid);
        handler.deleted(uid);
      }
    }
  }

  private static String uid(JsonNode resource) {
    return resource.at("/metadata/uid").asText();
  }

  private void follow() throws IOException {
    List<String> call = new ArrayList<>(List.of("get"));
    call.addAll(what);
    call.addAll(List.of("--watch", "--output-watch-events", "-o", "json"));
    Process started = kubectl.start(call);
    process = started;
    CompletableFuture<String> error = Kubectl.readErrors(started);
    try (MappingIterator<JsonNode> events =
        new ObjectMapper().readerFor(JsonNode.class).readValues(started.getInputStream())) {
      while (closed.getCount() > 0 && events.hasNextValue()) {
        JsonNode event = events.nextValue();
        JsonNode resource = event.path("object");
        switch (event.path("type").asText()) {
          case "ADDED", "MODIFIED" -> {
            known.add(uid(resource));
            handler.changed(resource);
          }
          case "DELETED" -> {
            known.remove(uid(resource));
            handler.deleted(uid(resource));
          }
          case "ERROR" -> throw new CommandFailure(resource.path("message").asText());
          default -> {} // a bookmark
        }
      }
    } finally {
      started.destroy();
    }
    if (!error.join().isBlank()) {
      throw new CommandFailure(Kubectl.readableError(error.join()));
    }
  }

  @Override
  public void close() {
    closed.countDown();
    if (process != null) {
      process.destroy();
    }
  }
}
