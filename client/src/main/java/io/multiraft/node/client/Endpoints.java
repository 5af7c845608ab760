package io.multiraft.node.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The nodes that a client can ask for the leader of a group. Used on the client's event loop. */
final class Endpoints {
  /** Then a node is asked first again: the others may be the ones that are cut off. */
  static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final int MAX_KNOWN = 1_024;

  private final List<String> known;
  private final Map<String, Long> failedAtNanos = new HashMap<>();

  Endpoints(List<String> configured) {
    known = new ArrayList<>(configured);
  }

  int size() {
    return known.size();
  }

  void add(String endpoint) {
    if (!known.contains(endpoint) && known.size() < MAX_KNOWN) {
      known.add(endpoint);
    }
  }

  /** Notes that a node has not answered. */
  void failed(String endpoint, long nowNanos) {
    failedAtNanos.put(endpoint, nowNanos);
  }

  /**
   * Returns the next node to ask for a group. A search begins with one that has not just failed, or
   * each group would wait for it. It goes on with all in turn, so it can tell when none has the
   * group.
   */
  String next(Route route, long nowNanos) {
    int maxSkipped = route.failedLookups == 0 ? known.size() : 0;
    for (int skipped = 0; ; skipped++) {
      String endpoint = known.get(Math.floorMod(route.nextEndpoint++, known.size()));
      Long failedAt = failedAtNanos.get(endpoint);
      if (skipped == maxSkipped || failedAt == null || nowNanos - failedAt >= AVOID_NANOS) {
        return endpoint;
      }
    }
  }
}
