package io.multiraft.node.group.replica;

import io.multiraft.node.port.shared.PeerResponse;
import io.multiraft.node.raft.core.CatchUpLimit;
import io.multiraft.node.wire.ResponseFrame;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The unanswered requests with committed entries that all groups have sent to each other node, see
 * {@link CatchUpLimit}. Thread-safe.
 */
public final class CatchUpWindows {
  /** Older requests are not counted, so that a member that hangs does not hold up the others. */
  static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final long maxBytes;
  private final LongSupplier clock;

  /** By endpoint; only those with requests. */
  private final Map<String, Window> windows = new HashMap<>();

  private static final class Window {
    /** Oldest first. */
    private final Set<Counted> requests = new LinkedHashSet<>();

    private long bytes;
  }

  /**
   * @param maxBytes for each node
   */
  public CatchUpWindows(long maxBytes, LongSupplier clock) {
    this.maxBytes = maxBytes;
    this.clock = clock;
  }

  /** Returns how many more bytes may be sent to this node; not positive if none. */
  synchronized long roomBytes(String endpoint) {
    long now = clock.getAsLong();
    for (Window window = windows.get(endpoint); window != null; window = windows.get(endpoint)) {
      Counted oldest = window.requests.iterator().next();
      if (now - oldest.sentNanos < MAX_AGE_NANOS) {
        return maxBytes - window.bytes;
      }
      release(oldest);
    }
    return maxBytes;
  }

  /** Counts a request until the returned receiver gets its result, and passes that on. */
  CountedResponse count(String endpoint, long bytes, PeerResponse receiver) {
    return new CountedResponse(reserve(endpoint, bytes), receiver);
  }

  /**
   * @param release to be run for a request that will have no result
   */
  record CountedResponse(Runnable release, PeerResponse receiver) implements PeerResponse {
    @Override
    public void onResponse(ResponseFrame response) {
      release.run();
      receiver.onResponse(response);
    }

    @Override
    public void onFailure(boolean surelyNotSent) {
      release.run();
      receiver.onFailure(surelyNotSent);
    }
  }

  /** Takes room until the returned action runs. */
  synchronized Runnable reserve(String endpoint, long bytes) {
    Counted request = new Counted(endpoint, bytes);
    Window window = windows.computeIfAbsent(endpoint, any -> new Window());
    window.requests.add(request);
    window.bytes += bytes;
    return () -> release(request);
  }

  private synchronized void release(Counted request) {
    Window window = windows.get(request.endpoint);
    if (window != null && window.requests.remove(request)) {
      window.bytes -= request.bytes;
      if (window.requests.isEmpty()) {
        windows.remove(request.endpoint);
      }
    }
  }

  private final class Counted {
    private final String endpoint;
    private final long bytes;
    private final long sentNanos = clock.getAsLong();

    Counted(String endpoint, long bytes) {
      this.endpoint = endpoint;
      this.bytes = bytes;
    }
  }
}
