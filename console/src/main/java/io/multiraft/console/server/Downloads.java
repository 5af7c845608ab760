package io.multiraft.console.server;

import io.multiraft.console.http.JsonCalls;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers how the latest downloads went. The browser saves a download itself and tells the page
 * nothing, so the page gives each an id and asks here. Thread-safe.
 */
final class Downloads {
  private static final int MAX_REMEMBERED = 256;

  enum State {
    UNKNOWN,
    RUNNING,
    DONE,
    FAILED
  }

  /**
   * @param error empty unless it failed
   */
  record Status(State state, String error) {}

  interface Transfer {
    void run() throws IOException;
  }

  private final Map<String, Status> statuses = new LinkedHashMap<>();

  /** Runs a transfer and records its result. */
  void run(String id, Transfer transfer) throws IOException {
    set(id, State.RUNNING, "");
    try {
      transfer.run();
      set(id, State.DONE, "");
    } catch (IOException e) {
      set(id, State.FAILED, JsonCalls.describe(e));
      throw e;
    } catch (RuntimeException e) {
      set(id, State.FAILED, e.toString());
      throw e;
    }
  }

  synchronized Status status(String id) {
    return statuses.getOrDefault(id, new Status(State.UNKNOWN, ""));
  }

  private synchronized void set(String id, State state, String error) {
    statuses.put(id, new Status(state, error));
    if (statuses.size() > MAX_REMEMBERED) {
      statuses.remove(statuses.keySet().iterator().next());
    }
  }
}
